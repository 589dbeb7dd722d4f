import type { CheckContext } from '../../../src/verify/authoring.ts';
import { decided } from '../../shared/repeat-until.ts';
import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

export const check = stageCheck({
  id: 'gives-a-token',
  property: 'Every read and write returns a session token',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const store = new KeyValues(context);
    await new StoreCluster(context).leader();
    for (const node of NODES) {
      for (const send of [
        () => store.put(node, 'color', 'blue'),
        () => store.get(node, 'color'),
        () => store.get(node, 'size'),
        () => store.remove(node, 'color'),
      ]) {
        const { headers, body } = await decided(context, `a request at ${node}`, [200, 404], send);
        context.expect(Number(headers['x-session-token']) >= body?.version, {
          expected: `the response from ${node} has the header X-Session-Token, with ${body?.version} or more`,
          seen: headers['x-session-token'] ?? 'no such header',
        });
      }
    }
  },
});
