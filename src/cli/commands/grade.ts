import { existsSync, globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, resolve, sep } from 'node:path';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLesson, parseSession, sessionNumber } from '../../course/lessons/sessions.ts';
import { packagePath } from '../../machine/package-root.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { Report } from '../../stack/runtime.ts';
import type { Context } from '../context.ts';
import { type Boxes, containers, processes, runAct } from '../grade/boxes.ts';
import { gradeSubmission, noVerdict, type RunAct, SEEDS } from '../grade/points.ts';
import { type Grades, tables, writeReports } from '../grade/reports.ts';
import { loadRubric, type Rubric, readWeights, weigh } from '../grade/rubric.ts';
import { readSubmission, type Submission, starterProgram } from '../grade/submission.ts';
import { ProgressLine } from '../output/progress.ts';
import { shownPath } from '../output/shown-path.ts';
import type { OptionsOf } from '../program/program.ts';

/** Where reports go by default, in a folder for each session. */
const GRADES = 'grades';

/** The default limit for one act, and the largest one, in s. */
const TIMEOUT = { usual: 600, most: 86_400 };

const UNFINISHED = 'Grading ended before this submission had a verdict.';

const NOT_SEPARATED =
  'Without a container or root, submissions run as you. They can reach your files, their judge, and these reports.';

/** A `dsc grade` that's under way. */
interface Grading {
  options: OptionsOf<'grade'>;
  context: Context;
  report: Report;
  /** The submissions' absolute paths, in the order of `grades`. */
  warn(text: string): void;
  places: string[];
  output: string;
  grades: Grades;
}

/** Grades submissions, and writes the reports. @returns `inconclusive` if any of them needs a person */
export async function run(options: OptionsOf<'grade'>, context: Context): Promise<ExitCode> {
  const { cwd } = context;
  const session = sessionNumber(options.session) ?? 0;
  const output = resolve(cwd, options.output ?? join(GRADES, `session-${session}`));
  const places = findPlaces(options.folder, output, cwd);
  const { version } = JSON.parse(await readFile(packagePath('package.json'), 'utf8'));
  const submissions = nameAll(places).map((name) => ({ name, ...noVerdict([], UNFINISHED) }));
  const fromScratch = options.fromScratch === true;
  const grades: Grades = { version, session, fromScratch, seeds: SEEDS, promises: [], submissions };
  // A program will read these, so however this command ends, they have to exist, and be from this run.
  if (options.output) await writeReports(output, grades);
  const progress = await ProgressLine.create(context, options.json);
  await gradeAll({
    options,
    context,
    report: progress.step,
    warn: progress.warn,
    places,
    output,
    grades,
  }).finally(() => progress.stop());
  if (options.json) context.print(JSON.stringify(grades));
  else {
    context.print(...tables(grades, context), '');
    if (grades.isolation === 'none') context.say(NOT_SEPARATED);
    context.say(`The reports and the learners' feedback are in ${shownPath(cwd, output)}`);
  }
  return submissions.every(({ status }) => status === 'graded') ? ExitCode.ok : ExitCode.inconclusive;
}

async function gradeAll(grading: Grading): Promise<void> {
  const { options, context, report, places, output, grades } = grading;
  const { cwd, signal } = context;
  const lesson = await loadLesson(parseSession(options.session));
  const missing = [...places, options.extend ?? cwd].find((path) => !existsSync(resolve(cwd, path)));
  if (missing) throw wrongUse('no-such-path', `${missing} doesn't exist.`, 'Check its spelling.');
  const all = await loadRubric(lesson.number, grades.fromScratch);
  const weights = options.weights ? await readWeights(resolve(cwd, options.weights), all) : new Map();
  report('reading the submissions');
  const submissions: (Submission | Error)[] = [];
  for (const place of places)
    submissions.push(await readSubmission(place, lesson, grades.fromScratch).catch((error: Error) => error));
  const boxes = await openBoxes(submissions, grading);
  const within =
    (seconds: number): RunAct =>
    (request) =>
      runAct(boxes, { ...request, session: lesson.number }, seconds, signal);
  report('working out the points');
  // An empty program keeps nothing.
  const rubric = weigh(
    all,
    grades.fromScratch ? [] : await keptByStarter(lesson, all, within(TIMEOUT.usual)),
    weights,
  );
  Object.assign(grades, { isolation: boxes.isolation, promises: rubric });
  for (const each of grades.submissions) Object.assign(each, noVerdict(rubric, UNFINISHED));
  await writeReports(output, grades);

  const act = within(Math.min(options.timeout || TIMEOUT.usual, TIMEOUT.most));
  const waiting = submissions.entries();
  let written = Promise.resolve();
  const work = async () => {
    for (const [index, submission] of waiting) {
      const entry = grades.submissions[index]!;
      report(`grading ${index + 1} of ${places.length}: ${entry.name}`);
      if (submission instanceof Error) entry.notes = [submission.message];
      else Object.assign(entry, await gradeSubmission(submission, rubric, act));
      written = written.then(() => writeReports(output, grades, [entry]));
      await written;
    }
  };
  // After an error or Ctrl-C, every box has to be gone before the command ends.
  const workers = Array.from({ length: boxes.atOnce }, work);
  await Promise.allSettled(workers);
  await Promise.all(workers);
}

async function openBoxes(
  submissions: (Submission | Error)[],
  { options, context, report, warn }: Grading,
): Promise<Boxes> {
  const files = submissions
    .flatMap((each) => (each instanceof Error ? [] : each.programs))
    .flatMap(({ files }) => files);
  const has = (ending: string) => files.some(([path]) => path.endsWith(ending));
  if (!options.container) return processes(has('.py'), report);
  const additions = options.extend ? await readFile(resolve(context.cwd, options.extend), 'utf8') : '';
  return containers({
    withGo: options.fromScratch === true && has('.go'),
    additions,
    report,
    warn,
    signal: context.signal,
  });
}

/** The starters of both languages keep the same promises. This also shows that the boxes work. */
async function keptByStarter(lesson: Lesson, rubric: Rubric, act: RunAct): Promise<string[]> {
  const ids = rubric.map(({ id }) => id);
  const found = await act({
    ...(await starterProgram(lesson, 'typescript')),
    act: 'virtual',
    ids,
    seed: SEEDS[0],
  });
  const kept = typeof found === 'string' ? [] : ids.filter((id) => found.outcomes[id] === 'kept');
  // If it keeps nothing, the reason has to be its stubs.
  if (kept.length > 0 || (typeof found !== 'string' && found.isUnfinished)) return kept;
  throw new UserError("dsc can't judge its own starter here, so it hasn't graded anyone.", {
    code: 'grader-broken',
    why: typeof found === 'string' ? found : found.feedback,
    fix: "dsc doctor shows what's missing on this machine.",
  });
}

/** @throws UserError if there are none, or if the reports would be in one, where a link could send them anywhere */
function findPlaces(typed: readonly string[], output: string, cwd: string): string[] {
  // Windows' shells leave the star to the program.
  const expand = (word: string) =>
    word.includes('*') && !existsSync(resolve(cwd, word)) ? globSync(word, { cwd }).sort() : word;
  const all = new Set(typed.flatMap(expand).map((word) => resolve(cwd, word)));
  // In a regrade, a star also matches the reports.
  const places = [...all].filter((place) => place !== output && place !== join(cwd, GRADES));
  if (places.length === 0)
    throw wrongUse('no-submissions', 'There are no submissions there.', 'Name a folder for each learner.');
  const around = places.find((place) => output.startsWith(place + sep));
  if (!around) return places;
  const fix = 'Run dsc from a folder of your own, and keep --output outside the submissions.';
  throw wrongUse('output-in-submission', `The reports would be inside the submission ${around}.`, fix);
}

/** Unique names that work for files: `ann`, or `ann-dsc-course` if the folders themselves have the same name. */
function nameAll(places: readonly string[]): string[] {
  const parts = places.map((place) => place.split(sep).filter(Boolean));
  const ending = (length: number) =>
    parts.map((each) =>
      each
        .slice(-length)
        .join('-')
        .replace(/[\p{C}:]/gu, '_')
        .slice(0, 50),
    );
  const areUnique = (names: string[]) =>
    new Set(names.map((name) => name.toLowerCase())).size === names.length;
  return [1, 2, 3, 4].map(ending).find(areUnique) ?? ending(1).map((name, index) => `${name}-${index + 1}`);
}

function wrongUse(code: string, what: string, fix: string): UserError {
  return new UserError(what, { code, fix, exitCode: ExitCode.usage });
}
