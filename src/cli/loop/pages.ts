/** What the loop shows, as lines. */
import { join } from 'node:path';
import { findServer } from '../../book/server/served-book.ts';
import { loadTasks } from '../../course/derive/tasks.ts';
import { nodeLanguages } from '../../course/lessons/languages.ts';
import { FIRST_FILES, isEmptyProgram } from '../../course/workspace/empty-programs.ts';
import { shellWord } from '../../machine/shell-word.ts';
import type { FunctionCheck } from '../../verify/functions/function-check.ts';
import { loadFunctions } from '../../verify/functions/load-functions.ts';
import { sameName } from '../../verify/functions/names.ts';
import { worksWords } from '../../verify/report/wording.ts';
import { firstToExplain, type VerifyResult } from '../../verify/verdict.ts';
import { renderChecks, renderEntries } from '../commands/list.ts';
import type { Context } from '../context.ts';
import { paragraph, unbroken } from '../output/paragraph.ts';
import { row } from '../output/rows.ts';
import { shownPath } from '../output/shown-path.ts';
import { courseEntries } from '../session/course-entries.ts';
import { openStack, type SessionTarget } from '../session/session-target.ts';
import type { Plan } from '../verify/plan.ts';
import { healedNote, type Verified } from '../verify/present.ts';
import { verifySummary } from '../verify/verdict-text.ts';

/** A finished run, with what the loop needs to show it. */
export interface Judged extends Omit<Verified, 'nodesRun'> {
  plan: Plan;
  /** The functions that are written in this session, in order. */
  functions: readonly FunctionCheck[];
  /** The URL of the book's server, if it's running. */
  book?: string | undefined;
}

/** The functions that learners write in this session, in the order in which dsc asks for them. */
export async function ownFunctions({
  lesson,
  languages,
  fromScratch,
}: SessionTarget): Promise<FunctionCheck[]> {
  if (fromScratch) return [];
  const all = await loadFunctions(lesson.number, languages[0]!);
  return (await loadTasks([lesson])).flatMap(({ name }) => all.filter(({ id }) => sameName(id, name)));
}

/** The id of the function or check that the learner has to work on. */
export function subjectOf({ results }: VerifyResult): string | undefined {
  const first = firstToExplain(results);
  return first?.toWrite?.name ?? first?.failure?.culprit ?? first?.id;
}

/** `function 2 of 4`, `check 5 of 19`, `stage 4 of 21`, or `passed`. Undefined if it's none of these. */
export function placeOf({ result, plan, functions }: Judged): string | undefined {
  if (result.passed) return 'passed';
  const { failure, stage } = firstToExplain(result.results) ?? {};
  if (failure?.notStarted && !(stage && failure.isMissing)) return undefined;
  if (stage) return `stage ${stage.number} of ${stage.of}`;
  const among = (what: string, all: readonly { id: string }[]) => {
    const index = all.findIndex(({ id }) => id === subjectOf(result));
    return index < 0 ? undefined : `${what} ${index + 1} of ${all.length}`;
  };
  return among('function', functions) ?? among('check', plan.checks);
}

/**
 * The verdict.
 * @param room how many lines it should take
 * @param isFull whether it's the report of `dsc verify --verbose`, with its commands
 */
export function verdictLines(judged: Judged, room: number, isFull: boolean, context: Context): string[] {
  const { result, plan, healed } = judged;
  const { paint, width } = context;
  const summary = verifySummary(result, plan.target.lesson, {
    ...plan,
    ...judged,
    paint,
    width,
    height: room,
    shownPath: (path) => shownPath(context.cwd, path),
    own: true,
    hasKeys: !isFull,
    verbose: isFull,
    nodesRun: true,
    next: [],
    book: judged.book,
  });
  const works = judged.functions.filter(({ id }) =>
    result.results.some((it) => it.id === id && it.verdict === 'pass'),
  );
  const isWriting = works.length > 0 && firstToExplain(result.results)?.toWrite;
  const { fromScratch, workspace, lesson } = plan.target;
  if (fromScratch && isEmptyProgram(workspace, lesson.system)) {
    const file = join(workspace, lesson.system, FIRST_FILES[nodeLanguages(plan.target)[0]!]);
    summary.push(row('Begin in', unbroken(shownPath(context.cwd, file)), context));
  }
  return [
    ...(isWriting ? [worksLine(works, context), ''] : []),
    ...summary.slice(summary[0] === '' ? 1 : 0),
    ...healedNote(healed, context),
  ];
}

/** Says that these functions are right. */
export function worksLine(functions: readonly { id: string }[], { paint, width }: Context): string {
  return paragraph(`${paint.green('✔')} `, worksWords(functions), width);
}

/** This session's functions and checks, and all sessions. */
export async function listLines({ lesson }: SessionTarget, context: Context): Promise<string[]> {
  const sessions = renderEntries(await courseEntries(context.cwd), context);
  return [...(await renderChecks(lesson.number, context)), '', context.paint.bold('Sessions'), ...sessions];
}

/** What's still running after the loop, and how to go on. */
export async function farewell({ home, workspace }: SessionTarget, { cwd }: Context): Promise<string[]> {
  const [nodes, book] = await Promise.all([openStack(home).catch(() => undefined), findServer(workspace)]);
  const running = [...(nodes ? ['your nodes'] : []), ...(book ? ['the book'] : [])].join(' and ');
  return [
    ...(running ? [`Still running: ${running}. To stop: dsc stop`] : []),
    `To continue: ${cwd.startsWith(workspace) ? '' : `cd ${shellWord(shownPath(cwd, workspace))}, and then `}npx dsc`,
  ];
}
