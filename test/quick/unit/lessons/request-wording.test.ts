import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lessonsPath } from '../../../../src/machine/package-root.ts';

/** The text after the statuses in a call of `expectStatus`. */
const REQUEST = /expectStatus\([^;]*?\d{3}\]?,\s*(['"`])(?<what>.*?)\1/g;

test('a request whose name has a clause ends it, because a verb follows', () => {
  const cwd = lessonsPath();
  const sources = globSync('**/*.ts', { cwd }).map((file) => readFileSync(join(cwd, file), 'utf8'));
  const names = [...sources.join('\n').matchAll(REQUEST)].map(({ groups }) => groups!.what!);
  const withClause = names.filter((name) => name.includes(', '));
  expect(withClause).not.toEqual([]);
  expect(withClause.filter((name) => !name.endsWith(','))).toEqual([]);
});
