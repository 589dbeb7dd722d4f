import type { Lesson } from '../../src/course/lessons/lesson.ts';

export const lesson: Lesson = {
  number: 10,
  title: 'A store you can trust',
  system: 'consensus',
  stack: '04-consensus',
  chapters: ['consensus/15-consensus-system.md'],
  steps: {
    review: 'Quiz of session 9',
    concept: 'One ledger, several tellers: is this the newest value, and did my deposit go through?',
    diagram: "What builds on what; a read that's confirmed first; a retry across two leaders",
    demo: 'A read from a leader that was replaced',
    exercise: 'execute, apply, linearizableRead, confirmReads',
    run: 'dsc verify, with five clients and every fault there is',
    summary: 'What this course has left out, and what to read next',
  },
  exercises: [
    {
      id: 'execute',
      title: 'Execute a command',
      file: 'consensus/state-machine',
      symbol: 'execute',
    },
    {
      id: 'apply-once',
      title: 'Let a repeated request take effect only once',
      file: 'consensus/state-machine',
      symbol: 'apply',
    },
    {
      id: 'linearizable-read',
      title: 'Make sure that this node is still the leader',
      file: 'consensus/reads',
      symbol: 'linearizableRead',
    },
    {
      id: 'confirm-reads',
      title: 'Answer the reads that are confirmed',
      file: 'consensus/reads',
      symbol: 'confirmReads',
    },
  ],
  survived: ['nothing-twice-over-leaders', 'one-copy', 'bad-day'],
  tryNext: [
    {
      command: 'dsc chaos kill-leader',
      watch:
        'Write in a loop with X-Client-Id and X-Request-Id, and repeat every request that gets no response. Nothing takes effect twice.',
    },
    {
      command: 'dsc chaos isolate node1',
      watch:
        'Send GET /kv/<key> and GET /kv/<key>?local=true to node1. One refuses, and the other may return an old value.',
    },
    {
      command: 'dsc chaos loss 20% node2',
      watch: 'Reads and writes sometimes take longer, but they are as correct as before.',
    },
  ],
};
