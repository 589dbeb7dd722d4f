import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/machine/package-root.ts';

test("the authors' guide shows a real function check, as it is now", () => {
  const check = readFileSync(packagePath('lessons/session-04/functions/majority-index.ts'), 'utf8');
  expect(readFileSync(packagePath('docs/WRITING.md'), 'utf8')).toContain(check);
});
