/** Grades many submissions, and keeps the reports up to date as it goes. */

import { solutionOf } from '../course/derive/derive-tree.ts';
import { LANGUAGES } from '../course/lessons/languages.ts';
import { MANIFESTS } from '../course/workspace/program-templates.ts';
import { measureSlowness } from '../machine/load.ts';
import { Queue } from '../machine/queue.ts';
import { UserError } from '../machine/user-error.ts';
import { COMPILERS } from '../stack/docker/grading-image.ts';
import type { Report } from '../stack/runtime.ts';
import { loadChecks } from '../verify/load-checks.ts';
import type { Assignment } from './assignment.ts';
import { type Grades, isFinal, openGrades, type Row } from './grades.ts';
import { gradeSubmission } from './judging/grade-submission.ts';
import { type PhaseRunner, passesAll, SEEDS } from './judging/judge.ts';
import { withoutPoints } from './points.ts';
import { type Course, type Enrolled, enroll, type RosterLine, requireOnePersonEach } from './roster.ts';
import type { Rubric } from './rubric.ts';
import { BUSY_SLOWNESS } from './sandboxes/protocol.ts';
import { containers, processes, runPhase, type Sandboxes } from './sandboxes/sandboxes.ts';
import { toProgram } from './uploads/copy.ts';
import type { Submission } from './uploads/submission.ts';
import { labelOf, type Upload } from './uploads/uploads.ts';
import { writeReports } from './write-reports.ts';

/** Time limits in seconds: a submission's default, its maximum, and the limit for testing our own solution. */
const TIMEOUT = { usual: 1200, most: 86_400, selfTest: 300 };

/** The note of each submission until it's graded. */
const UNFINISHED = 'Grading ended before this submission had a verdict.';

/** The caller holds the lock of the folder for the reports. */
export interface Grading extends Course {
  rubric: Rubric;
  uploads: readonly Upload[];
  /** The names or ids of uploads to treat as one learner's, even if they seem to hold several people's work. */
  onePerson: readonly string[];
  /** The absolute path of the module that runs in each sandbox. */
  program: string;
  usesContainers: boolean;
  /** The time limit for one submission, in seconds. */
  timeout: number | undefined;
  /** How many submissions to grade at once. By default, as many as the machine has room for. */
  jobs: number | undefined;
  report: Report;
  /** Called once, before grading starts. */
  showRoster(roster: readonly RosterLine[]): void;
  /** Called with the absolute path of the copy, before a report that the instructor has edited is replaced. */
  onCopy(copy: string): void;
  warn(text: string): void;
  signal: AbortSignal;
}

/** A submission that has to be graded, and its row in the reports. */
interface Job {
  submission: Submission;
  row: Row;
}

/**
 * Grades the uploads that are new, have changed, or have no verdict yet. All other rows in the reports stay.
 * @returns all grades, how many of them are from an earlier run, and this run's roster
 * @throws UserError if the reports are for another assignment, an upload seems to hold several people, or nothing
 *   can be judged here; the signal's reason
 */
export async function gradeClass(
  grading: Grading,
): Promise<{ grades: Grades; unchanged: number; roster: RosterLine[] }> {
  const { assignment, rubric, uploads, output, report, signal } = grading;
  const grades = await openGrades(output, assignment, rubric);
  const earlier = grades.submissions;
  const rows = new Map(earlier.map((row) => [labelOf(row), row]));
  const enrolled: Enrolled[] = [];
  for (const upload of uploads) {
    signal.throwIfAborted();
    report(`reading ${upload.name}`);
    enrolled.push(await enroll(upload, earlier, grading));
  }
  const roster = enrolled.map(({ name, lmsId, handedIn, attempts, code }) => ({
    name,
    lmsId,
    handedIn,
    attempts,
    code,
  }));
  grading.showRoster(roster);
  const open = enrolled.filter((each) => {
    const before = rows.get(labelOf(each));
    return before?.fingerprint !== each.fingerprint || !isFinal(before);
  });
  requireOnePersonEach(open, grading.onePerson);

  const jobs: Job[] = [];
  for (const { name, lmsId, place, fingerprint, submission } of open) {
    const before = rows.get(labelOf({ name, lmsId }));
    // If another try at the same code ends the same way, no report has to be written again.
    const row =
      before?.fingerprint === fingerprint
        ? { ...before, place }
        : { name, lmsId, place, fingerprint, ...withoutPoints('inconclusive', UNFINISHED) };
    rows.set(labelOf(row), row);
    if (submission instanceof Error) row.notes = [submission.message];
    else jobs.push({ submission, row });
  }
  grades.submissions = [...rows.values()].sort((one, other) => one.name.localeCompare(other.name, 'en'));
  // However this command ends, no report may have points for code that has changed since.
  await writeReports(output, grades, grading.onCopy);

  if (jobs.length > 0) {
    const sandboxes = await openSandboxes(jobs, grading);
    grades.isolation = sandboxes.isolation;
    await gradeAll(jobs, sandboxes, grades, grading).finally(() => sandboxes.close());
  }
  return { grades, unchanged: grades.submissions.filter((row) => earlier.includes(row)).length, roster };
}

async function gradeAll(
  jobs: readonly Job[],
  sandboxes: Sandboxes,
  grades: Grades,
  grading: Grading,
): Promise<void> {
  const { assignment, rubric, output, report, signal } = grading;
  /** Returns a function that runs phases. They all share one time limit, which starts now. */
  const within = (seconds: number): PhaseRunner => {
    const limit = new AbortController();
    setTimeout(() => limit.abort(`It was stopped after ${seconds} s.`), seconds * 1000).unref();
    return (request) =>
      runPhase(sandboxes, { ...request, session: assignment.lesson.number }, limit.signal, signal);
  };
  report('trying our own solution');
  await requireWorkingSandboxes(jobs, assignment, within(TIMEOUT.selfTest));

  const seconds = Math.min(grading.timeout ?? TIMEOUT.usual, TIMEOUT.most);
  const isBusy = () => measureSlowness(BUSY_SLOWNESS) > BUSY_SLOWNESS;
  const writes = new Queue();
  // The workers share this iterator, so each job goes to one of them.
  const waiting = jobs.entries();
  const work = async () => {
    for (const [index, { submission, row }] of waiting) {
      report(`grading ${index + 1} of ${jobs.length}: ${row.name}`);
      Object.assign(
        row,
        await gradeSubmission(submission, { assignment, rubric, run: within(seconds), isBusy }),
      );
      await writes.run(() => writeReports(output, grades, grading.onCopy));
    }
  };
  const workers = Array.from({ length: Math.min(grading.jobs ?? sandboxes.atOnce, jobs.length) }, work);
  // After an error or Ctrl-C, every sandbox has to be gone before the command ends.
  await Promise.allSettled(workers);
  await Promise.all(workers);
}

function hasFile(jobs: readonly Job[], ending: string): boolean {
  const copies = jobs.flatMap(({ submission }) => submission.copies);
  return copies.some(({ program }) => program.files.some(([path]) => path.endsWith(ending)));
}

function openSandboxes(jobs: readonly Job[], grading: Grading): Promise<Sandboxes> {
  const { assignment, program, usesContainers, additions, report, warn, signal } = grading;
  if (!usesContainers) return processes(program, hasFile(jobs, '.py'), report);
  const needed = COMPILERS.filter((language) => hasFile(jobs, MANIFESTS[language]));
  const compilers = assignment.track.hasProvidedCode ? [] : needed;
  return containers(program, { compilers, additions, report, warn, signal });
}

/** A sandbox that can't run our solution would make every learner's code look wrong. @throws UserError `grader-broken` */
async function requireWorkingSandboxes(
  jobs: readonly Job[],
  { lesson }: Assignment,
  run: PhaseRunner,
): Promise<void> {
  const ids = (await loadChecks(lesson.number)).slice(0, 1).map(({ id }) => id);
  for (const language of hasFile(jobs, '.py') ? LANGUAGES : (['typescript'] as const)) {
    const ours = toProgram(language, await solutionOf(language, lesson.number));
    const found = await run({ ...ours, phase: 'virtual', ids, seed: SEEDS[0] });
    if (typeof found !== 'string' && passesAll(found)) continue;
    throw new UserError("dsc can't judge its own solution here, so it hasn't graded anyone.", {
      code: 'grader-broken',
      why: typeof found === 'string' ? found : found.feedback,
      fix: "dsc doctor shows what's missing on this machine.",
    });
  }
}
