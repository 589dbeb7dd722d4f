/** A disk fails, or comes back empty. */
import { Cluster } from '../../lessons/shared/cluster.ts';
import type { CheckContext } from '../../src/verify/check.ts';
import { PropertyBroken } from '../../src/verify/context/endings.ts';
import type { Attack } from './attack.ts';
import { expectEverywhere, QUEUE, RAFT, STORES, type Store, SYSTEMS, type System } from './systems.ts';

/** Longer than an election, a lease and its backoff, and a round of anti-entropy, ms. */
const SETTLES_MS = 8_000;

/** Stays like a full disk, or works again after the first sync has failed. */
type Failure = 'for good' | 'once';

function diskFails(system: System | Store, victim: 'node' | 'spare', failure: Failure): Attack {
  return {
    system,
    name: `the disk fails ${failure} under ${victim === 'node' ? 'the node that takes a write' : 'another replica'}`,
    async run(context: CheckContext) {
      const client = await system.connect(context);
      const node = client[victim];
      await client.write('before', 'kept');
      await context.elapse(1_000);
      context.virtual!.failDisk(node, true);
      const isConfirmed = await succeeds(client.write('during', 'unsaved'));
      if (victim === 'node') context.expectEqual(isConfirmed, false, 'whether the write was confirmed');
      await context.elapse(200);
      if (failure === 'once') context.virtual!.failDisk(node, false);

      const { response } = await context.node(node).try('GET', '/health');
      context.expect(!response, { expected: `${node} exits`, seen: 'it looks healthy' });
      const saysWhy = (await context.output(node)).some((line) => /EIO|Errno 5/.test(line));
      context.expect(saysWhy, { expected: `${node} says why it exits`, seen: "it doesn't" });
      if ('replication' in system) await expectOthersServe(context, system, node);

      context.virtual!.failDisk(node, false);
      await context.faults.restart(node);
      await context.elapse(SETTLES_MS);
      await expectEverywhere(context, client, 'before', 'kept');
      await (await system.connect(context)).write('after', 'works');
    },
  };
}

async function succeeds(request: Promise<void>): Promise<boolean> {
  try {
    await request;
    return true;
  } catch (error) {
    if (error instanceof PropertyBroken) return false;
    throw error;
  }
}

async function expectOthersServe(context: CheckContext, { prefix }: Store, dead: string): Promise<void> {
  for (const node of context.services.filter((each) => each !== dead)) {
    await context.eventually(`${node} takes a write`, async () => {
      const { status } = await context.node(node).call('PUT', `${prefix}meanwhile`, { value: node });
      return status === 200;
    });
  }
}

const refusalWaits: Attack = {
  system: QUEUE,
  name: "a refusal doesn't show a task that the disk then loses",
  async run(context) {
    const broker = context.node('broker');
    context.virtual!.slowDisk('broker', 60_000);
    const adding = broker.try('POST', '/task', { id: 'a', data: 1 });
    await context.elapse(20);
    const refusals = Promise.all([
      broker.try('POST', '/task', { id: 'a', data: 2 }),
      broker.try('POST', '/task/a/retry', {}),
      broker.try('POST', '/task/a/complete', { leaseId: 'none' }),
    ]);
    await context.elapse(20);
    await context.faults.kill('broker');
    await adding;
    const codes = (await refusals).flatMap(({ response }) => response?.body.error ?? []);
    context.virtual!.slowDisk('broker', 0);
    await context.faults.restart('broker');
    const { status } = await broker.call('GET', '/task/a');
    if (status === 404) context.expectEqual(codes, [], 'the refusals that mention the lost task');
  },
};

const responseShowsNoLaterChange: Attack = {
  system: { ...QUEUE, services: ['broker'] },
  name: "a response that waits for the disk doesn't show a later change",
  async run(context) {
    const broker = context.node('broker');
    await broker.call('POST', '/task', { id: 'a', data: 1 });
    const { leaseId } = (await broker.call('POST', '/lease', { worker: 'w' })).body;
    context.virtual!.slowDisk('broker', 1_000);
    const keepsDiskBusy = broker.try('POST', '/task', { id: 'b', data: 1 });
    await context.elapse(5);
    const waiting = Promise.all([
      broker.call('POST', '/task', { id: 'a', data: 1 }),
      broker.call('POST', '/task/a/extend', { leaseId }),
    ]);
    await context.elapse(5);
    await broker.call('POST', '/task/a/complete', { leaseId });
    await keepsDiskBusy;
    const shown = (await waiting).map(({ body }) => body.status);
    context.expectEqual(shown, ['processing', 'processing'], 'the status in the earlier responses');
  },
};

/** @param write the method and the path of a write */
function followerIsWiped(system: System, [method, path]: [string, string]): Attack {
  return {
    system,
    name: 'a follower comes back with an empty disk',
    async run(context: CheckContext) {
      const cluster = new Cluster(context, context.services);
      const leader = await cluster.leader();
      const [wiped, healthy] = context.services.filter((node) => node !== leader.node) as [string, string];
      const write = async () => {
        const response = await context.node(leader.node).call(method, path, { key: 'k', value: 1 });
        context.expectStatus(response, 200, 'a write');
        await context.elapse(1_000);
      };
      await write();
      await context.faults.restart(wiped, { wipe: true });
      await write();
      await write();
      const toWiped = (await context.proxy.messages({ to: wiped })).length;
      const toHealthy = (await context.proxy.messages({ to: healthy })).length;
      const seen = `it got ${toWiped} messages, and the other follower ${toHealthy}`;
      context.expect(toWiped <= 1.5 * toHealthy, { expected: 'both get about as many messages', seen });
      context.fact(seen);
    },
  };
}

export const DISKS: Attack[] = [
  ...SYSTEMS.flatMap((system) => [diskFails(system, 'node', 'for good'), diskFails(system, 'node', 'once')]),
  ...STORES.map((store) => diskFails(store, 'spare', 'for good')),
  refusalWaits,
  responseShowsNoLaterChange,
  ...STORES.filter(({ replication }) => replication === 'leader').map((store) =>
    followerIsWiped(store, ['PUT', `${store.prefix}k`]),
  ),
  // It doesn't merge requests yet, so nothing would slow a storm down.
  followerIsWiped({ ...RAFT, name: 'Raft in session 9', session: 9 }, ['POST', '/command']),
];
