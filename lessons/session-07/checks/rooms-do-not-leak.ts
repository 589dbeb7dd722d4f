import type { Check, Trial } from '../../../src/verify/check.ts';
import { ChatClient } from '../../chat/client.ts';
import { history } from '../../chat/history.ts';
import { SERVERS } from '../../chat/servers.ts';
import { calm } from '../../chat/settings.ts';
import { brief } from '../../shared/brief.ts';

const ROUNDS = 4;

export const check: Check = {
  id: 'rooms-do-not-leak',
  promise: 'Rooms stay separate at both servers: their messages, numbers, and presence',
  hints: [
    'Whatever one server tells the other is about one room. Where could the room get lost along the way?',
    'Numbers, ids, and deliveries belong to a room, and room.lastNumber counts only one room.',
  ],
  chapter: 'real-time/10-chat-system.md#sequencer',
  services: SERVERS,
  settings: calm,
  async run(trial: Trial) {
    const rooms = Array.from({ length: 3 }, () => trial.unique('club'));
    // A name that starts with another one, and one that differs only in its capitals.
    rooms.push(`${rooms[0]}-2`, rooms[0]!.toUpperCase());
    const pairs = [];
    for (const room of rooms) {
      const here = await ChatClient.enter(trial, 'chat1', `one of ${room}`, room, { name: `${room}/1` });
      const there = await ChatClient.enter(trial, 'chat2', `two of ${room}`, room, { name: `${room}/2` });
      pairs.push({ room, here, there });
    }
    for (let n = 1; n <= ROUNDS; n++) {
      for (const { room, here, there } of pairs) {
        const first = await here.say(room, room, `same-id-${n}`);
        const second = await there.say(room, room, `same-id-${n}`);
        trial.expectEqual(
          [first.sequenceNumber, second.sequenceNumber],
          [2 * n - 1, 2 * n],
          `the numbers of the next two messages in ${room}`,
        );
      }
    }
    for (const { room, here, there } of pairs) {
      for (const client of [here, there]) {
        await client.upTo(room, 2 * ROUNDS);
        for (const other of rooms.filter((name) => name !== room)) client.expectNothingOf(other);
      }
      for (const server of SERVERS) {
        const wrong = (await history(trial, server, room)).find(({ content }) => content !== room);
        trial.expect(wrong === undefined, {
          expected: `the history of ${room} at ${server} has the messages that were sent there, and no others`,
          seen: brief(wrong),
          about: { nodes: [server], values: [wrong?.content] },
        });
      }
    }
    trial.fact(
      `${rooms.length} rooms at two servers, each numbered from 1, with messages delivered only there`,
    );
  },
};
