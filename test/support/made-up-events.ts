import type { SystemName } from '../../src/course/lessons/lesson.ts';
import type { ClusterEvent, FaultView } from '../../src/observe/model/events.ts';
import { definitionOf, type Fault } from '../../src/stack/faults/fault.ts';
import type { SystemView } from '../../src/systems/systems.ts';
import { BROKEN, PASSED } from './outcomes.ts';

export type SystemKind = SystemView['kind'];

type Fields = Record<string, unknown>;

const event = (type: string, at: number, fields: Fields) =>
  ({ type, at, ...fields }) as unknown as ClusterEvent;

const NODES: Record<SystemKind, string[]> = {
  messages: ['node1', 'node2', 'node3'],
  queue: ['broker', 'worker1', 'worker2', 'worker3', 'producer'],
  ring: ['node1', 'node2', 'node3'],
  replicas: ['node1', 'node2', 'node3'],
  chat: ['chat1', 'chat2'],
  raft: ['node1', 'node2', 'node3', 'node4', 'node5'],
};

const SESSIONS: Record<SystemKind, [SystemName, number, string]> = {
  messages: ['messaging', 1, 'Two nodes and a wire'],
  queue: ['workqueue', 2, 'Work that is never lost'],
  ring: ['store', 3, 'Many nodes, one store'],
  replicas: ['store', 4, 'One leader, three copies'],
  chat: ['chat', 7, 'Two servers, one room'],
  raft: ['consensus', 10, 'A store that agrees'],
};

const points = Array.from({ length: 48 }, (_, at) => ({
  hash: Math.floor(((at * 0.618) % 1) * 2 ** 32),
  node: `node${(at % 3) + 1}`,
})).sort((a, b) => a.hash - b.hash);

type ViewOf<Kind extends SystemKind> = Omit<Extract<SystemView, { kind: Kind }>, 'kind'>;

const VIEWS: { [Kind in SystemKind]: ViewOf<Kind> } = {
  messages: {
    nodes: NODES.messages.map((name, at) => ({ name, handled: 4 + at, counter: at, last: 'add from node1' })),
  },
  queue: {
    stats: { pending: 12, processing: 3, completed: 140, failed: 1 },
    tasks: [
      ...Array.from({ length: 8 }, (_, at) => ({
        id: `producer-0000${at}`,
        status: 'pending',
        retries: at % 2,
      })),
      ...[1, 2, 3].map((at) => ({
        id: `producer-1000${at}`,
        status: 'processing',
        worker: `worker${at}`,
        retries: 0,
      })),
      ...Array.from({ length: 8 }, (_, at) => ({
        id: `producer-2000${at}`,
        status: 'completed',
        retries: 0,
      })),
      { id: 'poison', status: 'failed', retries: 4 },
    ],
  },
  ring: {
    rings: 'same',
    points,
    nodes: NODES.ring.map((name, at) => ({
      name,
      mode: 'cp',
      replicas: 3,
      share: [0.35, 0.25, 0.4][at]!,
      keys: 10 * at + 9,
      held: undefined,
    })),
  },
  replicas: {
    nodes: [
      { name: 'node1', role: 'leader', lastLogIndex: 42, commitIndex: 42, silentMs: 0, held: undefined },
      { name: 'node2', role: 'follower', lastLogIndex: 42, commitIndex: 41, silentMs: 60, held: undefined },
      { name: 'node3', role: 'follower', lastLogIndex: 30, commitIndex: 29, silentMs: 5200, held: undefined },
    ],
  },
  chat: {
    unknown: [],
    leftOut: 0,
    rooms: [
      {
        roomId: 'general',
        server: 'chat1',
        sequencer: 'chat1',
        sequenceNumber: 128,
        present: [
          { userId: 'alice', status: 'online' },
          { userId: 'bob', status: 'offline' },
        ],
      },
      {
        roomId: 'a room with a long name',
        server: 'chat2',
        sequencer: 'chat2',
        sequenceNumber: 7,
        present: [],
      },
    ],
  },
  raft: {
    nodes: NODES.raft.map((name, at) => ({
      name,
      ...(at === 3
        ? {}
        : {
            state: at === 1 ? 'leader' : 'follower',
            currentTerm: 4,
            votedFor: at === 4 ? null : 'node2',
            commitIndex: 16 - at,
            lastLogIndex: 18 - at,
            entries: Array.from({ length: 18 - at }, (_, index) => ({
              position: index + 1,
              index: index + 1,
              term: index < 9 ? 2 : 4,
            })),
          }),
    })),
  },
};

/** The events of a busy cluster with a dead node, a lost message, and a failed check. */
export function madeUpEvents(kind: SystemKind, now: number): ClusterEvent[] {
  const names = NODES[kind];
  const [system, session, title] = SESSIONS[kind];
  const elects = kind === 'raft' || kind === 'replicas';
  const dead = names[names.length - 2]!;
  const nodes = (status: string) =>
    names.map((name, at) => ({
      name,
      status: name === dead ? status : 'running',
      responds: true,
      role: elects ? (at === 1 ? 'leader' : 'follower') : kind === 'queue' ? name.replace(/\d/, '') : 'node',
      ...(elects && { term: 4 }),
    }));
  return [
    event('cluster', now - 9_000, {
      cluster: { session, title, system, runtime: 'process', services: names, proxied: true },
    }),
    event('nodes', now - 9_000, { nodes: nodes('running') }),
    event('nodes', now - 3_000, { nodes: nodes('exited') }),
    event('faults', now - 2_500, {
      faults: [
        madeUpFault({ kind: 'kill', node: dead }, now - 3_000),
        madeUpFault({ kind: 'isolate', node: names[0]! }, now - 2_500),
      ],
    }),
    event('system', now, { view: { kind, ...VIEWS[kind] } }),
    ...Array.from({ length: 80 }, (_, at) => madeUpMessage(names, at, now - 9_000 + at * 110)),
    ...Array.from({ length: 30 }, (_, at) =>
      event('log', now - 3_000 + at * 100, {
        node: names[at % names.length],
        text: `12:00:0${at % 10}.250 send AppendEntries ${names[0]} -> ${names[1]} term 4, ${at} entries`,
      }),
    ),
    ...madeUpVerify(now, session),
  ];
}

export function madeUpFault(fault: Fault, at: number): FaultView {
  const { nodes, words } = definitionOf(fault);
  const what = words(fault);
  return { id: what, at, kind: fault.kind, nodes: nodes(fault), what };
}

export function madeUpMessage(names: readonly string[], seq: number, sentAt: number): ClusterEvent {
  const lost = seq % 17 === 16;
  const slow = seq % 13 === 0 ? 350 : 4;
  return event('message', sentAt, {
    seq: seq + 1,
    from: names[seq % names.length],
    to: names[(seq + 1 + (seq % (names.length - 1))) % names.length],
    method: 'POST',
    path: '/raft',
    label: seq % 3 === 0 ? 'RequestVote term=4' : 'AppendEntries term=4',
    sentAt,
    deliveredAt: lost ? null : sentAt + slow,
    respondedAt: lost ? null : sentAt + slow + 2,
    returnedAt: lost ? null : sentAt + 2 * slow + 2,
    status: lost ? null : 200,
    outcome: lost ? 'request-lost' : 'responded',
    faults: lost ? ['cut'] : [],
    routine: seq % 3 !== 0,
    body: '{}',
    response: lost ? null : '{}',
    summary: { request: '', response: '' },
  });
}

const CHECKS = [
  ['says-it-is-there', 'Every node responds to /health'],
  ['leader-dies', 'When the leader dies, another one is elected'],
  ['majority-or-nobody', 'Without a majority, no node leads'],
] as const;

function madeUpVerify(now: number, session: number): ClusterEvent[] {
  const checks = CHECKS.map(([id, property]) => ({ id, property }));
  const result = (at: number) => ({
    ...checks[at],
    chapter: 'consensus/13-raft-leader-election.md#an-election',
    ms: 1_204,
    attempts: 1,
    facts: [],
    hints: ['Who may vote, and how many times?', 'Look at `votedFor`.'],
  });
  const rows = Array.from({ length: 9 }, (_, at) => ({
    at: at * 150,
    kind: ['message', 'response', 'lost', 'fault', 'note'][at % 5],
    from: at % 5 === 3 ? 'node2' : at % 2 ? 'client' : 'node1',
    ...(at % 5 < 3 && { to: at % 2 ? 'node1' : 'node3' }),
    label: at % 5 === 3 ? 'node2 killed' : 'RequestVote term=2',
    event: at % 5 < 3 ? madeUpMessage(['node1', 'node3'], at, at * 150) : { type: 'note' },
  }));
  const failure = {
    ...BROKEN,
    expected: 'a leader within two seconds',
    seen: 'no node led',
    evidence: ['node1 was follower in term 2', 'node3 was candidate in term 9'],
    timeline: { began: 0, participants: ['client', 'node1', 'node2', 'node3'], rows, earlier: 12 },
    output: [],
  };
  const verify = (at: number, told: Fields) => event('verify', at, { run: 'made-up', event: told });
  return [
    verify(now - 8_000, { type: 'started', session, runtime: 'process', seed: 1, checks }),
    verify(now - 7_900, { type: 'check-started', ...checks[0] }),
    verify(now - 7_000, { type: 'check-finished', result: { ...result(0), outcome: PASSED } }),
    verify(now - 7_000, { type: 'check-started', ...checks[1] }),
    verify(now - 2_000, { type: 'check-finished', result: { ...result(1), outcome: failure } }),
  ];
}
