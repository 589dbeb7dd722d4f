import { expect, test } from 'vitest';
import { stateWords } from '../../../../../src/observe/model/cluster-model.ts';
import type { Cluster, ClusterEvent } from '../../../../../src/observe/model/events.ts';
import type { NodeView } from '../../../../../src/observe/model/node-view.ts';
import { clusterAtStep } from '../../../../../src/observe/model/replayed-cluster.ts';
import { EPOCH } from '../../../../../src/simulator/index.ts';
import type { MessageEvent, NodeEvent, NoteEvent } from '../../../../../src/systems/events.ts';
import { cutNotes } from '../../../../../src/verify/random-runs/explain-violation.ts';
import { rowsOf } from '../../../../../src/verify/report/timeline.ts';

const services = ['node1', 'node2'];
const cluster = {
  runtime: 'process',
  system: 'consensus',
  services,
  languages: ['typescript', 'typescript'],
} as Cluster;

function poll(at: number, ...states: NodeView['status'][]): ClusterEvent {
  const nodes = states.map((status, index) => {
    return {
      name: services[index]!,
      url: '',
      language: '',
      status,
      responds: status === 'running',
      more: [],
    };
  });
  return { type: 'nodes', at, nodes };
}

function note(at: number, more: Partial<NoteEvent> = {}): NoteEvent {
  return { type: 'note', at, kind: 'fault', text: 'a fault', ...more };
}

/** The cluster at a moment of a live check whose nodes were ready at 10 ms, after the first poll. */
function at(moment: number, recorded: ClusterEvent[], onlyInTimeline: NodeEvent[] = []) {
  const events: ClusterEvent[] = [
    { type: 'cluster', at: 0, cluster },
    poll(1, 'absent', 'absent'),
    { type: 'verify', at: 10, run: 'one', event: { type: 'nodes-ready', services } },
    ...recorded,
  ];
  const steps = [note(moment, { kind: 'note' }), ...onlyInTimeline].map((event) => {
    return { at: event.at, kind: 'note' as const, label: '', event };
  });
  return clusterAtStep(events, steps, 0);
}

const KILL = note(20, { node: 'node2', fault: { id: 'a', kind: 'kill' } });
const PAUSE = note(20, { node: 'node1', fault: { id: 'b', kind: 'pause' } });
const RESTART = note(30, { node: 'node2', isRestart: true });

test.each<[string, ClusterEvent[], number, string]>([
  ['nodes that no poll has seen yet', [], 11, 'running running'],
  ['a kill at its own step', [KILL], 20, 'running dead'],
  ['a kill that a poll has just missed', [KILL, poll(21, 'running', 'running')], 25, 'running dead'],
  ['a restart', [KILL, RESTART], 30, 'running running'],
  ['a pause', [PAUSE], 20, 'paused running'],
  ['a resume', [PAUSE, note(30, { node: 'node1' })], 30, 'running running'],
  ['a heal, which revives no one', [PAUSE, KILL, note(30)], 30, 'running dead'],
  ['a crash, which only a poll sees', [poll(20, 'exited', 'running')], 25, 'dead running'],
])('a live replay shows %s', (_, events, moment, states) => {
  expect(at(moment, events).model.nodes.map(stateWords).join(' ')).toBe(states);
});

test("a partition's links are cut from its own step on, even if the step before has the same moment", () => {
  const partition = note(20, { fault: { id: 'd', kind: 'partition', cuts: [['node1', 'node2']] } });
  const events: ClusterEvent[] = [
    { type: 'cluster', at: 0, cluster: { ...cluster, runtime: 'simulated' } },
    partition,
  ];
  const steps = [note(20, { kind: 'note', text: 'before' }), partition].flatMap(rowsOf);
  const cutsAt = (step: number) =>
    clusterAtStep(events, steps, step).model.faults.flatMap(({ cuts }) => cuts);
  expect([cutsAt(0), cutsAt(1)]).toEqual([[], [['node1', 'node2']]]);
});

test("a random run's cuts end by themselves, one link at a time", () => {
  const cuts = [
    ['node1', 'node2', 30],
    ['node2', 'node1', null],
  ];
  const notes = cutNotes([{ type: 'fault', at: 20, node: 'node1', text: '', fields: { cuts } }]);
  const countAt = (ms: number) => at(EPOCH + ms, notes).model.faults.flatMap((fault) => fault.cuts).length;
  expect([19, 20, 30].map(countAt)).toEqual([0, 2, 1]);
});

test('a node that responds is running, whatever the last poll said', () => {
  const response = { type: 'message', at: 40, from: 'client', to: 'node2', status: 200, respondedAt: 42 };
  const stateAt = (moment: number) =>
    at(moment, [KILL, RESTART, poll(31, 'running', 'exited')], [response as MessageEvent]).model.nodes[1]!
      .status;
  expect([stateAt(41), stateAt(42)]).toEqual(['exited', 'running']);
});

test('roles and faults change at their own steps, and a polled table says how old it is', () => {
  const leads: NodeEvent = {
    type: 'log',
    at: 20,
    node: 'node1',
    text: '',
    trace: 'state',
    fields: { role: 'leader' },
  };
  expect(at(20, [], [leads]).model.nodes[0]!.role).toBe('leader');
  const faults = [
    note(20, { node: 'node1', fault: { id: 'c', kind: 'isolate' } }),
    note(25),
    note(30, { isHeal: true }),
  ];
  expect([19, 20, 25, 30].map((moment) => at(moment, faults).model.faults.length)).toEqual([0, 1, 1, 0]);
  const table = (when: number): ClusterEvent[] => [
    { type: 'system', at: when, view: { kind: 'raft', nodes: [] } },
  ];
  expect(at(50, table(20)).tableAge).toContain('30 ms before');
  expect(at(50, table(5)).model.view).toBeUndefined();
});

test('two leaders in one term are marked from the step of the second one on, unless all disks were wiped', () => {
  const leads = (when: number, node: string): ClusterEvent => ({
    type: 'log',
    at: when,
    node,
    text: '',
    trace: 'state',
    fields: { role: 'leader', term: 1 },
  });
  const marksAt = (moment: number, ...more: ClusterEvent[]) =>
    at(moment, [leads(15, 'node1'), ...more, leads(40, 'node2')]).model.safetyViolations;
  expect(marksAt(39)).toEqual([]);
  expect(marksAt(90)).toEqual([{ rule: 'one-leader', at: 40, text: 'node1 and node2 both led in term 1.' }]);
  expect(marksAt(90, ...services.map((node) => note(30, { node, isRestart: true, isWipe: true })))).toEqual(
    [],
  );
});
