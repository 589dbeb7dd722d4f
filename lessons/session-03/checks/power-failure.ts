import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { failAfterEachMessage, failWithSlowDisks, type Operation } from '../../shared/power-failure.ts';
import { pathOf } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

export const check: Check = {
  id: 'power-failure',
  property: 'At whatever moment the power fails, every write that got a 200 is there afterward',
  hints: [
    'When a majority of the owners says yes, what is on their disks?',
    'An owner says yes only after sync, and the node that coordinates the write is an owner like any other.',
  ],
  chapter: 'data-store/05-cap-theorem.md#refuse',
  canRun: 'virtual-only',
  world: 'rough',
  worthKeeping: 'It tries every moment, and the other checks only one.',
  services: NODES,
  settings: refusing,
  liveCannotShow: 'whether a node calls fsync',
  async run(context: CheckContext) {
    const store = new Store(context);
    const begin = () => writeTwice(context, store);
    const count =
      (await failAfterEachMessage(context, NODES, begin)) + (await failWithSlowDisks(context, NODES, begin));
    context.fact(`the power failed at ${count} different moments`);
  },
};

/** Two nodes get a write at about the same time. */
async function writeTwice(context: CheckContext, store: Store): Promise<Operation> {
  const written: string[] = [];
  const write = async (node: string) => {
    const key = context.unique('kept');
    const { response } = await context.node(node).try('PUT', pathOf(key), { value: key });
    if (response?.status === 200) written.push(key);
  };
  return {
    run: () => Promise.all([write('node1'), write('node2')]),
    expectKept: async () => {
      const locals = await Promise.all(NODES.map((node) => store.local(node)));
      for (const key of written) {
        await store.expectValue('node3', key, key, 'written before the power failed');
        context.expect(locals.filter((local) => local.has(key)).length > NODES.length / 2, {
          expected: `more than half of the owners had ${key} on disk when the client got its response`,
          seen: 'after the power failure, only one of them has it',
          about: { values: [key] },
          conclusive: true,
        });
      }
    },
  };
}
