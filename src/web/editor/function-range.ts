import { definitionLine } from '../../course/derive/our-versions.ts';

/** Offsets in a text, from the start of a line to the end of one. */
export interface Range {
  from: number;
  to: number;
}

const COMMENT_OR_EMPTY = /^\s*(\/[/*]|\*|# |$)/;

/**
 * Finds a function with its comments, and with any helpers next to it: everything between its neighbors in the
 * starter. That also works while the code has syntax errors.
 * @returns undefined if the reader has renamed or deleted the function
 */
export function functionRange(text: string, starter: string, name: string): Range | undefined {
  const lines = text.split('\n');
  const given = starter.split('\n');
  const at = definitionLine(lines, name) - 1;
  if (at < 0) return undefined;
  const depth = given[definitionLine(given, name) - 1]!.search(/\S/);
  const isOuter = (line: string) => /\S/.test(line.slice(0, depth + 1));
  const isNeighbor = (line: string) =>
    (depth > 0 && line === '}') || (isOuter(line) && /^\s*[#@]?\w/.test(line) && given.includes(line));
  const above = lines.findLastIndex((line, n) => n < at && isNeighbor(line));
  const first = lines.findIndex(
    (line, n) => n === at || (n > above && !lines[n - 1]?.trim() && isOuter(line)),
  );
  const below = lines.findIndex((line, n) => n > at && isNeighbor(line));
  const isOwn = (line: string) => !COMMENT_OR_EMPTY.test(line) || line.search(/\S/) > depth + 1;
  const last = lines.findLastIndex((line, n) => (below < 0 || n < below) && isOwn(line));
  const startOf = (n: number) => lines.slice(0, n).reduce((sum, line) => sum + line.length + 1, 0);
  return { from: startOf(first), to: startOf(last + 1) - 1 };
}
