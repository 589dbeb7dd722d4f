import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { brief } from '../../shared/brief.ts';
import { expectMaybeWhenLost } from '../../shared/lost-response.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { pathOf } from '../../store/key-values.ts';
import { NODES, without } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

export const check: Check = {
  id: 'not-in-circles',
  property: 'A request is forwarded only once: a follower refuses one that was already forwarded',
  hints: [
    'node2 thinks that node3 leads, and node3 thinks that node2 does. Where does the request end up?',
    'A node that forwards a request sets X-Forwarded-By, and a node that sees this header refuses to forward. The provided client API does that.',
    'The plumbing refuses such a request, but only if `write` and `read` return undefined on a follower.',
  ],
  chapter: 'data-store/04-data-partitioning.md#any-node-will-do',
  services: NODES,
  ...withElections,
  worthKeeping: 'Forwarding is given; the check shows learners who change it what broke.',
  async run(context: CheckContext) {
    const { node: leader } = await new StoreCluster(context).leader();
    const [one, other] = without(leader) as [string, string];
    const headers = { 'x-forwarded-by': other };
    const key = context.unique('circle');
    for (const [method, body] of [['PUT', { value: 1 }], ['GET']] as const) {
      const response = await context.node(one).call(method, pathOf(key), body, { headers });
      const what = `${method} /${key}, which ${other} forwarded to ${one}, a follower,`;
      context.expectStatus(response, 503, what);
      context.expectEqual(response.body?.error, 'no_leader', `the error of ${what}`);
      context.expect(response.headers['retry-after'] !== undefined, {
        expected: 'a 503 says in Retry-After when to try again',
        seen: `its headers are ${brief(Object.keys(response.headers))}`,
      });
    }
    await expectMaybeWhenLost(context, one, leader, pathOf(context.unique('lost')));
    context.fact(`${one} refused what ${other} had forwarded to it`);
  },
};
