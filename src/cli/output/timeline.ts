import type { ChalkInstance } from 'chalk';
import { isWrite, type Timeline, type TimelineRow } from '../../verify/report/timeline.ts';
import { cut } from './cut.ts';

/** The width of a lane, which must be even. */
const WIDEST_LANE = 12;
const NARROWEST_LANE = 6;

/** The width of the time and of the gap before the label. */
const BESIDE = 11;

/** The width without a terminal. Labels can contain whole requests. */
const WIDEST = 96;

/** Lanes shrink until there's this much room for labels. */
const LEAST_LABEL = 20;

/** How many faults are shown, however little room there is. */
const KEPT_FAULTS = 3;

/**
 * Draws a space-time diagram as text: a column for each participant, time running down, and an arrow for each
 * message.
 * @param columns the terminal's width; labels are cut to fit
 * @param most the maximum number of events; the least important ones are left out
 */
export function renderTimeline(
  timeline: Timeline,
  paint: ChalkInstance,
  columns: number,
  most = Infinity,
): string[] {
  const width = columns === Infinity ? WIDEST : columns;
  const { began, participants } = timeline;
  const rows = mostImportant(timeline.rows, most);
  const earlier = timeline.earlier + timeline.rows.length - rows.length;
  if (rows.length === 0) return [];
  const fitting = Math.floor((width - BESIDE - LEAST_LABEL) / participants.length);
  const lane = Math.max(NARROWEST_LANE, Math.min(WIDEST_LANE, fitting - (fitting % 2)));
  const lines = headers(participants, lane).map((header) => paint.dim(header));
  if (earlier > 0)
    lines.push(paint.dim(`${''.padStart(8)}  ... ${earlier} earlier ${earlier === 1 ? 'event' : 'events'}`));
  const room = Math.max(0, width - BESIDE - participants.length * lane);
  for (const row of rows) {
    const lanes = drawLanes(row, participants, lane);
    lines.push(
      color(
        row,
        paint,
      )(`${String(Math.round(row.at - began)).padStart(8)}  ${lanes} ${cut(row.label, room)}`.trimEnd()),
    );
  }
  return lines;
}

/**
 * Leaves out fillers first, then other rows, and then the client's writes, oldest first in each group. The
 * decisive row and the last faults stay.
 */
function mostImportant(rows: readonly TimelineRow[], most: number): TimelineRow[] {
  const faults = rows.filter(({ kind }) => kind === 'fault').slice(-KEPT_FAULTS);
  const rank = (row: TimelineRow) => {
    if (row.decisive || faults.includes(row)) return 3;
    if (row.isFiller) return 0;
    return isWrite(row.event) ? 2 : 1;
  };
  const kept = new Set(rows.toSorted((one, other) => rank(one) - rank(other)).slice(-most));
  return rows.filter((row) => kept.has(row));
}

/** The names above their lanes. If one is too long for its lane, every other name goes on a second line. */
function headers(participants: readonly string[], lane: number): string[] {
  const count = participants.every((name) => name.length < lane) ? 1 : 2;
  return Array.from({ length: count }, (_, line) => {
    const cells = [...' '.repeat((participants.length + 1) * lane)];
    for (const [index, name] of participants.entries()) {
      const shown = name.slice(0, count * lane - 1);
      const middle = index * lane + lane / 2;
      const start = Math.max(0, middle - Math.floor((shown.length - 1) / 2));
      if (index % count === line) cells.splice(start, shown.length, ...shown);
    }
    return `${(line === 0 ? 'ms' : '').padStart(8)}  ${cells.join('')}`.trimEnd();
  });
}

function drawLanes(row: TimelineRow, participants: readonly string[], lane: number): string {
  const cells = [...' '.repeat(participants.length * lane)];
  const middle = (name: string) => participants.indexOf(name) * lane + lane / 2;
  for (const name of participants) cells[middle(name)] = '│';
  const from = row.from !== undefined && participants.includes(row.from) ? middle(row.from) : -1;
  const to = row.to !== undefined && participants.includes(row.to) ? middle(row.to) : -1;
  if (from >= 0 && to >= 0) {
    const step = from < to ? 1 : -1;
    const end = row.kind === 'lost' ? from + Math.round(((to - from) * 2) / 3) : to - step;
    for (let at = from + step; at !== end; at += step) cells[at] = row.kind === 'response' ? '╌' : '─';
    cells[end] = row.kind === 'lost' ? '✗' : step > 0 ? '▶' : '◀';
  } else if (from >= 0) {
    cells[from] = row.kind === 'fault' ? '⚡' : '●';
  }
  return cells.join('');
}

function color(row: TimelineRow, paint: ChalkInstance): ChalkInstance {
  if (row.kind === 'fault') return paint.yellow;
  if (row.kind === 'lost') return paint.red;
  return row.kind === 'response' ? paint.dim : paint.reset;
}
