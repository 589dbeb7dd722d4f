import type { Lesson } from '../../src/verify/authoring.ts';
import { REPLICATED_STORE } from '../shared/projects.ts';

export const lesson: Lesson = {
  number: 5,
  title: 'Consistency levels',
  system: 'store',
  stack: '02-store',
  chapters: ['data-store/07-consistency.md'],
  steps: {
    review:
      'In pairs: How is the next leader chosen, and who must not win? Then ask which questions of the last quiz were hard.',
    concept:
      'Stale reads; four promises, from cheap to expensive; what "as if there were only one copy" means',
    diagram:
      '[Who is asked at each level](../data-store/07-consistency.md#architecture-diagram). Cut one link at a time, and ask which levels still work.',
    demo: 'Write `strong` without `confirm`. End with the prediction below.',
    exercise: '`eventual`, `session`, `strong`, `isAcknowledged`',
    run: '[Deploy it](../data-store/07-consistency.md#deploy-it): add a fourth node, and run Compose by hand',
    summary: 'So far, clients ask. Now the server wants to speak first',
  },
  exercises: [
    { id: 'weak-reads', file: 'store/replicated/reads', symbol: 'session' },
    { id: 'strong-read', file: 'store/replicated/reads', symbol: 'strong' },
    { id: 'acknowledge', file: 'store/replicated/acknowledge', symbol: 'isAcknowledged' },
  ],
  extension: { id: 'if-version', title: 'conditional writes' },
  project: REPLICATED_STORE,
  survived: ['one-copy', 'session-follows-its-client', 'bad-day'],
  useIt: {
    text: 'Write a key, and read it at two levels. An eventual read stays on the node that you ask, but a strong read needs the leader and a majority.',
    commands: [
      'dsc call node1 PUT /track?ack=all value:=7',
      'dsc call node2 GET /track?consistency=eventual',
      'dsc call node3 GET /track?consistency=strong',
    ],
  },
  breakIt: {
    text: 'No node dies, but every message between them takes 1.5 seconds longer.',
    commands: ['dsc chaos delay 1500ms --predict'],
  },
  deployIt: {
    edit: 'add a fourth node',
    nodes: ['node1', 'node2', 'node3', 'node4'],
    observe: 'a write replicated, reads at two levels, an election, and the store working with a node down',
  },
};
