/** Lays out one check's outcome, below its line in the panel. */

import { withNpx } from '../../observe/model/with-npx.ts';
import type { CodePlace } from '../../stack/startup/own-code.ts';
import type { FoldedFailure } from '../../stack/startup/start-failure.ts';
import { foldFailures } from '../../stack/startup/start-failure.ts';
import { drawHistory } from '../../verify/linearizability/draw.ts';
import type {
  Blame,
  BrokenProperty,
  Inconclusive,
  Mismatch,
  NotJudged,
  Outcome,
  WrongFunction,
} from '../../verify/outcome.ts';
import { blameOf } from '../../verify/outcome.ts';
import {
  errorWords,
  inconclusiveWords,
  sameProblemWords,
  storyTimes,
  TITLES,
} from '../../verify/report/wording.ts';
import type { CheckResult, TypeErrors } from '../../verify/result.ts';
import { firstHintOf, subjectOf } from '../../verify/result.ts';
import { element } from '../widgets/dom.ts';
import {
  folded,
  type Part,
  pageOf,
  type Row,
  rows,
  shortPlace,
  typeErrorsView,
  withCode,
} from './outcome-parts.ts';
import { timelineView } from './timeline.ts';

const HISTORY_COLUMNS = 64;

/** @param run the id of the recorded run */
export function outcomeView(check: CheckResult, run: string, typeErrors?: TypeErrors): Part[] {
  const { outcome, chapter } = check;
  const read: Row = ['Read', element('a', { href: pageOf(chapter) }, 'The section that explains it')];
  const compiler: Row = ['Compiler', typeErrors && typeErrorsView(typeErrors)];
  const help = () => rows([lookAt(blameOf(outcome)), compiler, hintRow(check), read]);
  switch (outcome.kind) {
    case 'passed':
      return [];
    case 'to-write': {
      const link = element('a', { href: pageOf(outcome.chapter) }, element('code', {}, outcome.name));
      return [element('p', {}, 'To write: ', link), element('p', {}, withCode(outcome.property))];
    }
    case 'to-build': {
      const { stub, cause } = outcome;
      const found: Row[] = stub
        ? [...errorRows(cause), ['Write', element('code', {}, stub.name)], where(stub.place)]
        : mismatch(cause);
      const task: Row = ['To build', check.stage && prose(check.stage.task)];
      const note: Row = ['Project', check.stage?.note && prose(check.stage.note)];
      return [rows([task, note, ...found, read])];
    }
    case 'not-started':
      return foldFailures(outcome.nodes).flatMap((failure) => notStarted(failure));
    case 'wrong-function':
      return [...wrongFunction(outcome), help()];
    case 'broken':
      return [...brokenProperty(check, outcome, run), help()];
    case 'inconclusive':
      return [element('p', {}, inconclusiveWords(outcome)), whyAndNext(outcome, compiler)];
    case 'not-judged':
      return [whyAndNext(outcome, compiler)];
  }
}

/** Advice, which can have `code` and commands in it. */
function prose(text: string): HTMLElement {
  return withCode(withNpx(text));
}

/** The first hint, or how to get one. */
export function hintRow(check: CheckResult): Row {
  const hint = firstHintOf(check);
  return hint ? ['Hint', prose(hint)] : ['Stuck?', prose(`dsc hint ${subjectOf(check)}`)];
}

/** What was expected, and what was seen. */
export function mismatch({ expected, seen }: Mismatch): Row[] {
  return [
    ['Expected', expected],
    ['Seen', seen],
  ];
}

/** The exception that a node printed, if any. */
export function errorRows(outcome: Outcome): Row[] {
  const error = outcome.kind === 'broken' && outcome.error;
  return error ? [['Error', errorWords(error)], where(error.place)] : [];
}

function where(place: string | undefined): Row {
  return ['Where', place && element('code', {}, shortPlace(place))];
}

/** Where the mistake is, if that's known. */
export function lookAt(blame: Blame | undefined): Row {
  return [
    'Look at',
    blame &&
      element(
        'span',
        {},
        element('code', {}, shortPlace(blame.place)),
        element('br'),
        prose(blame.proof ?? ''),
      ),
  ];
}

function whyAndNext({ why, next }: Inconclusive | NotJudged, compiler: Row): Part {
  return rows([['Why', prose(why)], compiler, ['Next', next && prose(next)]]);
}

function wrongFunction(failure: WrongFunction): Part[] {
  const { facts, story } = failure.account;
  const times = storyTimes(story);
  const event = (time: string, text: string, isMarked = false) =>
    element('li', {}, element('span', {}, time), element(isMarked ? 'strong' : 'span', {}, text));
  const events = story.flatMap(({ text, result, isMarked, skipped }, n) => [
    skipped ? event('', `... ${skipped} more`) : undefined,
    event(times[n] === times[n - 1] ? '' : times[n]!, text + result, isMarked),
  ]);
  return [
    element('p', {}, failure.title),
    rows([
      ['Expected', failure.expected],
      ['Yours', failure.seen],
      ...facts.map(({ label, text }): Row => [label, element('samp', {}, text)]),
      [TITLES.story, story.length > 0 && element('ol', { class: 'ui-outcome-story' }, ...events)],
    ]),
  ];
}

/** What there is to know about a failure, besides what was expected and seen. */
export function detailRows({ evidence, history, settings, output, timeline }: BrokenProperty): Row[] {
  const hasPrints = timeline.rows.some(({ kind }) => kind === 'print');
  return [
    [
      TITLES.history,
      history.length > 0 &&
        element(
          'samp',
          { class: 'ui-outcome-history', tabindex: 0 },
          drawHistory(history, HISTORY_COLUMNS).join('\n'),
        ),
    ],
    ['Evidence', printed(evidence)],
    [TITLES.settings, settings && printed([settings])],
    [TITLES.output, !hasPrints && printed(output)],
  ];
}

function brokenProperty(check: CheckResult, failure: BrokenProperty, run: string): Part[] {
  const { timeline } = failure;
  const facts = rows([...errorRows(failure), ...mismatch(failure), ...detailRows(failure)]);
  if (timeline.rows.length === 0) return [facts];
  const frame = { class: 'ui-scroll', tabindex: 0, role: 'group', 'aria-label': 'Timeline' };
  const replay = `?${new URLSearchParams({ run, check: check.id })}`;
  return [
    facts,
    folded('Timeline', element('div', frame, timelineView(timeline).list)),
    element('p', {}, element('a', { href: replay }, 'Step through it')),
  ];
}

function notStarted({ failure, others }: FoldedFailure): Part[] {
  const { node, what, error, healthCheck, detail, fix = error?.fix } = failure;
  const texts = [healthCheck && `${healthCheck.request}: ${healthCheck.reason}`, detail, error?.message];
  return [
    element('p', {}, `${node} ${what}.`),
    ...texts.map((text) => (text ? element('p', {}, text) : undefined)),
    error?.place && sourceLine(error.place),
    printed(failure.printed ?? []),
    others.length > 0 ? element('p', {}, sameProblemWords(others)) : undefined,
    rows([
      ['Fix', fix && prose(fix)],
      lookAt(error?.place && { place: `${error.place.file}:${error.place.line}` }),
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

function printed(lines: readonly string[]): Part {
  return lines.length > 0 ? element('samp', {}, lines.join('\n')) : undefined;
}
