import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODES } from '../../store/nodes.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

export const check: Check = {
  id: 'forwarded-once',
  property: 'A node forwards a write only once, even if it never hears what became of it',
  hints: [
    'The owner has carried out the write, but its response got lost. What happens if the other node sends the write again?',
    'Only the client knows whether its write can be repeated. The provided Forwarder responds with a 504, which says "maybe".',
  ],
  chapter: 'data-store/04-data-partitioning.md#any-node-will-do',
  services: NODES,
  settings: ring,
  async run(context: CheckContext) {
    const store = new Store(context);
    const key = context.unique('parcel');
    const owner = (await store.owners('node1', key))[0]!;
    const other = NODES.find((node) => node !== owner)!;
    const value = context.unique('sent');
    const interceptor = await context.proxy.intercept({
      from: other,
      to: owner,
      contains: value,
      action: 'lose-response',
      times: 1,
    });
    const response = await context.node(other).call('PUT', `/${key}`, { value });
    const caught = await interceptor.caught();
    const { version } = await store.expectValue(owner, key, value, `written through ${other}`);
    context.expect(version === 1, {
      expected: `${owner} gets the write of ${key} from ${other} once, although its response was lost`,
      seen: `it has version ${version} there`,
      about: { nodes: [owner, other], values: [key] },
    });
    if (caught.length > 0)
      context.expectStatus(response, 504, `PUT /${key} at ${other}, which got no response from ${owner},`);
    const third = NODES.find((node) => node !== owner && node !== other)!;
    const again = await context
      .node(other)
      .call('GET', `/${key}`, undefined, { headers: { 'x-forwarded-by': third } });
    context.expectStatus(
      again,
      503,
      `GET /${key}, which ${third} forwarded to ${other}, although ${owner} owns it,`,
    );
    context.fact(`${caught.length} response was lost, and the client was told ${response.status}`);
  },
};
