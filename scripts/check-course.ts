/**
 * `npm run check:course` checks whether the course is complete. Each problem is one line that says where it
 * is, and which edit or command fixes it. Exits with 1 if there are any. Type-checking the Python starters
 * requires mypy. With DSC_REQUIRE_ALL=1, it's an error if mypy isn't installed.
 */

import { readCatches } from '../accuracy/results.ts';
import { extendedSolution } from '../src/course/derive/extensions.ts';
import { loadTasks } from '../src/course/derive/tasks.ts';
import { describeProblem, type Problem } from '../src/course/lessons/problem.ts';
import { availableSessions, loadLessons } from '../src/course/lessons/sessions.ts';
import { checkChecks, checkFunctions, checkStages } from './course/checks.ts';
import { checkCommands } from './course/commands.ts';
import { checkDemands } from './course/demands.ts';
import { checkExerciseLabels } from './course/exercise-labels.ts';
import { checkExercises, checkStubsAreListed } from './course/exercises.ts';
import { checkHelpers } from './course/helpers.ts';
import { checkHintKeys, checkHints, checkHintsAreShown } from './course/hints.ts';
import { checkMinutes } from './course/minutes.ts';
import { checkMutants } from './course/mutants.ts';
import { checkPredictions } from './course/predictions.ts';
import { checkQuotes } from './course/quotes.ts';
import { deriveStarters } from './course/starters.ts';
import { checkTasks } from './course/tasks.ts';
import { checkTerms } from './course/terms.ts';
import { checkTwins } from './course/twins.ts';
import { checkTypes, hasMypy, inAnswer } from './course/types.ts';

const sessions = await availableSessions();
const problems: Problem[] = [];
const report = (found: readonly Problem[]) => void problems.push(...found);

const starters = await deriveStarters(report);
const mypy = await hasMypy();
if (!mypy) console.log("Without mypy, starters in Python aren't type-checked: pip install -e 'python[dev]'");
for (const starter of starters) {
  report(checkStubsAreListed(starter));
  report(await checkExercises(starter));
}
const catches = await readCatches();
for (const session of sessions) {
  report(await checkChecks(session, catches));
  report(await checkStages(session));
  report(await checkFunctions(session));
  report(await checkTasks(session));
  report(await checkPredictions(session));
  report(await checkHints(session));
  report(await checkHintKeys(session));
  report(await checkMutants(session, catches));
  report(await checkDemands(session));
}
report(await checkHintsAreShown(sessions, catches));
for (const task of await loadTasks(await loadLessons())) report(await checkHelpers(task));
report(await checkExerciseLabels());
report(await checkCommands());
report(await checkQuotes());
report(await checkMinutes());
report(await checkTerms());
report(await checkTwins());
const typed = starters.filter(({ language }) => mypy || language === 'typescript');
report(await checkTypes(typed));
const answers = typed
  .filter(({ lesson }) => lesson.extension)
  .map(async (each) => ({ ...each, files: await extendedSolution(each.language, each.lesson.number) }));
report(await checkTypes(await Promise.all(answers), inAnswer));

const lines = new Set(problems.map(describeProblem));
for (const line of lines) console.error(line);
console.log(`${sessions.length} sessions checked, ${lines.size} problems`);
process.exitCode = lines.size > 0 || (!mypy && process.env.DSC_REQUIRE_ALL) ? 1 : 0;
