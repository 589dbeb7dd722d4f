import { expect, test } from 'vitest';
import type { MessageEvent } from '../../../../../src/systems/events.ts';
import { legsAt, slowLegsAt } from '../../../../../src/web/drawing/legs.ts';
import { legSvg, NODE_RADIUS } from '../../../../../src/web/drawing/ring.ts';

/** A message that was sent at 0 and took 1 ms there, 1 ms on the node, and 1 ms back. */
const message: MessageEvent = {
  type: 'message',
  at: 0,
  seq: 1,
  from: 'node1',
  to: 'node2',
  method: 'POST',
  path: '/raft',
  label: 'RequestVote',
  sentAt: 0,
  deliveredAt: 1,
  respondedAt: 2,
  returnedAt: 3,
  status: 200,
  outcome: 'responded',
  faults: [],
  body: '',
  response: '',
  delayMs: 0,
  topic: 'RequestVote',
  routine: false,
  summary: { request: 'vote?', response: 'yes' },
};

const lost: Partial<MessageEvent> = {
  deliveredAt: null,
  respondedAt: null,
  returnedAt: null,
  status: null,
  outcome: 'request-lost',
};

test('a quick message between live nodes can be seen on its way there, and then its response', () => {
  const seen = [200, 600, 1_000, 1_300].map((now) => slowLegsAt([message], now)[0]);
  expect(seen).toMatchObject([
    { kind: 'request', from: 'node1', text: 'vote?', progress: 0.5 },
    undefined,
    { kind: 'response', from: 'node2', text: 'yes', progress: 0.5 },
    undefined,
  ]);
});

test('a delayed message takes as long as it really does', () => {
  const delayed = { ...message, deliveredAt: 4_000, respondedAt: 4_001, returnedAt: 8_000 };
  expect(slowLegsAt([delayed], 2_000)).toMatchObject([{ kind: 'request', progress: 0.5 }]);
});

test('a request travels at the same speed after its caller has given up', () => {
  const overdue: MessageEvent = { ...message, ...lost, outcome: 'abandoned', dueAt: 4_000 };
  expect(slowLegsAt([overdue], 2_000)).toMatchObject([{ kind: 'request', progress: 0.5 }]);
  expect(slowLegsAt([overdue], 4_001)).toEqual([]);
});

test('a lost message ends in a cross, and heartbeats are left out', () => {
  const heartbeat = { ...message, seq: 2, routine: true };
  expect(slowLegsAt([{ ...message, ...lost }, heartbeat], 1_000)).toMatchObject([{ seq: 1, kind: 'lost' }]);
});

test('a long message leaves the nodes that it passes between readable', () => {
  const places = new Map([
    ['node1', [0, 0] as const],
    ['node2', [270, 0] as const],
  ]);
  const leg = { seq: 1, kind: 'request', from: 'node1', to: 'node2', text: 'add 1, id 9a61' } as const;
  const sides = [0, 1].map((progress) => {
    const svg = legSvg({ ...leg, progress }, places, []);
    const [, x, width] = /translate\(([\d.]+).* width="([\d.]+)"/.exec(svg)!.map(Number);
    return [x! - width! / 2, x! + width! / 2];
  });
  expect(sides[0]![0]).toBeGreaterThanOrEqual(NODE_RADIUS);
  expect(sides[1]![1]).toBeLessThanOrEqual(270 - NODE_RADIUS);
  expect(sides[1]![0]).toBeGreaterThan(sides[0]![0]!);
});

test.each<[string, Partial<MessageEvent>]>([
  ['lost its response', { returnedAt: null, outcome: 'response-lost' }],
  ['was cut off on its way', { ...lost, dueAt: 1 }],
  ['has a delayed response', { returnedAt: null, outcome: 'waiting', dueAt: 500 }],
])('a message that %s is drawn, but not for long after its end', (_, fate) => {
  expect(slowLegsAt([{ ...message, ...fate }], 1_000)).toHaveLength(1);
  expect(slowLegsAt([{ ...message, ...fate }], 1_300)).toEqual([]);
});

test('a response that takes no time has a place, even just before it leaves', () => {
  expect(legsAt([{ ...message, returnedAt: 2 }], 1.999)).toMatchObject([{ progress: 0 }]);
});
