import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { repeatUntil } from '../../shared/repeat-until.ts';
import type { Entry } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

const ROUNDS = 4;

export const check: Check = {
  id: 'acknowledged-is-readable',
  property: 'MODE=cp: once a write gets a 200, every node can read it, no matter which node gets cut off',
  hints: [
    'A write reached two of three owners, and a read asks two of three. How many owners do both have in common?',
    'Look at the majority read: it takes the highest version it finds. And a write needs a higher version than any it finds.',
  ],
  chapter: 'data-store/05-cap-theorem.md#refuse',
  live: 'the copies are on real nodes',
  services: NODES,
  settings: refusing,
  async run(context: CheckContext) {
    const store = new Store(context);
    const key = context.unique('ledger');
    let newest = 0;
    for (let round = 0; round < ROUNDS; round++) {
      const away = NODES[round % 3]!;
      const here = NODES.filter((node) => node !== away);
      await context.faults.isolate(away);
      const entry = await store.write(here[0]!, key, `round ${round}`);
      context.expect(entry.version > newest, {
        expected: `the write at ${here[0]} has a higher version than the one before, ${newest}`,
        seen: `it has version ${entry.version}`,
        shownBy: [store.lastWrite],
      });
      newest = entry.version;
      await store.expectValue(here[1]!, key, entry.value, `acknowledged by ${here[0]}`);
      await context.faults.heal();
      await expectUpToDate(context, store, away, entry);
    }
    context.fact(
      `${ROUNDS} times, another node was cut off, and each read returned the newest acknowledged write`,
    );
  },
};

/** Expects the node that was cut off to have the newest write as soon as it responds again. */
async function expectUpToDate(
  context: CheckContext,
  store: Store,
  node: string,
  { key, value, version }: Entry,
): Promise<void> {
  const expected = `GET /${key} at ${node}, which was cut off during the write, gets a 200 after the network heals`;
  const get = () => store.get(node, key);
  const { body } = await repeatUntil(context, expected, get, ({ status }) => status === 200, {
    withinMs: 5_000,
  });
  context.expectEqual(
    [body.value, body.version],
    [value, version],
    `the value and version of ${key} at ${node}, which was cut off when they were written,`,
  );
}
