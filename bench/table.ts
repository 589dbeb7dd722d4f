/** The report's tables. Each cell has one figure. */
import { median } from './median.ts';

/** The times of dsc and of its peer in one round, ms. */
export type Pair = readonly [ours: number, theirs: number];

export function table(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  return [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
}

/** What was measured, the result, and its limit, if it has one. */
export type Figure = readonly [what: string, measured: string, limit?: string];

export function figures(rows: readonly Figure[]): string[] {
  const cells = rows.map(([what, measured, limit = '']) => [what, measured, limit]);
  return table(['what', 'measured', 'limit'], cells);
}

export interface Comparison {
  what: string;
  peer: string;
  pairs: readonly Pair[];
  /** The highest ratio that we aim for. */
  limit?: number | undefined;
}

/** The medians of both times and of their ratios. A ratio is bold if it's over its limit. */
export function comparisons(rows: readonly Comparison[]): string[] {
  const cells = rows.map(({ what, peer, pairs, limit }) => {
    const ours = median(pairs.map(([ms]) => ms));
    const theirs = median(pairs.map(([, ms]) => ms));
    const ratio = median(pairs.map(([one, other]) => one / other));
    const shown = boldIf(ratio > (limit ?? Infinity), ratio.toFixed(2));
    return [what, seconds(ours), peer, seconds(theirs), shown, limit === undefined ? '' : `<= ${limit}`];
  });
  return table(['what', 'time', 'compared with', 'time', 'ratio', 'limit'], cells);
}

/** A duration, in bold if it's over its limit. */
export function seconds(ms: number, limitMs = Infinity): string {
  const text = ms < 1_000 ? `${ms.toFixed(0)} ms` : `${(ms / 1_000).toFixed(1)} s`;
  return boldIf(ms > limitMs, text);
}

function boldIf(isBold: boolean, text: string): string {
  return isBold ? `**${text}**` : text;
}
