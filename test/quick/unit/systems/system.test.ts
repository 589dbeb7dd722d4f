import { expect, test } from 'vitest';
import type { NodeView } from '../../../../src/observe/model/node-view.ts';
import type { ProxyMessage } from '../../../../src/stack/proxy/protocol.ts';
import { MessageRecord } from '../../../../src/stack/proxy/record.ts';
import { splitOffTrace } from '../../../../src/stack/split-trace.ts';
import { ChatProbe } from '../../../../src/systems/chat/rooms.ts';
import { RaftProbe } from '../../../../src/systems/consensus/status.ts';
import { messageEvent } from '../../../../src/systems/events.ts';
import { MessageReader } from '../../../../src/systems/message-reader.ts';
import { MessagesProbe } from '../../../../src/systems/messaging/messaging.ts';
import type { Asker } from '../../../../src/systems/probe.ts';
import { ReplicasProbe, replicasTable } from '../../../../src/systems/store/replicas.ts';
import { RingProbe } from '../../../../src/systems/store/ring.ts';
import { parseTrace, traceWords } from '../../../../src/systems/trace-line.ts';
import { QueueProbe } from '../../../../src/systems/workqueue/tasks.ts';

const raft = new MessageReader('consensus', 8);

const proxyMessage: ProxyMessage = {
  seq: 1,
  from: 'node1',
  to: 'node2',
  method: 'POST',
  path: '/raft',
  sentAt: 5,
  body: '{"type":"RequestVote","term":2,"from":"node1","to":"node2"}',
  deliveredAt: 6,
  respondedAt: 7,
  returnedAt: 8,
  status: 200,
  response: '{}',
  outcome: 'responded',
  delayMs: 0,
  faults: [],
};

test('a message is described like in a timeline, even if its body is truncated', () => {
  expect(messageEvent(proxyMessage, raft)).toMatchObject({
    label: 'RequestVote term=2',
    routine: false,
    at: 5,
  });
  const cut = { ...proxyMessage, body: '{"type":"AppendEntries","term":3,"data":{"entries":[{"ind' };
  expect(messageEvent(cut, raft).label).toBe('AppendEntries term=3');
  expect(messageEvent({ ...proxyMessage, body: 'no JSON' }, raft).label).toBe('POST /raft no JSON');
});

test("a message is routine if timelines leave it out, or if it's a heartbeat, in either language", () => {
  expect(messageEvent({ ...proxyMessage, method: 'GET', path: '/status', body: '' }, raft).routine).toBe(
    true,
  );
  for (const body of ['{"type":"AppendEntries","data":{"entries":[]}}', '{"type": "Heartbeat", "term": 1}']) {
    expect(messageEvent({ ...proxyMessage, body }, raft).routine).toBe(true);
  }
});

test('an observer gets the newest messages, truncated, and the earlier ones that it asks for', () => {
  const record = new MessageRecord();
  for (let at = 0; at < 10; at++) record.enter(proxyMessage, Buffer.from('x'.repeat(100)), at);
  const seen = record.preview(1, { most: 3, text: 5, also: [2, 9, 99] });
  expect(seen.map(({ seq }) => seq)).toEqual([2, 8, 9, 10]);
  expect(seen[0]).toMatchObject({ body: 'xxxxx', response: null });
  expect(record.after(9)[0]!.body).toHaveLength(100);
});

test('a trace line is described in words, and other lines are ignored', () => {
  const trace = parseTrace('{"ts":1.5,"node":"n","event":"state","role":"leader","term":2}');
  expect(trace).toMatchObject({ ts: 1.5, event: 'state', more: { role: 'leader', term: 2 } });
  expect(traceWords(trace!)).toBe('state role="leader" term=2');
  for (const text of ['{"ts":', '{"ts":null,"event":"x"}', 'hello']) expect(parseTrace(text)).toBeUndefined();
});

/** Nodes that respond to these requests and no others. */
function clusterWith(responses: Record<string, unknown>, names = ['node1', 'node2']) {
  const asked: string[] = [];
  const asker = {
    ask: async (node: string, path: string) => {
      asked.push(`${node} ${path}`);
      return responses[`${node} ${path}`];
    },
  } as unknown as Asker;
  const nodes = names.map((name) => ({ name, responds: true }) as NodeView);
  return { asked, nodes, asker, health: new Map<string, Record<string, unknown>>() };
}

test("the queue: a task that was shown is followed until it's done", async () => {
  const probe = new QueueProbe();
  const stats = { pending: 0, processing: 1, completed: 1_000, failed: 0 };
  const task = { id: 't', status: 'processing', retries: 1, worker: 'w', payload: 'long' };
  const first = await probe.poll(
    clusterWith({ 'broker /stats': stats, 'broker /tasks?status=processing&limit=8': [task] }, ['broker']),
  );
  expect(first.tasks).toEqual([{ id: 't', status: 'processing', retries: 1, worker: 'w' }]);
  const second = await probe.poll(
    clusterWith({ 'broker /stats': stats, 'broker /task/t': { ...task, status: 'completed' } }, ['broker']),
  );
  expect(second.tasks).toMatchObject([{ id: 't', status: 'completed' }]);
  expect(await probe.poll(clusterWith({}, ['broker']))).toMatchObject({ stats: 'unknown' });
  const few = {
    'broker /stats': { ...stats, completed: 1 },
    'broker /tasks?status=completed&limit=200': [{ ...task, id: 'few' }],
  };
  expect((await probe.poll(clusterWith(few, ['broker']))).tasks).toMatchObject([{ id: 'few' }]);
});

test('Raft: the end of a log is read every time, and a silent node has only its name', async () => {
  const probe = new RaftProbe();
  const status = {
    state: 'leader',
    currentTerm: 3,
    votedFor: null,
    commitIndex: 1,
    lastLogIndex: 30,
    lastLogTerm: 3,
  };
  const told = {
    'node1 /status': status,
    'node1 /log?from=11&limit=20': [{ index: 11, term: 2, command: null }],
  };
  const first = clusterWith(told);
  expect((await probe.poll(first)).nodes).toEqual([
    {
      name: 'node1',
      state: 'leader',
      currentTerm: 3,
      votedFor: null,
      commitIndex: 1,
      lastLogIndex: 30,
      entries: [{ position: 11, index: 11, term: 2 }],
    },
    { name: 'node2' },
  ]);
  // With a bug, a log can change while its last index and term don't.
  const again = clusterWith({ ...told, 'node1 /log?from=11&limit=20': [{ index: 11, term: 3 }] });
  expect((await probe.poll(again)).nodes[0]).toMatchObject({ entries: [{ term: 3 }] });
});

test('the views of messages, ring, replicas, and chat come from what nodes say, and survive nonsense', async () => {
  const inbox = [
    { type: 'add', from: 'node2', data: { n: 2 } },
    { type: 'add', from: 'node2', data: { n: 3 } },
  ];
  expect(
    (await new MessagesProbe().poll(clusterWith({ 'node1 /inbox': inbox, 'node2 /inbox': 'what?' }))).nodes,
  ).toEqual([{ name: 'node1', handled: 2, counter: 5, last: 'add from node2' }, { name: 'node2' }]);
  const quarter = 2 ** 30;
  const ring = {
    replicas: 3,
    points: [
      { hash: quarter, node: 'node1' },
      { hash: 2 * quarter, node: 'node2' },
    ],
  };
  expect(await new RingProbe().poll(clusterWith({ 'node1 /_ring': ring, 'node1 /_local': [1, 2] }))).toEqual({
    kind: 'ring',
    rings: 'same',
    points: ring.points,
    nodes: [{ name: 'node1', replicas: 3, share: 0.75, keys: 2, held: [] }, { name: 'node2' }],
  });
  const alone = { points: [{ hash: 7, node: 'node1' }] };
  expect((await new RingProbe().poll(clusterWith({ 'node1 /_ring': alone }))).nodes).toEqual([
    { name: 'node1', share: 1 },
    { name: 'node2' },
  ]);
  const shareIn = async (points: typeof ring.points) =>
    (await new RingProbe().poll(clusterWith({ 'node1 /_ring': { points } }))).nodes[0]!.share;
  expect(await shareIn(ring.points.toReversed())).toBeUndefined();
  expect(await shareIn([...alone.points, ...alone.points])).toBe(1);
  const replicas = clusterWith({ 'node1 /_lag': { silentMs: null } });
  replicas.health.set('node1', { lastLogIndex: 4, commitIndex: 3 });
  replicas.health.set('node2', { lastLogIndex: 9, commitIndex: 8 });
  expect((await new ReplicasProbe(true).poll(replicas)).nodes).toEqual([
    { name: 'node1', lastLogIndex: 4, commitIndex: 3, silentMs: null },
    { name: 'node2', lastLogIndex: 9, commitIndex: 8 },
  ]);
  const chat = clusterWith({
    'node1 /rooms': [{ roomId: 'r', sequenceNumber: 3, sequencer: 'node2' }],
    'node2 /rooms': [{ roomId: 'r', sequenceNumber: 5, sequencer: 'node2' }],
    'node2 /rooms/r/presence': [{ userId: 'a', status: 'online', lastSeen: 1 }],
  });
  expect((await new ChatProbe().poll(chat)).rooms).toEqual([
    { roomId: 'r', server: 'node1', sequencer: 'node2', sequenceNumber: 3 },
    {
      roomId: 'r',
      server: 'node2',
      sequencer: 'node2',
      sequenceNumber: 5,
      present: [{ userId: 'a', status: 'online' }],
    },
  ]);
});

test('a replica is called up to date only if a majority has nothing newer and another copy is equal, and its log is read once', async () => {
  const log = [
    { key: 'a', value: 4 },
    { key: 'a', value: 'not committed' },
  ];
  const cluster = clusterWith({ 'node1 /_log?from=1': log, 'node2 /_log?from=1': log }, [
    'node1',
    'node2',
    'node3',
  ]);
  const probe = new ReplicasProbe(false);
  const firstRow = async () => replicasTable(await probe.poll(cluster), []).rows[0];
  cluster.health.set('node1', { lastLogIndex: 1, commitIndex: 1 });
  expect(await firstRow()).toMatchObject(['node1', '1/1', 'may be stale', [{ text: 'a=4' }]]);
  cluster.health.set('node2', { lastLogIndex: 1, commitIndex: 0 });
  expect(await firstRow()).toContain('at index 1');
  cluster.health.set('node2', { lastLogIndex: 1, commitIndex: 1 });
  expect(await firstRow()).toContain('up to date');
  expect(cluster.asked).toHaveLength(2);
});

test("a learner's print of an object isn't taken for a trace", () => {
  const printed = JSON.stringify({ ts: 17, node: 'node2' });
  const trace = JSON.stringify({ ts: 18, node: 'node2', event: 'state' });
  expect(parseTrace(printed)).toBeUndefined();
  expect(splitOffTrace(`stored ${printed}${trace}`)).toEqual([`stored ${printed}`, trace]);
});
