import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient, expectClosed } from '../../chat/client.ts';
import { expectOnline, presenceOf } from '../../chat/presence.ts';
import { longTimeouts } from '../settings.ts';

/** 128 bytes. */
const LONGEST = 'ü'.repeat(64);
/** Decoding this once too often changes it, or fails. */
const ESCAPED = 'a%20b+100%';
/** Names with a special meaning in programs, paths, or web pages. */
const ROOMS = ['__proto__', 'constructor', 'a/b?c#d', ESCAPED, 'ü 日本 👩', '<b>bold</b>', ' ', LONGEST];
const USERS = ['__proto__', 'Ü&日=本', ESCAPED, '<script>alert(1)</script>', LONGEST];

export const check: Check = {
  id: 'any-name',
  property: 'Rooms and users can have any name, and messages arrive exactly as they were sent',
  hints: [
    'Names and messages can have any characters. What happens to these on their way through your code?',
    'Keep every text as it came: no trimming, no escaping, no lowercase. Look names up in a Map (or a dict), because every plain object has a "constructor".',
  ],
  chapter: 'promises/chat.md#names',
  services: ['chat1'],
  settings: longTimeouts,
  worthKeeping: 'The rooms are kept in a given Map; the check shows learners who change it what broke.',
  async run(context: CheckContext) {
    const clients = [];
    for (const user of USERS) clients.push(await ChatClient.connect(context, 'chat1', user));
    const [first, second] = clients as [ChatClient, ChatClient];
    for (const client of clients) await client.ping();
    // Messages keep their whitespace and special characters, too.
    const content = ` \t"Quoted" \\ <i>tag</i>\n\t\u0000 ü日本👩 ${context.unique('said')} \n`;
    for (const room of ROOMS) {
      const { sequenceNumber } = await first.join(room);
      for (const client of clients.slice(1)) await client.join(room);
      const posted = await first.say(room, content);
      context.expectEqual(posted.sequenceNumber, sequenceNumber + 1, `the next number in the room ${room}`);
      const [heard] = (await second.upTo(room, posted.sequenceNumber)).slice(-1);
      context.expectEqual(heard, posted, `the message that ${second.user} gets in the room ${room}`);
      expectOnline(
        context,
        await presenceOf(context, 'chat1', room),
        USERS,
        `the presence in the room ${room}`,
      );
    }
    for (const query of ['', '?userId=', `?userId=${encodeURIComponent(`${LONGEST}x`)}`]) {
      const socket = await context.connect('chat1', `/ws${query}`, 'nobody');
      const how = query.includes('%') ? 'with a name of 129 bytes' : `to /ws${query}, without a name,`;
      await expectClosed(context, socket, 1008, `a connection ${how} is closed with 1008`);
    }
    context.fact(`${ROOMS.length} rooms with unusual names`);
  },
};
