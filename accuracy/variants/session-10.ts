import type { Variant } from '../alteration.ts';
import { preVoteAsAFlag, preVoteInPython, staysWithItsLeader } from './other-elections.ts';

const API = 'consensus/kv-api.ts';
const READS = 'consensus/reads.ts';

export const typescript: Variant[] = [
  {
    id: 'reads-remember-their-term',
    style: 'stores the term in each waiting read, and refuses a read from another term',
    file: 'consensus/reads.ts',
    replace: [
      ['round: node.round }', 'round: node.round, term: node.currentTerm }'],
      [
        "if (node.state !== 'leader') effects",
        "if (node.state !== 'leader' || read.term !== node.currentTerm) effects",
      ],
    ],
    elsewhere: {
      'consensus/state.ts': [['interface PendingRead {', 'interface PendingRead {\n  term: number;']],
    },
  },
  preVoteAsAFlag,
  staysWithItsLeader,
  {
    id: 'late-heartbeat',
    style: 'sends one more heartbeat after it has been replaced, with its old term and the new commit index',
    file: 'consensus/core.ts',
    replace: [
      [
        '/**\n * All of Raft:',
        'let led: { term: number; commitIndex: number } | undefined;\n\n/**\n * All of Raft:',
      ],
      [
        '  applyCommitted(node, effects);\n',
        `  applyCommitted(node, effects);
  const { commitIndex } = node;
  if (node.state === 'leader') led = { term: node.currentTerm, commitIndex };
  else if (led && commitIndex > led.commitIndex + 3) {
    const data = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: commitIndex, round: 0 };
    for (const to of node.peers) effects.send.push({ type: 'AppendEntries', term: led.term, from: node.id, to, data });
    led = undefined;
  }
`,
      ],
    ],
  },
  {
    id: 'reads-through-the-log',
    style: "writes an entry for every read, and responds when it's applied",
    file: API,
    replace: [
      [
        '      if (!(await shell.confirmRead())) {\n',
        "      const entry = { op: 'cas', key, value: null, expected: { never: 'so' } } as const;\n      if ((await shell.propose(entry)) === null) {\n",
      ],
    ],
  },
  {
    id: 'reads-wait-for-the-heartbeat',
    style: 'lets a read wait for the responses to the next heartbeat instead of sending one immediately',
    file: READS,
    replace: [
      ['  sendToAll(node, effects);\n', ''],
      ["import { sendToAll } from './leader.ts';\n", ''],
    ],
  },
  {
    id: 'reads-wait-for-readiness',
    style: 'refuses reads until its first entry is committed',
    file: READS,
    replace: [
      [
        "  if (node.state !== 'leader') {\n",
        "  if (node.state !== 'leader' || node.commitIndex < node.firstIndexOfTerm) {\n",
      ],
    ],
  },
  {
    id: 'maybe-for-reads',
    style: "returns 504 for a read that isn't confirmed",
    file: API,
    replace: [["new HttpError(503, 'no_quorum', message)", "new HttpError(504, 'timeout', message)"]],
  },
  {
    id: 'execute-with-ifs',
    style: 'checks one condition after another to execute a command',
    file: 'consensus/state-machine.ts',
    replace: [
      [
        `    switch (op) {
      case 'put':
        return this.#write(key, { value, exists: true, version });
      case 'delete':
        return this.#write(key, { value: null, exists: false, version });
`,
        `    if (op === 'put') return this.#write(key, { value, exists: true, version });
    if (op === 'delete') return this.#write(key, { value: null, exists: false, version });
    switch (op) {
`,
      ],
    ],
  },
  {
    id: 'one-round-for-many',
    style: 'collects reads that arrive during a round, and confirms them together in the next one',
    file: 'consensus/reads.ts',
    replace: [
      [
        '  node.round += 1;\n',
        '  if (node.reads.every((read) => read.round <= node.round - 1)) {\n    node.round += 1;\n    sendToAll(node, effects);\n    node.reads.push({ id, readIndex, round: node.round });\n    return;\n  }\n  node.round += 1;\n',
      ],
    ],
  },
  {
    id: 'reads-in-order',
    style: 'treats the waiting reads as a queue, and stops at the first one that is not certain yet',
    file: 'consensus/reads.ts',
    replace: [
      [
        `  const waiting = node.reads;
  node.reads = [];
  for (const read of waiting) {
`,
        `  while (node.reads.length > 0) {
    const read = node.reads[0]!;
`,
      ],
      [
        `    if (node.state !== 'leader') effects.reads.push({ id: read.id, confirmed: false });
    else if (isCertain) effects.reads.push({ id: read.id, confirmed: true });
    else node.reads.push(read);
`,
        `    if (node.state === 'leader' && !isCertain) return;
    effects.reads.push({ id: read.id, confirmed: node.state === 'leader' });
    node.reads.shift();
`,
      ],
    ],
  },
  {
    id: 'no-reads-before-its-own-entry',
    style: 'confirms no read before the leader has applied the first entry of its own term',
    file: 'consensus/reads.ts',
    replace: [
      [
        `  const waiting = node.reads;
`,
        `  if (node.state === 'leader' && node.lastApplied < node.firstIndexOfTerm) return;
  const waiting = node.reads;
`,
      ],
    ],
  },
  {
    id: 'same-number-same-command',
    style:
      'remembers the command, too, and refuses a number that was already used for a different command, as payment APIs do',
    file: 'consensus/state-machine.ts',
    replace: [
      [
        '{ requestId: number; outcome: Outcome }>',
        '{ requestId: number; command: Command; outcome: Outcome }>',
      ],
      [
        'if (last?.requestId === requestId) return last.outcome;',
        'if (last?.requestId === requestId && sameJson(last.command, command)) return last.outcome;',
      ],
      ['requestId < last.requestId', 'requestId <= last.requestId'],
      [
        'this.#sessions.set(clientId, { requestId, outcome });',
        'this.#sessions.set(clientId, { requestId, command, outcome });',
      ],
    ],
  },
  {
    id: 'confirms-right-away',
    style:
      'calls confirmReads at the end of linearizableRead, so that a cluster of one node would not have to wait',
    file: 'consensus/reads.ts',
    replace: [
      [
        `  sendToAll(node, effects);
`,
        `  sendToAll(node, effects);
  confirmReads(node, effects);
`,
      ],
    ],
  },
  {
    id: 'committed-is-applied',
    style: 'compares readIndex with commitIndex, because everything committed has been applied by then',
    file: 'consensus/reads.ts',
    replace: [['node.lastApplied >= read.readIndex', 'node.commitIndex >= read.readIndex']],
  },
  {
    id: 'answers-with-the-whole-read',
    style: 'answers a read with all of its fields, by spreading it: { ...read, confirmed: true }',
    file: 'consensus/reads.ts',
    replace: [
      [
        `    if (node.state !== 'leader') effects.reads.push({ id: read.id, confirmed: false });
    else if (isCertain) effects.reads.push({ id: read.id, confirmed: true });
`,
        `    if (node.state !== 'leader') effects.reads.push({ ...read, confirmed: false });
    else if (isCertain) effects.reads.push({ ...read, confirmed: true });
`,
      ],
    ],
  },
  {
    id: 'remembers-it-flat',
    style: 'remembers { requestId, ...outcome } for each client, and returns that for a repeated request',
    file: 'consensus/state-machine.ts',
    replace: [
      [
        'new Map<string, { requestId: number; outcome: Outcome }>()',
        'new Map<string, Outcome & { requestId: number }>()',
      ],
      [
        'if (last?.requestId === requestId) return last.outcome;',
        'if (last?.requestId === requestId) return last;',
      ],
      [
        'this.#sessions.set(clientId, { requestId, outcome });',
        'this.#sessions.set(clientId, { requestId, ...outcome });',
      ],
    ],
  },
  {
    id: 'remembers-what-is-confirmed',
    style:
      'notes in a waiting read that a majority has responded, by setting its round to 0, and then waits only for the entries',
    file: 'consensus/reads.ts',
    replace: [
      [
        `    const isCertain =
      hasMajority(answered.length + 1, node.clusterSize) && node.lastApplied >= read.readIndex;
`,
        `    // Once a majority has responded, the read needs no more responses.
    if (hasMajority(answered.length + 1, node.clusterSize)) read.round = 0;
    const isCertain = read.round === 0 && node.lastApplied >= read.readIndex;
`,
      ],
    ],
  },
];

export const python: Variant[] = [
  {
    id: 'reads-remember-their-term',
    style: 'stores the term in each waiting read, and refuses a read from another term',
    file: 'consensus/reads.py',
    replace: [
      ['PendingRead(id, ', 'PendingRead(node.current_term, id, '],
      [
        '        if node.state != "leader":',
        '        if node.state != "leader" or read.term != node.current_term:',
      ],
    ],
    elsewhere: { 'consensus/state.py': [['class PendingRead:', 'class PendingRead:\n    term: int']] },
  },
  preVoteInPython,
  {
    id: 'reads-wait-for-the-heartbeat',
    style: 'lets a read wait for the responses to the next heartbeat instead of sending one immediately',
    file: 'consensus/reads.py',
    replace: [
      ['    send_to_all(node, effects)\n', ''],
      ['from consensus.leader import send_to_all\n', ''],
    ],
  },
  {
    id: 'reads-in-a-deque',
    style: 'keeps the waiting reads in a deque',
    file: 'consensus/reads.py',
    replace: [
      [
        `    waiting = node.reads
    node.reads = []
`,
        '    waiting = [node.reads.popleft() for _ in range(len(node.reads))]\n',
      ],
    ],
    elsewhere: {
      'consensus/state.py': [
        [
          'reads: list[PendingRead] = field(default_factory=list)',
          'reads: deque[PendingRead] = field(default_factory=deque)',
        ],
        ['from dataclasses import', 'from collections import deque\nfrom dataclasses import'],
      ],
    },
  },
];
