/** Lays out one promise's outcome, for both the editor in a page and the panel beside the book. */

import type { CodePlace } from '../../stack/startup/own-code.ts';
import type { FoldedFailure } from '../../stack/startup/start-failure.ts';
import { foldFailures } from '../../stack/startup/start-failure.ts';
import { drawHistory } from '../../verify/linearizability/draw.ts';
import type {
  Blame,
  BrokenPromise,
  Inconclusive,
  Mismatch,
  NotJudged,
  WrongFunction,
} from '../../verify/outcome.ts';
import { blameOf } from '../../verify/outcome.ts';
import type { Timeline } from '../../verify/report/timeline.ts';
import { inconclusiveWords, sameProblemWords, storyTimes, TITLES } from '../../verify/report/wording.ts';
import type { CheckResult } from '../../verify/result.ts';
import { firstHintOf } from '../../verify/result.ts';
import { element } from '../widgets/dom.ts';
import type { Part, Row } from './parts.ts';
import { headline, pageOf, rows, withCode } from './parts.ts';

const HISTORY_COLUMNS = 64;

/** What differs between the editor and the panel. */
export interface OutcomeHost {
  /** Shortens the paths in a text. */
  shorten(text: string): string;
  /** Shows advice, which can have `code` and commands in it. */
  prose(text: string): HTMLElement;
  /** Shows a place in the learner's code: an absolute path, and usually a line. */
  place(place: string): HTMLElement;
  /** Shows the hints for a failure. */
  hints(check: CheckResult): HTMLElement;
  /** Shows a timeline, along with a way to step through it. */
  timeline(check: CheckResult, timeline: Timeline): Part[];
  /** Whether the promise is already on the screen, right above this view. */
  showsPromise: boolean;
}

export function outcomeView(check: CheckResult, host: OutcomeHost): Part[] {
  const { outcome, promise, chapter } = check;
  const title = (kind: 'fail' | 'open') =>
    host.showsPromise ? undefined : headline(kind, host.prose(promise));
  const read: Row = ['Read', element('a', { href: pageOf(chapter) }, 'The section that explains it')];
  const help = () =>
    rows([lookAt(blameOf(outcome), host), [firstHintOf(check) ? 'Hint' : 'Stuck?', host.hints(check)], read]);
  switch (outcome.kind) {
    case 'kept':
      return [];
    case 'to-write': {
      const link = element('a', { href: pageOf(outcome.chapter) }, element('code', {}, outcome.name));
      return [
        element('p', { class: 'work-title' }, 'To write: ', link),
        element('p', {}, withCode(outcome.promise)),
      ];
    }
    case 'to-build':
      return [
        title('open'),
        rows([['To build', check.stage && host.prose(check.stage.task)], ...mismatch(outcome.cause), read]),
      ];
    case 'not-started':
      return foldFailures(outcome.nodes).flatMap((failure) => notStarted(failure, host));
    case 'wrong-function':
      return [...wrongFunction(outcome, host), help()];
    case 'broken':
      return [title('fail'), ...brokenPromise(check, outcome, host), help()];
    case 'inconclusive':
      return [title('open'), element('p', {}, inconclusiveWords(outcome)), whyAndNext(outcome, host)];
    case 'not-judged':
      return [title('open'), whyAndNext(outcome, host)];
  }
}

function mismatch({ expected, seen }: Mismatch): Row[] {
  return [
    ['Expected', expected],
    ['Seen', seen],
  ];
}

function lookAt(blame: Blame | undefined, host: OutcomeHost): Row {
  return [
    'Look at',
    blame && element('span', {}, host.place(blame.place), element('br'), host.prose(blame.proof ?? '')),
  ];
}

function whyAndNext({ why, next }: Inconclusive | NotJudged, host: OutcomeHost): Part {
  return rows([
    ['Why', host.prose(why)],
    ['Next', next && host.prose(next)],
  ]);
}

function wrongFunction(failure: WrongFunction, host: OutcomeHost): Part[] {
  const { facts, story } = failure.account;
  const times = storyTimes(story);
  const event = (time: string, text: string, isMarked = false) =>
    element('li', {}, element('span', {}, time), element(isMarked ? 'strong' : 'span', {}, text));
  const events = story.flatMap(({ text, result, isMarked, skipped }, n) => [
    skipped ? event('', `... ${skipped} more`) : undefined,
    event(times[n] === times[n - 1] ? '' : times[n]!, text + result, isMarked),
  ]);
  return [
    headline('fail', failure.title),
    rows([
      ['Expected', host.shorten(failure.expected)],
      ['Yours', host.shorten(failure.seen)],
      ...facts.map(({ label, text }): Row => [label, element('samp', {}, host.shorten(text))]),
      [TITLES.story, story.length > 0 && element('ol', { class: 'work-story' }, ...events)],
    ]),
  ];
}

function brokenPromise(check: CheckResult, failure: BrokenPromise, host: OutcomeHost): Part[] {
  const { evidence, history, settings, output, timeline } = failure;
  const hasPrints = timeline.rows.some(({ kind }) => kind === 'print');
  const facts = rows([
    ...mismatch(failure),
    [
      TITLES.history,
      history.length > 0 &&
        element(
          'samp',
          { class: 'work-history', tabindex: 0 },
          drawHistory(history, HISTORY_COLUMNS).join('\n'),
        ),
    ],
    ['Evidence', printed(evidence, host)],
    [TITLES.settings, settings && printed([settings], host)],
    [TITLES.output, !hasPrints && printed(output, host)],
  ]);
  return timeline.rows.length === 0 ? [facts] : [facts, ...host.timeline(check, timeline)];
}

function notStarted({ failure, others }: FoldedFailure, host: OutcomeHost): Part[] {
  const { node, what, error, healthCheck, detail, fix = error?.fix } = failure;
  const texts = [healthCheck && `${healthCheck.request}: ${healthCheck.reason}`, detail, error?.message];
  return [
    headline('fail', `${node} ${what}.`),
    ...texts.map((text) => (text ? element('p', {}, host.shorten(text)) : undefined)),
    error?.place && sourceLine(error.place),
    printed(failure.printed ?? [], host),
    others.length > 0 ? element('p', {}, sameProblemWords(others)) : undefined,
    rows([
      ['Fix', fix && host.prose(fix)],
      lookAt(error?.place && { place: `${error.place.file}:${error.place.line}` }, host),
    ]),
  ];
}

/** Carets below the line would be in the wrong place once it wraps. */
function sourceLine({ source, column, width }: CodePlace): HTMLElement {
  const from = column - 1;
  const to = column - 1 + Math.max(1, width);
  const wrong = element('u', {}, source.slice(from, to) || ' ');
  return element('p', {}, element('samp', {}, source.slice(0, from).trimStart(), wrong, source.slice(to)));
}

function printed(lines: readonly string[], host: OutcomeHost): Part {
  return lines.length > 0 ? element('samp', {}, host.shorten(lines.join('\n'))) : undefined;
}
