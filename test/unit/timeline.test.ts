import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { renderTimeline } from '../../src/cli/output/timeline.ts';
import type { WireMessage } from '../../src/stack/wire/protocol.ts';
import { Protocol } from '../../src/systems/protocol.ts';
import { brief, buildTimeline, type ClientCall } from '../../src/verify/report/timeline.ts';
import { describeDifference } from '../../src/verify/trial/difference.ts';

const sources = {
  began: 1_000,
  nodes: ['node1'],
  calls: [],
  messages: [],
  events: [],
  protocol: new Protocol('messaging', 1),
  about: '',
};

function call(at: number, method: string, path: string): ClientCall {
  return { at: 1_000 + at, node: 'node1', method, path, endedAt: 1_001 + at, outcome: '200' };
}

test('the request that the verdict names is in the timeline, however long ago it was', () => {
  const first = call(1, 'POST', '/task/task-7f31/complete');
  const others = Array.from({ length: 100 }, (_, index) => call(10 + index, 'POST', `/task/other${index}`));
  const about = 'task-7f31 is completed; seen pending';
  const { rows, earlier } = buildTimeline({ ...sources, calls: [first, ...others], about });
  expect(rows[0]).toMatchObject({ at: 1, label: 'POST /task/task-7f31/complete' });
  expect(rows.at(-1)!.at).toBe(110);
  expect(rows.length + earlier).toBe(202);
});

test("an id isn't mistaken for a longer one", () => {
  const paths = ['/2.1', '/x2.1', '/2.17'];
  const calls = paths.map((path, n) => call(10 * n, 'PUT', path));
  const { rows } = buildTimeline({ ...sources, calls, about: 'the value is 2.1' });
  expect(rows.find(({ decisive }) => decisive)!.label).toBe('PUT /2.1');
});

test('if a check looked at a node many times, only the last looks are shown', () => {
  const looks = Array.from({ length: 9 }, (_, index) => call(index, 'GET', `/log?from=${index}`));
  const { rows } = buildTimeline({ ...sources, calls: [...looks, call(20, 'POST', '/command')] });
  const asked = rows.filter(({ kind }) => kind === 'message').map(({ label }) => label);
  expect(asked).toEqual(['GET /log?from=7', 'GET /log?from=8', 'POST /command']);
});

test('the promise broke at the last row that the verdict names, or else at what the accused node did last', () => {
  const calls = [call(1, 'POST', '/task/task-7f31'), call(5, 'POST', '/task/other')];
  const events = [{ at: 3, kind: 'note' as const, from: 'node1', label: 'state role=leader' }];
  const broke = (about: string) =>
    buildTimeline({ ...sources, calls, events, about }).rows.flatMap(({ decisive, at }) =>
      decisive ? [at] : [],
    );
  expect(broke('task-7f31 is done')).toEqual([1]);
  expect(broke('node1 does not lead')).toEqual([3]);
  expect(broke('something else')).toEqual([6]);
});

test('a response that the verdict quotes is where the promise broke, and a look that it names is shown', () => {
  const wrong = { ...call(2, 'PUT', '/x-1'), response: { status: 200, body: '{"ok":true}' } };
  const looks = [3, 4, 5, 6].map((at) => call(at, 'GET', `/x-${at}`));
  const about = 'PUT /x-1 gets a 503, and so does x-3; seen 200 {"ok":true}';
  const { rows } = buildTimeline({ ...sources, calls: [wrong, ...looks], about });
  expect(rows.find(({ decisive }) => decisive)).toMatchObject({ at: 3, kind: 'response' });
  const asked = rows.filter(({ kind }) => kind === 'message').map(({ label }) => label);
  expect(asked).toEqual(['PUT /x-1', 'GET /x-3', 'GET /x-5', 'GET /x-6']);
});

test("a row keeps the whole message, but shortens what's too long", () => {
  const asked = { ...call(1, 'POST', '/task'), body: { payload: 'x'.repeat(10_000) } };
  const { rows } = buildTimeline({ ...sources, calls: [asked] });
  expect(rows[0]!.label).toMatch(/^POST \/task payload=x+\.\.\.$/);
  expect(rows[0]!.whole).toMatchObject({ what: 'POST /task', response: null });
  expect(rows[0]!.whole!.body).toHaveLength(4_096);
});

test('a label says which task a response is about, and shows an empty text', () => {
  const task = { id: 'task-7f31', payload: '', status: 'processing', retries: 0 };
  expect(brief({ task })).toBe(' task={id=task-7f31 payload="" ...}');
});

test('a label stays short, however deeply a body is nested', () => {
  expect(brief(`${'{"a":'.repeat(500)}1${'}'.repeat(500)}`)).toBe(' a={...}');
});

test('the timeline ends when the promise broke, and has the faults of the accused node, but few heartbeats', () => {
  const beats = Array.from({ length: 60 }, (_, n) => ({
    ...{ from: 'node2', to: 'node1', method: 'POST', path: '/raft', outcome: 'responded', faults: [] },
    ...{ sentAt: 1_020 + n, deliveredAt: 1_020 + n, respondedAt: null, returnedAt: null, status: null },
    body: JSON.stringify({ type: 'AppendEntries', term: 1, data: { entries: [] } }),
  })) as unknown as WireMessage[];
  const fault = (at: number) => ({ at, kind: 'fault' as const, from: 'node1', label: `killed at ${at}` });
  const { rows } = buildTimeline({
    ...sources,
    calls: [call(5, 'POST', '/command')],
    messages: beats,
    events: [fault(10), fault(90)],
    about: 'node1 forgot its term',
    until: 1_080,
  });
  expect(rows.map(({ label }) => label)).toEqual(expect.arrayContaining(['POST /command', 'killed at 10']));
  expect(rows.map(({ label }) => label)).not.toContain('killed at 90');
});

test('what happens at the same instant keeps its order', () => {
  const events = ['killed', 'restarted'].map((label) => ({ at: 5, kind: 'fault' as const, label }));
  expect(buildTimeline({ ...sources, events }).rows.map(({ label }) => label)).toEqual([
    'killed',
    'restarted',
  ]);
});

test('whatever a node did in the instant in which it was killed comes before that', () => {
  const kill = { id: 'a', kind: 'kill' as const };
  const events = [
    { at: 5, kind: 'fault' as const, from: 'node1', label: 'node1 killed', fault: kill },
    { at: 5, kind: 'note' as const, from: 'node1', label: 'apply index=9' },
  ];
  const labels = buildTimeline({ ...sources, events }).rows.map(({ label }) => label);
  expect(labels).toEqual(['apply index=9', 'node1 killed']);
});

test('a node is killed before it restarts, even in the same instant', () => {
  const fault = { at: 5, kind: 'fault' as const, from: 'node1' };
  const events = [
    { ...fault, label: 'node1 killed', fault: { id: 'a', kind: 'kill' as const } },
    { ...fault, label: 'node1 restarted', isRestart: true as const },
  ];
  const labels = buildTimeline({ ...sources, events }).rows.map(({ label }) => label);
  expect(labels).toEqual(['node1 killed', 'node1 restarted']);
});

/** A write is lost early in a random run, which then goes on for a long time. */
const lostEarly = buildTimeline({
  ...sources,
  calls: [
    call(20, 'PUT', '/w-1a'),
    ...Array.from({ length: 40 }, (_, n) => call(100 + n, 'PUT', '/other')),
    call(200, 'GET', '/log'),
  ],
  events: [
    { at: 10, kind: 'fault', from: 'node1', label: 'node1 isolated' },
    { at: 15, kind: 'note', from: 'node1', label: 'timeout' },
    { at: 30, kind: 'note', from: 'node1', label: 'apply index=9' },
    { at: 40, kind: 'fault', label: 'all links healed' },
  ],
  about: 'the write of w-1a is entry 9',
  isRandom: true,
});

test("a random run's timeline has its faults and the entry in question, but not what happened afterward", () => {
  expect(lostEarly.rows.map(({ label }) => label)).toEqual([
    ...['node1 isolated', 'timeout', 'PUT /w-1a', '200', 'apply index=9', 'all links healed'],
    ...['GET /log', '200'],
  ]);
});

test.each(['{"index":9,"term":1}', '{"term": 1, "index": 9}'])(
  'the message that carries the entry in question is in the timeline, if it has the form %s',
  (entry) => {
    const replicate = (at: number, carried: string) => ({
      ...{ from: 'node2', to: 'node1', method: 'POST', path: '/raft', outcome: 'responded', faults: [] },
      ...{ sentAt: 1_000 + at, deliveredAt: 1_000 + at, respondedAt: null, returnedAt: null, status: null },
      body: `{"type":"Replicate","data":{"leader":"${'x'.repeat(80)}","entries":[${carried}]}}`,
    });
    const others = Array.from({ length: 60 }, (_, n) => replicate(10 + n, '{"index":90,"term":1}'));
    const messages = [replicate(1, entry), ...others] as unknown as WireMessage[];
    const { rows } = buildTimeline({ ...sources, messages, about: 'the write is entry 9' });
    expect(rows[0]!.whole!.body).toContain(entry);
  },
);

test("the writes of a key are in the timeline, however often it's read afterward", () => {
  const events = Array.from({ length: 60 }, (_, n) => {
    return { at: 100 + n, kind: 'message' as const, from: 'node1', to: 'node2', label: 'read key=x1.0' };
  });
  const calls = [call(0, 'PUT', '/x1.0'), call(5, 'DELETE', '/x1.0'), call(200, 'GET', '/x1.0')];
  const timeline = buildTimeline({ ...sources, calls, events, about: 'node1 and node2 still have x1.0' });
  const { rows } = timeline;
  expect(rows.map(({ label }) => label)).toEqual(expect.arrayContaining(['PUT /x1.0', 'DELETE /x1.0']));
  const onSmallScreen = renderTimeline(timeline, new Chalk({ level: 0 }), 80, 6);
  expect(onSmallScreen.join('\n')).toMatch(/PUT.*DELETE/s);
});

test('on a small screen, the rows that only filled the room go first, and the faults last', () => {
  const shown = (most: number) => renderTimeline(lostEarly, new Chalk({ level: 0 }), 80, most).join('\n');
  expect(shown(lostEarly.rows.length - 1)).toMatch(/isolated.*PUT/s);
  expect(shown(lostEarly.rows.length - 1)).not.toContain('timeout');
  expect(shown(3)).toMatch(/isolated.*apply.*healed/s);
});

test('for long lists, only the difference is described', () => {
  const log = Array.from({ length: 30 }, (_, index) => ({ index: index + 1, term: 1 }));
  const wrong = log.map((entry) => (entry.index === 7 ? { ...entry, term: 2 } : entry));
  expect(describeDifference(wrong, log, 'the log')).toEqual({
    expected: 'the log has 30 items, and item 7 is {"index":7,"term":1}',
    seen: '30 items, and item 7 is {"index":7,"term":2}',
  });
  expect(describeDifference(log.slice(0, 29), log, 'the log').seen).toBe(
    '29 items, and item 30 is nothing more',
  );
  expect(describeDifference([1], [2], 'it')).toEqual({ expected: 'it is [2]', seen: '[1]' });
});
