import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../../../src/stack/proxy/random.ts';
import { checkHistory } from '../../../../../src/verify/linearizability/check.ts';
import type { KeyValueInput } from '../../../../../src/verify/linearizability/key-value.ts';
import { describe as inWords } from '../../../../../src/verify/linearizability/key-value-words.ts';
import { findOrder } from '../../../../../src/verify/linearizability/search.ts';
import {
  bruteForce,
  type HistoryRecipe,
  inventHistory,
  type KeyValueHistory,
  mutate,
  simulateStore,
} from '../../../../support/random-histories.ts';

const KINDS: KeyValueInput['kind'][][] = [
  ['get', 'put'],
  ['get', 'put', 'delete'],
  ['get', 'put', 'cas'],
  ['get', 'append'],
  ['get', 'get', 'put', 'append', 'append'],
  ['get', 'get', 'put', 'delete', 'cas', 'append'],
];

function randomRecipe(random: () => number, operations: number): HistoryRecipe {
  return {
    clients: 2 + Math.floor(random() * 4),
    operations,
    keys: 1,
    kinds: KINDS[Math.floor(random() * KINDS.length)]!,
    unknown: random() < 0.5 ? 0 : random() * 0.4,
    values: Math.floor(random() * 4),
    silent: random() < 0.5 ? 0 : 0.5,
  };
}

describe('small histories', () => {
  test.each([1, 2, 3, 4])('agree with trying out every order (seed %i)', async (seed) => {
    const random = seededRandom(seed);
    const seen = { linearizable: 0, 'not-linearizable': 0 };
    for (let round = 0; round < 1500; round++) {
      const recipe = randomRecipe(random, 1 + Math.floor(random() * 7));
      let history = round % 2 === 0 ? inventHistory(random, recipe) : simulateStore(random, recipe);
      for (let change = round % 3; change > 0; change--) history = mutate(random, history, recipe);
      const expected = bruteForce(history) ? 'linearizable' : 'not-linearizable';
      seen[expected]++;
      expect((await checkHistory(history)).verdict, print(history)).toBe(expected);
      expect(hasOrder(history), print(history)).toBe(expected === 'linearizable');
    }
    expect(Math.min(...Object.values(seen))).toBeGreaterThan(225);
  });
});

test.each([5, 6])('longer histories of a correct store are accepted (seed %i)', async (seed) => {
  const random = seededRandom(seed);
  for (let round = 0; round < 60; round++) {
    const recipe = { ...randomRecipe(random, 100), values: 0, silent: 0, unknown: 0.1 };
    const history = simulateStore(random, recipe);
    expect((await checkHistory(history)).verdict, print(history)).toBe('linearizable');
  }
});

/** The search alone, without leaving out any operation first. */
function hasOrder(history: KeyValueHistory): boolean | undefined {
  const search = findOrder(history);
  for (;;) {
    const { done, value } = search.next();
    if (done) return value;
  }
}

function print(history: KeyValueHistory): string {
  return history
    .map(
      ({ called, response, input }) => `${called}..${response?.at ?? ''} ${inWords(input, response?.output)}`,
    )
    .join('\n');
}
