import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectOnline } from '../../chat/presence.ts';
import { SERVERS } from '../../chat/servers.ts';
import { shortPresenceTimeout } from '../../chat/settings.ts';

const TIMEOUT_MS = Number(shortPresenceTimeout.PRESENCE_TIMEOUT_MS);
const WALKS = 60;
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
  settings: shortPresenceTimeout,
  worthKeeping:
    'Exchanging presence between servers is given; the check shows learners who change it what broke.',
  async run(context: CheckContext) {
    const room = context.unique('den');
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room, { mayBeMissed: true });
    await oneUserAtTwoServers(context, room, alice);
    await aClientFallsSilent(context, room, alice);
    const ms = await aServerDies(context, room, alice);
    context.fact(`carol was offline ${ms} ms after her server was killed; the timeout is ${TIMEOUT_MS} ms`);
  },
};

async function oneUserAtTwoServers(context: CheckContext, room: string, alice: ChatClient): Promise<void> {
  const bob = await ChatClient.enter(context, 'chat2', 'bob', room, { mayBeMissed: true });
  await alice.sees('bob', room, 'online', 'he joined at chat2');
  await bob.sees('alice', room, 'online', 'she is in the room at chat1');
  await expectBothShow(context, room, ['alice', 'bob']);
  const here = await ChatClient.enter(context, 'chat1', 'bob', room, {
    name: 'bob at chat1',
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
  const silent = await ChatClient.enter(context, 'chat2', 'silent', room, { silent: true });
  silent.socket.pauseReading();
  await alice.sees('silent', room, 'online', 'it joined at chat2');
  await alice.sees('silent', room, 'offline', `the server has heard nothing from it for ${TIMEOUT_MS} ms`);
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
    name: 'carol again',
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
  });
  await expectBothShow(context, room, ['alice', 'carol']);
}

/** How many times chat2 has told chat1 about a user and gotten a response. */
async function updatesAbout(context: CheckContext, user: string): Promise<number> {
  const words = await context.proxy.messages({ from: 'chat2', to: 'chat1', path: '/_presence' });
  return words.filter(({ body, status }) => status === 200 && body.includes(`"${user}"`)).length;
}

async function expectBothShow(context: CheckContext, room: string, users: readonly string[]): Promise<void> {
  for (const server of SERVERS) {
    let seen: unknown;
    await context.eventually(
      `${server} shows ${users.join(' and ')} online in ${room}`,
      async () => {
        const { body } = await context.node(server).call('GET', `/rooms/${room}/presence`);
        seen = body;
        const online = body.filter((each: any) => each?.status === 'online').map((each: any) => each.userId);
        return users.every((user) => online.includes(user)) && new Set(online).size === users.length;
      },
      { seen: () => JSON.stringify(seen) },
    );
    expectOnline(context, seen, users, `GET /rooms/${room}/presence at ${server}`);
  }
}
