import type { Bar, Explanation } from './explain.ts';
import { clientName } from './history.ts';

/** What a bar is filled with. */
const FILLS: Record<Bar['role'], string> = { last: '=', contradiction: '-', context: '.' };
const SMALLEST_PLOT = 12;

/**
 * Draws the operations as bars from call to response, one per line. The bars show only the order of calls and
 * responses. The times are at the end of each line. `=` is the response that completed the contradiction, `.`
 * an operation whose own response doesn't matter, `?` an unknown outcome.
 * @param width columns; longer lines are cut off
 */
export function drawExplanation({ bars }: Pick<Explanation, 'bars'>, width: number): string {
  return drawBars(bars, layOut(bars).spans, width).join('\n');
}

/** Like `drawExplanation`, but each line ends with the node, because a failure's timeline already shows the times. */
export function drawHistory(bars: readonly Bar[], width: number): string[] {
  const nodes = bars.map(({ request }) => request?.node ?? '');
  return drawBars(bars, nodes, width);
}

/** @param notes what each line ends with */
function drawBars(bars: readonly Bar[], notes: readonly string[], width: number): string[] {
  const { places } = layOut(bars);
  const labels = columns(bars.map(({ client, words }) => [clientName(client), words]));
  const noteWidth = Math.max(...notes.map((note) => note.length));
  const labelWidth = Math.min(
    Math.max(...labels.map((label) => label.length)),
    Math.max(SMALLEST_PLOT, width - noteWidth - SMALLEST_PLOT - 4),
  );
  const plotWidth = Math.max(SMALLEST_PLOT, Math.min(6 * places.size, width - labelWidth - noteWidth - 4));
  const column = (moment: number) => Math.round(places.get(moment)! * (plotWidth - 1));
  return bars.map((bar, index) => {
    const label = labels[index]!.slice(0, labelWidth).padEnd(labelWidth);
    const plot = drawBar(bar, column, plotWidth).padEnd(plotWidth);
    return `${label}  ${plot}  ${notes[index]!.padStart(noteWidth)}`.slice(0, width).trimEnd();
  });
}

/**
 * Where the bars begin and end.
 * @returns `places`: each call and response from 0 to 1, evenly spaced; `spans`: the times of each bar in
 * words
 */
export function layOut(bars: readonly Bar[]): { places: Map<number, number>; spans: string[] } {
  const began = Math.min(...bars.map(({ called }) => called));
  const moments = [...new Set(bars.flatMap(({ called, returned }) => [called, returned ?? called]))].sort(
    (a, b) => a - b,
  );
  const places = new Map(moments.map((moment, at) => [moment, at / Math.max(1, moments.length - 1)]));
  const spans = bars.map(({ called, returned }) =>
    span(called - began, returned === undefined ? undefined : returned - began),
  );
  return { places, spans };
}

function drawBar({ called, returned, role }: Bar, column: (moment: number) => number, width: number): string {
  const from = column(called);
  const to = returned === undefined ? width - 1 : Math.max(from + 1, column(returned));
  const fill = FILLS[role].repeat(Math.max(0, to - from - 1));
  return `${' '.repeat(from)}|${fill}${returned === undefined ? '?' : '|'}`;
}

function columns(rows: [string, string][]): string[] {
  const first = Math.max(...rows.map(([client]) => client.length));
  return rows.map(([client, words]) => `${client.padEnd(first)}  ${words}`);
}

function span(from: number, to: number | undefined): string {
  return to === undefined ? `${ms(from)} ms ..` : `${ms(from)} .. ${ms(to)} ms`;
}

function ms(time: number): string {
  return time.toFixed(Number.isInteger(time) ? 0 : 1);
}
