import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatModel } from '../../chat/chat-model.ts';
import { ROOM_BY_SEQUENCER, SERVERS } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { longRun } from '../long-run.ts';

const ROUNDS = 20;

export const check: Check = {
  id: 'server-dies',
  property:
    "If the server that numbers a room's messages is killed while everyone is talking, no acknowledged message is lost",
  hints: [
    "What's the next number after the restart, and could a client already have seen it before the crash?",
    'Show or acknowledge a message only once it is on disk (sequence), find repeated ones by their id, and let readers continue where they were.',
    "Nobody may see a message before its sync has returned. After a restart, `context.records` has to bring back each room's numbers and ids.",
  ],
  chapter: 'real-time/10-chat-system.md#when-a-server-dies',
  live: 'a real server is killed, and its disk is real',
  services: SERVERS,
  settings: longTimeouts,
  longRun,
  async run(context: CheckContext) {
    const chat = new ChatModel(context, true);
    const room = chat.addRoom(ROOM_BY_SEQUENCER.chat1);
    let isKilling = false;
    const talk = async () => {
      for (let round = 0; round < ROUNDS || isKilling; round++) {
        chat.look();
        for (const window of chat.windows)
          if (window.pending.length < ROUNDS) chat.say(window, room, `message ${room.drafts.length + 1}`);
        await context.elapse(5);
      }
    };
    for (const server of SERVERS) for (const user of ['ann', 'ben']) await chat.enter(user, server, room);
    await chat.settle();
    await talk();
    await chat.storm(async () => {
      isKilling = true;
      const killed = context.elapse(20).then(() => context.faults.kill('chat1'));
      await Promise.all([talk(), killed.finally(() => (isKilling = false))]);
      await context.faults.restart('chat1');
    });
    await chat.enter('cem', 'chat1', room, 0);
    await talk();
    await chat.finish();
    context.fact(`${chat.size} messages before, during, and after the kill: all of them are there once`);
  },
};
