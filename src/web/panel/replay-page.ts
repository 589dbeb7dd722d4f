/** The page for an address with `?run=`. A recorded check takes the place of the book, in the whole window. */
import { placeOfRun } from '../../observe/model/replay.ts';
import { causeOf, statusOf } from '../../verify/outcome.ts';
import { element } from '../widgets/dom.ts';
import type { RecordedCheck } from './backend.ts';
import { Refused, recordedCheck } from './connection.ts';
import { folded, pageOf, rows, withCode } from './outcome-parts.ts';
import { detailRows, errorRows, hintRow, lookAt, mismatch } from './outcome-view.ts';
import { Replay } from './replay.ts';

const TITLE = 'Replay of dsc verify';

/**
 * Shows a failed check step by step, or says why that isn't possible.
 * @param check its id; by default, the first one that failed
 */
export async function showReplayPage(run: string, check: string | null): Promise<void> {
  const back = element('a', { href: location.pathname + location.hash }, 'Back to the live cluster');
  const title = element('h1', {}, TITLE);
  const page = element('main', { class: 'ui-replay ui-parts' }, element('header', {}, title, back));
  document.title = TITLE;
  document.body.classList.add('ui-replaying');
  document.body.append(page);
  // mdBook uses single keys to turn pages and to search.
  addEventListener('keydown', (event) => event.stopPropagation(), { capture: true });
  try {
    const recorded = await recordedCheck(run, check);
    title.after(element('p', { class: 'ui-faint' }, `Recorded in ${placeOfRun(recorded.events)}`));
    showCheck(page, recorded);
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    page.append(problem(error.message));
  }
}

function showCheck(page: HTMLElement, { check, events }: RecordedCheck): void {
  const { property, outcome, chapter } = check;
  const failure = causeOf(outcome);
  if (failure.kind !== 'broken' || failure.timeline.rows.length === 0) {
    page.append(problem(`${property}: ${statusOf(outcome)}. This result has no steps to replay.`));
    return;
  }
  const report = element(
    'div',
    { class: 'ui-replay-report' },
    element('h2', {}, '✖ ', withCode(property)),
    rows([
      ...errorRows(failure),
      ...mismatch(failure),
      lookAt(failure.blame),
      ['Read', element('a', { href: pageOf(chapter) }, 'The section that explains it')],
    ]),
  );
  const details = folded('A hint, and more details', rows([hintRow(check), ...detailRows(failure)])!);
  const replay = new Replay(failure.timeline, events);
  page.append(element('section', { 'aria-label': 'Report' }, report, replay.cluster, details), replay.steps);
  addEventListener('keydown', (event) => replay.press(event), { capture: true });
  replay.start();
}

function problem(text: string): HTMLElement {
  return element('p', { class: 'ui-problem', role: 'alert' }, text);
}
