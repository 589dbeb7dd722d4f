/** The report's tables. Each cell has one figure. */
import { median } from './median.ts';

/** The times of dsc and of its peer in one round, ms. */
export type Pair = readonly [ours: number, theirs: number];

export function table(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  return [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
}

/** What was measured, and the result. */
export type Figure = readonly [what: string, measured: string];

export function figures(rows: readonly Figure[]): string[] {
  return table(['what', 'measured'], rows);
}

export type Limit = { atMost: number } | { atLeast: number };

/** A figure and its limit. The figure is bold unless it meets the limit, before rounding. */
export function withLimit(value: number, format: (value: number) => string, limit: Limit): string {
  const isMet = 'atMost' in limit ? value <= limit.atMost : value >= limit.atLeast;
  const bound = 'atMost' in limit ? `limit: ${format(limit.atMost)}` : `minimum: ${format(limit.atLeast)}`;
  return isMet ? `${format(value)} (${bound})` : `**${format(value)}** (${bound})`;
}

export interface Comparison {
  what: string;
  peer: string;
  pairs: readonly Pair[];
  /** The highest ratio that we aim for. */
  limit?: number | undefined;
}

/** The medians of both times and of their ratios. */
export function comparisons(rows: readonly Comparison[]): string[] {
  const cells = rows.map(({ what, peer, pairs, limit }) => {
    const ours = median(pairs.map(([ms]) => ms));
    const theirs = median(pairs.map(([, ms]) => ms));
    const times = median(pairs.map(([one, other]) => one / other));
    const shown = limit === undefined ? ratio(times) : withLimit(times, ratio, { atMost: limit });
    return [what, seconds(ours), peer, seconds(theirs), shown];
  });
  return table(['what', 'time', 'compared with', 'time', 'ratio'], cells);
}

export function seconds(ms: number): string {
  return ms < 1_000 ? `${ms.toFixed(0)} ms` : `${(ms / 1_000).toFixed(1)} s`;
}

export function ratio(value: number): string {
  return value.toFixed(2);
}
