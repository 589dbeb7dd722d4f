/**
 * Programs that can't be simulated get few bad days, so these mistakes mustn't depend on a random search. Each has a check
 * that's aimed at it, and fails on every seed.
 */
import { afterAll, expect, test } from 'vitest';
import { mutantsOf } from '../../../accuracy/alteration.ts';
import { shard } from '../../../accuracy/shard.ts';
import { withCode } from '../../../accuracy/solution.ts';
import { LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { prepare } from '../../../src/verify/pool/prepare.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { repeats } from '../../support/repeats.ts';
import { simulatedSolution } from '../../support/virtual-time.ts';

const AIMED = [
  [1, 'cancels-when-the-sender-hangs-up', 'copy-waits'],
  [1, 'slow-message-blocks', 'keeps-serving'],
  [1, 'remembered-reply-changes', 'handled-once'],
  [2, 'leases-to-a-worker-that-hung-up', 'worker-hangs-up'],
  [3, 'dead-owner-is-an-error', 'any-node-can-fail'],
  [3, 'failed-copy-counts-as-done', 'copy-fails'],
  [4, 'deletes-go-to-the-dead-leader', 'any-node-can-fail'],
  [4, 'keeps-what-followers-confirmed', 'leads-again'],
  [4, 'counts-a-response-from-its-last-term', 'leads-again'],
  [4, 'counts-itself-before-its-disk', 'power-failure'],
  [5, 'one-does-not-wait-for-the-disk', 'acknowledged-is-on-disk'],
  [5, 'strong-trusts-a-missing-key', 'old-leader-asks-first'],
  [5, 'new-leader-trusts-a-missing-key', 'new-leader-waits'],
  [5, 'quorum-needs-all-nodes', 'any-node-can-fail'],
  [5, 'reads-go-to-the-dead-leader', 'any-node-can-fail'],
  [9, 'keeps-match-index', 'leads-again'],
  [9, 'counts-old-responses', 'old-responses-count-for-nothing'],
  [9, 'counts-itself-before-its-sync', 'power-failure'],
  [10, 'remembered-outcome-changes', 'nothing-twice'],
] as const;
const SEEDS = [1, 2].map((n) => (shard() % 100_000) + n);

const workers = new Workers(1);
afterAll(() => workers.close());

test.each(
  repeats(
    [
      [1, 'echo-comes-back'],
      [2, 'accepts-a-task'],
      [3, 'written-anywhere'],
      [4, 'bad-input'],
      [5, 'levels-agree'],
      [6, 'any-name'],
      [7, 'two-servers-one-room'],
      [9, 'command-is-an-entry'],
      [10, 'bad-input'],
    ],
    3,
  ),
)('session %i: a Content-Length that counts characters fails %s', async (session, id) => {
  const by = (source: string) => source.replace('Buffer.byteLength(text)', 'text.length');
  workers.setUp(await simulatedSolution(session, { change: { file: 'shared/http-server.ts', by } }));
  expect((await workers.judge({ id, seed: 1 })).outcome.kind).toBe('broken');
});

test.each([
  ['text.length', /^the body of broker's response to POST \/task isn't JSON: \{"id".*Grüße/],
  [
    'Buffer.byteLength(text) + Number(answer.status === 201)',
    /^a 201 arrived, but only \d+ of \d+ bytes of its body: \{/,
  ],
])('with a Content-Length of %s, a report says what arrived', async (length, seen) => {
  const by = (source: string) => source.replace('Buffer.byteLength(text)', length);
  workers.setUp(await simulatedSolution(2, { change: { file: 'shared/http-server.ts', by } }));
  const { outcome } = await workers.judge({ id: 'accepts-a-task', seed: 1 });
  expect(outcome).toMatchObject({ seen: expect.stringMatching(seen) });
});

for (const language of repeats(LANGUAGES)) {
  test.each(repeats(AIMED, 3))(
    `session %i in ${language}: %s fails %s on any seed`,
    async (session, mutant, id) => {
      const alteration = (await mutantsOf(session)).find(
        (each) => each.id === mutant && each.language === language,
      );
      const kinds = await withCode({ session, languages: [language], alteration }, async (code) => {
        workers.setUp(await prepare(code));
        return Promise.all(SEEDS.map(async (seed) => (await workers.judge({ id, seed })).outcome.kind));
      });
      expect(kinds).toEqual(SEEDS.map(() => 'broken'));
    },
  );
}
