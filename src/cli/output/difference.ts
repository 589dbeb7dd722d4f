import type { ChalkInstance } from 'chalk';

/**
 * A unified diff between a learner's file and the solution's.
 * @returns no lines if they're the same
 */
export async function renderDifference(
  path: string,
  theirs: string,
  solution: string,
  paint: ChalkInstance,
): Promise<string[]> {
  // On Windows, editors and Git can change the line endings.
  const yours = theirs.replaceAll('\r\n', '\n');
  if (yours === solution) return [];
  const { structuredPatch } = await import('diff');
  const { hunks } = structuredPatch(path, path, yours, solution);
  const lines = [paint.bold(`--- ${path} (yours)`), paint.bold(`+++ ${path} (solution)`)];
  for (const hunk of hunks) {
    lines.push(paint.cyan(`@@ -${hunk.oldStart},${hunk.oldLines} +${hunk.newStart},${hunk.newLines} @@`));
    for (const line of hunk.lines) lines.push(color(line, paint));
  }
  return [...lines, ''];
}

function color(line: string, paint: ChalkInstance): string {
  if (line.startsWith('+')) return paint.green(line);
  return line.startsWith('-') ? paint.red(line) : line;
}
