import { expect, test } from 'vitest';
import { readStatements, writeStatements } from '../../../../../src/course/source/statements.ts';
import { keysOf } from '../../../../support/statement-keys.ts';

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
