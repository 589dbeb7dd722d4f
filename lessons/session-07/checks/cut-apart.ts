import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectHistory } from '../../chat/history.ts';
import { roomOf } from '../../chat/sequencer.ts';
import { otherThan, SERVERS, type Server } from '../../chat/servers.ts';
import { shortPublishTimeout } from '../../chat/settings.ts';

const MISSED = 3;
/** How soon after a heal both servers must have all messages, ms. */
const HEALED_WITHIN_MS = 15_000;

/** A room, a client at the server that numbers it, and one at the other server. */
interface Side {
  sequencer: Server;
  room: string;
  /** The number of the last message before the cut. */
  last: number;
  near: ChatClient;
  far: ChatClient;
}

export const check: Check = {
  id: 'cut-apart',
  property:
    'During a cut, a room works only at the server that numbers its messages, and once the network heals, nothing is lost or duplicated',
  hints: [
    "A server can't reach the one that numbers the room's messages. What can it tell its clients, and what has to happen once the network heals?",
    'The room is unavailable until the network heals. Then the server asks for what it missed (OrderingBuffer says that there is a gap).',
    'A message, a join, and `messagesIn` can each fail to reach the sequencer. The skeleton\'s comment for session 7 shows the error to throw, with its "retryAfterMs".',
  ],
  chapter: 'real-time/10-chat-system.md#when-a-server-dies',
  services: SERVERS,
  settings: shortPublishTimeout,
  async run(context: CheckContext) {
    const sides: Side[] = [];
    for (const sequencer of SERVERS) {
      const { room, last } = await roomOf(context, sequencer);
      const near = await ChatClient.enter(context, sequencer, 'nina', room, {
        name: `nina/${sides.length + 1}`,
      });
      const far = await ChatClient.enter(context, otherThan(sequencer), 'fred', room, {
        name: `fred/${sides.length + 1}`,
      });
      sides.push({ sequencer, room, last, near, far });
    }
    const [one, two] = sides as [Side, Side];
    const id = context.unique('outbox');
    await context.faults.partition([['chat1'], ['chat2']]);
    const isRefused = await expectNoEntry(context, one.near, two.room);
    // A member whose join fails stays in the room.
    await expectNoEntry(context, two.far, two.room);
    await expectNoList(context, two);
    await Promise.all(sides.map((side) => whileCut(context, side, id)));
    await context.faults.heal();
    await Promise.all(sides.map((side) => afterward(context, side, id)));
    context.expect(!isRefused || one.near.view(two.room).messages.length === 0, {
      expected: `${one.near.who}, whose join of ${two.room} failed, gets none of its messages`,
      seen: JSON.stringify(one.near.view(two.room).messages[0]),
      about: { nodes: [one.near.socket.name], values: [two.room] },
      hints: [
        'The client was told that its join failed. What had the server already done for it?',
        'A failed join leaves everything as it was: a member stays in, and anyone else stays out.',
      ],
    });
    context.fact(
      `during the cut, each server refused the other's room; after the network healed, ${2 * MISSED} missed messages arrived`,
    );
  },
};

/**
 * If a room's server can't be reached, a client can't join the room, or gets only the messages that its own
 * server already has. The attempt must not keep it from getting messages from the rooms it's in.
 * @returns whether the join was refused
 */
async function expectNoEntry(context: CheckContext, client: ChatClient, room: string): Promise<boolean> {
  const what = `the join of ${room}, which is numbered on the other side of the cut,`;
  const expected = `${what} gets an error frame with the code room_unavailable, or the messages that are known here`;
  const from = client.socket.frames.length;
  client.socket.send({ type: 'join', roomId: room });
  const response = await context.eventually(expected, () => {
    client.expectOpen(expected);
    const frames = client.socket.frames.slice(from).map(({ body }) => body);
    return frames.find((body) => body?.type === 'error' || (body?.type === 'joined' && body.roomId === room));
  });
  context.expect(response.type === 'joined' || response.code === 'room_unavailable', {
    expected,
    seen: JSON.stringify(response),
  });
  return response.type !== 'joined';
}

/** As with a join, a server that responds from its copy is let through. */
async function expectNoList(context: CheckContext, { sequencer, room, last }: Side): Promise<void> {
  const path = `/rooms/${room}/messages`;
  const { status, body } = await context.node(otherThan(sequencer)).call('GET', path);
  const isCopy = status === 200 && body?.length === last;
  context.expect(isCopy || (status === 503 && body?.error === 'room_unavailable'), {
    expected: `while ${sequencer} can't be reached, GET ${path} gets a 503 with the error room_unavailable`,
    seen: `${status} ${JSON.stringify(body)}`,
    hints: [
      'Reading a room over HTTP needs its sequencer, too. What does the client learn if that request fails?',
      'Pass the failure on as room_unavailable, as for a join.',
    ],
  });
}

async function whileCut(
  context: CheckContext,
  { sequencer, room, last, near, far }: Side,
  id: string,
): Promise<void> {
  const what = `a message from ${far.who} to ${room}, which the unreachable ${sequencer} numbers,`;
  const error = await far.expectError('room_unavailable', what, () => far.post(room, 'anybody?', id));
  context.expect(typeof error.retryAfterMs === 'number' && error.retryAfterMs > 0, {
    expected: 'room_unavailable says with retryAfterMs when to try again',
    seen: JSON.stringify(error),
  });
  for (let n = 1; n <= MISSED; n++) {
    const { sequenceNumber } = await near.say(room, `during the cut, ${n}`);
    context.expectEqual(sequenceNumber, last + n, `the number of message ${n} in ${room} during the cut`);
  }
  await near.upTo(room, last + MISSED);
  const heard = far.view(room).messages.find(({ sequenceNumber }) => sequenceNumber > last);
  context.expect(heard === undefined, {
    expected: `${far.who}, cut off from ${sequencer}, gets nothing new, because no other server may number messages`,
    seen: JSON.stringify(heard),
    about: { nodes: [far.user, sequencer], values: [room] },
  });
}

async function afterward(
  context: CheckContext,
  { sequencer, room, last, near, far }: Side,
  id: string,
): Promise<void> {
  const again = await far.say(room, 'anybody?', id);
  const wanted = last + MISSED + 1;
  context.expectEqual(
    again.sequenceNumber,
    wanted,
    `the number of the repeated message in ${room} after the network healed`,
  );
  for (const client of [near, far]) await client.upTo(room, wanted, HEALED_WITHIN_MS);
  await near.say(room, 'all here?');
  for (const client of [near, far]) await client.upTo(room, wanted + 1);
  const history = await expectHistory(context, room, wanted + 1);
  context.note(
    `${room}, numbered by ${sequencer}: ${history.length} messages at both servers after the network healed`,
  );
}
