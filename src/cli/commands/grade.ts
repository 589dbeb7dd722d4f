import { existsSync, globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, resolve, sep } from 'node:path';
import { loadLesson, parseSession, sessionNumber } from '../../course/lessons/sessions.ts';
import { trackOf } from '../../course/workspace/track.ts';
import { gradeClass, UNFINISHED } from '../../grade/grade-class.ts';
import { noVerdict, SEEDS } from '../../grade/points.ts';
import { type Grades, withTotals, writeReports } from '../../grade/reports.ts';
import { moduleExtension, packagePath } from '../../machine/package-root.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { Context } from '../context.ts';
import { tables } from '../grade/tables.ts';
import { ProgressLine } from '../output/progress.ts';
import { shownPath } from '../output/shown-path.ts';
import type { OptionsOf } from '../program/program.ts';

/** Where reports go by default, in a folder for each session. */
const GRADES = 'grades';

const NOT_SEPARATED =
  'Without a container or root, submissions run as you. They can reach your files, their judge, and these reports.';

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
  const lesson = await loadLesson(parseSession(options.session));
  const missing = [...places, options.extend ?? cwd].find((path) => !existsSync(resolve(cwd, path)));
  if (missing) throw wrongUse('no-such-path', `${missing} doesn't exist.`, 'Check its spelling.');
  const progress = await ProgressLine.create(context, options.json);
  await gradeClass({
    lesson,
    track: trackOf(options),
    places,
    output,
    grades,
    program: join(import.meta.dirname, '..', 'grade', `box${moduleExtension}`),
    usesContainers: options.container === true,
    weightsFile: options.weights && resolve(cwd, options.weights),
    additionsFile: options.extend && resolve(cwd, options.extend),
    timeout: options.timeout,
    report: progress.step,
    warn: progress.warn,
    signal: context.signal,
  }).finally(() => progress.stop());
  if (options.json) context.print(JSON.stringify(withTotals(grades)));
  else {
    context.print(...tables(grades, context), '');
    if (grades.isolation === 'none') context.say(NOT_SEPARATED);
    context.say(`The reports and the learners' feedback are in ${shownPath(cwd, output)}`);
  }
  return submissions.every(({ status }) => status === 'graded') ? ExitCode.ok : ExitCode.inconclusive;
}

/**
 * Finds the submissions that the command line names.
 * @throws UserError if there are none, or if the output folder is inside one. A symbolic link in that submission could
 * make dsc write anywhere.
 */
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
