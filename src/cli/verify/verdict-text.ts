import widthOf from 'fast-string-width';
import { replayAddress } from '../../book/server/served-book.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { type CheckResult, type NotJudged, nudgeOf, type VerifyResult } from '../../verify/verdict.ts';
import { inline } from '../output/inline.ts';
import { paragraph, unbroken } from '../output/paragraph.ts';
import { readCommand } from '../output/read-command.ts';
import { block, row, seconds, section } from '../output/rows.ts';
import { renderTimeline } from '../output/timeline.ts';
import { type StartFailuresPage, startFailures } from '../session/start-failures.ts';

export const MARKS = { pass: '✔', fail: '✖', inconclusive: '?', environment: '!' } as const;

/** At least this many events are shown, however small the terminal is, because fewer don't tell a story. */
const LEAST_EVENTS = 6;
/**
 * The rest of the screen: the timeline's title, head, and count of earlier events, the summary, and the
 * prompt.
 */
const OTHER_LINES = 9;

export interface SummaryOptions extends StartFailuresPage {
  /** The terminal's height in lines; Infinity if there's no terminal. */
  height: number;
  /** The command that was typed, without its checks: `dsc verify 3 --runtime process`. */
  command: string;
  /** The command with the flags that choose the same act. By default, there are none. */
  again?: string;
  /** What to add to that to repeat exactly this run. By default, the check's id and the seed. */
  sameRun?: string;
  /** Whether this is the learner's code, rather than the course's solution. */
  own: boolean;
  /** Whether all checks of the session were requested. */
  whole: boolean;
  /** Whether nodes are still running after the command. */
  nodesRun: boolean;
  /** What to do once all checks of the session pass, in lines. */
  next: readonly string[];
  /** The recorded run's id, if there is one. */
  run: string | undefined;
  /** The URL of this workspace's book server, without a trailing slash. */
  book: string | undefined;
}

/**
 * What the learner sees after the checklist: an explanation of the first broken promise, or what comes next.
 */
export function verifySummary(result: VerifyResult, lesson: Lesson, options: SummaryOptions): string[] {
  const { paint, width } = options;
  const lines: string[] = [];
  const first =
    result.results.find((check) => check.verdict === 'fail') ??
    result.results.find((check) => check.verdict !== 'pass');
  if (result.notRun.length > 0 && !first?.failure?.notStarted) {
    const more = `${result.notRun.length} more will be checked once this promise is kept (or now, with --all)`;
    lines.push(paint.dim(paragraph('  · ', more, width)));
  }
  lines.push('');
  if (!first) return [...lines, ...passed(result, lesson, options)];
  lines.push(...(first.failure ? broken(first, result, options) : undecided(first, options)));
  const others = result.results.filter((check) => check !== first && check.verdict === 'fail');
  if (others.length > 0) {
    const [next] = others;
    const note = paint.dim(`(dsc verify ${result.session} ${next!.id} says why)`);
    lines.push(row('Also', `${others.map(({ id }) => id).join(', ')} ${note}`, options));
  }
  if (!first.failure?.notStarted) lines.push(...nodesToStart(lesson, options));
  const kept = result.results.filter((check) => check.verdict === 'pass').length;
  const sum = `${kept} kept, ${count(result)} · ${seconds(result.ms)} · seed ${result.seed}`;
  lines.push('', paint.dim(paragraph('', sum, width)));
  return lines;
}

function broken(check: CheckResult, result: VerifyResult, options: SummaryOptions): string[] {
  const { paint, width } = options;
  const failure = check.failure!;
  if (failure.notStarted) return startFailures(failure.notStarted, options);
  if (failure.place && !failure.unwritten) return wrongFunction(check, result, options);
  const lines = [paint.red.bold(paragraph('✖ ', inline(check.promise, paint), width)), ''];
  if (failure.unwritten) {
    const file = unbroken(options.shownPath(failure.unwritten.file));
    lines.push(row('To write', `${failure.unwritten.title}: ${file}`, options), '');
  }
  lines.push(row('Expected', failure.expected, options), row('Seen', failure.seen, options));
  lines.push(...section('Evidence', failure.evidence, options));
  const next = afterFailure(check, result, options);
  if (failure.unwritten) return [...lines, ...next];
  const printed = failure.output.map((line) => withShownPaths(line, options));
  const output = block('The nodes printed', printed, options);
  // The broken promise should still be on the screen when the report ends.
  const room = options.height - OTHER_LINES - heightOf([...lines, ...output, ...next], width);
  const timeline = renderTimeline(failure.timeline, paint, width - 4, Math.max(LEAST_EVENTS, room));
  return [...lines, ...block('Timeline', timeline, options), ...output, ...next];
}

/** Says in one sentence what the function should return, and what it does return. */
function wrongFunction(check: CheckResult, result: VerifyResult, options: SummaryOptions): string[] {
  const { expected, seen, evidence, output, place } = check.failure!;
  return [
    options.paint.red.bold(paragraph('✖ ', `${expected}, ${seen}`, options.width)),
    ...section('What happened', evidence, options),
    ...block(
      'Your code printed',
      output.map((line) => withShownPaths(line, options)),
      options,
    ),
    '',
    row('Look at', unbroken(options.shownPath(place!)), options),
    ...afterFailure(check, result, options).slice(1),
  ];
}

/** Shortens paths in a traceback as everywhere else, so that the learner's files stand out. */
function withShownPaths(line: string, { shownPath }: SummaryOptions): string {
  return line.replace(
    /(?:file:\/\/)?(\/?\b[a-z]:[\\/]|\/)([^\s"'():]+)/gi,
    (written, root: string, rest: string) => {
      const path = root.replace(/^\/(?=.:)/, '') + rest;
      const shown = shownPath(path);
      return shown === path ? written : shown;
    },
  );
}

/** The number of lines these texts take up on a terminal, which wraps long ones. */
function heightOf(texts: readonly string[], width: number): number {
  const lines = texts.flatMap((text) => text.split('\n'));
  return lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(widthOf(line) / width)), 0);
}

/** Where to get help with a broken promise, and how to replay it. */
function afterFailure(check: CheckResult, result: VerifyResult, options: SummaryOptions): string[] {
  const { paint } = options;
  const lines = ['', ...hintRow(check, options)];
  lines.push(row('Read', `${readCommand(check.chapter)} ${paint.dim('(--terminal: here)')}`, options));
  const sameRun = options.sameRun ?? `--only ${check.id} --seed ${result.seed}`;
  lines.push(row('Again', `${options.again ?? options.command} ${sameRun}`, options));
  if (options.run && !check.failure!.unwritten && !check.failure!.place) {
    lines.push(row('Replay', `dsc replay ${paint.dim('(step by step)')}`, options));
    if (options.book) lines.push(row('', replayAddress(options.book, options.run, check), options));
  }
  return lines;
}

function hintRow(check: CheckResult, options: SummaryOptions): string[] {
  const { paint, own } = options;
  const [nudge, command] = [nudgeOf(check), `dsc hint ${check.id}`];
  if (!nudge) return own ? [row('Stuck?', command, options)] : [];
  return [row('Hint', `${inline(nudge, paint)}${own ? ` ${paint.dim(`(more: ${command})`)}` : ''}`, options)];
}

function undecided(check: CheckResult, page: SummaryOptions): string[] {
  const what =
    check.verdict === 'environment'
      ? "This machine got in the way, so dsc can't tell whether your code keeps this promise."
      : "dsc couldn't tell whether your code keeps this promise.";
  return [
    page.paint.yellow.bold(
      paragraph(`${MARKS[check.verdict]} `, inline(check.promise, page.paint), page.width),
    ),
    '',
    paragraph('', what, page.width),
    row('Why', check.problem!.why, page),
    row('Next', check.problem!.next, page),
    row('Again', page.again ?? page.command, page),
  ];
}

function passed(result: VerifyResult, lesson: Lesson, options: SummaryOptions): string[] {
  const { paint, own, whole, nodesRun, next } = options;
  const facts = result.results.flatMap((check) => check.facts);
  const count = result.results.length;
  const all = count + result.notJudged.length;
  const allKept = count === 1 ? 'The promise was kept' : `All ${count} promises kept`;
  const kept = count === all ? allKept : `${count} of ${all} promises kept`;
  const rest = count === all ? '' : `, and ${all - count} not judged`;
  const lines = [paint.green.bold(`${kept} in ${seconds(result.ms)}${rest}.`)];
  lines.push(...section('What this run showed', facts, options));
  lines.push(...section('Not judged', byReason(result.notJudged), options));
  if (!own) return lines;
  if (!whole) return [...lines, '', row('Next', `${options.command} ${paint.dim('(all checks)')}`, options)];
  lines.push('', row('Compare', `dsc solution ${lesson.number} --diff`, options));
  const fault = lesson.tryNext[0];
  if (fault && nodesRun) {
    lines.push(row('Break it', `${unbroken(fault.command)}   ${paint.dim(fault.watch)}`, options));
  }
  return [...lines, ...nodesToStart(lesson, options), ...next];
}

function byReason(promises: readonly NotJudged[]): string[] {
  const reasons = [...Map.groupBy(promises, ({ why }) => why)];
  return reasons.map(([why, some]) => `${some.map(({ id }) => id).join(', ')}: ${why}`);
}

/**
 * Suggests starting the nodes, because hints and experiments need them, and those that ran the checks are
 * gone.
 */
function nodesToStart({ number }: Lesson, options: SummaryOptions): string[] {
  if (options.nodesRun || !options.own) return [];
  const note = options.paint.dim("(your code isn't running now)");
  return [row('Nodes', `dsc start session-${number} ${note}`, options)];
}

function count(result: VerifyResult): string {
  const words = {
    fail: 'broken',
    inconclusive: 'inconclusive',
    environment: 'stopped by the machine',
  } as const;
  const parts = Object.entries(words).flatMap(([verdict, word]) => {
    const number = result.results.filter((check) => check.verdict === verdict).length;
    return number > 0 ? [`${number} ${word}`] : [];
  });
  if (result.notRun.length > 0) parts.push(`${result.notRun.length} not checked yet`);
  if (result.notJudged.length > 0) parts.push(`${result.notJudged.length} not judged`);
  return parts.join(', ');
}
