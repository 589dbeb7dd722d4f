import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { brief } from '../../shared/brief.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { expectEventually } from '../../store/expect-eventually.ts';
import { LEVELS, type Level } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { SessionClient } from '../../store/session-client.ts';
import { withElections } from '../../store/settings.ts';

const FRESH: readonly Level[] = ['session', 'quorum', 'strong'];
/** It has more bytes than characters. */
const VALUE = 'Zürich';

export const check: Check = {
  id: 'levels-agree',
  property: 'As long as nothing fails, every level returns what was written, eventual perhaps a little later',
  hints: [
    'Which of the four levels can a follower serve on its own, and which does another node have to confirm?',
    "If this node can't serve a read, return undefined: the read then goes to the leader. Only the leader can serve strong.",
  ],
  chapter: 'data-store/07-consistency.md#the-ladder',
  worthKeeping:
    'It shows all levels side by side without faults. The bugs behind a failure are caught earlier, by session-follows-its-client.',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const { node: leader } = await new StoreCluster(context).leader();
    const client = new SessionClient(context);
    for (const node of NODES) {
      const key = context.unique('level');
      await client.write(node, key, VALUE);
      context.expect(client.token !== undefined, {
        expected: 'the response to every write has an X-Session-Token header',
        seen: `PUT /${key} at ${node} had none`,
      });
      const why = `written at ${node} just before`;
      for (const other of NODES) {
        for (const level of FRESH) {
          await client.expectValue(other, key, VALUE, why, { level });
        }
        await client.expectValue(other, key, VALUE, why);
        await expectEventually(context, other, key, VALUE);
      }
    }
    const missing = context.unique('never-written');
    for (const level of LEVELS) {
      const response = await client.get('node2', missing, { level });
      const what = `GET /${missing}?consistency=${level}, which was never written,`;
      context.expectStatus(response, 404, what);
      context.expect(Number.isInteger(response.body?.version), {
        expected: `the response to ${what} has a version: 404 says "no such key, as of then"`,
        seen: brief(response.body),
      });
      context.expect(response.headers['x-session-token'] !== undefined, {
        expected: `the response to ${what} has a session token, too`,
        seen: `its headers are ${brief(Object.keys(response.headers))}`,
      });
    }
    context.fact(`${leader} led; ${LEVELS.join(', ')} returned the same at all nodes`);
  },
};
