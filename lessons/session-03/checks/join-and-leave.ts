import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODES } from '../../store/nodes.ts';
import { ringRule } from '../ring-rule.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

const KEYS = 80;

/** How long each message takes to or from a node that joins slowly, ms. */
const SLOW_MS = 200;

export const check: Check = {
  id: 'join-and-leave',
  property: 'When a node joins or leaves, only the keys that have to move do, and all of them stay readable',
  hints: [
    'A new node takes its place on the ring. Which keys move to it, and which stay where they are?',
    "Look at buildRing: a node's points depend only on its own name and number, so the other nodes' points don't move.",
  ],
  chapter: 'data-store/04-data-partitioning.md#a-node-joins',
  services: NODES,
  settings: ring,
  async run(context: CheckContext) {
    const store = new Store(context);
    const mark = context.unique('moved');
    const keys = Array.from({ length: KEYS }, (_, n) => `${mark}-${n}`);
    const two = ringRule(['node1', 'node2'], { vnodes: 64, replicas: 1 });
    const three = ringRule(NODES, { vnodes: 64, replicas: 1 });
    await store.changeRing('node1', ['node1', 'node2']);
    for (const [n, key] of keys.entries()) await store.write(NODES[n % 3]!, key, n);
    await expectPlaces(context, store, keys, two, 'while node3 is not in the ring');
    const joined = await joinSlowly(context, store, keys, [two, three]);
    await expectPlaces(context, store, keys, three, 'after node3 joined');
    for (const [n, key] of keys.entries())
      await store.expectValue(NODES[(n + 1) % 3]!, key, n, 'after node3 joined');
    await store.changeRing('node3', ['node1', 'node2']);
    await expectPlaces(context, store, keys, two, 'after node3 left');
    for (const [n, key] of keys.entries())
      await store.expectValue(NODES[(n + 2) % 3]!, key, n, 'after node3 left');
    await store.changeRing('node1', NODES);
    const moved = keys.filter((key) => two(key)[0] !== three(key)[0]);
    context.fact(
      `node3 joined: ${moved.length} of the check's ${KEYS} keys moved to it, and none moved elsewhere (it reported ${joined} in total)`,
    );
  },
};

/**
 * Lets node3 join. The ring can't change before node3 responds. Until then, keys that stay where they are must
 * be readable.
 *
 * @param rules who owns a key before and after that
 * @returns how many keys moved
 */
async function joinSlowly(
  context: CheckContext,
  store: Store,
  keys: readonly string[],
  rules: readonly ((key: string) => string[])[],
): Promise<number> {
  await context.faults.delay(SLOW_MS, 'node3');
  const joining = store.changeRing('node2', NODES);
  await context.elapse(SLOW_MS / 2);
  for (const node of ['node1', 'node2']) {
    const key = keys.find((key) => rules.every((rule) => rule(key)[0] === node))!;
    const response = await store.get(node, key);
    context.expectStatus(response, 200, `GET /${key} at ${node}, its owner, while node3 is joining,`);
  }
  // Its old owner may have copied this key already, so it has to refuse the write, or copy it again.
  const moving = keys.find((key) => rules.some((rule) => rule(key)[0] === 'node3'))!;
  const oldOwner = rules[0]!(moving)[0]!;
  const { status } = await store.put(oldOwner, moving, 'written while it moved');
  const moved = await joining;
  await context.faults.heal();
  if (status === 200)
    await store.expectValue('node3', moving, 'written while it moved', `acknowledged by ${oldOwner}`);
  await store.write('node3', moving, keys.indexOf(moving));
  return moved;
}

/** Expects each key to be on the nodes that the rule names, and nowhere else. */
async function expectPlaces(
  context: CheckContext,
  store: Store,
  keys: readonly string[],
  rule: (key: string) => string[],
  when: string,
): Promise<void> {
  let seen = '';
  let finding = '';
  let culprit: string | undefined;
  let wrong: string | undefined;
  await context.eventually(
    `each key is only on its owner, ${when}`,
    async () => {
      seen = '';
      for (const node of NODES) {
        const held = await store.local(node);
        wrong = keys.find((key) => held.has(key) !== (rule(key)[0] === node));
        if (!wrong) continue;
        culprit = node;
        finding = `${held.has(wrong) ? 'with' : 'without'} ${wrong}`;
        seen = held.has(wrong)
          ? `${node} holds ${wrong}, which belongs to ${rule(wrong)[0]}`
          : `${node} doesn't hold ${wrong}, which belongs to it`;
        return false;
      }
      return true;
    },
    {
      seen: () => seen,
      about: () => ({ nodes: [culprit], values: [wrong] }),
      withinMs: 5_000,
      impact: () => `${seen}, ${when}`,
      shownBy: () => [store.lastLocal(culprit!, finding)],
    },
  );
}
