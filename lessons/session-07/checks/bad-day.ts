import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatModel } from '../../chat/chat-model.ts';
import { Day } from '../../chat/day.ts';
import { SERVERS } from '../../chat/servers.ts';
import { badDayTimeouts } from '../../chat/settings.ts';
import { Nemesis } from '../../shared/nemesis.ts';

const FAULTS = 10;
const FAULT_EVERY_MS = 600;

export const check: Check = {
  id: 'bad-day',
  property:
    "Whatever happens to the servers, a room's messages have one order, nobody misses any, and the right users are online",
  hints: [
    'Follow one message through the timeline. Which server numbered it, and who got it?',
    "Show or acknowledge a message only once it's on disk, recognize repeated ones by their id, and continue where each reader left off.",
  ],
  chapter: 'real-time/10-chat-system.md#when-a-server-dies',
  world: 'rough',
  deepSeeds: 12,
  worthKeeping: 'It finds bugs that no other check looks for.',
  services: SERVERS,
  deepSizes: [2, 3, 2, 4, 1],
  settings: badDayTimeouts,
  timeLimits: ['PUBLISH_TIMEOUT_MS'],
  async run(context: CheckContext) {
    const chat = new ChatModel(context, true);
    const day = new Day(context, chat);
    await day.bustle(50, 10);
    await chat.settle();
    const nemesis = new Nemesis(context, context.services);
    await chat.storm(async () => {
      await Promise.all([nemesis.injectFaults(FAULTS, FAULT_EVERY_MS), day.bustle(120, 250)]);
      await nemesis.expectProgress('a room works', async (server, healthy) => {
        for (const room of chat.rooms.filter(({ sequencer = '' }) => healthy.includes(sequencer)))
          if (!(await chat.expectServed('scout', server, room, [`at ${server}, ${room.drafts.length}`])))
            return false;
        return true;
      });
      await nemesis.end();
    });
    await chat.settle();
    await day.surprise();
    await chat.finish();
    context.fact(`${chat.size} messages were sent during ${FAULTS} faults, and each is there exactly once`);
  },
};
