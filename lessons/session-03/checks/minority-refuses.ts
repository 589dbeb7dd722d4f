import type { Check, CheckContext, NodeResponse } from '../../../src/verify/authoring.ts';
import { brief } from '../../shared/brief.ts';
import { repeatUntil } from '../../shared/repeat-until.ts';
import { NODES } from '../../store/nodes.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

/** A refusal must not take longer than this on an idle machine, ms. */
const BOUND_MS = 5_000;

export const check: Check = {
  id: 'minority-refuses',
  property:
    'MODE=cp: during a cut, the majority goes on and the minority refuses, and a refused write never happens',
  hints: [
    'One side of the cut has one of the three owners, and the other side has two. Which side can go on, and why is there only ever one such side?',
    'Look at canServe: in cp, it needs more than half of the owners. And a 503 promises that nothing happened, so no owner may have gotten the write.',
  ],
  chapter: 'data-store/05-cap-theorem.md#refuse',
  services: NODES,
  settings: refusing,
  async run(context: CheckContext) {
    const store = new Store(context);
    const key = context.unique('account');
    await store.write('node2', key, 'before');
    await context.faults.partition([['node1'], ['node2', 'node3']]);
    const timeoutMs = context.scaleTimeout(BOUND_MS);
    const write = await store.put('node1', key, 'from the minority', { timeoutMs });
    const read = await store.get('node1', key, { timeoutMs });
    for (const [response, what] of [
      [write, `PUT /${key} at node1, cut off from two of three owners`],
      [read, `GET /${key} at node1, cut off from two of three owners`],
    ] as const) {
      context.expect(response.status === 503 || (response.status === 504 && response === write), {
        expected: `${what} is refused: 503 no_quorum (504 if an owner already got the write)`,
        seen: `${response.status} ${brief(response.body)}`,
        impact:
          response.status === 200
            ? `node1 is cut off from two of three owners, and still ${response === write ? 'accepts a write' : 'serves a read'} of ${key}`
            : undefined,
        shownBy: [response],
      });
    }
    if (write.status === 503)
      context.expectEqual(write.body?.error, 'no_quorum', 'the error of the refused PUT', {
        shownBy: [write],
      });
    context.expect(read.headers['retry-after'] !== undefined, {
      expected: 'a 503 says in Retry-After when to try again',
      seen: `its headers are ${Object.keys(read.headers).join(', ')}`,
    });
    const entry = await store.write('node2', key, 'from the majority');
    await store.expectValue(
      'node3',
      key,
      'from the majority',
      'written through node2, while node1 is cut off',
    );
    await context.faults.heal();
    for (const node of NODES) await healed(context, store, node, key, entry.version, write);
    context.fact(
      `cut off, node1 returned ${write.status} for a write and ${read.status} for a read, while node2 and node3 went on`,
    );
  },
};

/** The links work again at once, but a node may need a moment to notice. */
async function healed(
  context: CheckContext,
  store: Store,
  node: string,
  key: string,
  version: number,
  refusal: NodeResponse,
): Promise<void> {
  const expected = `${node} returns what the majority acknowledged, after the network heals`;
  const isIt = (response: NodeResponse) => {
    const { status, body } = response;
    context.expect(status !== 200 || body.version >= version, {
      expected: `${node} returns the value that was acknowledged with version ${version}, or a later one`,
      seen: brief(body),
      shownBy: [response],
    });
    context.expect(body?.value !== 'from the minority', {
      expected: 'a write that was refused never shows up',
      seen: `${node} returned ${brief(body)}`,
      impact: `a write gets a ${refusal.status}, but ${node} returns it in place of a later one that was acknowledged`,
      shownBy: [refusal, response],
    });
    return status === 200;
  };
  await repeatUntil(context, expected, () => store.get(node, key), isIt, { withinMs: 5_000 });
}
