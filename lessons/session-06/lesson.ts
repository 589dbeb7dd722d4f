import type { Lesson } from '../../src/verify/authoring.ts';
import { CHAT } from '../shared/projects.ts';

export const lesson: Lesson = {
  number: 6,
  title: 'WebSockets and pub/sub',
  system: 'chat',
  stack: '03-chat',
  chapters: ['real-time/08-websockets.md', 'real-time/09-pub-sub.md'],
  steps: {
    review:
      'In pairs: Which level would you use for a shopping cart, and why? Then ask which questions of the last quiz were hard.',
    concept:
      "One connection on which both sides can talk, and how it dies; speakers who don't know their listeners",
    diagram:
      '[A publisher, two topics, and their subscribers](../real-time/09-pub-sub.md#architecture-diagram). Follow one message, and then let a subscriber stop reading.',
    demo: 'Write `publish` without looking at `bufferedBytes`.',
    exercise: '`onPing` and `sweep`, `publish`, `join` and `leave`, `onClose`',
    run: '`dsc verify`, and then the prediction below',
    summary: 'Two servers, and silence between them',
  },
  exercises: [
    { id: 'heartbeat', file: 'chat/heartbeat', symbol: 'sweep' },
    { id: 'publish', file: 'chat/publish', symbol: 'publish' },
    { id: 'join-leave', file: 'chat/rooms', symbol: 'join' },
    { id: 'on-close', file: 'chat/on-close', symbol: 'onClose' },
  ],
  project: CHAT,
  survived: ['slow-reader', 'half-open', 'many-come-and-go'],
  useIt: {
    text: 'Open your chat in two browser windows, join the room, and talk to yourself:\n  {chat1}/?userId=alice&roomId=garden\n  {chat1}/?userId=bob&roomId=garden\nYou can join them from this terminal, too. Ctrl-C leaves the room.',
    commands: ['dsc chat --user carol --room garden'],
  },
  breakIt: {
    text: 'The server freezes while Alice is talking to Bob.',
    commands: ['dsc chaos pause chat1 --predict'],
  },
  withoutLeader: {
    tryNow: [
      'Now run dsc status.',
      'Once your code works, keep a chat open while its server dies and comes back, and watch it reconnect.',
    ],
  },
};
