import { expect, test } from 'vitest';
import type { Lesson } from '../../../../../src/course/lessons/lesson.ts';
import { modelAt } from '../../../../../src/observe/model/cluster-model.ts';
import { clusterAtStep } from '../../../../../src/observe/model/replayed-cluster.ts';
import { eventsOf } from '../../../../../src/observe/recording/simulated-run.ts';
import type { TimelineRow } from '../../../../../src/verify/report/timeline.ts';

const trace = (ts: number, more: object) => JSON.stringify({ ts, node: 'node1', event: 'state', ...more });

const events = eventsOf({
  lesson: { number: 8, title: 'Raft', system: 'consensus' } as Lesson,
  languages: ['typescript'],
  services: ['node1', 'node2', 'node3'],
  events: [
    {
      type: 'note',
      at: 30,
      kind: 'fault',
      node: 'node2',
      text: 'node2 isolated',
      fault: { id: 'a', kind: 'isolate' },
    },
    { type: 'note', at: 60, kind: 'fault', text: 'all links healed', isHeal: true },
  ],
  recording: {
    messages: [],
    output: {
      node1: [
        trace(11, { status: 'started', term: 1 }),
        trace(20, { role: 'leader', term: 2, leader: 'node1' }),
        trace(51, { status: 'started', term: 2 }),
      ],
    },
    states: [
      { at: 10, node: 'node1', status: 'running' },
      { at: 10, node: 'node2', status: 'running' },
      { at: 40, node: 'node1', status: 'exited' },
      { at: 50, node: 'node1', status: 'running' },
    ],
  },
});

test('simulated nodes are shown with the role, term, status, and faults of each instant', () => {
  const nodeAt = (moment: number) => modelAt(events, moment).nodes[0]!;
  expect(nodeAt(15)).toMatchObject({ status: 'running', responds: true, term: 1 });
  expect(nodeAt(20)).toMatchObject({ role: 'leader', term: 2, leader: 'node1' });
  expect(nodeAt(45).status).toBe('exited');
  // After its restart, node1 has read its term from the disk, but it no longer leads.
  expect(nodeAt(55)).toMatchObject({ status: 'running', term: 2 });
  expect(nodeAt(55).role).toBeUndefined();
  const faultsAt = (at: number) =>
    clusterAtStep(events, [{ at, event: events[0] } as TimelineRow], 0).model.faults;
  expect(faultsAt(30)).toMatchObject([{ kind: 'isolate', nodes: ['node2'] }]);
  expect(faultsAt(60)).toEqual([]);
});

test('only the nodes that took part are shown', () => {
  expect(modelAt(events, 10).nodes.map(({ name }) => name)).toEqual(['node1', 'node2']);
});
