import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectOnline, presenceOf } from '../../chat/presence.ts';
import { brief } from '../../shared/brief.ts';
import { longTimeouts } from '../settings.ts';

const ROUNDS = 10;
const AT_ONCE = 12;

export const check: Check = {
  id: 'many-come-and-go',
  property: 'Dozens of users come and go: those who stay miss nothing, and the server forgets those who left',
  hints: [
    'Connections end while messages are being sent. Does anybody get skipped, and is anything left behind?',
    'Loop over copies of the members and of connection.roomIds. After onClose, nothing may refer to the connection anymore.',
    'A socket can be in several rooms, and `onClose` has to take it out of each. After that, nothing may count it or refer to it.',
  ],
  chapter: 'real-time/08-websockets.md#when-a-line-dies',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = context.unique('den');
    const hall = context.unique('hall');
    const alice = await ChatClient.connect(context, 'chat1', 'alice');
    const bob = await ChatClient.connect(context, 'chat1', 'bob');
    for (const client of [alice, bob]) {
      await client.join(room);
      await client.join(hall);
    }
    const health = (await context.node('chat1').call('GET', '/health')).body;
    context.expect(Number.isInteger(health?.connections), {
      expected: '/health has "connections", the number of connected clients',
      seen: brief(health),
      hints: [
        'What does your response to GET /health contain?',
        'Count the open WebSockets, and add that to it.',
      ],
    });
    for (let round = 0; round < ROUNDS; round++) {
      const names = Array.from({ length: AT_ONCE }, (_, n) => `guest${round}-${n}`);
      const guests = await Promise.all(names.map((name) => ChatClient.connect(context, 'chat1', name)));
      await Promise.all(guests.flatMap((guest) => [guest.join(room), guest.join(hall)]));
      for (const [n, guest] of guests.entries()) {
        alice.post(room, `round ${round}, ${n}`);
        if (n % 2 === 0) guest.socket.cut();
        else guest.socket.close();
      }
      await alice.say(hall, `round ${round}`);
    }
    const last = ROUNDS * AT_ONCE;
    await alice.upTo(room, last);
    await bob.upTo(room, last);
    await bob.upTo(hall, ROUNDS);
    for (const name of [room, hall]) await expectAlone(context, bob, name);
    let count: unknown;
    await context.eventually(
      '"connections" in /health is 2, for alice and bob',
      async () => {
        count = (await context.node('chat1').call('GET', '/health')).body?.connections;
        return count === 2;
      },
      { seen: () => `it's ${count ?? 'missing'}` },
    );
    context.fact(`${last} guests came and went; ${last + ROUNDS} messages reached those who stayed`);
  },
};

async function expectAlone(context: CheckContext, bob: ChatClient, room: string): Promise<void> {
  for (let n = 0; n < AT_ONCE; n++) {
    await bob.sees(`guest${ROUNDS - 1}-${n}`, room, 'offline', 'the guest is gone');
  }
  const presence = await presenceOf(context, 'chat1', room);
  expectOnline(
    context,
    presence,
    ['alice', 'bob'],
    `GET /rooms/${room}/presence, after all guests have gone,`,
  );
}
