import { replayAddress } from '../../book/server/served-book.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { isLiveOnly } from '../../verify/pool/jobs.ts';
import {
  countWords,
  keptTitle,
  missingActWords,
  survivedFacts,
  undecidedWords,
  unjudgedWords,
} from '../../verify/report/wording.ts';
import {
  type CheckResult,
  type Comparison,
  firstToExplain,
  nudgeOf,
  standingOf,
  type ToWrite,
  type VerifyResult,
} from '../../verify/verdict.ts';
import { inline } from '../output/inline.ts';
import { notJudgedSection } from '../output/not-judged.ts';
import { paragraph, unbroken } from '../output/paragraph.ts';
import { readCommand } from '../output/read-command.ts';
import { heightOf, row, seconds, section } from '../output/rows.ts';
import { commandLine, type OptionsOf } from '../program/program.ts';
import { type StartFailuresPage, startFailures } from '../session/start-failures.ts';
import { brokenPromise } from './broken-promise.ts';
import { stageText } from './stage-text.ts';
import { wrongFunction } from './wrong-function.ts';

export const MARKS = { pass: '✔', fail: '✖', inconclusive: '?', environment: '!' } as const;

/** What comes after a failure: an empty line, the summary, and the prompt. */
const LAST_LINES = 3;

export interface SummaryOptions extends StartFailuresPage {
  /** The terminal's height in lines; Infinity if there's no terminal. */
  height: number;
  /** The command that was typed, without its checks: `dsc verify 3 --runtime process`. */
  command: string;
  /** The command with the flags that choose the same act. By default, there are none. */
  again?: string;
  /** The flags that other commands need to be about the same code and nodes. */
  flags?: Pick<OptionsOf<'verify'>, 'lang' | 'runtime'>;
  /** What to add to `again` to repeat exactly this run. By default, the check's id and the seed. */
  sameRun?: string;
  /** Whether this is the learner's code, rather than the course's solution. */
  own: boolean;
  /** A program from scratch has no files to compare with ours. */
  fromScratch?: boolean;
  /** Whether all checks of the session were requested. */
  whole: boolean;
  /** Whether a pass of the whole session shows the facts of all checks, rather than three. */
  verbose?: boolean;
  /** Whether keys take the place of commands, as in the loop. */
  hasKeys?: boolean;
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
  const first = firstToExplain(result.results);
  if (result.verdict === 'pass') return ['', ...passed(result, lesson, options)];
  const sum = `${countWords(result)} · ${seconds(result.ms)} · seed ${result.seed}`;
  const foot = options.hasKeys ? [] : ['', paint.dim(paragraph('', sum, width))];
  if (!first || isLiveOnly(first)) return ['', ...unjudged(result, options), ...foot];
  if (first.stage && first.failure) return ['', ...stageLines(first, result, options), ...foot];
  if (first.failure?.notStarted) return ['', ...broken(first, result, options), ...foot];
  const lines: string[] = [];
  const { length: later } = result.notJudged.filter(({ reason }) => reason === 'not-reached');
  if (later > 0 && !first.toWrite && !options.hasKeys) {
    const more = `${later} more will be checked once this promise is kept (or now, with --all)`;
    lines.push(paint.dim(paragraph('  · ', more, width)));
  }
  lines.push(
    ...notJudgedSection(
      result.notJudged.filter(({ reason }) => reason !== 'not-reached'),
      options,
    ),
  );
  if (first.toWrite) {
    // Right below the act's title, there's nothing to set it apart from.
    const gap = lines.length > 0 || result.results.some(({ toWrite }) => !toWrite) ? [''] : [];
    return [...lines, ...gap, ...toWrite(first.toWrite, options), ...foot];
  }
  lines.push('', ...(first.failure ? broken(first, result, options) : undecided(first, result, options)));
  const others = result.results.filter((check) => check !== first && standingOf(check) === 'fail');
  if (others.length > 0) {
    const note = paint.dim(`(${sameRun(others[0]!, result, options)} says why)`);
    lines.push(row('Also', `${others.map(({ id }) => id).join(', ')} ${note}`, options));
  }
  // Live nodes say nothing about a function that's wrong.
  return [...lines, ...(first.failure?.culprit ? [] : nodesToStart(lesson, options)), ...foot];
}

function stageLines(check: CheckResult, result: VerifyResult, options: SummaryOptions): string[] {
  const { hasKeys, height, run, verbose } = options;
  const replay = run && !check.failure!.notStarted ? options.paint.dim(' (or dsc replay)') : '';
  const footer = hasKeys ? undefined : [row('Again', sameRun(check, result, options) + replay, options)];
  const { isMissing: _, ...asBug } = check.failure!;
  const failure = verbose && !asBug.notStarted ? asBug : check.failure!;
  return stageText(
    { ...check, failure, stage: check.stage! },
    footer,
    height - (hasKeys ? 0 : LAST_LINES),
    options,
  );
}

/** What to write, where, and where to read about it. */
function toWrite({ name, title, place, chapter }: ToWrite, options: SummaryOptions): string[] {
  return [
    row('To write', `${options.paint.bold(name)}: ${title}`, options),
    row('Where', unbroken(options.shownPath(place)), options),
    ...(options.hasKeys ? [] : [readRow(chapter, options)]),
  ];
}

function readRow(chapter: string, options: SummaryOptions): string {
  const lang = options.flags?.lang ? ` --lang ${options.flags.lang}` : '';
  return row('Read', `${readCommand(chapter)}${lang} ${options.paint.dim('(--terminal: here)')}`, options);
}

/** The command that judges this promise again, in exactly the same way. */
function sameRun({ id }: CheckResult, { seed }: VerifyResult, options: SummaryOptions): string {
  return `${options.again ?? options.command} ${options.sameRun ?? `--only ${id} --seed ${seed}`}`;
}

/** The command that asks for the same promises again, with a new seed. */
function sameQuestion(
  { results, notJudged }: VerifyResult,
  command: string,
  { whole }: SummaryOptions,
): string {
  return whole ? command : `${command} --only ${[...results, ...notJudged].map(({ id }) => id).join(',')}`;
}

function broken(check: CheckResult, result: VerifyResult, options: SummaryOptions): string[] {
  const { paint, width } = options;
  const failure = check.failure!;
  if (failure.notStarted) return startFailures(failure.notStarted, options);
  const { place, blame, account } = failure;
  const footer = [
    ...(place ? [row('Look at', unbroken(options.shownPath(place)), options)] : []),
    ...(blame ? [row('', inline(blame, paint), options)] : []),
    ...afterFailure(check, result, options),
  ];
  const room =
    options.height -
    (options.hasKeys ? 0 : LAST_LINES) -
    (options.nodesRun || failure.culprit ? 0 : 1) -
    heightOf(footer, width);
  if (account) return [...wrongFunction(failure, account, room - 1, options), '', ...footer];
  return [...brokenPromise(check.promise, failure, room, options), ...footer];
}

/** Where to get help with a broken promise, and how to replay it. */
function afterFailure(check: CheckResult, result: VerifyResult, options: SummaryOptions): string[] {
  const { paint } = options;
  const lines = hintRow(check, { ...options, own: options.own && !options.hasKeys });
  if (options.hasKeys) return lines;
  lines.push(readRow(check.chapter, options), row('Again', sameRun(check, result, options), options));
  const { account, culprit } = check.failure!;
  if (account && options.own) {
    const typed = { session: String(result.session), check: [check.id], lang: options.flags?.lang };
    lines.push(row('Debug', commandLine('verify', { ...typed, seed: result.seed, debug: true }), options));
  }
  if (account && culprit && options.own) {
    const typed = { session: String(result.session), function: culprit, lang: options.flags?.lang };
    const command = commandLine('simulate', { ...typed, seed: result.seed });
    lines.push(row('Damage', `${command} ${paint.dim('(in a cluster)')}`, options));
  }
  if (options.run && !account) {
    lines.push(row('Replay', `dsc replay ${paint.dim('(step by step)')}`, options));
    if (options.book) lines.push(row('', replayAddress(options.book, options.run, check), options));
  }
  return lines;
}

function hintRow(check: CheckResult, options: SummaryOptions): string[] {
  const { paint, own } = options;
  const [nudge, command] = [nudgeOf(check), `dsc hint ${check.failure?.culprit ?? check.id}`];
  if (!nudge) return own ? [row('Stuck?', command, options)] : [];
  return [row('Hint', `${inline(nudge, paint)}${own ? ` ${paint.dim(`(more: ${command})`)}` : ''}`, options)];
}

function undecided(check: CheckResult, result: VerifyResult, page: SummaryOptions): string[] {
  return [
    page.paint.yellow.bold(
      paragraph(`${MARKS[check.verdict]} `, inline(check.promise, page.paint), page.width),
    ),
    '',
    paragraph('', undecidedWords(check), page.width),
    row('Why', check.problem!.why, page),
    row('Next', check.problem!.next, page),
    row('Again', sameQuestion(result, page.again ?? page.command, page), page),
  ];
}

/** Nothing is broken, but the code or the platform kept some promises from being judged. */
function unjudged(result: VerifyResult, options: SummaryOptions): string[] {
  const { title, open, steps } = unjudgedWords(result);
  return [
    options.paint.yellow.bold(paragraph(`${MARKS.inconclusive} `, title, options.width)),
    ...notJudgedSection(open, options),
    '',
    ...steps.map((step, index) => row(index === 0 ? 'Next' : '', step, options)),
    row('Again', sameQuestion(result, options.again ?? options.command, options), options),
  ];
}

/** Everything that was asked for was kept. That can be less than what it takes to pass the session. */
function passed(result: VerifyResult, lesson: Lesson, options: SummaryOptions): string[] {
  const { paint, own, whole, next, flags } = options;
  const words = keptTitle(result);
  const isPart = result.needLive.length > 0 || result.notJudged.length > 0;
  const title = isPart ? `${words} (${seconds(result.ms)}).` : `${words} in ${seconds(result.ms)}.`;
  const color = result.passed || !(whole || isPart) ? paint.green : paint;
  const lines = [color.bold(paragraph('', title, options.width))];
  const limits = `${result.notSimulated} Live nodes can't show power failures, or the rarest timing.`;
  if (result.notSimulated) lines.push(paint.dim(paragraph('', limits, options.width)));
  if (result.comparison) lines.push(paragraph('', numberToBeat(result.comparison), options.width));
  lines.push(...factsSection(result, lesson, options), ...notJudgedSection(result.notJudged, options));
  if (!own || (options.hasKeys && result.passed)) return lines;
  if (!whole) return [...lines, '', row('Next', `${options.command} ${paint.dim('(all checks)')}`, options)];
  if (!result.passed) {
    const both = `${options.command} ${paint.dim('(virtual time, and then live nodes)')}`;
    return [...lines, '', paragraph('', missingActWords(result), options.width), row('Next', both, options)];
  }
  const compare = commandLine('solution', { session: String(lesson.number), diff: true, lang: flags?.lang });
  return [...lines, '', ...(options.fromScratch ? [] : [row('Compare', compare, options)]), ...next];
}

function numberToBeat({ yours, ours }: Comparison): string {
  const messages = `${yours.messages.toFixed(1)} messages per ${yours.per} (ours: ${ours.messages.toFixed(1)})`;
  return `${messages}, down ${Math.round(yours.outageMs)} ms after a crash (ours: ${Math.round(ours.outageMs)})`;
}

/** The facts of the session's most impressive checks, or of all that were asked for. */
function factsSection({ results }: VerifyResult, { survived }: Lesson, options: SummaryOptions): string[] {
  if (options.verbose || !options.whole) {
    const facts = results.flatMap((check) => check.facts);
    return section('What this run showed', facts, options);
  }
  const { paint, width, own } = options;
  const facts = survivedFacts(results, survived);
  const title = `${paint.bold(`What ${own ? 'your' : 'the'} nodes survived`)} ${options.hasKeys ? '' : paint.dim('(--verbose shows more)')}`;
  return facts.length === 0 ? [] : ['', `  ${title}`, ...facts.map((fact) => paragraph('  · ', fact, width))];
}

/**
 * Suggests starting the nodes, because hints and experiments need them, and those that ran the checks are
 * gone.
 */
function nodesToStart({ number }: Lesson, options: SummaryOptions): string[] {
  if (options.nodesRun || !options.own) return [];
  const note = options.paint.dim("(your code isn't running now)");
  const start = commandLine('start', { session: `session-${number}`, ...options.flags });
  return [row('Nodes', `${start} ${note}`, options)];
}
