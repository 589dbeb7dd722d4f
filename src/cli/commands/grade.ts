import { existsSync, globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, join, resolve, sep } from 'node:path';
import { FINALE, loadIncident } from '../../course/incidents/incidents.ts';
import { loadLesson, parseSession } from '../../course/lessons/sessions.ts';
import { trackOf } from '../../course/workspace/track.ts';
import { loadAssignment } from '../../grade/assignment.ts';
import { gradeClass } from '../../grade/grade-class.ts';
import { withTotals } from '../../grade/reports.ts';
import type { RosterLine } from '../../grade/roster.ts';
import { rubricOf, weigh } from '../../grade/rubric.ts';
import { findUploads } from '../../grade/uploads/uploads.ts';
import { programFile } from '../../machine/bundle/programs.ts';
import { decodeText } from '../../machine/files/files.ts';
import { withLock } from '../../machine/files/lock.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { Context } from '../context.ts';
import { rosterLines, tables } from '../grade/tables.ts';
import { unbroken } from '../output/paragraph.ts';
import { ProgressLine } from '../output/progress.ts';
import { shownPath } from '../output/shown-path.ts';
import type { OptionsOf } from '../program/program.ts';
import { unusedOption } from '../program/unused-option.ts';

/** Where reports go by default, in a folder for each session. */
const GRADES = 'grades';

const NOT_SEPARATED =
  'Without a container or root, submissions run as you. They can reach your files, their judge, and these reports.';

const EDITS_MOVED = "The new reports don't have your edits. Those are in the reports' backups folder.";

const WAS_BUSY =
  'This machine was too busy for some verdicts. Run the command again when it has less to do. That will keep the points so far.';

/** Grades submissions, and writes the reports. @returns `inconclusive` if any points are left empty */
export async function run(options: OptionsOf<'grade'>, context: Context): Promise<ExitCode> {
  const { cwd } = context;
  const incident =
    options.oncall || options.session === FINALE ? await loadIncident(options.session) : undefined;
  if (incident && options.fromScratch) throw unusedOption('--from-scratch', 'The finale is an incident.');
  const lesson = incident?.lesson ?? (await loadLesson(parseSession(options.session)));
  const name = incident ? `on-call-${incident.id}` : `session-${lesson.number}`;
  const output = resolve(cwd, options.output ?? join(GRADES, name));
  const places = findPlaces(options.submission, output, cwd);
  const missing = [...places, options.extend ?? cwd].find((path) => !existsSync(resolve(cwd, path)));
  if (missing) throw usageError('no-such-path', `${missing} doesn't exist.`, 'Check its spelling.');
  const assignment = await loadAssignment(lesson, trackOf({ ...options, incident: incident?.id }));
  const usual = rubricOf(assignment);
  const grading = {
    assignment,
    rubric: options.weights ? await weigh(usual, resolve(cwd, options.weights)) : usual,
    uploads: await findUploads(places, options.onePerson),
    onePerson: options.onePerson ?? [],
    output,
    program: programFile('sandbox'),
    usesContainers: options.container === true,
    additions: options.extend ? decodeText(await readFile(resolve(cwd, options.extend))) : '',
    timeout: options.timeout,
    jobs: options.jobs,
    signal: context.signal,
  };

  const progress = await ProgressLine.create(context, options.json);
  const showRoster = (roster: readonly RosterLine[]) => {
    progress.stop();
    // With --json, stdout has only the result, which comes much later.
    const stderr = { paint: context.paintError, width: context.widthOfErrors };
    if (options.json) context.stderr.write(`${rosterLines(roster, stderr).join('\n')}\n`);
    else context.print(...rosterLines(roster, context), '');
  };
  const copies: string[] = [];
  const onCopy = (copy: string) => {
    copies.push(copy);
    progress.warn(
      `dsc is replacing ${basename(copy)}, which isn't as dsc wrote it. Your version is in ${unbroken(shownPath(cwd, copy))}`,
    );
  };
  const grade = () =>
    gradeClass({ ...grading, showRoster, onCopy, report: progress.step, warn: progress.warn });
  const { grades, unchanged, roster } = await withLock(output, 'grade', grade).finally(() => progress.stop());
  const statuses = grades.submissions.map(({ status }) => status);
  if (options.json) context.print(JSON.stringify({ ...withTotals(grades), roster, copies }));
  else {
    context.print(...tables(grades, context), '');
    if (unchanged > 0) context.say(`Kept from an earlier run: ${unchanged} of ${statuses.length}.`);
    if (copies.length > 0) context.say(context.paint.yellow(EDITS_MOVED));
    if (statuses.includes('busy')) context.say(WAS_BUSY);
    if (grades.isolation === 'none') context.say(NOT_SEPARATED);
    context.say(`The reports and the learners' feedback are in ${shownPath(cwd, output)}`);
  }
  return statuses.every((status) => status === 'graded') ? ExitCode.ok : ExitCode.inconclusive;
}

/**
 * Finds the submissions that the command line names.
 * @throws UserError if there are none, or if the output folder is inside one. A symbolic link in that submission could
 * make dsc write anywhere.
 */
function findPlaces(typed: readonly string[], output: string, cwd: string): string[] {
  // Shells on Windows don't expand `*`, so do it here.
  const expand = (word: string) =>
    word.includes('*') && !existsSync(resolve(cwd, word)) ? globSync(word, { cwd }).sort() : word;
  const all = new Set(typed.flatMap(expand).map((word) => resolve(cwd, word)));
  // In a regrade, `*` also matches the folder with the reports, so leave that out.
  const places = [...all].filter((place) => place !== output && place !== join(cwd, GRADES));
  if (places.length === 0)
    throw usageError(
      'no-submissions',
      'There are no submissions there.',
      'Name the zip file from Canvas, Moodle, or Blackboard, or a folder for each learner.',
    );
  const around = places.find((place) => output.startsWith(place + sep));
  if (!around) return places;
  const fix = 'Run dsc from a folder of your own, and keep --output outside the submissions.';
  throw usageError('output-in-submission', `The reports would be inside the submission ${around}.`, fix);
}

function usageError(code: string, what: string, fix: string): UserError {
  return new UserError(what, { code, fix, exitCode: ExitCode.usage });
}
