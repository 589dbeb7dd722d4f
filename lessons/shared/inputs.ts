import * as fc from 'fast-check';
import type { TestCase } from './functions.ts';
import { simplestOf } from './simplest-of.ts';
import type { KeyOf } from './solution.ts';

/** Whole numbers, both limits included. */
export const int = (min: number, max: number) => fc.integer({ min, max: Math.max(min, max) });

/**
 * Counters, such as indexes and terms. 9 and 10 are in a different order if they're sorted as strings, Python has one
 * object per number only up to 1,024, and some types have room for only 16 or 32 bits.
 */
export const counter = simplestOf(
  int(0, 4),
  int(8, 11),
  int(98, 101),
  int(1_023, 1_026),
  fc.constantFrom(65_535, 65_536, 2 ** 31, 2 ** 32),
);

/**
 * JSON of every kind, mostly values that are easily mistaken for a missing value, for another one, or for an error of
 * our own.
 */
export const json: fc.Arbitrary<unknown> = fc.oneof(
  { withCrossShrink: true },
  fc.constantFrom<unknown>('', 0, false, null, [], {}),
  fc.constantFrom<unknown>('a', 5, true, [1, [2]], { a: 1, b: 2 }, { b: 2, a: 1 }, 'Zoë', { error: 'no' }),
);

/**
 * JSON values that are easily confused, in groups. In some languages, 0 and -0 or the order of fields makes a
 * difference, and in Python, 1 equals True, even deep inside a list. An ë can be one character or two.
 */
export const lookalikes: readonly (readonly unknown[])[] = [
  [0, -0, false, '', null, [], {}],
  [1, true, '1', [1], [true]],
  [
    { a: 1, b: [2, 0] },
    { b: [2, 0], a: 1 },
    { a: true, b: [2, 0] },
    { a: 1, b: [2, false] },
  ],
  [{ a: 0 }, { a: -0 }, { a: false }, { a: null }, {}],
  ['Zo\u00eb', 'Zoe\u0308', ['Zo\u00eb'], ['Zoe\u0308']],
  [['wash', 'cut'], ['cut', 'wash'], { steps: ['wash', 'cut'] }, { steps: ['cut', 'wash'] }],
];

/** Names can have up to 128 bytes. */
const LONG_NAME = '-'.repeat(126);

/**
 * Different names that code can confuse if it trims them, shortens them, splits them at a mark, ignores case or how an
 * accent is written, or looks them up in a plain object, which already has properties such as `constructor`.
 */
export const similarNames: readonly (readonly [string, string, string])[] = [
  ['constructor', '__proto__', 'toString'],
  ['lunch!', 'lunch?', 'lunch*'],
  [' a', 'a', 'A'],
  ['a:1', 'a:2', 'a'],
  ['anna-order-0001', 'ben-order-0001', 'anna-order-0002'],
  [`a${LONG_NAME}1`, `b${LONG_NAME}1`, `a${LONG_NAME}2`],
  ['ë', 'ëë', 'Ë'],
  ['ë', 'e\u0308', 'e'],
  ['ë ', 'ë\n', '\të'],
];

/**
 * Pairs of names that are different in the other order, but look the same once they're joined by a mark: `ë` and `ë:ë`,
 * `ë:ë` and `ë`.
 */
export const marked = ['', ...':;,.-_/|#@+=~ \t\n\0'].flatMap((mark): [string, string][] => [
  ['ë', `ë${mark}ë`],
  [`ë${mark}ë`, 'ë'],
]);

/**
 * Usual values, and now and then one that's far from usual. The example that learners see has a usual one, if
 * that shows the mistake, too. See `simplestOf` for numbers.
 */
export const mostly = <T>(usual: fc.Arbitrary<T>, unusual: fc.Arbitrary<T>) =>
  simplestOf({ arbitrary: usual, weight: 3 }, { arbitrary: unusual, weight: 1 });

/** Ids that clients choose. They can be anything. */
export const ids = fc.oneof(
  { withCrossShrink: true },
  fc.constant<readonly [string, string, string]>(['a', 'b', 'c']),
  fc.constantFrom(...similarNames),
);

/**
 * The longest that anything takes that a function waits for, ms. Code that limits a wait usually does so well
 * below that. A function that takes more than 30 s counts as stuck.
 */
export const LONGEST_WAIT_MS = 25_000;

/** Nothing that a node has to remember may be forgotten just because time passes, ms. */
export const MONTH_MS = 30 * 24 * 3_600_000;

/** In some test cases, a month passes before one of the calls, which otherwise follow each other right away. */
export function withLongPause<Case extends TestCase>(testCases: fc.Arbitrary<Case>): fc.Arbitrary<Case> {
  return fc.tuple(testCases, fc.constantFrom(0, 0, 0, 0, 1, 1, 2, 4)).map(([testCase, place]) => {
    const calls = testCase.calls.map((call, n) =>
      n > 0 && n === place && !call.probe ? { ...call, at: MONTH_MS } : call,
    );
    return { ...testCase, calls };
  });
}

/** `Object.fromEntries`, but it keeps the type of the keys. */
export const recordOf = <Key extends string, Value>(entries: readonly (readonly [Key, Value])[]) =>
  Object.fromEntries(entries) as Record<Key, Value>;

/** The calls that a test case makes before this one. */
export const callsBefore = <C>(call: C, calls: readonly C[]): C[] => calls.slice(0, calls.indexOf(call));

/** Every 4xx is final, even those after which HTTP clients usually try again. */
export const refusalStatus = fc.oneof(fc.constantFrom(400, 408, 409, 425, 429), int(400, 499));

/** Names a function's results, which are an object in TypeScript, but a tuple in Python. */
export function named<T>(returned: T, ...names: KeyOf<T>[]): T {
  if (!Array.isArray(returned)) return returned;
  return Object.fromEntries(names.map((name, index) => [name, returned[index]])) as T;
}

/**
 * A record without the fields that a learner has added to it. Any other value stays as it is.
 * @param fields in the order in which they're compared, so put a cause before its effects
 */
export function withOnly<T>(record: T, fields: readonly KeyOf<T>[]): T {
  if (typeof record !== 'object' || record === null) return record;
  const present = fields.filter((field) => field in record);
  return Object.fromEntries(present.map((field) => [field, Reflect.get(record, field)])) as T;
}

/** Mostly the usual inputs, but each special one comes up several times in a run. */
export function orRarely<T>(special: readonly T[], usual: fc.Arbitrary<T>): fc.Arbitrary<T> {
  return fc.oneof(
    { arbitrary: usual, weight: 10 },
    { arbitrary: fc.constantFrom(...special), weight: special.length },
  );
}
