import * as fc from 'fast-check';
import type { CheckContext } from '../../src/verify/check.ts';

const GENERATED = 8;

const STRINGS = [
  '',
  '.',
  '..',
  '__proto__',
  'a/b?c#d%25 +',
  '\0',
  '\n',
  '\ud83d',
  '\ude00',
  '😀',
  'x'.repeat(20_000),
];
const NUMBERS = ['-0', '-1', '0.5', '1e20', '1e999', '9007199254740993', '9'.repeat(400)];
const NESTED = [190, 199, 201].map((depth) => '['.repeat(depth) + ']'.repeat(depth));

/** Under 1 MiB as a client sends them, but several times as long once JavaScript or Python has written them again. */
export const SWELLING = [`[${Array(200_000).fill('1e20')}]`, `"${'\x7f'.repeat(1_000_000)}"`];

/** Values as JSON text, because JavaScript can't hold all of them: known edge cases, and some that the seed picks. */
export async function oddJson(context: CheckContext): Promise<string[]> {
  const generated = await sample(context, fc.json({ stringUnit: 'binary', maxDepth: 3 }));
  const strings = STRINGS.map((text) => JSON.stringify(text));
  return [...strings, ...NUMBERS, ...NESTED, 'null', '{"__proto__":1}', ...generated];
}

/** Percent-encoded text for a path, a query, or a header. Some of it isn't UTF-8. */
export async function oddNames(context: CheckContext): Promise<string[]> {
  const generated = await sample(context, fc.string({ unit: 'binary', minLength: 1 }));
  const texts = [
    '__proto__',
    'a/b?c#d%25 +',
    '\0',
    '\n',
    '²',
    '\ufeffa',
    '😀'.repeat(64),
    ...NUMBERS,
    ...generated,
  ];
  return [...texts.map(encodeURIComponent), '%FF', '%ED%A0%BD'];
}

function sample<T>(context: CheckContext, arbitrary: fc.Arbitrary<T>): Promise<T[]> {
  return fc.sample(arbitrary, { numRuns: GENERATED, seed: Math.floor(context.random() * 2 ** 31) });
}
