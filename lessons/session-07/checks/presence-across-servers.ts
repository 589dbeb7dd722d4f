import type { Check, CheckContext, UncheckedJson } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectOnline } from '../../chat/presence.ts';
import { otherThan, SERVERS } from '../../chat/servers.ts';
import { shortPresenceTimeout } from '../../chat/settings.ts';

const TIMEOUT_MS = Number(shortPresenceTimeout.PRESENCE_TIMEOUT_MS);
const WALKS = 60;
const NO_HEARTBEATS = { HEARTBEAT_MS: '60000', PRESENCE_TIMEOUT_MS: '600000' };
/** Long enough for a server to send a change, even if it collects them for a moment, ms. */
const SHARED_MS = 500;
/**
 * If a server has been told this many times that a user is online and still doesn't show it, more time won't
 * help.
 */
const ENOUGH_UPDATES = 5;

export const check: Check = {
  id: 'presence-across-servers',
  property: 'Both servers agree on who is online, even after a silence or the death of a server',
  hints: [
    'A user can be connected to either server, or to both, and a server can die. How do the others find out who is still there?',
    'Servers keep telling each other who is connected. A user is offline only if neither server has a connection, or has not been heard from for the timeout.',
  ],
  chapter: 'real-time/10-chat-system.md#two-servers-and-a-wire',
  services: SERVERS,
  sizes: [3],
  settings: shortPresenceTimeout,
  worthKeeping:
    'Exchanging presence between servers is given; the check shows learners who change it what broke.',
  async run(context: CheckContext) {
    const room = context.unique('den');
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room, { mayBeMissed: true });
    await anEmptyServerReports(context);
    await oneUserAtTwoServers(context, room, alice);
    await aClientFallsSilent(context, room, alice);
    if (context.services.includes('chat3')) await aServerIsSlow(context);
    const ms = await aServerDies(context, room, alice);
    if (context.virtual) await everyChangeIsShared(context);
    context.fact(`carol was offline ${ms} ms after her server was killed; the timeout is ${TIMEOUT_MS} ms`);
  },
};

async function anEmptyServerReports(context: CheckContext): Promise<void> {
  const lists = () => context.proxy.messages({ from: 'chat2', to: 'chat1', path: '/_presence' });
  const before = (await lists()).length;
  await context.eventually(
    'chat2 sends chat1 its list every HEARTBEAT_MS, even while it has no clients',
    async () => (await lists()).length >= before + 2,
    {
      seen: () => "it doesn't keep sending /_presence",
      about: { nodes: ['chat2'] },
      hints: [
        'The list that said that the last user had left can get lost. How does the other server find out then?',
        'Send the list with every heartbeat, even if it is empty or the same as before.',
      ],
    },
  );
}

/** Without heartbeats, a server hears only of changes. It needs even those that no client is told about. */
async function everyChangeIsShared(context: CheckContext): Promise<void> {
  for (const server of context.services) await context.faults.restart(server, { settings: NO_HEARTBEATS });
  const room = context.unique('porch');
  const hints = [
    "bob was at both servers for a while, so nothing changed for the clients. But each server's own list did. Was it sent?",
    'Send the list whenever one of your own clients joins or leaves a room.',
  ] as const;
  const first = await ChatClient.enter(context, 'chat2', 'bob', room, { name: 'bob/1' });
  await expectBothShow(context, room, ['bob']);
  const second = await ChatClient.enter(context, 'chat1', 'bob', room, { name: 'bob/2' });
  await context.elapse(SHARED_MS);
  await first.leave(room);
  await context.elapse(SHARED_MS);
  await expectBothShow(context, room, ['bob'], hints);
  await second.leave(room);
  await expectBothShow(context, room, [], hints);
}

async function oneUserAtTwoServers(context: CheckContext, room: string, alice: ChatClient): Promise<void> {
  const bob = await ChatClient.enter(context, 'chat2', 'bob', room, { mayBeMissed: true });
  await alice.sees('bob', room, 'online', 'he joined at chat2');
  await bob.sees('alice', room, 'online', 'she is in the room at chat1');
  await expectBothShow(context, room, ['alice', 'bob']);
  const here = await ChatClient.enter(context, 'chat1', 'bob', room, {
    name: 'bob/3',
    mayBeMissed: true,
  });
  bob.socket.close();
  await context.eventually("bob's connection to chat2 is gone", () => bob.socket.ended);
  // Long enough for chat2 to have told chat1, and chat1 to have told alice.
  await context.elapse(3 * Number(shortPresenceTimeout.HEARTBEAT_MS));
  await alice.sees('bob', room, 'online', 'he still has one of his two connections');
  await expectBothShow(context, room, ['alice', 'bob']);
  here.socket.cut();
  await alice.sees('bob', room, 'offline', 'his last connection is gone');
  await expectBothShow(context, room, ['alice']);
}

async function aClientFallsSilent(context: CheckContext, room: string, alice: ChatClient): Promise<void> {
  const silent = await ChatClient.enter(context, 'chat2', 'sid', room, { silent: true });
  silent.socket.pauseReading();
  await alice.sees('sid', room, 'online', 'he joined at chat2');
  await alice.sees('sid', room, 'offline', `the server has heard nothing from him for ${TIMEOUT_MS} ms`);
}

/** One server takes its time with chat3's lists. The other one must keep getting them. */
async function aServerIsSlow(context: CheckContext): Promise<void> {
  for (const slow of SERVERS) {
    const room = context.unique('hall');
    const erin = await ChatClient.enter(context, otherThan(slow), 'erin', room);
    const dave = await ChatClient.enter(context, 'chat3', 'dave', room);
    await erin.sees('dave', room, 'online', 'he joined at chat3');
    const lists = { from: 'chat3', to: slow, path: '/_presence' };
    const held = await context.proxy.intercept({ ...lists, action: 'hold-response', times: 0 });
    await context.elapse(1.5 * TIMEOUT_MS);
    context.expect(!erin.view(room).statusesOf('dave').includes('offline'), {
      expected: `while ${slow} takes its time with /_presence, ${erin.who} keeps seeing ${dave.who} online`,
      seen: 'she was told that he is offline',
      about: { nodes: ['chat3', erin.socket.node], fields: { userId: 'dave' } },
      hints: [
        `${slow} hasn't responded to chat3 yet. When does ${erin.socket.node} get its next list?`,
        "Send each server its lists separately, without waiting for another server's response.",
      ],
    });
    await held.remove();
    for (const { socket } of [erin, dave]) socket.close();
  }
}

/** Returns how long it took until its user was offline, ms. */
async function aServerDies(context: CheckContext, room: string, alice: ChatClient): Promise<number> {
  const carol = await ChatClient.enter(context, 'chat2', 'carol', room);
  await alice.sees('carol', room, 'online', 'she joined at chat2');
  // A lot happens at chat2 before it dies. After its restart, chat1 must still believe it.
  for (let n = 0; n < WALKS; n++) {
    await carol.join(`${room}-${n}`);
    await carol.leave(`${room}-${n}`);
  }
  await context.faults.kill('chat2');
  const began = performance.now();
  await alice.sees('carol', room, 'offline', 'her server is dead');
  const ms = Math.round(performance.now() - began);
  await context.faults.restart('chat2');
  await carolComesBack(context, room, alice);
  return ms;
}

async function carolComesBack(context: CheckContext, room: string, alice: ChatClient): Promise<void> {
  const toldBefore = await updatesAbout(context, 'carol');
  await ChatClient.enter(context, 'chat2', 'carol', room, {
    name: 'carol/2',
    mayBeMissed: true,
  });
  const isBack = () => alice.view(room).statusesOf('carol').at(-1) === 'online';
  await context.eventually(
    'alice is told that carol is back, or chat2 has told chat1 about her again and again',
    async () => isBack() || (await updatesAbout(context, 'carol')) >= toldBefore + ENOUGH_UPDATES,
  );
  // Frames arrive in order, so after the pong, alice has everything that was sent before it.
  await alice.ping();
  context.expect(isBack(), {
    expected:
      'alice at chat1 is told that carol is online: her server was killed and restarted, and she is back',
    seen: `chat2 has told chat1 about her ${ENOUGH_UPDATES} times since, and alice was told: ${alice.view(room).statusesOf('carol').join(', ')}`,
    about: { nodes: ['chat1', 'chat2'], fields: { userId: 'carol' } },
    hints: [
      "chat1 gets these lists, but doesn't believe them. How do their versions compare with those from before the restart?",
      'Count versions from the time at which the server started, in epoch ms.',
    ],
  });
  await expectBothShow(context, room, ['alice', 'carol']);
}

/** How many times chat2 has told chat1 about a user and gotten a response. */
async function updatesAbout(context: CheckContext, user: string): Promise<number> {
  const words = await context.proxy.messages({ from: 'chat2', to: 'chat1', path: '/_presence' });
  return words.filter(({ body, status }) => status === 200 && body.includes(`"${user}"`)).length;
}

async function expectBothShow(
  context: CheckContext,
  room: string,
  users: readonly string[],
  hints?: Check['hints'],
): Promise<void> {
  for (const server of SERVERS) {
    let seen: unknown;
    await context.eventually(
      `${server} shows ${users.join(' and ') || 'no one'} online in ${room}`,
      async () => {
        const { body } = await context.node(server).call('GET', `/rooms/${room}/presence`);
        seen = body;
        const online = body
          .filter((each: UncheckedJson) => each?.status === 'online')
          .map((each: UncheckedJson) => each.userId);
        return users.every((user) => online.includes(user)) && new Set(online).size === users.length;
      },
      { seen: () => JSON.stringify(seen), ...(hints && { hints }) },
    );
    expectOnline(context, seen, users, `GET /rooms/${room}/presence at ${server}`);
  }
}
