import type { ComponentChild } from 'preact';
import { withNpx } from '../../observe/model/with-npx.ts';
import type { CodePlace } from '../../stack/startup/own-code.ts';
import type { FoldedFailure } from '../../stack/startup/start-failure.ts';
import { foldFailures, isLoadFailure } from '../../stack/startup/start-failure.ts';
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
import { blameOf, errorOf } from '../../verify/outcome.ts';
import {
  errorWords,
  inconclusiveWords,
  sameProblemWords,
  saysMoreThanStub,
  startFailureTitle,
  storyTimes,
  stubVerb,
  TITLES,
} from '../../verify/report/wording.ts';
import type { CheckResult, TypeErrors } from '../../verify/result.ts';
import { firstHintOf, hintCommandOf } from '../../verify/result.ts';
import { pageOf } from '../widgets/page-of.ts';
import { type Row, Rows, replayOf, TypeErrorsView, WithCode } from './outcome-parts.tsx';
import { TimelineView } from './timeline.tsx';

const HISTORY_COLUMNS = 64;

interface Props {
  check: CheckResult;
  /** The id of the recorded run. */
  run: string;
  typeErrors: TypeErrors | undefined;
}

/** One check's outcome, below its line in the panel. */
export function OutcomeView({ check, run, typeErrors }: Props): ComponentChild {
  const { outcome } = check;
  const compiler: Row = ['Compiler', typeErrors && <TypeErrorsView errors={typeErrors} />];
  const help = () => <Rows rows={[lookAt(blameOf(outcome)), compiler, hintRow(check), readRow(check)]} />;
  const whyAndNext = ({ why, next }: Inconclusive | NotJudged) => (
    <Rows rows={[['Why', prose(why)], ...errorRows(outcome), compiler, ['Next', prose(next)]]} />
  );
  switch (outcome.kind) {
    case 'passed':
      return null;
    case 'to-write': {
      const link = (
        <a href={pageOf(outcome.chapter)}>
          <code>{outcome.name}</code>
        </a>
      );
      return [
        <p>
          To {stubVerb(outcome)}: {link}
        </p>,
        <p>
          <WithCode text={outcome.property} />
        </p>,
        outcome.isBegun && <Rows rows={[where(outcome.place, outcome.advice)]} />,
      ];
    }
    case 'to-build': {
      const { stub, cause } = outcome;
      const found = [...errorRows(cause), ...(saysMoreThanStub(outcome) ? mismatch(cause) : [])];
      if (stub?.isBegun) found.push(['Finish', <code>{stub.name}</code>], where(stub.place, stub.advice));
      else if (stub) found.push(['Write', <code>{stub.name}</code>], where(stub.place));
      const task: Row = ['To build', prose(check.stage?.task)];
      const note: Row = ['Project', prose(check.stage?.note)];
      return <Rows rows={[task, note, ...found, compiler, readRow(check)]} />;
    }
    case 'not-started':
      return foldFailures(outcome.nodes).map((folded) => <NotStartedView {...folded} />);
    case 'wrong-function':
      return [<WrongFunctionView {...outcome} />, help()];
    case 'broken':
      return [<BrokenPropertyView failure={outcome} replay={replayOf(run, check.id)} />, help()];
    case 'inconclusive':
      return [<p>{inconclusiveWords(outcome)}</p>, whyAndNext(outcome)];
    case 'not-judged':
      return whyAndNext(outcome);
  }
}

/** Advice, which can have `code` and commands in it. */
function prose(text: string | undefined): ComponentChild {
  return text && <WithCode text={withNpx(text)} />;
}

function printed(lines: readonly string[]): ComponentChild {
  return lines.length > 0 && <samp>{lines.join('\n')}</samp>;
}

/** The first hint, or how to get one, if there is any. */
export function hintRow(check: CheckResult): Row {
  const hint = firstHintOf(check);
  return hint ? ['Hint', prose(hint)] : ['Stuck?', prose(hintCommandOf(check))];
}

/** A link to the check's section of the book. */
export function readRow({ chapter }: CheckResult): Row {
  return ['Read', <a href={pageOf(chapter)}>The section that explains it</a>];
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
  const error = errorOf(outcome);
  return error ? [['Error', errorWords(error)], where(error.place, error.cause)] : [];
}

function where(place: string | undefined, sentence?: string): Row {
  return ['Where', place && [<code>{place}</code>, <br />, sentence]];
}

/** Where the mistake is, if that's known. */
export function lookAt(blame: Blame | undefined): Row {
  return ['Look at', blame && [<code>{blame.place}</code>, <br />, prose(blame.proof)]];
}

function WrongFunctionView({ title, expected, seen, account: { facts, story } }: WrongFunction) {
  const times = storyTimes(story);
  const line = (time: string, text: ComponentChild) => (
    <li>
      <span>{time}</span>
      {text}
    </li>
  );
  const lines = story.map(({ text, result, isMarked, skipped }, n) => [
    skipped ? line('', <span>... {skipped} more</span>) : null,
    line(
      times[n] === times[n - 1] ? '' : times[n]!,
      isMarked ? <strong>{text + result}</strong> : <span>{text + result}</span>,
    ),
  ]);
  const rows: Row[] = [
    ['Expected', expected],
    ['Yours', seen],
    ...facts.map(({ label, text }): Row => [label, printed([text])]),
    [TITLES.story, story.length > 0 && <ol class="ui-outcome-story">{lines}</ol>],
  ];
  return [<p>{title}</p>, <Rows rows={rows} />];
}

/** What there is to know about a failure, besides what was expected and seen. */
export function detailRows({ evidence, history, settings, output, timeline }: BrokenProperty): Row[] {
  const hasPrints = timeline.rows.some(({ kind }) => kind === 'print');
  const bars = history.length > 0 && (
    <samp class="ui-outcome-history" tabIndex={0}>
      {drawHistory(history, HISTORY_COLUMNS).join('\n')}
    </samp>
  );
  return [
    [TITLES.history, bars],
    ['Evidence', printed(evidence)],
    [TITLES.settings, settings && printed([settings])],
    [TITLES.output, !hasPrints && printed(output)],
  ];
}

/** @param props.replay the address of its replay */
function BrokenPropertyView({ failure, replay }: { failure: BrokenProperty; replay: string }) {
  const facts = <Rows rows={[...errorRows(failure), ...mismatch(failure), ...detailRows(failure)]} />;
  if (failure.timeline.rows.length === 0) return facts;
  return (
    <>
      {facts}
      <details>
        <summary>Timeline</summary>
        <TimelineView timeline={failure.timeline} />
      </details>
      <p>
        <a href={replay}>Step through it</a>
      </p>
    </>
  );
}

function NotStartedView({ failure, others }: FoldedFailure) {
  const { error, healthCheck, detail, fix = error?.fix } = failure;
  const texts = [healthCheck && `${healthCheck.request}: ${healthCheck.reason}`, detail, error?.message];
  const blame = error?.place && { place: `${error.place.file}:${error.place.line}` };
  return (
    <>
      {!isLoadFailure(failure) && <p>{startFailureTitle(failure)}</p>}
      {texts.map((text) => text && <p>{text}</p>)}
      {error?.place && <SourceLine {...error.place} />}
      {printed(failure.printed ?? [])}
      {others.length > 0 && !isLoadFailure(failure) && <p>{sameProblemWords(others)}</p>}
      <Rows rows={[['Fix', prose(fix)], lookAt(blame)]} />
    </>
  );
}

/** Carets below the line would be in the wrong place once it wraps. */
function SourceLine({ source, column, width }: CodePlace) {
  const from = column - 1;
  const to = column - 1 + Math.max(1, width);
  return (
    <p>
      <samp>
        {source.slice(0, from).trimStart()}
        <u>{source.slice(from, to) || ' '}</u>
        {source.slice(to)}
      </samp>
    </p>
  );
}
