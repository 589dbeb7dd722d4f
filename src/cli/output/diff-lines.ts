import type { ChalkInstance } from 'chalk';

/** The lines of a unified diff, in color. */
export function diffLines(lines: readonly string[], paint: ChalkInstance): string[] {
  return lines.map((line) => color(line, paint));
}

function color(line: string, paint: ChalkInstance): string {
  if (line.startsWith('--- ') || line.startsWith('+++ ')) return paint.bold(line);
  if (line.startsWith('@@')) return paint.cyan(line);
  if (line.startsWith('+')) return paint.green(line);
  return line.startsWith('-') ? paint.red(line) : line;
}
