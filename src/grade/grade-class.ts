/** Grades many submissions, and keeps the reports up to date as it goes. */

import { readFile } from 'node:fs/promises';
import type { Lesson } from '../course/lessons/lesson.ts';
import { MANIFESTS } from '../course/workspace/program-templates.ts';
import type { Track } from '../course/workspace/track.ts';
import { UserError } from '../machine/user-error.ts';
import { COMPILERS } from '../stack/docker/grading-image.ts';
import type { Report } from '../stack/runtime.ts';
import type { Boxes } from './boxes.ts';
import { containers, processes, runAct } from './boxes.ts';
import type { RunAct } from './points.ts';
import { gradeSubmission, noVerdict, SEEDS } from './points.ts';
import type { Grades } from './reports.ts';
import { writeReports } from './reports.ts';
import type { Rubric } from './rubric.ts';
import { loadRubric, readWeights, weigh } from './rubric.ts';
import type { Submission } from './submission.ts';
import { readSubmission, starterProgram } from './submission.ts';

/** The default limit for one act, and the largest one, in s. */
const TIMEOUT = { usual: 600, most: 86_400 };

/** The note of each submission until it's graded. */
export const UNFINISHED = 'Grading ended before this submission had a verdict.';

/** All paths are absolute. */
export interface Grading {
  lesson: Lesson;
  track: Track;
  /** The submissions, in the order of `grades`. */
  places: string[];
  /** The folder for the reports. */
  output: string;
  /** Filled in as the grades are known. */
  grades: Grades;
  /** The module that runs in each box. */
  program: string;
  usesContainers: boolean;
  /** A file with the points for each promise. */
  weightsFile: string | undefined;
  /** A file with lines to add to the grader's Dockerfile. */
  additionsFile: string | undefined;
  /** The limit for one act, in s. */
  timeout: number | undefined;
  report: Report;
  warn(text: string): void;
  signal: AbortSignal;
}

/** @throws UserError if the weights are wrong, or if nothing can be judged here; the signal's reason if it aborts */
export async function gradeClass(grading: Grading): Promise<void> {
  const { lesson, track, places, output, grades, weightsFile, timeout, report, signal } = grading;
  const all = await loadRubric(lesson.number, track);
  const weights = weightsFile ? await readWeights(weightsFile, all) : new Map();
  report('reading the submissions');
  const submissions: (Submission | Error)[] = [];
  for (const place of places)
    submissions.push(await readSubmission(place, lesson, track).catch((error: Error) => error));
  const boxes = await openBoxes(submissions, grading);
  const within =
    (seconds: number): RunAct =>
    (request) =>
      runAct(boxes, { ...request, session: lesson.number }, seconds, signal);
  report('working out the points');
  // Promises that the starter already keeps are worth no points. An empty program keeps none.
  const rubric = weigh(
    all,
    track.work === 'program' ? [] : await keptByStarter(lesson, all, within(TIMEOUT.usual)),
    weights,
  );
  Object.assign(grades, { isolation: boxes.isolation, promises: rubric });
  for (const each of grades.submissions) Object.assign(each, noVerdict(rubric, UNFINISHED));
  await writeReports(output, grades);

  const act = within(Math.min(timeout || TIMEOUT.usual, TIMEOUT.most));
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
  await boxes.close();
  await Promise.all(workers);
}

async function openBoxes(
  submissions: (Submission | Error)[],
  { track, program, usesContainers, additionsFile, report, warn, signal }: Grading,
): Promise<Boxes> {
  const files = submissions
    .flatMap((each) => (each instanceof Error ? [] : each.programs))
    .flatMap(({ files }) => files);
  const has = (ending: string) => files.some(([path]) => path.endsWith(ending));
  if (!usesContainers) return processes(program, has('.py'), report);
  const additions = additionsFile ? await readFile(additionsFile, 'utf8') : '';
  return containers(program, {
    compilers: track.work === 'program' ? COMPILERS.filter((language) => has(MANIFESTS[language])) : [],
    additions,
    report,
    warn,
    signal,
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
