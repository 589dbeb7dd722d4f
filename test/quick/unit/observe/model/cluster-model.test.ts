import { expect, test } from 'vitest';
import {
  MAX_HAPPENINGS,
  MAX_LINES,
  MAX_MARKS,
  MAX_MESSAGES,
} from '../../../../../src/observe/model/cluster-model.ts';
import type { ClusterEvent, FaultView } from '../../../../../src/observe/model/events.ts';
import { signOf } from '../../../../../src/observe/model/node-sign.ts';
import type { NodeView } from '../../../../../src/observe/model/node-view.ts';
import { WorkspaceModel } from '../../../../../src/observe/model/workspace-model.ts';
import { madeUpEvents, madeUpFault, madeUpMessage } from '../../../../support/made-up-events.ts';

const NAMES = ['node1', 'node2', 'node3'];

function node(name: string, more: object = {}) {
  return { name, url: '', language: 'typescript', status: 'running', responds: true, more: [], ...more };
}

function told(...events: object[]): { model: WorkspaceModel; said: string[] } {
  const said: string[] = [];
  const model = new WorkspaceModel((text: string) => said.push(text));
  for (const event of events) model.handle(event as ClusterEvent);
  return { model, said };
}

const cluster = (session: number) => ({
  type: 'cluster',
  at: 0,
  cluster: { session, project: `p${session}`, services: NAMES },
});

test("a node's death, its return, and a change of leader are each announced once", () => {
  const nodes = (...list: object[]) => ({ type: 'nodes', at: 1, nodes: list });
  const [follower, leader, dead] = [
    { role: 'follower', term: 1 },
    { role: 'leader', term: 2 },
    { status: 'exited' },
  ];
  const { said } = told(
    cluster(8),
    nodes(node('node1', follower), node('node2', follower)),
    nodes(node('node1', follower), node('node2', leader)),
    nodes(node('node1', dead), node('node2', leader)),
    nodes(node('node1', dead), node('node2', leader)),
    nodes(node('node1', follower), node('node2', leader)),
    nodes(node('node1', follower), node('node2', follower)),
  );
  expect(said).toEqual([
    'This cluster has 3 nodes',
    'node2 leads in term 2',
    'node1 is dead',
    'node1 is running',
    'node2 no longer leads',
  ]);
});

test('an error is an event, but its stack trace is only in the log', () => {
  const lines = ['Error: not implemented', '    at step (core.ts:1:1)'];
  const { model } = told(cluster(8), ...lines.map((text) => ({ type: 'log', at: 1, node: 'node1', text })));
  expect(model.happenings).toMatchObject([{ text: lines[0] }]);
  expect(model.lines).toHaveLength(2);
});

test('a fault that a check reports is announced once, and so is its end', () => {
  const [isolated, killed] = [
    madeUpFault({ kind: 'isolate', node: 'node3' }, 1),
    madeUpFault({ kind: 'kill', node: 'node1' }, 1),
  ];
  const faults = (...list: object[]) => ({ type: 'faults', at: 1, faults: list });
  const { said } = told(
    cluster(8),
    { type: 'note', at: 1, kind: 'fault', text: isolated.what, fault: isolated },
    faults(isolated),
    faults(isolated, killed),
    faults(killed),
  );
  expect(said.slice(1)).toEqual(['node3 isolated', 'Healed: node3 isolated']);
});

test("a planned loss isn't called healed, because it also ends when it happens", () => {
  const planned = { id: '1', at: 1, kind: 'lose-reply', nodes: [], what: 'the next reply set to get lost' };
  const { said } = told(cluster(1), ...[[planned], []].map((faults) => ({ type: 'faults', at: 1, faults })));
  expect(said.at(-1)).toBe('No longer in force: the next reply set to get lost');
});

test("a message that's reported again is the same message", () => {
  const message = madeUpMessage(NAMES, 1, 10);
  const { model } = told({ ...message, outcome: 'waiting' }, madeUpMessage(NAMES, 2, 11), message);
  expect(model.messages.map(({ seq, outcome }) => [seq, outcome])).toEqual([
    [2, 'responded'],
    [3, 'responded'],
  ]);
});

test('nothing grows without limit', () => {
  const { model } = told(cluster(8));
  for (let at = 0; at < 20_000; at++) {
    model.handle(madeUpMessage(NAMES, at, at));
    model.handle({ type: 'log', at, node: 'node1', text: `${at}` });
    model.handle({ type: 'note', at, kind: 'note', text: `${at}` });
  }
  expect(model.messages.length).toBeLessThanOrEqual(MAX_MESSAGES);
  expect(model.lines.length).toBeLessThanOrEqual(MAX_LINES);
  expect(model.marks.length).toBeLessThanOrEqual(MAX_MARKS);
  expect(model.happenings.length).toBeLessThanOrEqual(MAX_HAPPENINGS);
  expect(model.messages.at(-1)!.seq).toBe(20_000);
});

test('a new session starts without anything from the one before', () => {
  const { model } = told(...madeUpEvents('raft', 1_000), cluster(2));
  const { nodes, view, messages, marks, lines, happenings } = model;
  expect({ nodes, view, messages, marks, lines, happenings }).toEqual({
    nodes: [],
    view: undefined,
    messages: [],
    marks: [],
    lines: [],
    happenings: [],
  });
});

test("a node's sign shows its role, and whether it can be reached", () => {
  const isolated = madeUpFault({ kind: 'isolate', node: 'node3' }, 0);
  const sign = (name: string, more: object, ...faults: FaultView[]) =>
    signOf(node(name, more) as NodeView, faults);
  expect([
    sign('node3', { role: 'leader' }),
    sign('node3', { role: 'leader' }, isolated),
    sign('node1', { role: 'candidate' }, isolated),
    sign('broker', { role: 'broker', status: 'paused' }),
    sign('node3', { status: 'exited' }, isolated),
  ]).toEqual([
    { role: 'leader', cut: false },
    { role: 'leader', cut: true },
    { role: 'candidate', cut: false },
    { role: 'follower', cut: true },
    { role: 'dead', cut: false },
  ]);
});

test('a fault has the time when it was injected, whichever poll notices it first', () => {
  const nodes = (at: number, status: string) => ({ type: 'nodes', at, nodes: [node('node1', { status })] });
  const faults = [
    madeUpFault({ kind: 'kill', node: 'node1' }, 100),
    madeUpFault({ kind: 'isolate', node: 'node2' }, 200),
  ];
  const polls = [nodes(400, 'exited'), { type: 'faults', at: 400, faults }];
  for (const order of [polls, polls.toReversed()]) {
    const { marks } = told(cluster(8), nodes(0, 'running'), ...order).model;
    expect(Object.fromEntries(marks.map(({ kind, at }) => [kind, at]))).toEqual({ exited: 100, fault: 200 });
  }
});
