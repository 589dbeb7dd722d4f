import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { brief } from '../../shared/brief.ts';
import { longTimeouts } from '../settings.ts';

type Codes = readonly string[];

const DEPTH = 20_000;

const BAD_FRAME: Codes = ['bad_frame'];
const BAD_ROOM: Codes = ['bad_room', 'bad_frame'];
const UNKNOWN_TYPE: Codes = ['unknown_type', 'bad_frame'];

/** Frames that make no sense, and the error codes they may get. */
const FRAMES: [data: string | Buffer, what: string, codes: Codes][] = [
  ['hello', "text that isn't JSON", BAD_FRAME],
  ['', 'an empty frame', BAD_FRAME],
  ['{"type":"join","roomId":', 'half of a JSON text', BAD_FRAME],
  ['[]', 'a list', BAD_FRAME],
  ['null', 'null', BAD_FRAME],
  ['42', 'a number', BAD_FRAME],
  ['"ping"', 'a string', BAD_FRAME],
  [Buffer.from([0xff, 0x00, 0xfe, 0x80]), 'a binary frame', BAD_FRAME],
  ['['.repeat(DEPTH) + ']'.repeat(DEPTH), `${DEPTH} nested lists`, BAD_FRAME],
  ['{"a":'.repeat(DEPTH / 2), `${DEPTH / 2} nested objects, none of them closed`, BAD_FRAME],
  ['{"type":"dance"}', 'a frame of an unknown type', ['unknown_type']],
  ['{}', 'a frame without a type', UNKNOWN_TYPE],
  ['{"type":["ping"]}', 'a frame whose type is a list', UNKNOWN_TYPE],
  ['{"type":"toString"}', 'a frame of the type toString', ['unknown_type']],
  ['{"type":"join"}', 'a join without a room', BAD_ROOM],
  ['{"type":"join","roomId":7}', 'a join of the room 7', BAD_ROOM],
  ['{"type":"join","roomId":""}', 'a join of a room without a name', BAD_ROOM],
  [`{"type":"join","roomId":"${'ü'.repeat(65)}"}`, 'a join of a room whose name has 130 bytes', BAD_ROOM],
  ['{"type":"leave","roomId":null}', 'a leave without a room', BAD_ROOM],
];

export const check: Check = {
  id: 'bad-frames',
  property: 'A frame that makes no sense gets an error, and all connections stay open',
  hints: [
    'Anyone can send anything. Who made the mistake, and who must not suffer from it?',
    'For a bad frame, parseFrame throws a FrameError, which becomes the error frame. Any other error in your functions does more damage.',
  ],
  chapter: 'real-time/08-websockets.md#frames-and-close-codes',
  services: ['chat1'],
  settings: longTimeouts,
  worthKeeping: 'Reading frames is given; the check shows learners who change it what broke.',
  async run(context: CheckContext) {
    const room = context.unique('den');
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const mallory = await ChatClient.enter(context, 'chat1', 'mallory', room);
    for (const [data, what, codes] of FRAMES) {
      await mallory.expectError(codes, what, () => mallory.socket.sendRaw(data, what));
    }
    for (const [fields, what] of messagesWithout(room)) {
      const frame = { type: 'message', ...fields };
      await mallory.expectError(BAD_FRAME, what, () => mallory.socket.sendRaw(JSON.stringify(frame), what));
    }
    const elsewhere = context.unique('elsewhere');
    const what = `a message to ${elsewhere}, which mallory hasn't joined,`;
    await mallory.expectError('not_joined', what, () => mallory.post(elsewhere, 'hello?'));
    await mallory.say(room, 'now in earnest');
    const [first] = await alice.upTo(room, 1);
    const foreign = alice.socket.frames.find(({ body }) => body?.type === 'error')?.body;
    context.expect(foreign === undefined, {
      expected: 'alice, who sent nothing wrong, gets no error',
      seen: brief(foreign),
      about: { nodes: ['alice'], fields: { type: 'error' } },
    });
    context.expectEqual(first?.content, 'now in earnest', `the first message that alice gets in ${room}`);
    context.fact(`${FRAMES.length + 7} bad frames: each got an error, and nothing else happened`);
  },
};

function messagesWithout(roomId: string): [fields: object, what: string][] {
  const content = 'hello';
  const clientMessageId = 'm-1';
  return [
    [{ roomId, clientMessageId }, 'a message without content'],
    [{ roomId, content: '', clientMessageId }, 'a message whose content is empty'],
    [{ roomId, content: 7, clientMessageId }, 'a message whose content is a number'],
    [{ roomId, content: ['deep', [['deeper']]], clientMessageId }, 'a message whose content is a list'],
    [{ roomId, content }, 'a message without a clientMessageId'],
    [{ roomId, content, clientMessageId: { a: 1 } }, 'a message whose clientMessageId is an object'],
  ];
}
