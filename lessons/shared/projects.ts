import type { Project } from '../../src/verify/authoring.ts';

export const WORK_QUEUE: Project = {
  title: 'A work queue',
  sessions: [2],
  task: "the broker, with its leases, retries, and recovery, and the worker's loop",
  milestone: {
    stages: 10,
    goal: 'your broker hands out tasks',
    command: 'dsc call broker POST /lease worker=me waitMs:=30000',
  },
  files: ['workqueue/queue', 'workqueue/work-loop'],
  onlyFor: { 'workqueue/work-loop': { service: 'worker1' } },
  emptyUntil: { stop: 'stops-politely' },
  survived: ['worker-dies', 'power-failure', 'bad-day'],
};

export const REPLICATED_STORE: Project = {
  title: 'A replicated store',
  sessions: [4, 5],
  task: 'the election, replication, and the consistency levels',
  milestone: { stages: 7, goal: 'your nodes elect a leader', command: 'dsc chaos kill-leader' },
  files: ['store/replicated/protocol'],
  emptyUntil: { start: 'wins-an-election', stop: 'stops-politely' },
  survived: ['session-4-leader-dies', 'session-4-power-failure', 'random-runs'],
};

export const CHAT: Project = {
  title: 'A chat',
  sessions: [6, 7],
  task: 'rooms, presence, ordering, catch-up, and the link between servers',
  milestone: { stages: 8, goal: 'people can talk in a room', command: 'dsc chat --user ann --room garden' },
  files: ['chat/chat'],
  emptyUntil: {
    listRooms: 'lists-its-rooms',
    onClose: 'presence-on-and-off',
    health: 'many-come-and-go',
    onConnect: 'many-come-and-go',
    start: 'silent-client',
  },
  survived: ['session-6-slow-reader', 'server-dies', 'power-failure'],
};

export const RAFT: Project = {
  title: 'Raft',
  sessions: [8, 9, 10],
  task: 'elections, log replication, reads, and the state machine',
  milestone: { stages: 21, goal: 'your nodes replace a dead leader', command: 'dsc chaos kill-leader' },
  files: ['consensus/core', 'consensus/state-machine'],
  onlyFor: { 'consensus/state-machine': { session: 10 } },
  emptyUntil: { apply: 'applies-a-put' },
  survived: ['session-9-leader-dies', 'session-9-power-failure', 'random-runs'],
};
