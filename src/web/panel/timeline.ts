import { messageParts } from '../../observe/model/replay.ts';
import type { MessageEvent } from '../../systems/events.ts';
import type { Timeline, TimelineRow } from '../../verify/report/timeline.ts';
import { gapWords, timelineNote } from '../../verify/report/wording.ts';
import { element, shape } from '../widgets/dom.ts';

/** The maximum width of all lanes together, which leaves room for the text. */
const LANES_PX = { panel: 210, replay: 380 };
const WIDEST_LANE_PX = 62;
const ROW_PX = 20;

/**
 * The timeline that `dsc verify` prints when a check fails: a column for each participant, with time going
 * down, and a row for each message, fault, or note. Clicking a message's label shows the whole message. With
 * `choose`, a row's time is a button.
 * @returns the element, and `mark(index)`, which highlights the current row of a replay
 */
export function timelineView(
  timeline: Timeline,
  choose?: (index: number) => void,
): { list: HTMLElement; mark: (index: number) => void } {
  const { began, participants, rows } = timeline;
  const lane = Math.min(WIDEST_LANE_PX, LANES_PX[choose ? 'replay' : 'panel'] / participants.length);
  const note = timelineNote(timeline);
  const list = element('ol', { class: 'ui-timeline', 'aria-label': 'Timeline of the check' });
  list.append(
    element(
      'li',
      { 'aria-hidden': 'true' },
      element('span', { class: 'ui-faint' }, 'ms'),
      names(participants, lane),
      '',
    ),
  );
  if (note) list.append(element('li', {}, element('span', { class: 'ui-faint ui-timeline-note' }, note)));
  const items = rows.map((row, index) => {
    const time = String(Math.round(row.at - began));
    const item = element(
      'li',
      { 'data-kind': row.kind, class: row.isProof ? 'ui-proof' : '' },
      choose
        ? element(
            'button',
            { type: 'button', onclick: () => choose(index), 'aria-label': `Go to ${time} ms` },
            time,
          )
        : element('span', {}, time),
      lanes(row, participants, lane),
      element(
        'span',
        { class: 'ui-label' },
        element('span', { class: 'ui-hidden' }, between(row)),
        row.event.type === 'message' ? opener(row.label, row.event) : row.label,
      ),
    );
    if (row.skipped) list.append(gap(row.skipped, lanes({ kind: 'note' }, participants, lane)));
    list.append(item);
    return item;
  });
  const mark = (index: number) => {
    for (const [at, item] of items.entries()) {
      if (at === index) item.setAttribute('aria-current', 'step');
      else item.removeAttribute('aria-current');
    }
    // `scrollIntoView` would move the page, too, and take the nodes out of sight.
    const row = items[index]!.getBoundingClientRect();
    const box = list.parentElement!.getBoundingClientRect();
    list.parentElement!.scrollTop += (row.top + row.bottom - box.top - box.bottom) / 2;
  };
  return { list, mark };
}

function gap(skipped: number, emptyLanes: SVGElement): HTMLElement {
  const words = element('span', { class: 'ui-faint' }, gapWords(skipped));
  return element('li', { class: 'ui-gap' }, element('span'), emptyLanes, words);
}

/** A label that shows and hides the whole message below its row. */
function opener(label: string, event: MessageEvent): HTMLElement {
  const parts = messageParts(event).flatMap(({ title, text }) => [element('b', {}, title), `\n${text}\n`]);
  const message = element('pre', {}, ...parts);
  const toggle = () => {
    const isOpen = message.isConnected;
    if (isOpen) message.remove();
    else open.closest('li')!.append(message);
    open.setAttribute('aria-expanded', String(!isOpen));
  };
  const open = element('button', { type: 'button', 'aria-expanded': 'false', onclick: toggle }, label);
  return open;
}

/** Describes the drawing for screen readers. */
function between({ kind, from, to }: TimelineRow): string {
  const what = kind === 'message' || kind === 'note' ? '' : `${kind}, `;
  if (!from) return what;
  return to ? `${what}${from} to ${to}: ` : `${what}${from}: `;
}

function names(participants: readonly string[], lane: number): SVGElement {
  const { svg, middle } = drawing(participants, lane);
  for (const [index, name] of participants.entries()) {
    const text = shape('text', { x: middle(index), y: 14 });
    text.textContent = name;
    if (name.length * 6 > lane - 3) {
      text.setAttribute('textLength', String(lane - 3));
      text.setAttribute('lengthAdjust', 'spacingAndGlyphs');
    }
    svg.append(text);
  }
  return svg;
}

function lanes(
  row: Pick<TimelineRow, 'kind' | 'from' | 'to'>,
  participants: readonly string[],
  lane: number,
): SVGElement {
  const { svg, middle } = drawing(participants, lane);
  for (const index of participants.keys()) {
    const x = middle(index);
    svg.append(shape('line', { class: 'ui-lane', x1: x, x2: x, y1: 0, y2: '100%' }));
  }
  const from = participants.indexOf(row.from ?? '');
  const to = participants.indexOf(row.to ?? '');
  // Centers the arrow vertically, however tall the row is.
  const half = shape('svg', { y: '50%', overflow: 'visible' });
  svg.append(half);
  if (from >= 0 && to >= 0) {
    const towards = to > from ? 1 : -1;
    const whole = middle(to) - middle(from);
    const end = row.kind === 'lost' ? middle(from) + whole * 0.66 : middle(to) - towards * 2;
    half.append(shape('line', { class: 'ui-shaft', x1: middle(from), x2: end, y1: 0, y2: 0 }));
    const head =
      row.kind === 'lost'
        ? `M${end - 4} -4 l8 8 M${end - 4} 4 l8 -8`
        : `M${end - towards * 6} -4 L${end} 0 L${end - towards * 6} 4`;
    half.append(shape('path', { d: head }));
  } else if (from >= 0) {
    const x = middle(from);
    half.append(
      shape('path', {
        d: row.kind === 'fault' ? `M${x + 3} -7 l-7 7 h8 l-7 7` : `M${x - 3} 0 h6`,
      }),
    );
  }
  return svg;
}

/** @param lane the width of each participant's column, px */
function drawing({ length }: readonly string[], lane: number) {
  const svg = shape('svg', { width: length * lane, height: ROW_PX, 'aria-hidden': 'true' });
  return { svg, middle: (index: number) => (index + 0.5) * lane };
}
