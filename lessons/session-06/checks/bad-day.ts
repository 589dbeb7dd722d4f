import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatModel } from '../../chat/chat-model.ts';
import { Day } from '../../chat/day.ts';
import { slowDown } from '../../shared/swarm.ts';
import { badDayTimeouts } from '../settings.ts';

const ROUNDS = 10;
const STEPS = 15;

export const check: Check = {
  id: 'bad-day',
  property: 'However users come and go, everyone in a room gets every message once, and sees who is there',
  hints: [
    'Which connection joined, left, or closed last?',
    'A user is in a room as long as one of their connections is. What do join, leave, and onClose look at?',
    'A user is in a room as long as one of their sockets is. What do `onJoin`, `onLeave`, and `onClose` look at?',
  ],
  chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
  world: 'rough',
  seeds: 3,
  deepSeeds: 20,
  worthKeeping: 'It finds bugs that no other check looks for.',
  services: ['chat1'],
  settings: badDayTimeouts,
  async run(context: CheckContext) {
    const chat = new ChatModel(context, false);
    const day = new Day(context, chat);
    await slowDown(context, context.services);
    for (let round = 1; round <= ROUNDS; round++) {
      await day.bustle(STEPS, 10);
      await chat.settle();
      if (round === ROUNDS / 2) await day.surprise();
    }
    await chat.finish();
    context.fact(`${chat.size} messages reached everyone in the room, while users came and went at random`);
  },
};
