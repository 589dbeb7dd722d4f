import { expect, test } from 'vitest';
import { solutionOf } from '../../../../../src/course/derive/derive-tree.ts';
import { findFunction } from '../../../../../src/course/derive/our-versions.ts';
import type { Language } from '../../../../../src/course/lessons/languages.ts';
import { LANGUAGES } from '../../../../../src/course/lessons/languages.ts';
import { availableSessions } from '../../../../../src/course/lessons/sessions.ts';
import { readStatements, writeStatements } from '../../../../../src/course/source/statements.ts';
import { TwoVersions } from '../../../../../src/verify/functions/explaining/two-versions.ts';
import { loadFunctions } from '../../../../../src/verify/functions/load-functions.ts';
import { reformatted, withNoise } from '../../../../support/restyle.ts';

const keysOf = (source: string, language: Language) =>
  readStatements(source, language).flatMap(({ kind, depth, key }) => (kind === 'print' ? [] : depth + key));

test.each(LANGUAGES)(
  'our solutions in %s read the same in any style, and after being put together again',
  async (language) => {
    for (const session of [2, 5, 7, 10]) {
      for (const [path, source] of await solutionOf(language, session)) {
        if (!/\.(ts|py)$/.test(path)) continue;
        const keys = keysOf(source, language);
        const restyled = await reformatted(withNoise(source, language), language);
        expect.soft(keysOf(restyled, language), path).toEqual(keys);
        const rewritten = writeStatements(readStatements(restyled, language), language);
        const isPass = (key: string) => key.endsWith(' pass');
        expect
          .soft(
            keysOf(rewritten, language).filter((key) => !isPass(key)),
            path,
          )
          .toEqual(keys.filter((key) => !isPass(key)));
      }
    }
  },
);

test.each([
  ['typescript', 'x = (a + b) * c', 'x = a + b * c'],
  ['typescript', 'f("a")', 'f("b")'],
  ['typescript', 'if (a) b(); c()', 'if (a) { b(); c() }'],
  ['python', 'x = "{a}"', 'x = f"{a}"'],
  ['python', 'f((a, b))', 'f(a, b)'],
  ['python', 'x = (a + b) * c', 'x = a + b * c'],
  ['python', 'x = (await a).b', 'x = await a.b'],
  ['python', 'x = not (a or b)', 'x = not a or b'],
  ['python', 'if a:\n  b()\nc()', 'if a:\n  b()\n  c()'],
] as const)('in %s, %j differs from %j', (language, one, other) => {
  expect(keysOf(one, language)).not.toEqual(keysOf(other, language));
});

test.each([
  ['if (a) b(); else if (c) d(); else e();', 'if (a) { b() } else if (c) { d() } else { e() }'],
  ['for (const a of b) if (a) c(); else d();', 'for (const a of b) { if (a) { c() } else { d() } }'],
  ['do a(); while (b);', 'do { a() } while (b)'],
])('%j reads the same with braces, and after being put together again', (bare, braced) => {
  const rewritten = writeStatements(readStatements(bare, 'typescript'), 'typescript');
  expect(keysOf(bare, 'typescript')).toEqual(keysOf(braced, 'typescript'));
  expect(keysOf(rewritten, 'typescript')).toEqual(keysOf(braced, 'typescript'));
});

test.each(LANGUAGES)('every function in %s is found at its signature', async (language) => {
  for (const session of await availableSessions()) {
    const ours = await solutionOf(language, session);
    const functions = await loadFunctions(session, language);
    const versions = new TwoVersions(ours, ours, functions, language);
    for (const each of functions) {
      expect
        .soft(versions.statementsOf(each, 'theirs')[0]?.line, each.id)
        .toBe(findFunction(ours, each, language)!.line);
    }
  }
});
