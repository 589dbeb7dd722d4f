import type { Lesson } from '../../src/course/lessons/lesson.ts';

export const lesson: Lesson = {
  number: 6,
  title: 'The line stays open',
  system: 'chat',
  stack: '03-chat',
  chapters: ['real-time/08-websockets.md', 'real-time/09-pub-sub.md'],
  steps: {
    review: 'Quiz of session 5',
    concept:
      "One connection on which both sides can talk, and how it dies; speakers who don't know their listeners",
    diagram: 'An upgrade, and the frames after it; the states of a connection; a topic and its subscribers',
    demo: 'The phones on the counter, and the megaphone',
    exercise: 'onPing and sweep, onClose, join and leave, publish',
    run: 'dsc verify; pause a client',
    summary: 'Two servers, and silence between them',
  },
  exercises: [
    { id: 'heartbeat', title: 'Is anyone still there?', file: 'chat/heartbeat', symbol: 'sweep' },
    { id: 'on-close', title: 'Clean up after a connection', file: 'chat/on-close', symbol: 'onClose' },
    { id: 'join-leave', title: 'Who is in which room', file: 'chat/rooms', symbol: 'join' },
    {
      id: 'publish',
      title: 'Send to everyone, and wait for no one',
      file: 'chat/publish',
      symbol: 'publish',
    },
  ],
  survived: ['slow-reader', 'cut-in-mid-message', 'many-come-and-go'],
  tryNext: [
    {
      command: 'dsc chaos kill chat1',
      watch: 'Restart it, and the page reconnects on its own. But nobody has kept what was said before.',
    },
    {
      command: 'dsc chat --user alice --room general --node chat2',
      watch: "You're on the other server. Whatever you say, nobody on chat1 hears it.",
    },
  ],
  withoutLeader: {
    tryNow:
      'Now run dsc status. Once your code works, keep a chat open while its server dies and comes back, and watch it reconnect.',
  },
};
