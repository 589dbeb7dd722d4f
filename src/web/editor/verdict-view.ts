/** Lays out a verdict for a page. `cli/verify/verdict-text.ts` does the same for a terminal. */
import { withNpx } from '../../observe/model/with-npx.ts';
import type { CodePlace } from '../../stack/startup/own-code.ts';
import { type FoldedFailure, foldFailures } from '../../stack/startup/start-failure.ts';
import { isLiveOnly } from '../../verify/pool/jobs.ts';
import * as words from '../../verify/report/wording.ts';
import {
  type Account,
  type CheckResult,
  type Failure,
  firstToExplain,
  nudgeOf,
  type VerifyResult,
} from '../../verify/verdict.ts';
import { COURSE, type FoundDamage, type Verified } from '../judge/protocol.ts';
import { pageOf } from '../panel/checks.ts';
import { timelineView } from '../panel/timeline.ts';
import { button, element } from '../widgets/dom.ts';
import type { Starter } from './site-data.ts';

const LEFT_OVER =
  "It's in a file that you began in an earlier session. To use our version instead, reset that whole file.";

type Part = HTMLElement | undefined;

/** A line of a file in a course folder, from 1. */
export interface Mistake {
  path: string;
  line: number;
  message: string;
}

export interface VerdictContext {
  starter: Starter;
  /** The functions of this session that are right. */
  working: readonly CheckResult[];
  goTo(mistake: Mistake): void;
}

/** The first broken promise, or what comes next. */
export function verdictView({ result, run }: Verified, context: VerdictContext): HTMLElement {
  const sum = element('p', { class: 'ui-faint' }, `${words.countWords(result)} · seed ${result.seed}`);
  const view = (...parts: Part[]) => element('div', {}, ...parts, sum);
  if (result.verdict === 'pass') return view(...passed(result, context.starter));
  const first = firstToExplain(result.results);
  if (!first || isLiveOnly(first)) return view(...unjudged(result));
  const { failure, toWrite, problem, promise } = first;
  const works = context.working.length > 0 ? worksView(context.working) : undefined;
  if (toWrite) {
    const isEarlier = SITE.tasks.some(
      ({ session, page }) => session < result.session && pageOf(toWrite.chapter).includes(page),
    );
    const link = element('a', { href: pageOf(toWrite.chapter) }, element('code', {}, toWrite.name));
    const notJudged = result.notJudged.filter(({ reason }) => reason === 'code');
    return view(
      works,
      ...(notJudged.length > 0 ? unjudged({ ...result, notJudged }) : []),
      element('p', { class: 'work-title' }, 'To write: ', link),
      element('p', {}, toWrite.title),
      isEarlier ? element('p', {}, LEFT_OVER) : undefined,
    );
  }
  if (!failure) {
    const why = rows([
      ['Why', prose(problem!.why)],
      ['Next', prose(problem!.next)],
    ]);
    return view(works, headline('open', prose(promise)), element('p', {}, words.undecidedWords(first)), why);
  }
  const mistake = mistakeIn(result);
  const link =
    mistake && button(`${mistake.path}:${mistake.line}`, () => context.goTo(mistake), { class: 'work-link' });
  const place = rows([
    ['Look at', link && element('span', {}, link, element('br'), prose(failure.blame ?? ''))],
  ]);
  if (failure.notStarted) return view(...foldFailures(failure.notStarted).flatMap(notStarted), place);
  const what = failure.account
    ? [works, ...wrongFunction(failure, failure.account)]
    : brokenPromise(first, run);
  return view(...what, place, help(first, context.starter));
}

/** Says that these functions are right. */
export function worksView(functions: readonly CheckResult[]): HTMLElement {
  return headline('pass', words.worksWords(functions));
}

/** What a function's bug does to a cluster. */
export function damageView({ sentence, check, run }: FoundDamage): HTMLElement {
  const said = element('p', {}, element('b', {}, words.TITLES.damage), ' ', prose(`${sentence}.`));
  return element('div', { class: 'work-damage' }, said, replay('See what your bug does', check, run));
}

/** The line that a result points at, if any. */
export function mistakeIn({ results }: VerifyResult): Mistake | undefined {
  const { failure, toWrite, promise = '' } = firstToExplain(results) ?? {};
  if (!failure || toWrite) return undefined;
  const error = failure.notStarted?.[0]?.error;
  const place = error?.place ? `${error.place.file}:${error.place.line}` : failure.place;
  const [path, line = 1] = shortened(place ?? '').split(':');
  const message = error?.message ?? (failure.account ? words.violationWords(failure) : promise);
  return path ? { path, line: Number(line), message } : undefined;
}

function passed(result: VerifyResult, { survived, live }: Starter): Part[] {
  return [
    headline('pass', `${words.keptTitle(result)}.`),
    list('What your nodes survived', words.survivedFacts(result.results, survived)),
    list('Not judged', words.notJudgedWords(result.notJudged)),
    list('What only real nodes can show', live),
    element('p', {}, `${words.missingActWords(result)} You can do that on your computer, now or later.`),
  ];
}

function unjudged(result: VerifyResult): Part[] {
  const { title, open, steps } = words.unjudgedWords(result);
  return [headline('open', title), list('Not judged', words.notJudgedWords(open)), list('Next', steps)];
}

function wrongFunction(failure: Failure, { facts, story }: Account): Part[] {
  const times = words.storyTimes(story);
  const event = (time: string, text: string, isMarked = false) =>
    element('li', {}, element('span', {}, time), element(isMarked ? 'strong' : 'span', {}, text));
  const events = story.flatMap(({ text, result, isMarked, skipped }, n) => [
    skipped ? event('', `... ${skipped} more`) : undefined,
    event(times[n] === times[n - 1] ? '' : times[n]!, text + result, isMarked),
  ]);
  return [
    headline('fail', words.violationWords(failure)),
    rows([
      ...facts.map(({ label, text }): Row => [label, element('samp', {}, shortened(text))]),
      [words.TITLES.story, story.length > 0 && element('ol', { class: 'work-story' }, ...events)],
    ]),
  ];
}

function brokenPromise(check: CheckResult, run: Verified['run']): Part[] {
  const { expected, seen, evidence, settings, output, timeline } = check.failure!;
  const hasPrints = timeline.rows.some(({ kind }) => kind === 'print');
  const told = rows([
    ['Expected', expected],
    ['Seen', seen],
    ['Evidence', printed(evidence)],
    [words.TITLES.settings, settings && printed([settings])],
    [words.TITLES.output, !hasPrints && printed(output)],
  ]);
  const parts = [headline('fail', prose(check.promise)), told];
  if (timeline.rows.length === 0) return parts;
  const drawing = element(
    'div',
    { class: 'work-timeline recorded-run ui-parts', tabindex: 0 },
    timelineView(timeline).list,
  );
  return [...parts, drawing, run && replay('See it step by step', check, run)];
}

function notStarted({ failure, others }: FoldedFailure): Part[] {
  const { node, what, error, healthCheck, detail, fix = error?.fix } = failure;
  const texts = [healthCheck && `${healthCheck.request}: ${healthCheck.came}`, detail, error?.message];
  return [
    headline('fail', `${node} ${what}.`),
    ...texts.map((text) => (text ? element('p', {}, shortened(text)) : undefined)),
    error?.place && sourceLine(error.place),
    printed(failure.printed ?? []),
    others.length > 0 ? element('p', {}, words.sameProblemWords(others)) : undefined,
    rows([['Fix', fix && prose(fix)]]),
  ];
}

/** Carets below the line would be in the wrong place once it wraps. */
function sourceLine({ source, column, width }: CodePlace): HTMLElement {
  const [from, to] = [column - 1, column - 1 + Math.max(1, width)];
  const wrong = element('u', {}, source.slice(from, to) || ' ');
  return element('p', {}, element('samp', {}, source.slice(0, from).trimStart(), wrong, source.slice(to)));
}

/** A hint that fits this mistake is shown. The others take a click each. */
function help(check: CheckResult, starter: Starter): Part {
  const { hints, culprit = '', chapter = check.chapter } = check.failure!;
  const [first, second] = hints ?? starter.hints[culprit] ?? check.hints;
  const both = element('div', {}, prose(first), folded('Another hint', prose(second)));
  return rows([
    nudgeOf(check) ? ['Hint', both] : ['Stuck?', folded('Show a hint', both)],
    ['Read', element('a', { href: pageOf(chapter) }, 'The section that explains it')],
  ]);
}

/** The run of a failed check, which readers can step through. */
function replay(summary: string, check: CheckResult, events: FoundDamage['run']): HTMLElement {
  const figure = element('div');
  const details = folded(summary, figure);
  const show = async () => {
    const { Replay } = await import('../panel/replay.ts');
    const view = new Replay({ check, events });
    view.body.className = 'recorded-run ui-parts';
    figure.replaceChildren(view.body);
    view.start();
  };
  details.ontoggle = () => details.open && show().catch(({ message }) => figure.replaceChildren(message));
  return details;
}

/** `open` is for anything that's neither right nor wrong. */
export function headline(kind: 'pass' | 'fail' | 'open', text: string | Node): HTMLElement {
  return element('p', { class: 'work-title', 'data-kind': kind }, text);
}

type Row = [label: string, content: Node | string | false | undefined];

/** Rows without content are left out. */
function rows(all: Row[]): Part {
  const cells = all.flatMap(([label, content]) =>
    content ? [element('dt', {}, label), element('dd', {}, content)] : [],
  );
  return cells.length > 0 ? element('dl', {}, ...cells) : undefined;
}

function list(title: string, texts: readonly string[]): Part {
  return rows([
    [title, texts.length > 0 && element('ul', {}, ...texts.map((text) => element('li', {}, prose(text))))],
  ]);
}

function printed(lines: readonly string[]): Part {
  return lines.length > 0 ? element('samp', {}, shortened(lines.join('\n'))) : undefined;
}

const folded = (summary: string, content: Node) =>
  element('details', {}, element('summary', {}, summary), content);

/** Text with `code` in it. It can quote a node, so it's never treated as HTML. */
function prose(text: string): HTMLElement {
  const parts = forPage(shortened(text)).split(/`([^`]+)`/);
  return element('span', {}, ...parts.map((part, n) => (n % 2 === 1 ? element('code', {}, part) : part)));
}

/** The judge's advice is written for someone who has a terminal. */
function forPage(text: string): string {
  const said = withNpx(text);
  const hasCommand = /\b(npx|npm|pip)\b/.test(said);
  return hasCommand ? `${said} (You can verify here. For other commands, continue on your computer.)` : said;
}

const shortened = (text: string) => text.replaceAll(`${COURSE}/`, '');
