import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { renderEnding, renderTimeline } from '../../../../../src/cli/output/timeline.ts';
import type { ProxyMessage } from '../../../../../src/stack/proxy/protocol.ts';
import { briefFields } from '../../../../../src/systems/bodies.ts';
import {
  type MessageEvent,
  messageEvent,
  type NodeEvent,
  type NoteEvent,
  traceEvent,
} from '../../../../../src/systems/events.ts';
import { MessageReader } from '../../../../../src/systems/message-reader.ts';
import type { Subject } from '../../../../../src/verify/check.ts';
import { describeDifference } from '../../../../../src/verify/context/difference.ts';
import { lookAt, requestOf, responseOf } from '../../../../../src/verify/report/steps.ts';
import { relevanceTo } from '../../../../../src/verify/report/subject.ts';
import {
  buildTimeline,
  type Timeline,
  type TimelineSources,
} from '../../../../../src/verify/report/timeline.ts';

const raft = new MessageReader('consensus', 9);

function timelineOf(events: NodeEvent[], about?: Subject, more: Partial<TimelineSources> = {}): Timeline {
  return buildTimeline({ began: 0, nodes: ['node1', 'node2', 'node3'], events, about, ...more });
}

/** A request of the check, which gets its response 1 ms later. */
function call(at: number, method: string, path: string, more: Partial<ProxyMessage> = {}): MessageEvent {
  const times = { sentAt: at, deliveredAt: at, respondedAt: at + 1, returnedAt: at + 1, delayMs: 0 };
  const request = { seq: at, from: 'client', to: 'node1', method, path, body: '' };
  return messageEvent(
    { ...request, ...times, status: 200, response: '', outcome: 'responded', faults: [], ...more },
    raft,
  );
}

function between(at: number, from: string, to: string, body: unknown, response: unknown = {}): MessageEvent {
  return call(at, 'POST', '/raft', {
    from,
    to,
    body: JSON.stringify(body),
    response: JSON.stringify(response),
  });
}

function fault(at: number, text: string, more: Partial<NoteEvent> = { node: 'node1' }): NoteEvent {
  return { type: 'note', at, kind: 'fault', text, ...more };
}

const trace = (ts: number, event: string, more = {}) => traceEvent('node1', { ts, event, more });
const times = <T>(length: number, make: (n: number) => T) => Array.from({ length }, (_, n) => make(n));
const labels = ({ rows }: Timeline) => rows.map(({ label }) => label);
const requests = ({ rows }: Timeline) =>
  rows.filter(({ kind }) => kind === 'message').map(({ label }) => label);
const decisive = ({ rows }: Timeline) => rows.find((row) => row.decisive)!;

test('the request that a failure is about is in the timeline, however long ago it was', () => {
  const first = call(1, 'POST', '/task/task-7f31/complete');
  const others = times(100, (n) => call(10 + n, 'POST', `/task/other${n}`));
  const { rows, earlier } = timelineOf([first, ...others], { values: ['task-7f31'] });
  expect(rows[0]).toMatchObject({ at: 1, label: 'POST /task/task-7f31/complete' });
  expect(rows.at(-1)!.at).toBe(110);
  expect(earlier).toBe(0);
  expect(rows[2]!.skipped).toBe(202 - rows.length);
});

test('the timeline of two leaders ends when the second one takes over, and shows both in any room', () => {
  const state = { role: 'leader', term: 2 };
  const leads = (ts: number, node: string) => traceEvent(node, { ts, event: 'state', more: state });
  const votes = times(80, (n) => between(10 + 2 * n, 'node3', 'node2', { type: 'RequestVote', term: 2 }));
  const about = { nodes: ['node1', 'node3'], fields: { term: 2 } };
  const shownBy = about.nodes.map((node) => ({ node, state, otherwise: undefined }));
  const timeline = timelineOf([leads(5, 'node1'), leads(100, 'node3'), ...votes], about, { shownBy });
  expect(decisive(timeline)).toMatchObject({ at: 100, from: 'node3', kind: 'note' });
  for (const room of [3, 6, 20]) {
    const lines = renderEnding(timeline, new Chalk({ level: 0 }), 80, room);
    expect(lines.length).toBeLessThanOrEqual(room);
    expect(lines.join('\n')).toMatch(/^ +5 .*role=leader/m);
    expect(lines.at(-1)).toMatch(/^ +100 .*role=leader/);
  }
});

test('faults are shown whichever nodes they hit, and gaps are marked, in any room', () => {
  const others = times(60, (n) => call(10 + 2 * n, 'PUT', '/other'));
  const timeline = timelineOf(
    [fault(1, 'partition', {}), fault(2, 'killed', { node: 'node3' }), ...others],
    undefined,
    { shownBy: [others.at(-1)] },
  );
  const paint = new Chalk({ level: 0 });
  expect(renderTimeline(timeline, paint, 80, 6).join('\n')).toMatch(
    /⋮ after a gap\n.*partition\n.*killed\n +\d+ ⋮/,
  );
});

test('a diagram has only the faults that the check names', () => {
  const [named, other] = [fault(1, 'node1 paused'), fault(2, 'node1 killed')];
  const read = call(5, 'GET', '/tasks');
  const timeline = timelineOf([named, other, read], undefined, { shownBy: [named, read] });
  const diagram = renderEnding(timeline, new Chalk({ level: 0 }), 80, Infinity).join('\n');
  expect(diagram).toMatch(/paused\n +5 ⋮/);
  expect(diagram).not.toContain('killed');
});

test('the key that a failure is about gets the room before newer events do', () => {
  const own = times(30, (n) => between(2 * n, 'node1', 'node2', { key: 'x-1' }));
  const others = times(30, (n) => between(100 + 2 * n, 'node1', 'node2', { key: 'x-2' }));
  expect(labels(timelineOf([...own, ...others], { values: ['x-1'] })).join()).not.toContain('x-2');
});

test('of many clients, those in the steps get a lane, and the last to see the message in question', () => {
  const frame = { from: 'node1', body: '{"sequenceNumber":3}', respondedAt: null, returnedAt: null };
  const frames = times(40, (n) => call(n, 'frame', '', { ...frame, to: `user${n}` }));
  const { participants } = timelineOf(
    frames,
    { fields: { sequenceNumber: 3 } },
    { shownBy: [frames[0], frames[39]] },
  );
  expect(participants).toEqual(['user0', 'user38', 'user39', 'node1']);
});

test("a response that doesn't fit keeps the fields of the decisive request", () => {
  const response = JSON.stringify({
    task: { id: 'task-1', status: 'processing', retries: 0 },
    leaseId: 'task-1:1',
  });
  const complete = call(5, 'POST', '/task/task-1/complete', { body: '{"leaseId":"task-2:1"}' });
  const timeline = timelineOf([call(1, 'POST', '/lease', { response }), complete], undefined, {
    shownBy: [complete],
  });
  expect(renderTimeline(timeline, new Chalk({ level: 0 }), 76, 6).join()).toMatch(
    /leaseId=task-1:1.*leaseId=task-2:1/,
  );
});

test('the lanes stay straight if hours have passed', () => {
  const timeline = timelineOf([call(1, 'PUT', '/a'), call(36_000_000, 'PUT', '/a')]);
  const requests = renderTimeline(timeline, new Chalk({ level: 0 }), 80).filter((line) =>
    line.includes('PUT'),
  );
  expect(requests[1]!.indexOf('PUT')).toBe(requests[0]!.indexOf('PUT'));
});

test('a diagram has all of the steps that the check names, or there is none', () => {
  const accepted = call(1, 'POST', '/task/task-7f31');
  const others = times(40, (n) => call(10 + 2 * n, 'POST', '/task/other'));
  const read = call(200, 'GET', '/tasks');
  const events = [accepted, fault(5, 'node1 killed'), ...others, read, call(300, 'GET', '/later')];
  const timeline = timelineOf(events, undefined, {
    shownBy: [accepted, responseOf(read, 'without task-7f31')],
  });
  const drawn = (room: number) => renderEnding(timeline, new Chalk({ level: 0 }), 80, room).join('\n');
  for (const room of [5, 6, 9, Infinity])
    expect(drawn(room)).toMatch(/POST \/task\/task-7f31.*GET \/tasks\n.*200 \(without task-7f31\)$/s);
  expect(drawn(4)).toBe('');
});

test.each([
  ['no step', []],
  ["a step that isn't there", [{ seq: 1 }, { seq: 77 }]],
])('if a check names %s, nothing is singled out', (_, shownBy) => {
  const events = [call(1, 'POST', '/task/task-7f31'), trace(3, 'state', { role: 'leader' })];
  const timeline = timelineOf(events, { nodes: ['node1'], values: ['task-7f31'] }, { shownBy });
  expect(timeline.rows.filter((row) => row.decisive || row.isProof)).toEqual([]);
  expect(renderEnding(timeline, new Chalk({ level: 0 }), 80, 20)).toEqual([]);
});

test("a step is shown even if its topic is hidden, and a look gets its client's lane", () => {
  const [first, second] = [call(1, 'GET', '/health'), call(5, 'GET', '/health')];
  const shownBy = [second, lookAt('sam', 'is still waiting')];
  const timeline = timelineOf([first, second], undefined, { hiddenTopics: ['GET /health'], shownBy });
  expect(labels(timeline)).toEqual(['GET /health', '200', 'is still waiting']);
  expect(timeline.participants).toContain('sam');
});

test('a message stands in for a state that a node has not traced', () => {
  const heartbeat = between(1, 'node2', 'node1', { type: 'AppendEntries', term: 2 });
  const shownBy = [{ node: 'node2', state: { role: 'leader' }, otherwise: requestOf(heartbeat) }];
  expect(decisive(timelineOf([heartbeat], undefined, { shownBy }))).toMatchObject({ at: 1, kind: 'message' });
});

test('a second vote is where the property broke, even if sixty messages of that term follow', () => {
  const vote = (at: number, from: string) =>
    between(
      at,
      from,
      'node2',
      { type: 'RequestVote', term: 3 },
      { type: 'Vote', data: { voteGranted: true } },
    );
  const later = times(60, (n) => between(10 + n, 'node1', 'node2', { type: 'AppendEntries', term: 3 }));
  const about = { nodes: ['node2'], fields: { type: 'RequestVote', term: 3 } };
  const shownBy = [vote(1, 'node1'), vote(5, 'node3')];
  const timeline = timelineOf([...shownBy, ...later], about, { shownBy });
  expect(timeline.rows.slice(0, 4).map(({ at }) => at)).toEqual([1, 2, 5, 6]);
  expect(decisive(timeline)).toMatchObject({ from: 'node2', to: 'node3', label: 'Vote voteGranted=true' });
});

test("a value isn't mistaken for a longer one, and is found in an encoded path", () => {
  const calls = ['/2.1', '/x2.1', '/a%20b', '/2.17'].map((path, n) => call(10 * n, 'PUT', path));
  const about = (value: string) => calls.filter((each) => relevanceTo({ values: [value] })(each) > 0);
  expect(about('2.1')).toEqual([calls[0]]);
  expect(about('a b')).toEqual([calls[2]]);
});

test('by default, a failure is about the last response, its node, and the ids in its request', () => {
  const others = times(50, (n) => call(10 + 2 * n, 'PUT', '/other'));
  const timeline = timelineOf([
    call(1, 'PUT', '/x-1'),
    fault(5, 'node1 killed'),
    ...others,
    call(200, 'GET', '/x-1'),
  ]);
  expect(labels(timeline).slice(0, 3)).toEqual(['PUT /x-1', '200', 'node1 killed']);
  expect(timeline.rows.at(-1)).toMatchObject({ at: 201, isKept: true });
});

test('if a check looked at a node many times, only the last looks are shown', () => {
  const looks = times(9, (n) => call(n, 'GET', `/log?from=${n}`));
  const timeline = timelineOf([...looks, call(20, 'POST', '/command')]);
  expect(requests(timeline)).toEqual(['GET /log?from=7', 'GET /log?from=8', 'POST /command']);
});

test("the check's message is where the property broke, although the proxy has one with the same number", () => {
  const wrong = call(2, 'PUT', '/x-1');
  const timeline = timelineOf([between(2, 'node1', 'node2', {}), wrong], undefined, {
    shownBy: [{ seq: 2 }],
  });
  expect(decisive(timeline)).toMatchObject({ at: 3, kind: 'response', to: 'client' });
});

test('an earlier look is shown if it asked for something that the failure is about', () => {
  const looks = [3, 4, 5, 6].map((at) => call(at, 'GET', `/x-${at}`));
  expect(requests(timelineOf(looks, { values: ['x-3'] }))).toEqual(['GET /x-3', 'GET /x-5', 'GET /x-6']);
});

test('a request that gets no response ends in a row that says why', () => {
  const silence = {
    status: null,
    response: null,
    respondedAt: null,
    returnedAt: 301,
    outcome: 'abandoned',
  } as const;
  const { rows } = timelineOf([call(1, 'PUT', '/x', silence)]);
  expect(rows[1]).toMatchObject({ at: 301, kind: 'lost', label: 'no response within 300 ms' });
});

test("a request that's still on its way isn't lost, even if its caller has given up", () => {
  const nowhere = { deliveredAt: null, respondedAt: null, returnedAt: null, status: null };
  const sent = between(1, 'node1', 'node2', { type: 'RequestVote' });
  const { rows } = timelineOf([{ ...sent, ...nowhere, outcome: 'abandoned' }]);
  expect(rows).toMatchObject([{ kind: 'message', label: 'RequestVote (still on its way)' }]);
});

test("an event keeps the whole message, but shortens what's too long", () => {
  const { label, body } = call(1, 'POST', '/task', { body: JSON.stringify({ payload: 'x'.repeat(10_000) }) });
  expect(label).toMatch(/^POST \/task payload=x+\.\.\.$/);
  expect(body).toHaveLength(4_096);
});

test('a label says which task a response is about, and shows an empty text', () => {
  const task = { id: 'task-7f31', payload: '', status: 'processing', retries: 0 };
  expect(briefFields({ task })).toBe('task={id=task-7f31 payload="" ...}');
});

test.each([
  '{"a":'.repeat(50_000) + 1 + '}'.repeat(50_000),
  `{"a":${'['.repeat(50_000)}${']'.repeat(50_000)}}`,
])('a label stays short, however deeply a body is nested (%#)', (body) => {
  const timeline = timelineOf([call(1, 'PUT', '/x-1', { body })]);
  expect(labels(timeline)[0]!.length).toBeLessThan(40);
});

test('the timeline ends when the property broke, and has the faults of the accused node, but few heartbeats', () => {
  const heartbeat = { type: 'AppendEntries', term: 1, data: { entries: [] } };
  const beats = times(60, (n) => between(20 + n, 'node2', 'node1', heartbeat));
  const events = [
    call(5, 'POST', '/command'),
    ...beats,
    fault(10, 'killed at 10'),
    fault(90, 'killed at 90'),
  ];
  const shown = labels(timelineOf(events, { nodes: ['node1'] }, { shownBy: [beats.at(-1)] }));
  expect(shown).toEqual(expect.arrayContaining(['POST /command', 'killed at 10']));
  expect(shown).not.toContain('killed at 90');
});

test('what happens at the same instant keeps its order', () => {
  expect(labels(timelineOf([fault(5, 'paused'), fault(5, 'resumed')]))).toEqual(['paused', 'resumed']);
});

test('within an instant, a node does its last thing, is killed, and restarts', () => {
  const killed = fault(5, 'killed', { fault: { id: 'a', kind: 'kill' } });
  const events = [killed, fault(5, 'restarted', { isRestart: true }), trace(5, 'apply', { index: 9 })];
  expect(labels(timelineOf(events))).toEqual(['apply index=9', 'killed', 'restarted']);
});

/** A write is lost early in a random run, which then goes on for a long time. */
const lostEarly = timelineOf(
  [
    fault(10, 'node1 isolated'),
    trace(15, 'timeout'),
    call(20, 'PUT', '/w-1a'),
    trace(30, 'apply', { index: 9 }),
    fault(40, 'all links healed', {}),
    call(41, 'GET', '/log'),
    ...times(40, (n) => call(100 + n, 'PUT', '/other')),
  ],
  { values: ['w-1a'], fields: { index: 9 } },
  { shownBy: [{ seq: 20 }, { seq: 41 }] },
);

test("a random run's timeline has its faults and the entry in question, but not what happened afterward", () => {
  expect(labels(lostEarly)).toEqual([
    ...['node1 isolated', 'timeout', 'PUT /w-1a', '200', 'apply index=9', 'all links healed'],
    ...['GET /log', '200'],
  ]);
});

test.each(['{"index":9,"term":1}]}}', '{"term": 1, "index": 9}]}}', '{"index":9,"command":"cut of'])(
  'the message that carries the entry in question is in the timeline, if it ends in %s',
  (end) => {
    const replicate = (at: number, rest: string) =>
      call(at, 'POST', '/raft', { from: 'node2', body: `{"type":"Replicate","data":{"entries":[${rest}` });
    const others = times(60, (n) => replicate(10 + n, '{"index":90,"term":1}]}}'));
    expect(timelineOf([replicate(1, end), ...others], { fields: { index: 9 } }).rows[0]!.at).toBe(1);
  },
);

test("the writes of a key are in the timeline, however often it's read afterward", () => {
  const reads = times(60, (n) => between(100 + n, 'node1', 'node2', { key: 'x1.0' }));
  const calls = [call(0, 'PUT', '/x1.0'), call(5, 'DELETE', '/x1.0'), call(200, 'GET', '/x1.0')];
  const timeline = timelineOf([...calls, ...reads], { nodes: ['node1', 'node2'], values: ['x1.0'] });
  expect(labels(timeline)).toEqual(expect.arrayContaining(['PUT /x1.0', 'DELETE /x1.0']));
  const onSmallScreen = renderTimeline(timeline, new Chalk({ level: 0 }), 80, 6);
  expect(onSmallScreen.join('\n')).toMatch(/PUT.*DELETE/s);
});

test('on a small screen, the rows that only filled the room go first, and the faults last', () => {
  const shown = (most: number) => renderTimeline(lostEarly, new Chalk({ level: 0 }), 80, most).join('\n');
  expect(shown(lostEarly.rows.length - 1)).toMatch(/isolated.*PUT/s);
  expect(shown(lostEarly.rows.length - 1)).not.toContain('timeout');
  expect(shown(3)).toMatch(/isolated.*PUT.*healed.*GET/s);
  expect(shown(3)).not.toContain('apply');
});

test('for long lists, only the difference is described', () => {
  const log = Array.from({ length: 30 }, (_, index) => ({ index: index + 1, term: 1 }));
  const wrong = log.map((entry) => (entry.index === 7 ? { ...entry, term: 2 } : entry));
  expect(describeDifference(wrong, log, 'the log')).toEqual({
    expected: 'the log: 30 items, and item 7 is {"index":7,"term":1}',
    seen: '30 items, and item 7 is {"index":7,"term":2}',
  });
  expect(describeDifference(log.slice(0, 29), log, 'the log').seen).toBe('29 items, and item 30 is missing');
  expect(describeDifference([1], [2], 'it')).toEqual({ expected: 'it: [2]', seen: '[1]' });
});

test("failures that repeat on a link are one row, and don't crowd out what came before", () => {
  const nowhere = { deliveredAt: null, respondedAt: null, returnedAt: null, status: null };
  const lost = (at: number, type: string): MessageEvent => ({
    ...between(at, 'node1', 'node2', { type }),
    ...nowhere,
    outcome: 'unreachable',
  });
  const events = [lost(1, 'RequestVote'), ...times(40, (n) => lost(2 + n, 'AppendEntries'))];
  expect(labels(timelineOf(events))).toEqual(['RequestVote', '×40 AppendEntries']);
});
