import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { happeningWords, renderFrame } from '../../../../../src/cli/top/frame.ts';
import { validKeys } from '../../../../../src/cli/top/node-keys.ts';
import { PlainLines } from '../../../../../src/cli/top/plain.ts';
import { systemLines } from '../../../../../src/cli/top/system-lines.ts';
import type { ClusterEvent } from '../../../../../src/observe/model/events.ts';
import type { NodeView } from '../../../../../src/observe/model/node-view.ts';
import { unwrittenWords } from '../../../../../src/observe/model/unwritten.ts';
import { WorkspaceModel } from '../../../../../src/observe/model/workspace-model.ts';
import { clientEvent, FRAME, type MessageEvent } from '../../../../../src/systems/events.ts';
import type { SystemView } from '../../../../../src/systems/systems.ts';
import type { CheckInfo } from '../../../../../src/verify/check.ts';
import { madeUpFault } from '../../../../support/made-up-events.ts';
import { BROKEN, madeUpResult, WRONG_FUNCTION } from '../../../../support/outcomes.ts';

const NAMES = ['node1', 'node2', 'node3', 'node4', 'node5'];

function node(name: string, more: Partial<NodeView> = {}): NodeView {
  const url = 'http://127.0.0.1:9001';
  return { name, url, language: 'typescript', status: 'running', responds: true, more: [], ...more };
}

function message(seq: number, more: Partial<MessageEvent> = {}): MessageEvent {
  return {
    type: 'message',
    at: 1_000 + seq,
    seq,
    from: 'node1',
    to: 'node2',
    method: 'POST',
    path: '/raft',
    label: 'RequestVote term=7',
    sentAt: 1_000 + seq,
    deliveredAt: 1_000 + seq,
    respondedAt: null,
    returnedAt: null,
    status: 200,
    outcome: 'responded',
    faults: [],
    body: '',
    response: '',
    delayMs: 0,
    topic: 'RequestVote',
    summary: { request: 'vote?', response: 'yes' },
    routine: false,
    ...more,
  };
}

const VIEWS: SystemView[] = [
  {
    kind: 'messages',
    nodes: [{ name: 'node1', handled: 123_456, counter: 12, last: 'add from node2' }, { name: 'node2' }],
  },
  {
    kind: 'queue',
    stats: { pending: 120, processing: 3, completed: 98_765, failed: 1 },
    tasks: NAMES.flatMap((name, at) => [
      { id: `producer-0000-1234567${at}`, status: 'pending', retries: at },
      { id: `producer-1000-7654321${at}`, status: 'processing', retries: 0, worker: name },
    ]),
  },
  {
    kind: 'ring',
    rings: 'same',
    points: [
      { hash: 2 ** 30, node: 'node1' },
      { hash: 2 ** 31, node: 'node2' },
    ],
    nodes: [
      { name: 'node1', mode: 'cp', replicas: 3, share: 0.75, keys: 12, held: undefined },
      {
        name: 'node2',
        mode: 'ap',
        replicas: 3,
        share: 0.25,
        keys: 1,
        held: [{ key: 'a', value: 7, version: 1 }],
      },
      { name: 'node3', held: undefined },
    ],
  },
  {
    kind: 'replicas',
    nodes: [
      {
        name: 'node1',
        role: 'leader',
        lastLogIndex: 4242,
        commitIndex: 4242,
        held: undefined,
        silentMs: 0,
      },
      {
        name: 'node2',
        role: 'follower',
        lastLogIndex: 4000,
        commitIndex: 3999,
        held: undefined,
        silentMs: 5200,
      },
      { name: 'node3', held: undefined },
    ],
  },
  {
    kind: 'chat',
    unknown: ['chat2'],
    leftOut: 0,
    rooms: [
      {
        roomId: 'a-room-with-a-rather-long-name-that-goes-on-and-on',
        server: 'chat1',
        sequencer: 'chat1',
        sequenceNumber: 128,
        present: NAMES.map((userId) => ({ userId, status: 'offline' })),
      },
    ],
  },
  {
    kind: 'raft',
    nodes: NAMES.map((name) => ({
      name,
      state: 'candidate',
      currentTerm: 104,
      votedFor: 'node2',
      commitIndex: 1_238,
      lastLogIndex: 1_240,
      entries: Array.from({ length: 20 }, (_, at) => ({
        position: 1_221 + at,
        index: 1_221 + at,
        term: 104,
      })),
    })),
  },
];

for (const view of VIEWS) {
  for (const width of [40, 80]) {
    test(`the view of ${view.kind} fits into ${width} columns and names its nodes`, () => {
      const lines = systemLines(view, [], width);
      expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(width);
      if ('nodes' in view) for (const { name } of view.nodes) expect(lines.join('\n')).toContain(name);
    });
  }
}

test('the views show what matters: which copy is behind, how much each node owns, and what is committed', () => {
  const text = (kind: SystemView['kind']) =>
    systemLines(VIEWS.find((view) => view.kind === kind)!, [], 80).join('\n');
  expect(text('replicas')).toMatch(/node2 +3999\/4000 +243 behind +5\.2 s ago/);
  expect(text('replicas')).toMatch(/node1 .*at index 4242/);
  expect(text('ring')).toMatch(/node1 +cp +3 +75% +12\nnode2 +ap +3 +25% +1 +a=7\nnode3( +\?){4}$/);
  expect(text('queue')).toMatch(/processing +3 .* at node2/);
  expect(text('chat')).toMatch(/chat2 are unknown.*a-room.* chat1 +128/s);
  expect(text('raft')).toMatch(/Entry 1239 +Entry 1240\nnode1 .* no-op \(104\)\n/);
});

/** A Raft cluster in trouble: a dead node, one that's cut off, and a failed check. */
function busyModel(): WorkspaceModel {
  const model = new WorkspaceModel();
  const events: ClusterEvent[] = [
    {
      type: 'cluster',
      at: 1,
      cluster: {
        session: 10,
        title: 'A store you can trust, with a title that is much longer than any terminal is wide by far',
        system: 'consensus',
        runtime: 'process',
        project: 'p',
        services: NAMES,
        languages: ['typescript'],
        proxied: true,
      },
    },
    {
      type: 'nodes',
      at: 2,
      nodes: NAMES.map((name, at) =>
        at === 3
          ? node(name, { status: 'exited', exitCode: null, responds: false })
          : node(name, {
              role: at === 0 ? 'leader' : 'follower',
              term: 7,
              leader: 'node1',
              more: ['commitIndex 12', 'lastLogIndex 14', 'something that is long 12345678901234567890'],
            }),
      ),
    },
    {
      type: 'faults',
      at: 3,
      faults: [
        madeUpFault({ kind: 'kill', node: 'node4' }, 3),
        madeUpFault({ kind: 'isolate', node: 'node5' }, 3),
      ],
    },
    { type: 'system', at: 4, view: VIEWS.at(-1)! },
    {
      type: 'verify',
      at: 5,
      run: 'r',
      event: {
        type: 'started',
        session: 10,
        runtime: 'process',
        seed: 1,
        checks: NAMES.map((id) => ({
          id,
          property: `The property of ${id}, which is told in very many words, more than fit`,
        })),
      },
    },
    { type: 'verify', at: 6, run: 'r', event: { type: 'check-started', id: 'node1', property: '' } },
  ];
  for (const event of events) model.handle(event);
  for (let seq = 1; seq <= 5_000; seq++) {
    model.handle(message(seq, seq % 2 ? { outcome: 'request-lost', faults: ['cut'], status: null } : {}));
  }
  return model;
}

for (const [width, height] of [
  [80, 24],
  [60, 16],
  [120, 50],
] as const) {
  test(`a frame fits into ${width} by ${height}, and says the same without color`, () => {
    const model = busyModel();
    const keys = validKeys(model, 'node4');
    const frame = (level: 0 | 1) =>
      renderFrame(model, {
        width,
        height,
        paint: new Chalk({ level }),
        selected: 'node4',
        keys,
        notice: 'Done.',
      });
    const lines = frame(0);
    expect(lines.length).toBeLessThanOrEqual(height);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(width);
    expect(frame(1).map(stripVTControlCharacters)).toEqual(lines);
    expect(frame(1).join('')).not.toBe(lines.join(''));
    const text = lines.join('\n');
    for (const words of [
      '▸4 ✕ node4  dead',
      'node1  running  leader',
      'term 7',
      'node5 isolated',
      'r restart node4',
      'Done.',
    ])
      expect(text).toContain(words);
  });
}

test('after a fault, a low frame shows the events in place of the table', () => {
  const lines = renderFrame(busyModel(), { width: 90, height: 19, paint: new Chalk({ level: 0 }), keys: [] });
  expect(lines.join('\n')).toContain('Last events');
  expect(lines).not.toContain('System');
});

test('a tall frame shows the checks and the last messages, including lost ones', () => {
  const model = busyModel();
  const text = renderFrame(model, { width: 80, height: 50, paint: new Chalk({ level: 0 }), keys: [] }).join(
    '\n',
  );
  expect(text).toContain('Checks 0 of 5 passed on live nodes · dsc verify is running');
  expect(text).toContain('… The property of node1');
  expect(text).toMatch(/node1 -> node2 {2}cut {2}RequestVote term=7/);
});

test("after a function has failed, a frame names it, and doesn't count the other checks as failed", () => {
  const model = busyModel();
  const check = (id: string) => ({ id, property: `${id} is right`, hints: ['', ''] }) as unknown as CheckInfo;
  const notReached = { kind: 'not-judged', reason: 'not-reached', why: '' } as const;
  const outcomes = { majorityIndex: WRONG_FUNCTION, commits: notReached, elects: BROKEN };
  const result = madeUpResult(Object.keys(outcomes).map(check), outcomes, { session: 10 });
  result.results[2]!.impactOf = 'majorityIndex';
  model.handle({ type: 'verify', at: 7, run: 'r', event: { type: 'finished', result } });
  const text = renderFrame(model, { width: 80, height: 50, paint: new Chalk({ level: 0 }), keys: [] }).join(
    '\n',
  );
  expect(text).toMatch(/Checks failed · 2 not run this time\n. majorityIndex is right/);
  expect(text).not.toContain('elects');
});

test('a chat message that has reached a server has arrived, but might not be delivered', () => {
  const words = happeningWords(message(1, { method: FRAME, outcome: 'delivered', status: null }));
  expect(words).toContain('arrived');
});

test('the list of happenings is bounded, and a message is in it once, even if it was still waiting', () => {
  const model = busyModel();
  expect(model.happenings.length).toBeLessThanOrEqual(400);
  model.handle({ type: 'cluster', at: 1, cluster: model.cluster! });
  model.handle(message(1, { outcome: 'waiting', status: null }));
  model.handle(message(1));
  model.handle(message(2, { routine: true }));
  expect(model.happenings.map(happeningWords)).toEqual(['node1 -> node2  200 · yes  RequestVote term=7']);
  expect(model.routine).toBe(1);
});

test('only keys that make sense are offered', () => {
  const model = busyModel();
  const offered = (name: string) => validKeys(model, name).map(({ key }) => key);
  expect(offered('node1')).toEqual(['q', 'k', 'p', 'i', 'h', '↑↓']);
  expect(offered('node4')).toEqual(['q', 'r', 'h', '↑↓']);
  expect(offered('node5')).toEqual(['q', 'k', 'p', 'h', '↑↓']);
  model.handle({ type: 'nodes', at: 9, nodes: [node('node1', { status: 'paused' })] });
  model.handle({ type: 'faults', at: 9, faults: [madeUpFault({ kind: 'kill', node: 'node2' }, 1)] });
  expect(offered('node1')).toEqual(['q', 'u', 'k']);
});

test('as lines of text, only changes are printed', () => {
  const lines = new PlainLines();
  const emit = (event: ClusterEvent) => lines.handle(event).map((line) => line.replace(/^\S+ /, ''));
  const nodes = (status: NodeView['status']): ClusterEvent => ({
    type: 'nodes',
    at: 1,
    nodes: [
      node('node1', { role: 'leader', term: 2 }),
      node('node2', { status, responds: status === 'running' }),
    ],
  });
  expect(emit(nodes('running'))).toEqual(['node1: running, leader, term 2', 'node2: running']);
  expect(emit(nodes('running'))).toEqual([]);
  expect(emit(nodes('exited'))).toEqual(['node2: dead']);
  expect(emit({ type: 'faults', at: 1, faults: [madeUpFault({ kind: 'kill', node: 'node2' }, 1)] })).toEqual([
    '⚡ node2 killed',
  ]);
  expect(emit({ type: 'faults', at: 1, faults: [] })).toEqual(['over: node2 killed']);
  expect(emit(message(1, { outcome: 'waiting' }))).toEqual([]);
  expect(emit(message(1, { routine: true }))).toEqual([]);
  expect(emit(message(1))).toEqual(['node1 -> node2  200 · yes  RequestVote term=7']);
  expect(emit({ type: 'cluster', at: 1, cluster: null })).toEqual(['No nodes are running here.']);
});

test("a client's request from a trace doesn't look as if it had succeeded", () => {
  const request = clientEvent('node2', { ts: 1, event: 'recv', msg: { type: 'PUT /x' }, more: {} }, -1);
  expect(happeningWords(request)).toBe('client -> node2       PUT /x');
});

const NODE_STUB = [
  'Error: not implemented: step-down',
  '    at Election.observeTerm (file:///course/election.ts:65:40)',
  '    at Election.onHeartbeat (file:///course/election.ts:80:10)',
];

const PYTHON_STUB = [
  '  File "/course/election.py", line 80, in on_request_vote',
  '    granted = should_grant_vote(request)',
  '  File "/course/vote.py", line 42, in should_grant_vote',
  '    raise NotImplementedError("not implemented: grant-vote")',
  'NotImplementedError: not implemented: grant-vote',
];

/** A cluster whose nodes print their lines at each of these times, taking turns line by line. */
function printing(outputs: Record<string, string[]>, times: number[]): WorkspaceModel {
  const model = new WorkspaceModel();
  const lines = Object.entries(outputs)
    .flatMap(([node, texts]) => texts.map((text, index) => ({ node, text, index })))
    .sort((one, other) => one.index - other.index);
  for (const at of times) for (const { node, text } of lines) model.handle({ type: 'log', at, node, text });
  return model;
}

test("code that isn't written is named only while the nodes keep printing its error", () => {
  const outputs = { node1: NODE_STUB };
  expect(unwrittenWords(printing(outputs, [0, 2_000]), 3_000)).toMatch(/isn't finished yet: observeTerm$/);
  expect(unwrittenWords(printing(outputs, [0, 2_000]), 60_000)).toBe('');
  expect(unwrittenWords(printing(outputs, [0, 1]), 3_000)).toBe('');
});

test("such code has the name that it has in each node's language, and never its exercise's id", () => {
  const words = (outputs: Record<string, string[]>) => unwrittenWords(printing(outputs, [0, 2_000]), 3_000);
  expect(words({ node1: NODE_STUB, node2: PYTHON_STUB })).toMatch(/yet: observeTerm, should_grant_vote$/);
  expect(words({ node1: NODE_STUB.slice(0, 1) })).toBe("The nodes call code that isn't finished yet.");
});

const GAVE_UP = 'node1 -> node2  caller gave up  RequestVote term=7';

test('failures that repeat on a link are one row, until a message gets through or the link is quiet', () => {
  const model = new WorkspaceModel();
  const rows = () => model.happenings.map(happeningWords);
  const timeout = { type: 'log', node: 'node1', text: 'timeout', trace: 'timeout' } as const;
  for (let seq = 1; seq <= 30; seq++) {
    model.handle(message(seq, { outcome: 'waiting' }));
    model.handle(message(seq, { outcome: 'abandoned' }));
    model.handle({ ...timeout, at: 1_000 + seq, fields: { to: 'node2' } });
  }
  model.handle(message(31, { outcome: 'waiting' }));
  expect(rows()).toEqual([`×30 ${GAVE_UP}`, '×30 node1 | timeout']);
  model.handle(message(31));
  model.handle(message(32, { outcome: 'abandoned' }));
  model.handle(message(33, { outcome: 'abandoned', to: 'node3' }));
  model.handle(message(34, { outcome: 'abandoned', at: 60_000 }));
  expect(rows().slice(3)).toEqual([GAVE_UP, GAVE_UP.replace('node2', 'node3'), GAVE_UP]);
});

test('a request whose caller has given up is on its way until it arrives or is dropped', () => {
  const model = new WorkspaceModel();
  const lines = new PlainLines();
  const report = (seq: number, more: Partial<MessageEvent>) => {
    const event = message(seq, { outcome: 'abandoned', status: null, delayMs: 900, ...more });
    model.handle(event);
    return lines.handle(event).length;
  };
  const fates = () => model.happenings.map((happening) => happeningWords(happening).split('  ')[1]);
  expect([report(1, { deliveredAt: null }), report(2, { deliveredAt: null })]).toEqual([0, 0]);
  expect(fates()).toEqual(['on its way, caller gave up', 'on its way, caller gave up']);
  expect(report(1, { deliveredAt: 1_901 })).toBe(1);
  expect(report(2, { deliveredAt: null, outcome: 'unreachable' })).toBe(1);
  expect(fates()).toEqual(['arrived after 900 ms, caller gave up', 'nobody there']);
});

test("a row with a count leaves out what isn't true of all its messages", () => {
  const model = new WorkspaceModel();
  for (const [seq, term] of [2, 3, 3].entries())
    model.handle(
      message(seq + 1, { outcome: 'abandoned', label: `RequestVote term=${term} lastLogIndex=0` }),
    );
  expect(model.happenings.map(happeningWords).join()).toMatch(/^×3 .* RequestVote term=… lastLogIndex=0$/);
});

test('as lines of text, a repeated failure is printed once, and its count now and then', () => {
  const lines = new PlainLines();
  const failures = Array.from({ length: 15 }, (_, n) => message(n, { outcome: 'abandoned', at: n * 1_000 }));
  const printed = [...failures.flatMap((failure) => lines.handle(failure)), ...lines.counts()];
  expect(printed.map((line) => line.replace(/^\S+ /, ''))).toEqual([
    GAVE_UP,
    `×11 ${GAVE_UP}`,
    `×15 ${GAVE_UP}`,
  ]);
});
