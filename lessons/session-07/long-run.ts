import {
  type CheckContext,
  describeFrame,
  type Invariant,
  type LongRun,
  withInvariant,
} from '../../src/verify/authoring.ts';
import { ChatClient } from '../chat/client.ts';
import { otherThan, ROOM_BY_SEQUENCER, SERVERS } from '../chat/servers.ts';
import { expectStillSending, passMinutes } from '../shared/long-runs.ts';

const ROOM = ROOM_BY_SEQUENCER.chat2;
const DELIVERIES = { from: 'chat2', to: 'chat1', path: '/_deliver' };
const RENEWALS = { from: 'chat1', to: 'chat2', path: '/_subscribe' };
const HEARTBEAT_MS = 3_000;
const SUBSCRIBE_MS = 1_000;
/** How many clients come to each server at once. */
const AT_ONCE = 5;

const SERVES_ALL: Invariant = {
  property: 'Healthy servers serve every request, even if many arrive at once',
  hint: 'Several clients were waiting for the same room. When one response or one sync is enough for all of them, does each get its result?',
};
const NOTHING_EXPIRES: Invariant = {
  property: 'A room keeps working, however long it has been quiet',
  hint: 'This worked a few minutes ago, and nothing has failed since. What expires as time passes, and does each renewal, ping, or list of users postpone that?',
};
const OUTLASTS_FAULTS: Invariant = {
  property: 'Servers keep trying, and a room works again, however long a fault has lasted',
  hint: 'For minutes, one request after another failed. What did each failure leave behind, such as a count, a longer pause, or a place in a window? What resets that?',
};

/** alice is at chat1, and bob is at chat2, which numbers their room. */
interface Members {
  alice: ChatClient;
  bob: ChatClient;
}

export const longRun: LongRun = {
  settings: {
    HEARTBEAT_MS: String(HEARTBEAT_MS),
    PRESENCE_TIMEOUT_MS: '10000',
    PUBLISH_TIMEOUT_MS: '600',
    SUBSCRIBE_MS: String(SUBSCRIBE_MS),
  },
  async run(context: CheckContext) {
    const alice = await enterForLong(context, 'chat1', 'alice');
    const bob = await enterForLong(context, 'chat2', 'bob');
    const members = { alice, bob };
    await withInvariant(SERVES_ALL, () => expectCrowdServed(context, 'with no faults'));

    await withInvariant(NOTHING_EXPIRES, async () => {
      await passMinutes(context, 6);
      expectNeverOffline(context, alice, bob);
      expectNeverOffline(context, bob, alice);
      await expectWorking(context, members, 'after 6 quiet minutes');
    });

    await withInvariant(OUTLASTS_FAULTS, async () => {
      const broken = await context.proxy.intercept({ ...DELIVERIES, action: 'reset', times: 0 });
      await passMinutes(context, 2, () => bob.say(ROOM, 'Hello?'));
      await broken.remove();
      await expectWorking(context, members, 'after 2 min of failed deliveries');

      await context.faults.partition([['chat1'], ['chat2']]);
      await bob.say(ROOM, 'Hello?');
      await passMinutes(context, 3, () => expectUnavailable(alice));
      await expectTimersRunning(context, 'after 3 min of a partition');
      await context.faults.heal();
      await expectWorking(context, members, 'once a partition of 3 min has healed');
    });
  },
};

/** Its pings are as rare as the contract says, because the usual ones would be most of the simulation's work. */
async function enterForLong(context: CheckContext, server: string, user: string): Promise<ChatClient> {
  const client = await ChatClient.enter(context, server, user, ROOM, { silent: true });
  const beat = () => (client.socket.ended ? clearInterval(timer) : client.socket.send({ type: 'ping' }));
  const timer = setInterval(beat, HEARTBEAT_MS).unref();
  return client;
}

function expectUnavailable(client: ChatClient): Promise<unknown> {
  return client.expectError('room_unavailable', 'a message during a partition', () =>
    client.post(ROOM, 'Hello?'),
  );
}

function expectNeverOffline(context: CheckContext, client: ChatClient, { user }: ChatClient): void {
  const statuses = client.view(ROOM).statusesOf(user);
  context.expect(!statuses.includes('offline'), {
    expected: `${user}, who keeps sending pings, stays online`,
    seen: `${client.who} was told: ${statuses.join(', ')}`,
    about: { nodes: [client.socket.name], fields: { userId: user, status: 'offline' } },
  });
}

/** Deliveries and renewals each hide that the other has stopped, so this looks for both on the wire. */
async function expectWorking(context: CheckContext, { alice, bob }: Members, when: string): Promise<void> {
  await context.elapse(HEARTBEAT_MS);
  const content = context.unique('news');
  // A renewal can fetch a message before it's delivered, so there can be several.
  const isDelivered = async () => {
    await alice.upTo(ROOM, (await bob.say(ROOM, content)).sequenceNumber);
    return (await context.proxy.messages(DELIVERIES)).some(({ body }) => body.includes(content));
  };
  await expectTimersRunning(context, when);
  await context.eventually(`${when}, chat2 sends new messages to chat1 with /_deliver`, isDelivered, {
    withinMs: 3 * SUBSCRIBE_MS,
    seen: () => 'chat1 gets them only when it renews its subscription',
    about: { nodes: SERVERS, values: [content] },
  });
  await alice.sees('bob', ROOM, 'online', `he's still there ${when}`);
  await bob.sees('alice', ROOM, 'online', `she's still there ${when}`);
  await expectCrowdServed(context, when);
}

async function expectTimersRunning(context: CheckContext, when: string): Promise<void> {
  await expectStillSending(
    context,
    `${when}, chat1 still sends /_subscribe every SUBSCRIBE_MS`,
    RENEWALS,
    3 * SUBSCRIBE_MS,
  );
  for (const from of SERVERS) {
    const lists = { from, to: otherThan(from), path: '/_presence' };
    await expectStillSending(
      context,
      `${when}, ${from} still sends /_presence every HEARTBEAT_MS`,
      lists,
      3 * HEARTBEAT_MS,
    );
  }
}

/** Clients of both servers join at once, talk at once, and ask for the history at once. None has to try again. */
async function expectCrowdServed(context: CheckContext, when: string): Promise<void> {
  const servers = SERVERS.flatMap((server) => Array<string>(AT_ONCE).fill(server));
  const crowd = await Promise.all(
    servers.map((server) => ChatClient.connect(context, server, context.unique('fan'))),
  );
  await Promise.all(crowd.map((client) => client.join(ROOM)));
  const said = await Promise.all(crowd.map((client) => client.say(ROOM, 'Me, too!')));
  const last = Math.max(...said.map(({ sequenceNumber }) => sequenceNumber));
  for (const client of crowd) {
    await client.upTo(ROOM, last);
    const error = client.socket.frames.find(({ body }) => body?.type === 'error');
    context.expect(!error, () => ({
      expected: `${when}, ${crowd.length} clients can join and talk at once`,
      seen: `${client.who} got ${describeFrame(error?.body)}`,
      about: { nodes: [client.socket.name], fields: { type: 'error' } },
      shownBy: [error],
    }));
  }
  const path = `/rooms/${ROOM}/messages`;
  for (const response of await Promise.all(servers.map((server) => context.node(server).call('GET', path))))
    context.expectStatus(response, 200, `each of ${servers.length} requests for ${path} at once, ${when},`);
  for (const { socket } of crowd) socket.close();
}
