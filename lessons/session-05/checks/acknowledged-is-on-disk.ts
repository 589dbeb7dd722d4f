import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { type Ack, KeyValues } from '../../store/key-values.ts';
import { NODES, without } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

/** How many of the three nodes must have a write on disk. */
const COPIES: Record<Ack, number> = { one: 1, majority: 2, all: 3 };
/** Much longer than a message takes, but short enough for a write to succeed, ms. */
const SLOW_SYNC_MS = 250;

export const check = stageCheck({
  id: 'acknowledged-is-on-disk',
  property: 'If the power fails right after a write, it is on as many disks as its ack asked for',
  hints: [
    "Some disks were slow. When the client got its 200, was every copy that counted on disk, including the leader's?",
    "With every ack, the leader's own copy counts only after its sync has finished.",
  ],
  canRun: 'virtual-only',
  liveCannotShow: 'whether a node calls fsync',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    await writeAndCutPower(context, 'one', () => NODES);
    await writeAndCutPower(context, 'majority', (leader) => [leader, without(leader)[0]!]);
    await writeAndCutPower(context, 'all', (leader) => [leader]);
  },
});

/** @param slowNodes chooses the nodes whose disks are slow during the write */
async function writeAndCutPower(
  context: CheckContext,
  ack: Ack,
  slowNodes: (leader: string) => readonly string[],
): Promise<void> {
  const cluster = new StoreCluster(context);
  const { node: leader } = await cluster.leader();
  await cluster.logsAgree();
  const key = context.unique(ack);
  for (const node of slowNodes(leader)) context.virtual?.slowDisk(node, SLOW_SYNC_MS);
  const { version } = await new KeyValues(context).write(leader, key, 'kept', { ack });
  await Promise.all(NODES.map((node) => context.faults.kill(node)));
  for (const node of NODES) context.virtual?.slowDisk(node, 0);
  await Promise.all(NODES.map((node) => context.faults.restart(node)));
  const logs = await Promise.all(NODES.map((node) => cluster.log(node)));
  const lacking = NODES.filter((_, n) => logs[n]![version - 1]?.key !== key);
  context.expect(NODES.length - lacking.length >= COPIES[ack], {
    expected: `at least ${COPIES[ack]} of ${NODES.length} nodes had entry ${version} on disk when ${leader} acknowledged it with ack=${ack}`,
    seen: `after the power failure, it's missing on ${lacking.join(', ')}`,
    about: { values: [key], fields: { index: version } },
    conclusive: true,
  });
}
