import type { ChalkInstance } from 'chalk';
import { decisiveStep } from '../../observe/model/replay.ts';
import { CLIENT } from '../../systems/events.ts';
import { isWrite, type Timeline, type TimelineRow, withGaps } from '../../verify/report/timeline.ts';
import { timelineNote } from '../../verify/report/wording.ts';
import { cut } from './cut.ts';
import { wrap } from './paragraph.ts';

/** The width of a lane (a participant's column), which must be even. */
const WIDEST_LANE = 12;
const NARROWEST_LANE = 6;

const NARROWEST_TIME = 6;

/** The width of the gaps after the time and before the label. */
const SPACING = 3;

/** The width without a terminal. Labels can contain whole requests. */
const WIDEST = 96;

/** Lanes shrink until there's this much room for labels. */
const LEAST_LABEL = 42;

/** How many faults are shown, however little room there is. */
const KEPT_FAULTS = 3;

/** Marks a row that doesn't directly follow the one above it. */
const GAP = '⋮';

/** How many rows an ending has at most, unless its proof has more. */
const ENDING_ROWS = 8;

/**
 * Draws a space-time diagram as text: a column for each participant, time running down, and an arrow for each
 * message.
 * @param columns the terminal's width; labels are cut to fit
 * @param most the maximum number of events; the least important ones are left out, and prints and the rows
 * that prove the failure stay whole. By default, each row is exactly one line.
 */
export function renderTimeline(
  timeline: Timeline,
  paint: ChalkInstance,
  columns: number,
  most = Infinity,
): string[] {
  const { rows, earlier } = withGaps(mostImportant(timeline.rows, most), timeline.rows);
  if (rows.length === 0) return [];
  const shown = { ...timeline, rows, earlier: timeline.earlier + earlier };
  const isWhole = (row: TimelineRow) => most !== Infinity && (isCrucial(row) || row.kind === 'print');
  return [...renderHead(shown, paint, columns), ...renderRows(shown, paint, columns, isWhole).flat()];
}

/** The lines above the rows: the participants' names, and what to know before reading on. */
export function renderHead(timeline: Timeline, paint: ChalkInstance, columns: number): string[] {
  const hasGaps = timeline.rows.some(({ skipped }) => skipped);
  const note = [timelineNote(timeline), hasGaps && `${GAP} after a gap`].filter(Boolean).join(' · ');
  const names = laneNames(timeline, paint, columns);
  return note ? [...names, paint.dim(cut(`${''.padStart(timeWidth(timeline))}  ${note}`, columns))] : names;
}

/** The lines of each row. @param isWhole whether a row's label continues on more lines if it doesn't fit */
export function renderRows(
  timeline: Timeline,
  paint: ChalkInstance,
  columns: number,
  isWhole: (row: TimelineRow) => boolean,
): string[][] {
  const width = columns === Infinity ? WIDEST : columns;
  const { began, participants } = timeline;
  const lane = laneWidth(timeline, columns);
  const digits = timeWidth(timeline);
  const room = Math.max(0, width - digits - SPACING - participants.length * lane);
  const emptyLanes = ''.padStart(digits + 2) + drawLanes({ kind: 'note' }, participants, lane);
  return timeline.rows.map((row) => {
    const time = `${String(Math.round(row.at - began)).padStart(digits)} ${row.skipped ? GAP : ' '}`;
    if (row.kind === 'print')
      return [time + cut(`${row.from} | ${row.label}`, isWhole(row) ? Infinity : width - digits - SPACING)];
    const fitting = row.label.length > room ? (row.shortLabel ?? row.label) : row.label;
    const texts = isWhole(row) && room > 0 ? wrap(row.label, room, { hard: true }).split('\n') : [fitting];
    return texts.map((text, line) => {
      const start = line === 0 ? time + drawLanes(row, participants, lane) : emptyLanes;
      return color(row, paint)(`${start} ${cut(text, room)}`.trimEnd());
    });
  });
}

/** Whether the failure can't be understood without this row. */
export function isCrucial({ isProof, isKept }: TimelineRow): boolean {
  return Boolean(isProof || isKept);
}

/**
 * Draws the steps that prove the failure, and as much of what came before as fits. A fault would look like their cause,
 * so it's left out unless the check has named it.
 * @param room the most lines that it may take
 * @returns nothing if the check has named no steps, or if they don't all fit
 */
export function renderEnding(
  timeline: Timeline,
  paint: ChalkInstance,
  columns: number,
  room: number,
): string[] {
  const end = timeline.rows.findLastIndex(({ isProof }) => isProof);
  const past = timeline.rows.slice(0, end + 1).filter(({ kind }) => kind !== 'print');
  const least = past.filter(({ isProof }) => isProof).length;
  if (least === 0) return [];
  const candidates = byImportance(past.filter(({ kind, isProof }) => isProof || kind !== 'fault'));
  const draw = (count: number, head: typeof renderHead, isWhole: (row: TimelineRow) => boolean) => {
    const { rows } = withGaps(candidates.slice(-count), past);
    const participants = timeline.participants.filter((name) =>
      rows.some(({ from, to }) => [from, to].includes(name)),
    );
    const ending = { ...timeline, participants, rows, earlier: 0 };
    return [...head(ending, paint, columns), ...renderRows(ending, paint, columns, isWhole).flat()];
  };
  const isProof = (row: TimelineRow) => row.isProof === true;
  for (let count = Math.max(least, ENDING_ROWS); count >= least; count--) {
    const lines = draw(count, renderHead, isProof);
    if (lines.length <= room) return lines;
  }
  const smaller = [draw(least, laneNames, isProof), draw(least, laneNames, () => false)];
  return smaller.find(({ length }) => length <= room) ?? [];
}

/** The first lines of `renderTimeline`, which name the participants. */
export function laneNames(timeline: Timeline, paint: ChalkInstance, columns: number): string[] {
  if (timeline.rows.length === 0) return [];
  return headers(timeline, laneWidth(timeline, columns)).map((header) => paint.dim(header));
}

function timeWidth({ rows, began }: Timeline): number {
  return Math.max(NARROWEST_TIME, ...rows.map(({ at }) => String(Math.round(at - began)).length));
}

function laneWidth({ participants }: Timeline, columns: number): number {
  const width = columns === Infinity ? WIDEST : columns;
  const fitting = Math.floor((width - NARROWEST_TIME - SPACING - LEAST_LABEL) / participants.length);
  return Math.max(NARROWEST_LANE, Math.min(WIDEST_LANE, fitting - (fitting % 2)));
}

/** The `most` most important rows. The proof, the last faults, and what the nodes printed stay in any case. */
function mostImportant(rows: readonly TimelineRow[], most: number): TimelineRow[] {
  const events = rows.filter(({ kind }) => kind !== 'print');
  const kept = new Set([...byImportance(events).slice(-most), ...lastFaults(rows)]);
  return rows.filter((row) => kept.has(row) || isCrucial(row) || row.kind === 'print');
}

/**
 * Sorts rows into groups, the least important first: fillers, other rows, the client's writes, its last
 * requests, the last faults, and the proof.
 */
function byImportance(rows: readonly TimelineRow[]): TimelineRow[] {
  const faults = lastFaults(rows);
  const rank = (row: TimelineRow) => {
    if (row.isProof) return 5;
    if (faults.includes(row)) return 4;
    if (row.isKept) return 3;
    if (row.isFiller) return 0;
    return isWrite(row.event) ? 2 : 1;
  };
  return rows.toSorted((one, other) => rank(one) - rank(other));
}

/** The last faults before the property broke, and if those are few, the first ones after it. */
function lastFaults(rows: readonly TimelineRow[]): TimelineRow[] {
  const isFault = ({ kind }: TimelineRow) => kind === 'fault';
  const before = rows.slice(0, decisiveStep(rows)).filter(isFault).length;
  return rows.filter(isFault).slice(0, Math.max(before, KEPT_FAULTS)).slice(-KEPT_FAULTS);
}

/** The names above their lanes. If one is too long for its lane, every other name goes on a second line. */
function headers(timeline: Timeline, lane: number): string[] {
  const { participants } = timeline;
  const count = participants.every((name) => name.length < lane || name === CLIENT) ? 1 : 2;
  return Array.from({ length: count }, (_, line) => {
    const cells = [...' '.repeat((participants.length + 1) * lane)];
    for (const [index, name] of participants.entries()) {
      const shown = name === CLIENT ? name : name.slice(0, count * lane - 1);
      const middle = index * lane + lane / 2;
      const start = Math.max(0, middle - Math.floor(shown.length / 2));
      if (index % count === line) cells.splice(start, shown.length, ...shown);
    }
    return `${(line === 0 ? 'ms' : '').padStart(timeWidth(timeline))}  ${cells.join('')}`.trimEnd();
  });
}

function drawLanes(
  row: Pick<TimelineRow, 'kind' | 'from' | 'to'>,
  participants: readonly string[],
  lane: number,
): string {
  const cells = [...' '.repeat(participants.length * lane)];
  const middle = (name: string) => participants.indexOf(name) * lane + lane / 2;
  for (const name of participants) cells[middle(name)] = '│';
  const from = row.from !== undefined && participants.includes(row.from) ? middle(row.from) : -1;
  const to = row.to !== undefined && participants.includes(row.to) ? middle(row.to) : -1;
  if (from >= 0 && to >= 0) {
    const step = from < to ? 1 : -1;
    const end = row.kind === 'lost' ? from + Math.round(((to - from) * 2) / 3) : to - step;
    for (let at = from + step; at !== end; at += step) cells[at] = row.kind === 'response' ? '╌' : '─';
    const arrowhead = step > 0 ? '▶' : '◀';
    cells[end] = row.kind === 'lost' ? '✗' : arrowhead;
  } else if (from >= 0 && row.kind === 'fault') {
    // It's two columns wide.
    cells.splice(from, 2, '⚡');
  } else if (from >= 0) {
    cells[from] = '●';
  } else if (row.kind === 'fault') {
    cells.fill('═', lane / 2, 1 - lane / 2);
  }
  return cells.join('');
}

function color(row: TimelineRow, paint: ChalkInstance): ChalkInstance {
  if (row.kind === 'fault') return paint.yellow;
  if (row.kind === 'lost') return paint.red;
  return row.kind === 'response' ? paint.dim : paint.reset;
}
