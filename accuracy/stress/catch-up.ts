/** A node that returns catches up without an election, and what it missed travels about once. */
import { ChatClient } from '../../lessons/chat/client.ts';
import type { CheckContext } from '../../src/verify/check.ts';
import type { Attack } from './attack.ts';
import { CHAT, type Client, expectEverywhere, ROOM, STORES, type Store } from './systems.ts';
import { trafficDuring } from './traffic.ts';

interface Backlog {
  count: number;
  value: string;
}

const MANY: Backlog = { count: 400, value: 'x'.repeat(2_000) };
const LARGE: Backlog = { count: 12, value: 'x'.repeat(900_000) };
/** Leaves room for heartbeats, and for the fields around a value. */
const MAX_OVERHEAD = 1.5;
/** A round trip then takes longer than the pause between two heartbeats. */
const DELAY_MS = 60;

function nodeReturns(system: Store, how: string, backlog: Backlog): Attack {
  return {
    system,
    name: `a node returns ${how}`,
    async run(context) {
      const client = await system.connect(context);
      await context.faults.kill(client.spare);
      await write(client, backlog);
      await context.faults.delay(DELAY_MS, client.spare);
      // Without a leader, each of the other two owners sends its copy.
      await expectCopies(context, backlog, system.replication === 'leader' ? 1 : 2, async () => {
        await context.faults.restart(client.spare);
        await context.elapse(6_000);
      });
      await expectEverywhere(context, client, `key-${backlog.count - 1}`, backlog.value);
      await client.expectSameLeader?.();
    },
  };
}

const allReconnect: Attack = {
  system: CHAT,
  name: 'all clients reconnect at once',
  async run(context) {
    await restartWithHistory(context);
    const users = Array.from({ length: 16 }, (_, n) => `user${n}`);
    const clients = await Promise.all(users.map((user) => ChatClient.connect(context, 'chat2', user)));
    await expectCopies(context, MANY, 1, () =>
      Promise.all(clients.map((client) => client.join(ROOM, MANY.count))),
    );
  },
};

const joinIsCutOff: Attack = {
  system: CHAT,
  name: 'the sequencer dies during a join',
  async run(context) {
    await restartWithHistory(context);
    const client = await ChatClient.connect(context, 'chat2', 'carol');
    const join = () => client.socket.send({ type: 'join', roomId: ROOM, after: MANY.count });
    const killAfterOneBatch = context.elapse(3 * DELAY_MS).then(() => context.faults.kill('chat1'));
    await Promise.all([client.expectError('room_unavailable', 'a join', join), killAfterOneBatch]);
    const broadcasts = client.socket.frames.filter(({ body }) => ['message', 'presence'].includes(body.type));
    context.expectEqual(broadcasts.length, 0, 'the number of broadcasts for a client that was refused');
  },
};

export const CATCH_UP: Attack[] = [
  ...STORES.flatMap((store) => [
    nodeReturns(store, 'far behind', MANY),
    nodeReturns(store, 'to large values', LARGE),
  ]),
  allReconnect,
  joinIsCutOff,
];

/** Leaves chat2 without its copy of a long room. */
async function restartWithHistory(context: CheckContext): Promise<void> {
  await write(await CHAT.connect(context), MANY);
  await context.elapse(500);
  await context.faults.restart('chat2');
  await context.faults.delay(DELAY_MS);
}

async function write(client: Client, { count, value }: Backlog): Promise<void> {
  const writers = Array.from({ length: 4 }, async (_, first) => {
    for (let n = first; n < count; n += 4) await client.write(`key-${n}`, value);
  });
  await Promise.all(writers);
}

async function expectCopies(
  context: CheckContext,
  { count, value }: Backlog,
  copies: number,
  work: () => Promise<unknown>,
): Promise<void> {
  const sent = (await trafficDuring(work)).bytes / (count * value.length);
  const seen = `the data traveled ${sent.toFixed(1)} times`;
  context.expect(sent <= copies * MAX_OVERHEAD, { expected: `at most ${copies * MAX_OVERHEAD} times`, seen });
  context.fact(seen);
}
