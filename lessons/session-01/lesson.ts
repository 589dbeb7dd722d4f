import type { Lesson } from '../../src/course/lessons/lesson.ts';

export const lesson: Lesson = {
  number: 1,
  title: 'Nobody answers',
  system: 'messaging',
  stack: '00-messages',
  chapters: ['fundamentals/01-what-is-ds.md', 'fundamentals/02-message-passing.md'],
  steps: {
    review: 'Welcome; dsc doctor',
    concept: 'What a distributed system is; how nodes pass messages',
    diagram: 'Four causes of silence; a retry with and without an id',
    demo: 'A paused node, and a pizza ordered twice',
    exercise: 'Backoff, send, receive',
    run: 'dsc verify; losing messages with dsc chaos loss',
    summary: 'What if the work takes a minute?',
  },
  exercises: [
    {
      id: 'backoff',
      title: 'How long to wait before the next attempt',
      file: 'messaging/retry',
      symbol: 'backoffMs',
    },
    {
      id: 'send',
      title: "Send until there's a reply or it's too late",
      file: 'messaging/retry',
      symbol: 'sendWithRetry',
    },
    { id: 'receive', title: 'Handle each message once', file: 'messaging/inbox', symbol: 'receive' },
  ],
  survived: ['many-losses', 'paused-peer', 'bad-day'],
  tryNext: [
    {
      command: 'dsc chaos pause node2',
      watch:
        'Send node2 an "add" with a deadline of 800 ms, and you get a 504. After dsc chaos resume node2, look at its /inbox.',
    },
    {
      command: 'dsc chaos loss 30% node2',
      watch: 'Most sends still succeed. The attempts in the responses show what that costs.',
    },
    {
      command: 'dsc chaos delay 5000ms node2',
      watch: 'To node1, a slow node looks exactly like a dead one.',
    },
  ],
  withoutLeader: {
    tryNow:
      'Now run dsc status. Once your code works, send the dead node a message from another one, and count the attempts.',
  },
};
