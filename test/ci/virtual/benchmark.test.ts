import { afterAll, expect, test } from 'vitest';
import type { Alteration } from '../../../accuracy/alteration.ts';
import { withCode } from '../../../accuracy/solution.ts';
import { availableSessions } from '../../../src/course/lessons/sessions.ts';
import { prepare } from '../../../src/verify/pool/prepare.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { compare } from '../../../src/verify/virtual/benchmark.ts';
import { Reference } from '../../../src/verify/virtual/reference.ts';
import { repeats } from '../../support/repeats.ts';

const workers = new Workers(1);
const reference = new Reference();
afterAll(() => Promise.all([workers.close(), reference.close()]));

/** Compares our solution with itself, or with a changed copy. */
function comparison(session: number, change?: Omit<Alteration, 'id'>) {
  const alteration = change && { ...change, id: 'change', session, language: 'typescript' as const };
  return withCode({ session, languages: ['typescript'], alteration }, async (code) => {
    workers.setUp(await prepare(code));
    const found = await compare(
      (job) => workers.judge(job),
      (job) => reference.judge(job, code),
    );
    expect(found).toBeDefined();
    return found!;
  });
}

test.each(repeats(await availableSessions()))(
  'in session %i, the same code gets the same figures',
  async (session) => {
    const { yours, ours } = await comparison(session);
    expect(yours).toEqual(ours);
    expect(ours.messages).toBeGreaterThanOrEqual(1);
    expect(ours.outageMs).toBeLessThan(2_000);
  },
);

test('more heartbeats are more messages, and later elections a longer outage', async () => {
  const { yours, ours } = await comparison(8, {
    file: 'consensus/settings.ts',
    replace: [
      ["'HEARTBEAT_MS', 100)", "'HEARTBEAT_MS', 100) / 2"],
      ["'ELECTION_MIN_MS', 500)", "'ELECTION_MIN_MS', 500) + 1000"],
      ["'ELECTION_MAX_MS', 1000)", "'ELECTION_MAX_MS', 1000) + 1000"],
    ],
  });
  // Ten heartbeats a second, to each of two followers.
  expect(ours.messages).toBeCloseTo(20, 0);
  expect(yours.messages).toBeCloseTo(40, 0);
  expect(yours.outageMs).toBeGreaterThan(ours.outageMs + 500);
});
