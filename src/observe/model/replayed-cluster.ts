import type { FaultKind } from '../../stack/faults/fault.ts';
import type { NoteEvent } from '../../systems/events.ts';
import type { TimelineRow } from '../../verify/report/timeline.ts';
import { type ClusterModel, modelAt, showsInState } from './cluster-model.ts';
import type { ClusterEvent, FaultView, SafetyViolation } from './events.ts';
import { KnownNodes, type NodeChange, roleIn, statusChange } from './known-nodes.ts';
import type { NodeView } from './node-view.ts';
import { SafetyRecord } from './safety-record.ts';

/** The cluster at a step of a replay. */
export interface Replayed {
  model: ClusterModel;
  /** Says when the system's table was taken, if that was before the step. */
  tableAge?: string;
}

/** The cluster as it was at a step. @param played the nodes that dsc played */
export function clusterAtStep(
  events: readonly ClusterEvent[],
  steps: readonly TimelineRow[],
  index: number,
  played: readonly string[] = [],
): Replayed {
  const { at: moment } = steps[index]!;
  const past = [...events, ...steps.map(({ event }) => event)].filter(({ at }) => at <= moment);
  const began =
    past.findLast((event) => event.type === 'verify' && event.event.type === 'nodes-ready')?.at ?? 0;
  const model = modelAt(events, moment);
  model.faults = faultsInForce(events, began, steps.slice(index));
  const replayed = withLearnersNodes(model, past, began, moment);
  // A node that dsc plays can say what no real one would, so then, only the latest answers are compared.
  model.safetyViolations = violationsAt(
    model,
    played.length > 0 ? [] : past.filter(({ at }) => at >= began),
    moment,
  );
  const fakes = played.map(
    (name): NodeView => ({
      name,
      url: '',
      language: '',
      status: 'running',
      responds: true,
      isPlayed: true,
      more: [],
    }),
  );
  model.nodes = [...model.nodes.filter(({ name }) => !played.includes(name)), ...fakes];
  return replayed;
}

/** The safety violations that a check's events, and then the model's state, prove. @param moment epoch ms */
function violationsAt(
  model: ClusterModel,
  events: readonly ClusterEvent[],
  moment: number,
): SafetyViolation[] {
  if (!model.cluster) return [];
  const record = new SafetyRecord(model.cluster);
  const wipedAt: Record<string, number> = {};
  for (const event of events.toSorted((one, other) => one.at - other.at)) {
    if (event.type === 'note' && event.isWipe) wipedAt[event.node!] = event.at;
    if (event.type === 'system') record.add(event, event.at, wipedAt);
    if (event.type === 'nodes') record.add(event, event.at, wipedAt);
    if (event.type === 'log' && event.trace === 'state')
      record.add({ nodes: [{ name: event.node, ...roleIn(event.fields!) }] }, event.at, wipedAt);
  }
  if (events.length === 0) record.add(model, moment);
  return record.violations;
}

/**
 * Live nodes are polled only a few times a second, and a whole check can fit
 * between two polls, so what the check did and what the nodes said correct the polls.
 * @param began when the check began, epoch ms
 */
function withLearnersNodes(
  model: ClusterModel,
  past: readonly ClusterEvent[],
  began: number,
  moment: number,
): Replayed {
  if (!model.cluster || model.cluster.runtime === 'simulated') return { model };
  const nodes = new KnownNodes(model.cluster);
  /** Nodes that the check has killed or paused. A poll might have seen them just before that took effect. */
  const held = new Set<string>();
  const changes = past.flatMap((event) => changesIn(event, model.cluster!.services));
  for (const change of changes.filter(({ at }) => at <= moment).sort((one, other) => one.at - other.at)) {
    const { node, now, by } = change;
    if (by === 'heal' ? nodes.get(node)?.status !== 'paused' : by === undefined && held.has(node)) continue;
    if (by && now.status === 'running') held.delete(node);
    else if (by) held.add(node);
    nodes.change(change);
  }
  model.nodes = [...nodes.all];
  const polledAt = past.findLast(({ type }) => type === 'system')?.at ?? 0;
  // An earlier table is about the nodes of another check.
  if (polledAt < began) model.view = undefined;
  if (!model.view) return { model };
  return { model, tableAge: `The table is from ${Math.round(moment - polledAt)} ms before this step.` };
}

/** `by` is set if the check caused the change. Otherwise, it was only observed. */
type ReplayedChange = NodeChange & { by?: 'check' | 'heal' };

function changesIn(event: ClusterEvent, services: readonly string[]): ReplayedChange[] {
  const { at } = event;
  const running = (node: string, when = at) => statusChange({ at: when, node, status: 'running' });
  if (event.type === 'nodes') return event.nodes.map((now) => ({ at, node: now.name, now }));
  if (event.type === 'log')
    return event.trace === 'state' ? [{ at, node: event.node, now: roleIn(event.fields!) }] : [];
  if (event.type === 'message') {
    const { from, to, status, respondedAt } = event;
    return [running(from), ...(status !== null && respondedAt !== null ? [running(to, respondedAt)] : [])];
  }
  if (event.type === 'verify' && event.event.type === 'nodes-ready') {
    const ready = event.event.services;
    const stopped = (node: string): NodeChange => ({ at, node, now: { status: 'absent', responds: false } });
    return services.map((node) => ({
      ...(ready.includes(node) ? running(node) : stopped(node)),
      by: 'check',
    }));
  }
  if (event.type !== 'note' || event.kind !== 'fault') return [];
  const { node, fault, isRestart } = event;
  if (!fault && !isRestart)
    return (node ? [node] : services).map((each) => ({ ...running(each), by: 'heal' }));
  const statuses: Partial<Record<FaultKind, 'exited' | 'paused'>> = { kill: 'exited', pause: 'paused' };
  const status = isRestart ? 'running' : fault && statuses[fault.kind];
  return node && status ? [{ ...statusChange({ at, node, status }), by: 'check' }] : [];
}

/**
 * The faults that the check has injected since it began or last healed them, except those that a node's state shows.
 * @param steps the current one, and those after it
 */
function faultsInForce(
  events: readonly ClusterEvent[],
  began: number,
  steps: readonly TimelineRow[],
): FaultView[] {
  const moment = steps[0]!.at;
  // In virtual time, several steps can have the same moment.
  const isLater = (note: NoteEvent) =>
    steps.slice(1).some(({ at, label }) => at === note.at && label === note.text);
  const notes = events
    .filter((event) => event.type === 'note')
    .filter((note) => note.at >= began && note.at <= moment && !isLater(note));
  return notes
    .slice(notes.findLastIndex(({ isHeal }) => isHeal) + 1)
    .flatMap(({ at, fault, node, text: what }) =>
      fault ? { ...fault, at, nodes: node ? [node] : [], what } : [],
    )
    .filter((fault) => !showsInState(fault));
}
