import type { Lesson } from '../../src/course/lessons/lesson.ts';

export const lesson: Lesson = {
  number: 4,
  title: 'Copies that agree',
  system: 'store',
  stack: '02-store',
  chapters: ['data-store/06-replication.md'],
  steps: {
    review: 'Quiz of session 3',
    concept: 'One writer, one list; when the leader can say "done"; who leads next, and whose log is ahead',
    diagram: 'A write on its way to three logs; an election; the three roles',
    demo: 'dsc chaos kill-leader while a client writes',
    exercise: 'write, takeOver, shouldGrantVote, observeTerm',
    run: 'dsc verify, and the log that is longer but wrong',
    summary: "A follower returned yesterday's value. Is that a bug?",
  },
  exercises: [
    {
      id: 'write',
      title: 'When can the leader say "done"?',
      file: 'store/replicated/write',
      symbol: 'write',
    },
    {
      id: 'take-over',
      title: "Accept part of the leader's log",
      file: 'store/replicated/take-over',
      symbol: 'takeOver',
    },
    {
      id: 'grant-vote',
      title: 'Decide whether to grant a vote',
      file: 'store/replicated/vote',
      symbol: 'shouldGrantVote',
    },
    {
      id: 'step-down',
      title: 'My term is over',
      file: 'store/replicated/election',
      symbol: 'observeTerm',
    },
  ],
  survived: ['leader-dies', 'far-behind', 'power-failure'],
  tryNext: [
    {
      command: 'dsc chaos kill-leader',
      watch: 'Watch dsc status. For about a second, nobody leads. Then another node does, in a later term.',
    },
    {
      command: 'dsc chaos pause node1',
      watch:
        'If node1 led, the others elect a new leader. Run dsc chaos resume node1, and for a moment two nodes say that they lead.',
    },
    {
      command: 'dsc chaos delay 300ms node2',
      watch: 'Writes are as fast as before, because two of three nodes are enough.',
    },
  ],
};
