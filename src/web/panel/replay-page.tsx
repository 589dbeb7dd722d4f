/** The page for an address with `?run=`. A recorded check takes the place of the book, in the whole window. */
import { render } from 'preact';
import { placeOfRun } from '../../observe/model/replay.ts';
import { causeOf, statusOf } from '../../verify/outcome.ts';
import { Problem } from '../widgets/problem.tsx';
import type { RecordedCheck } from './backend.ts';
import { Refused, recordedCheck } from './connection.ts';
import { Rows, WithCode } from './outcome-parts.tsx';
import { detailRows, errorRows, hintRow, lookAt, mismatch, readRow } from './outcome-view.tsx';
import { Replay } from './replay.tsx';

const TITLE = 'Replay of dsc verify';

/**
 * Shows a failed check step by step, or says why that isn't possible.
 * @param check its id; by default, the first one that failed
 */
export async function showReplayPage(root: HTMLElement, run: string, check: string | null): Promise<void> {
  document.title = TITLE;
  document.body.classList.add('ui-replaying');
  // mdBook uses single keys to turn pages and to search.
  addEventListener('keydown', (event) => event.stopPropagation(), { capture: true });
  render(<ReplayPage />, root);
  try {
    render(<ReplayPage recorded={await recordedCheck(run, check)} />, root);
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    render(<ReplayPage problem={error.message} />, root);
  }
}

function ReplayPage({ recorded, problem }: { recorded?: RecordedCheck; problem?: string }) {
  return (
    <main class="ui-replay ui-parts">
      <header>
        <h1>{TITLE}</h1>
        {recorded && <p class="ui-faint">Recorded in {placeOfRun(recorded.events)}</p>}
        <a href={location.pathname + location.hash}>Back to the live cluster</a>
      </header>
      {recorded && <ReplayedCheck {...recorded} />}
      <Problem message={problem} />
    </main>
  );
}

function ReplayedCheck({ check, events }: RecordedCheck) {
  const { property, outcome } = check;
  const failure = causeOf(outcome);
  if (failure.kind !== 'broken' || failure.timeline.rows.length === 0)
    return <Problem message={`${property}: ${statusOf(outcome)}. This result has no steps to replay.`} />;
  const report = (
    <div class="ui-replay-report">
      <h2>
        ✖ <WithCode text={property} />
      </h2>
      <Rows rows={[...errorRows(failure), ...mismatch(failure), lookAt(failure.blame), readRow(check)]} />
    </div>
  );
  const details = (
    <details>
      <summary>A hint, and more details</summary>
      <Rows rows={[hintRow(check), ...detailRows(failure)]} />
    </details>
  );
  return <Replay timeline={failure.timeline} events={events} above={report} below={details} />;
}
