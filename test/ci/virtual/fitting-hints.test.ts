import { afterAll, expect, test } from 'vitest';
import { mutantsOf } from '../../../accuracy/alteration.ts';
import { endSimulations, verifySolution } from '../../../accuracy/verify-solution.ts';
import { outcomeAs } from '../../support/outcomes.ts';

afterAll(endSimulations);

test.each([
  [1, 'backoffMs', 'no-maximum', 'longer than backoffMaxMs'],
  [1, 'backoffMs', 'full-jitter', 'Which part of the pause should be random?'],
  [1, 'receive', 'forgets-an-empty-reply', 'counts as false'],
  [1, 'receive', 'copy-takes-over', 'What ended its wait?'],
  [2, 'enqueue', 'replaces-known-task', 'this request is a copy'],
  [2, 'complete', 'complete-keeps-the-lease', 'still has a lease'],
  [2, 'expireLeases', 'expiry-never-buries', 'above maxRetries'],
  [3, 'write', 'sloppy-quorum', "doesn't own the key"],
  [3, 'write', 'unconfirmed-tries-again', 'starts over'],
  [4, 'majorityIndex', 'one-is-a-majority', 'How many are a majority?'],
  [5, 'strong', 'strong-does-not-look-first', 'await isReady'],
])('in session %i, %s gets the hint that fits %s', async (session, only, id, words) => {
  const alteration = (await mutantsOf(session)).find(
    (each) => each.language === 'typescript' && each.id === id,
  )!;
  const { results } = await verifySolution({
    session,
    languages: ['typescript'],
    runtime: 'simulated',
    only,
    alteration,
  });
  expect(outcomeAs('wrong-function', results[0]).hints![0]).toContain(words);
});

test("a merge that can't compare two copies of one write fails its own check", async () => {
  const body = '    if a.timestamp != b.timestamp:\n';
  const byTuples = '    return max((a.timestamp, a.writer, a), (b.timestamp, b.writer, b))[2]\n';
  const { results } = await verifySolution({
    session: 3,
    languages: ['python'],
    runtime: 'simulated',
    only: 'merge',
    alteration: {
      id: 'by-tuples',
      session: 3,
      language: 'python',
      file: 'store/partitioned/merge.py',
      replace: [[body, byTuples + body]],
    },
  });
  expect(outcomeAs('wrong-function', results[0]).seen).toContain('TypeError');
});
