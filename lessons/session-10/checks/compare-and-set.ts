import {
  type Check,
  type CheckContext,
  type Hints,
  NO_HINTS,
  withHints,
} from '../../../src/verify/authoring.ts';
import { KeyValues } from '../../consensus/key-values.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { Cluster } from '../../shared/cluster.ts';

const CLIENTS = 9;
const ROUNDS = 3;

const SAYS_WHAT_IT_FOUND: Hints = [
  'What did the key hold when this command was applied, and what does the client have to be told?',
  'If the comparison fails, the result is "mismatch", with what the key still holds. An expected null matches only a missing key.',
];

export const check: Check = {
  id: 'compare-and-set',
  property:
    'When many clients compare and set at once, only one succeeds, and the others get the current value',
  hints: [
    'Several clients expect the same value. When is it decided who is right: when the requests arrive, or when the commands are applied?',
    'Compare when the command is applied. An expected null means that there must be no such key, but 0, false, and "" are values like any other.',
  ],
  chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const store = new KeyValues(context);
    await new Cluster(context, NODES).leader();
    await withHints(SAYS_WHAT_IT_FOUND, () => oneAfterTheOther(context, store));
    await withHints(NO_HINTS, () => withMinusZero(context, store));
    for (let round = 1; round <= ROUNDS; round++) await race(context, store, round);
    context.fact(`${ROUNDS} races of ${CLIENTS} clients, and never two winners`);
  },
};

/** A request writes only if the key holds what it expects. */
async function oneAfterTheOther(context: CheckContext, store: KeyValues): Promise<void> {
  const key = context.unique('lock');
  const steps: [expected: unknown, value: unknown, holds: boolean, why: string][] = [
    ['anything', 'one', false, "when there's no such key"],
    [null, 'two', true, "when there's no such key"],
    [null, 'three', false, 'when it holds "two"'],
    ['two', { deep: [1, { a: 1, b: null }] }, true, 'when it holds "two"'],
    [{ deep: [1, { a: 1, b: 2 }] }, 'four', false, 'when it holds the same with b null'],
    [{ deep: [1, { b: null, a: 1 }] }, 1, true, 'when it holds the same JSON'],
    [true, 'six', false, "when it holds 1, which isn't the same as true"],
    ['1', 'seven', false, 'when it holds 1, a number rather than a string'],
    [1, null, true, 'when it holds 1'],
    [null, 'eight', false, 'when it holds null, because the key exists, with null as its value'],
    [0, 'nine', false, 'when it holds null'],
  ];
  let holding: unknown;
  for (const [expected, value, holds, why] of steps) {
    const what = `PUT with expected ${JSON.stringify(expected)}, ${why},`;
    const response = await context.eventually(`${what} gets a definite response`, async () => {
      const one = await store.compareAndSet('node2', key, expected, value);
      // The write may or may not have taken effect. The next steps depend on that, so the check can't go on.
      if (one.status === 504) context.inconclusive(`${what} got no response in time.`, 'Run it again.');
      return one.status !== 503 && one;
    });
    context.expectStatus(response, holds ? 200 : 409, what, {
      status: holds ? 409 : 200,
      impact: `a compare-and-set that expects ${key} to be ${JSON.stringify(expected)} ${holds ? 'is refused' : 'succeeds'} ${why}`,
    });
    if (holds) {
      holding = value;
      continue;
    }
    context.expectEqual(response.body?.error, 'mismatch', `the error of ${what}`, { shownBy: [response] });
    const current = `the current value in the response to ${what}`;
    context.expectEqual(response.body?.value ?? undefined, holding ?? undefined, current, {
      shownBy: [response],
    });
  }
}

/** The leader reads -0, but may pass it on as 0. Whether or not that equals 0, all nodes have to decide alike. */
async function withMinusZero(context: CheckContext, store: KeyValues): Promise<void> {
  const key = context.unique('zero');
  const { node } = await new Cluster(context, NODES).leader();
  if ((await store.compareAndSet(node, key, null, 0)).status !== 200) return;
  const raw = '{"value": 1, "expected": -0}';
  const headers = { 'content-type': 'application/json' };
  const { status } = await context.node(node).call('PUT', `/kv/${key}`, undefined, { raw, headers });
  const later = context.unique('later');
  if (![200, 409].includes(status) || (await store.compareAndSet(node, later, null, 1)).status !== 200)
    return;
  await store.expectLocal(NODES, later, 1, 'it was acknowledged');
  await store.expectLocal(NODES, key, status === 200 ? 1 : 0, `it held 0, and ${raw} got a ${status}`);
}

/** Many clients want to be the first to write a key. */
async function race(context: CheckContext, store: KeyValues, round: number): Promise<void> {
  const key = context.unique('race');
  const responses = await Promise.all(
    Array.from({ length: CLIENTS }, (_, n) => store.compareAndSet(NODES[n % NODES.length]!, key, null, n)),
  );
  const winners = responses.flatMap(({ status }, n) => (status === 200 ? [n] : []));
  for (const response of responses)
    context.expectStatus(response, [200, 409, 503, 504], `PUT /kv/${key} with expected null`);
  context.expect(winners.length <= 1, {
    expected: `of ${CLIENTS} clients that expect ${key} not to exist, at most one is told that it was first`,
    seen: `clients ${winners.join(', ')} were told so`,
    impact: `${winners.length} clients are each told that they were the first to set ${key}`,
    shownBy: [responses[winners[0]!], responses[winners[1]!]],
    about: { values: [key] },
  });
  if (winners.length === 0 || responses.some(({ status }) => status === 504)) return;
  const why = `client ${winners[0]} was told that it was first`;
  await store.expectValue(NODES[round % NODES.length]!, key, winners[0], why);
}
