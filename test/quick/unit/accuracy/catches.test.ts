import { expect, test } from 'vitest';
import { nameOf } from '../../../../accuracy/alteration.ts';
import { type Catch, leadsOf, mutantsInExercises } from '../../../../accuracy/catches.ts';
import { readCatches } from '../../../../accuracy/results.ts';
import { availableSessions } from '../../../../src/course/lessons/sessions.ts';

/** The minimum share of mutants whose first failure leads to the mistake. accuracy/README.md promises it. */
const MIN_SHARE = 0.94;

test('for nearly all mutants, the first failure leads to the mistake', async () => {
  const catches = await readCatches();
  const leads = await Promise.all((await availableSessions()).map((session) => leadsOf(session, catches)));
  const misleading = [...catches.keys()].filter((name) => !leads.some((each) => each.has(name)));
  expect(1 - misleading.length / catches.size, misleading.join('\n')).toBeGreaterThanOrEqual(MIN_SHARE);
});

test('no mistake in an exercise takes the deeper search or live nodes to catch', async () => {
  const catches = await readCatches();
  const names = (await Promise.all((await availableSessions()).map(mutantsInExercises))).flat().map(nameOf);
  expect(names).toContain('2 python expiry-keeps-the-raise');
  expect(names.filter((name) => catches.get(name)?.isDeep || catches.get(name)?.isLive)).toEqual([]);
});

test.each<[string, Catch, string | undefined]>([
  ['2 typescript retries-for-ever', { function: 'fail', check: 'dead-letters' }, 'function'],
  ['2 python retries-for-ever', { function: 'fail' }, 'function'],
  ['2 typescript retries-for-ever', { function: 'complete' }, 'exercise'],
  ['2 typescript retries-for-ever', { function: 'enqueue', check: 'growing-pauses' }, undefined],
  ['2 typescript retries-for-ever', { check: 'growing-pauses' }, 'chapter'],
  ['2 typescript retries-for-ever', { check: 'bad-input' }, undefined],
  ['2 typescript newest-first', { function: 'lease' }, 'caller'],
  ['2 typescript newest-first', { function: 'fail' }, undefined],
  ['2 typescript extend-ignored', { check: 'extend' }, 'chapter'],
])('if %s fails with %o, that leads to: %s', async (mutant, caught, lead) => {
  expect((await leadsOf(2, new Map([[mutant, caught]]))).get(mutant)).toBe(lead);
});
