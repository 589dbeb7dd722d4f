import { existsSync, readFileSync } from 'node:fs';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { packagePath } from '../../src/machine/package-root.ts';

/**
 * A problem on the line where a text first occurs in one of this package's files, or on line 1 if it's
 * missing.
 * @param from skips the lines before the first one with this text, which is then also the fallback
 */
export function problemAt(file: string, text: string | RegExp, message: string, from = ''): Problem {
  const lines = existsSync(packagePath(file)) ? readFileSync(packagePath(file), 'utf8').split('\n') : [];
  const start = lines.findIndex((line) => line.includes(from));
  const matches = (line: string) => (typeof text === 'string' ? line.includes(text) : text.test(line));
  const found = lines.findIndex((line, index) => index >= start && matches(line));
  return { file, line: Math.max(found, start, 0) + 1, message };
}
