import { readFile } from 'node:fs/promises';
import { relative } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/machine/package-root.ts';
import { filesBelow } from '../../../support/files-below.ts';

/** Ways to write a test that passes only on a fast machine. */
test.each([
  ['waits for a fixed time in a browser', /\.waitForTimeout\(/],
  ['uses vi.waitFor, which gives up after a second', /\bvi\.wait(For|Until)\(/],
  ['has a time limit of less than a minute', /\btimeout: [1-5]?\d_?000\b|^\s*\}, [1-5]?\d_?000\);$/m],
  ['compares a stopwatch with a number', /\.now\(\) - \w+\)\.toBeLessThan\w*\(\d/],
])('no test %s', async (_, pattern) => {
  const files = (await filesBelow(packagePath('test'))).filter((file) => file.endsWith('.test.ts'));
  const found: string[] = [];
  for (const file of files) {
    if (pattern.test(await readFile(file, 'utf8'))) found.push(relative(packagePath(), file));
  }
  expect(found).toEqual([]);
});
