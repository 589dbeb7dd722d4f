import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { messageParts } from '../../observe/model/replay.ts';
import type { Timeline, TimelineRow } from '../../verify/report/timeline.ts';
import { gapWords, timelineNote } from '../../verify/report/wording.ts';
import { Button } from '../widgets/button.tsx';
import { ScrollBox } from '../widgets/scroll-box.tsx';

/** The maximum width of all lanes together, which leaves room for the text. */
const LANES_PX = { panel: 210, replay: 380 };
/** What the times and the page's margins take. */
const MARGINS_PX = 120;
const WIDEST_LANE_PX = 62;
const ROW_PX = 20;

/** The participants' columns. */
interface Columns {
  names: readonly string[];
  /** Of each, px. */
  width: number;
}

interface Props {
  timeline: Timeline;
  /** In a replay, the current row is highlighted, and each row's time is a button that goes there. */
  replay?: { step: number; goTo(step: number): void };
}

/**
 * The timeline that `dsc verify` prints when a check fails: a column for each participant, with time going
 * down, and a row for each message, fault, or note.
 */
export function TimelineView({ timeline, replay }: Props) {
  const { began, participants: names, rows } = timeline;
  const room = Math.min(LANES_PX[replay ? 'replay' : 'panel'], innerWidth - MARGINS_PX);
  const width = Math.min(WIDEST_LANE_PX, room / names.length);
  const columns = { names, width };
  const note = timelineNote(timeline);
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => centerCurrentRow(box.current!), [replay?.step]);
  return (
    <ScrollBox label="Timeline" ref={box}>
      <ol class="ui-timeline" aria-label="Timeline of the check">
        <li aria-hidden="true">
          <span class="ui-faint">ms</span>
          <Names {...columns} />
        </li>
        {note && (
          <li>
            <span class="ui-faint ui-timeline-note">{note}</span>
          </li>
        )}
        {rows.map((row, index) => {
          const time = Math.round(row.at - began);
          const isCurrent = index === replay?.step;
          return (
            <>
              {row.skipped ? <Gap skipped={row.skipped} columns={columns} /> : null}
              <li
                data-kind={row.kind}
                class={row.isProof ? 'ui-proof' : ''}
                aria-current={isCurrent ? 'step' : undefined}
              >
                {replay ? (
                  <Button onClick={() => replay.goTo(index)} aria-label={`Go to ${time} ms`}>
                    {time}
                  </Button>
                ) : (
                  <span>{time}</span>
                )}
                <Lanes row={row} columns={columns} />
                <Label row={row} />
              </li>
            </>
          );
        })}
      </ol>
    </ScrollBox>
  );
}

/** `scrollIntoView` would move the page, too, and take the nodes out of sight. */
function centerCurrentRow(box: HTMLElement): void {
  const row = box.querySelector('[aria-current]')?.getBoundingClientRect();
  if (!row) return;
  const { top, bottom } = box.getBoundingClientRect();
  box.scrollTop += (row.top + row.bottom - top - bottom) / 2;
}

function Gap({ skipped, columns }: { skipped: number; columns: Columns }) {
  return (
    <li class="ui-gap">
      <span />
      <Lanes row={{ kind: 'note' }} columns={columns} />
      <span class="ui-faint">{gapWords(skipped)}</span>
    </li>
  );
}

/** A message's label shows and hides the whole message below its row. */
function Label({ row }: { row: TimelineRow }) {
  const [isOpen, setOpen] = useState(false);
  const { label, event } = row;
  const parts = isOpen && event.type === 'message' ? messageParts(event) : [];
  return (
    <>
      <span class="ui-label">
        <span class="ui-hidden">{between(row)}</span>
        {event.type === 'message' ? (
          <Button aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {label}
          </Button>
        ) : (
          label
        )}
      </span>
      {isOpen && <pre>{parts.map(({ title, text }) => [<b>{title}</b>, `\n${text}\n`])}</pre>}
    </>
  );
}

/** Describes the drawing for screen readers. */
function between({ kind, from, to }: TimelineRow): string {
  const what = kind === 'message' || kind === 'note' ? '' : `${kind}, `;
  if (!from) return what;
  return to ? `${what}${from} to ${to}: ` : `${what}${from}: `;
}

function Names({ names, width }: Columns) {
  const squeezed = { textLength: width - 3, lengthAdjust: 'spacingAndGlyphs' };
  return (
    <svg width={names.length * width} height={ROW_PX} aria-hidden="true">
      {names.map((name, index) => (
        <text x={(index + 0.5) * width} y={14} {...(name.length * 6 > width - 3 && squeezed)}>
          {name}
        </text>
      ))}
    </svg>
  );
}

function Lanes({ row, columns }: { row: Pick<TimelineRow, 'kind' | 'from' | 'to'>; columns: Columns }) {
  const { names, width } = columns;
  const middles = new Map(names.map((name, index) => [name, (index + 0.5) * width]));
  const from = middles.get(row.from ?? '');
  return (
    <svg width={names.length * width} height={ROW_PX} aria-hidden="true">
      {[...middles.values()].map((x) => (
        <line class="ui-lane" x1={x} x2={x} y1={0} y2="100%" />
      ))}
      {/* Centers the arrow vertically, however tall the row is. */}
      <svg y="50%" overflow="visible" aria-hidden="true">
        {from !== undefined && <Arrow kind={row.kind} from={from} to={middles.get(row.to ?? '')} />}
      </svg>
    </svg>
  );
}

/** An arrow between two positions, px. Without a receiver, it's a lightning bolt for a fault, or else a dash. */
function Arrow({ kind, from, to }: { kind: TimelineRow['kind']; from: number; to: number | undefined }) {
  if (to === undefined)
    return <path d={kind === 'fault' ? `M${from + 3} -7 l-7 7 h8 l-7 7` : `M${from - 3} 0 h6`} />;
  const towards = to > from ? 1 : -1;
  const end = kind === 'lost' ? from + (to - from) * 0.66 : to - towards * 2;
  const cross = `M${end - 4} -4 l8 8 M${end - 4} 4 l8 -8`;
  const head = `M${end - towards * 6} -4 L${end} 0 L${end - towards * 6} 4`;
  return (
    <>
      <line class="ui-shaft" x1={from} x2={end} y1={0} y2={0} />
      <path d={kind === 'lost' ? cross : head} />
    </>
  );
}
