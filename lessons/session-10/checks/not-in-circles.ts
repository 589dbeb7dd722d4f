import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { pathOf } from '../../consensus/key-values.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { brief } from '../../shared/brief.ts';
import { Cluster } from '../../shared/cluster.ts';
import { expectMaybeWhenLost } from '../../shared/lost-response.ts';
import { tooBusy } from '../../shared/too-busy.ts';

export const check: Check = {
  id: 'not-in-circles',
  property:
    'A request is forwarded only once, and if the response to a forwarded write gets lost, the client gets a "maybe" (504)',
  hints: [
    'A node forwards a request to another one. What if that node thinks that the first one leads, or if its response gets lost?',
    'The provided code refuses to forward a request that has the header X-Forwarded-By. If no response comes, the write may have happened, which is a 504.',
    'The plumbing does the forwarding. A follower only has to leave `effects.proposed` null, and return each read as not confirmed.',
  ],
  chapter: 'data-store/04-data-partitioning.md#any-node-will-do',
  services: NODES,
  ...withElections,
  worthKeeping: 'Forwarding is provided; the check shows learners who change it what broke.',
  async run(context: CheckContext) {
    const cluster = new Cluster(context, NODES);
    const { node: leader, term } = await cluster.leader();
    const [one, other] = without(leader) as [string, string];
    const headers = { 'x-forwarded-by': other };
    const key = context.unique('circle');
    for (const [method, body] of [['PUT', { value: 1 }], ['GET']] as const) {
      const response = await context.node(one).call(method, pathOf(key), body, { headers });
      const what = `${method} ${pathOf(key)}, which ${other} forwarded to ${one}, a follower,`;
      const health = await cluster.health(one);
      if (health?.term !== term) tooBusy(context, `The leader changed during the request to ${one}.`);
      context.expectStatus(response, 503, what);
      context.expectEqual(response.body?.error, 'no_leader', `the error of ${what}`, { shownBy: [response] });
      context.expect(response.headers['retry-after'] !== undefined, {
        expected: 'a 503 says in Retry-After when to try again',
        seen: `its headers are ${brief(Object.keys(response.headers))}`,
        shownBy: [response],
      });
    }
    await expectMaybeWhenLost(context, one, leader, pathOf(context.unique('lost')));
    context.fact(
      `${one} refused what ${other} had forwarded to it, and said "maybe" when a response got lost`,
    );
  },
};
