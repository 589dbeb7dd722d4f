import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { brief } from '../../shared/brief.ts';
import { repeatUntil } from '../../shared/repeat-until.ts';
import { NODES } from '../../store/nodes.ts';
import { twoCopies } from '../settings.ts';
import { Store } from '../store.ts';

/** A refusal must not take longer than this on an idle machine, ms. */
const BOUND_MS = 5_000;

export const check: Check = {
  id: 'half-is-no-majority',
  property:
    "MODE=cp with two owners: if they're cut off from each other, neither goes on alone, because half isn't a majority",
  hints: [
    'The two owners of a key are cut off from each other. If one of them can go on with half of the owners, what can the other one do?',
    'Look at canServe: "more than half" and "at least half" are the same for three owners, but not for two.',
  ],
  chapter: 'data-store/05-cap-theorem.md#copies',
  services: NODES,
  settings: twoCopies,
  async run(context: CheckContext) {
    const store = new Store(context);
    const key = context.unique('pair');
    await store.write('node1', key, 'before');
    const owners = await store.owners('node1', key);
    const [one, other] = owners;
    context.expect(one !== undefined && other !== undefined && owners.length === 2, {
      expected: `with REPLICAS=2 the key ${key} has two owners`,
      seen: brief(owners),
    });
    await context.faults.partition([[one], NODES.filter((node) => node !== one)]);
    for (const node of [one, other]) await expectRefused(context, store, node, key);
    await context.faults.heal();
    await repeatUntil(
      context,
      `${other} writes again when the two owners reach each other`,
      () => store.put(other, key, 'after'),
      ({ status }) => status === 200,
      { withinMs: BOUND_MS },
    );
    context.fact(
      `${one} and ${other} both refused while neither could reach the other, and went on together`,
    );
  },
};

async function expectRefused(context: CheckContext, store: Store, node: string, key: string): Promise<void> {
  const options = { timeoutMs: context.scaleTimeout(BOUND_MS) };
  const write = await store.put(node, key, `from ${node} alone`, options);
  const read = await store.get(node, key, options);
  const half = `at ${node}, which reaches one of two owners`;
  // If the other owner got the write before it went silent, the result is a "maybe".
  context.expectStatus(write, [503, 504], `PUT /${key} ${half},`);
  context.expectStatus(read, 503, `GET /${key} ${half},`);
}
