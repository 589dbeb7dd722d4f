import type { Lesson } from '../../src/verify/authoring.ts';
import { CHAT } from '../shared/projects.ts';

export const lesson: Lesson = {
  number: 7,
  title: 'Chat ordering and catch-up',
  system: 'chat',
  stack: '03-chat',
  chapters: ['real-time/10-chat-system.md'],
  steps: {
    review:
      'In pairs: How does a WebSocket differ from a request, and who gets a published message? Then ask which questions of the last quiz were hard.',
    concept: 'Somebody has to count; what did I miss since 17? Did my message get through?',
    diagram:
      '[Catching up](../real-time/10-chat-system.md#what-did-i-miss). Let message 20 arrive at each possible moment.',
    demo: 'Write `catchUp` so that it registers after it has sent the history. End with the prediction below.',
    exercise: '`sequence`, `catchUp`, `OrderingBuffer.accept`',
    run: '[Deploy it](../real-time/10-chat-system.md#deploy-it): add a third server, and run Compose by hand',
    summary: 'The number machine broke. Which server takes over?',
  },
  exercises: [
    { id: 'sequence', file: 'chat/sequence', symbol: 'sequence' },
    { id: 'catch-up', file: 'chat/catch-up', symbol: 'catchUp' },
    { id: 'ordering-buffer', file: 'chat/ordering-buffer', symbol: 'accept' },
  ],
  extension: { id: 'read-markers', title: 'read markers' },
  project: CHAT,
  survived: ['server-dies', 'cut-apart', 'power-failure'],
  useIt: {
    text: 'Open your chat in two browser windows, one on each server, and talk across them:\n  {chat1}/?userId=alice&roomId=garden\n  {chat2}/?userId=bob&roomId=garden\nThen join from this terminal, and see what you missed. Ctrl-C leaves the room.',
    commands: ['dsc chat --user carol --room garden --node chat2'],
  },
  breakIt: {
    text: 'The two servers lose touch while Alice is talking to Bob.',
    commands: ['dsc chaos isolate chat1 --for 15s --predict'],
  },
  deployIt: {
    edit: 'add a third server',
    nodes: ['chat1', 'chat2', 'chat3'],
    observe:
      'who is online, messages arriving live, a history that survives a restart, and independent rooms',
  },
  withoutLeader: {
    instead: 'sequencer',
    tryNow: [
      'Now run dsc status.',
      "Once your code works, chat on the other server: the dead server's rooms wait for it, and the others go on.",
    ],
  },
};
