import type { FaultKind } from '../../stack/faults/fault.ts';
import type { TimerView } from '../../systems/display.ts';
import {
  isLost,
  isOverdue,
  isPending,
  type LogEvent,
  type MessageEvent,
  type NoteEvent,
} from '../../systems/events.ts';
import { type Streak, Streaks } from '../../systems/streaks.ts';
import type { SystemView } from '../../systems/systems.ts';
import type { Cluster, ClusterEvent, FaultView, RunningCode, SafetyViolation } from './events.ts';
import { isIsolated } from './node-sign.ts';
import type { NodeView } from './node-view.ts';

/** How much of the past is kept. */
export const MAX_MESSAGES = 3_000;
export const MAX_LINES = 200;
export const MAX_MARKS = 200;
export const MAX_HAPPENINGS = 400;

/** Something that happened to a node, or to the whole cluster. */
export interface Mark {
  type: 'mark';
  /** Epoch ms. */
  at: number;
  node: string | undefined;
  kind: NodeView['status'] | 'leader' | 'fault' | 'healed' | 'note';
  text: string;
  fault: Pick<FaultView, 'id' | 'kind'> | undefined;
}

/** Gets important news: a sentence without its period, its time in epoch ms, and the node or fault that it's about. */
type OnNews = (text: string, at: number, subject?: string) => void;

/** A time in which a node said that it was the leader, epoch ms. While it still does, `to` is infinite. */
interface Leadership {
  node: string;
  from: number;
  to: number;
}

/** What deserves a line of text. */
export type Happening = MessageEvent | LogEvent | Mark | Streak;

/**
 * What's known about a cluster, built up from its events. The terminal and the browser both show it. Its size
 * is bounded.
 */
export class ClusterModel {
  /** Null if nothing is running; undefined before the first event. */
  cluster: Cluster | null | undefined;
  /** If the nodes have stopped but can be brought back, the sentences that say how. */
  stopped: string | undefined;
  /** `on call` or `from scratch`; undefined in the guided course. */
  track: string | undefined;
  code: RunningCode = { kind: 'yours' };
  /** In the order of the Compose file. */
  nodes: NodeView[] = [];
  faults: FaultView[] = [];
  view: SystemView | undefined;
  /** A sentence to show with the view, if that can be seconds old. */
  viewAge: string | undefined;
  /** Screens get these from `violationsIn`. */
  safetyViolations: SafetyViolation[] = [];
  timers: TimerView[] = [];
  messages: MessageEvent[] = [];
  marks: Mark[] = [];
  leaderships: Leadership[] = [];
  lines: LogEvent[] = [];
  /** Whatever isn't routine, oldest first. */
  happenings: Happening[] = [];
  /** How many routine messages got a response. */
  routine = 0;
  /** How many events were skipped, because there were too many. */
  leftOut = 0;
  #streaks = new Streaks();
  /** The highest `seq` so far. */
  #lastSeq = 0;
  protected readonly onNews: OnNews;

  constructor(onNews: OnNews = () => {}) {
    this.onNews = onNews;
  }

  handle(event: ClusterEvent): void {
    switch (event.type) {
      case 'cluster':
        this.#takeCluster(event.cluster, event.at);
        this.stopped = event.stopped;
        this.track = event.track;
        break;
      case 'code':
        this.code = event.code;
        break;
      case 'nodes':
        this.#takeNodes(event.nodes, event.at);
        this.#dateStops();
        break;
      case 'faults':
        this.#takeFaults(event.faults, event.at);
        this.#dateStops();
        break;
      case 'system':
        this.view = event.view;
        this.viewAge = event.isSlow && 'The nodes respond slowly, so this table can be a few seconds old.';
        break;
      case 'violations':
        this.safetyViolations = event.violations;
        break;
      case 'timers':
        this.timers = event.timers;
        break;
      case 'message':
        this.#takeMessage({ ...event });
        break;
      case 'left-out':
        this.leftOut += event.messages;
        break;
      case 'note':
        this.#mark(event.at, event.node, event.kind, event.text, event.fault);
        break;
      case 'log':
        keep(this.lines, event, MAX_LINES);
        if (isNoteworthy(event)) this.#list(this.#streaks.add(event) ?? event);
        break;
    }
  }

  #takeCluster(cluster: Cluster | null, at: number): void {
    const before = this.cluster;
    this.cluster = cluster;
    this.code = { kind: 'yours' };
    this.safetyViolations = [];
    if (before?.session !== cluster?.session || before?.project !== cluster?.project) {
      this.nodes = [];
      this.faults = [];
      this.view = undefined;
      this.marks = [];
      this.leaderships = [];
    }
    // Message numbers start over, and the latest messages are reported again.
    this.messages = [];
    this.#lastSeq = 0;
    this.lines = [];
    this.happenings = [];
    this.#streaks = new Streaks();
    this.routine = 0;
    if (cluster === null && before) this.onNews('The nodes have stopped', at, 'cluster');
    if (cluster && cluster.project !== before?.project)
      this.onNews(`This cluster has ${cluster.services.length} nodes`, at, 'cluster');
  }

  #takeNodes(nodes: NodeView[], at: number): void {
    const before = new Map(this.nodes.map((node) => [node.name, node]));
    this.nodes = nodes;
    for (const node of nodes) {
      this.#takeRole(node, at);
      const then = before.get(node.name);
      if (!then) continue;
      const { name, status, role, term } = node;
      // A node that has just started can't respond yet.
      const state = stateWords({ ...node, responds: true });
      if (then.status !== status) this.#mark(at, name, status, `${name} is ${state}`);
      if (role === 'leader' && (then.role !== 'leader' || then.term !== term)) {
        this.#mark(at, name, 'leader', `${name} leads${term === undefined ? '' : ` in term ${term}`}`);
      }
      if (status === 'running' && then.role === 'leader' && role && role !== 'leader')
        this.onNews(`${name} no longer leads`, at, name);
    }
  }

  #takeRole({ name, role, status }: NodeView, at: number): void {
    const leads = role === 'leader' && status === 'running';
    const current = this.leaderships.find(({ node, to }) => node === name && to === Infinity);
    if (leads && !current) keep(this.leaderships, { node: name, from: at, to: Infinity }, MAX_MARKS);
    if (!leads && current) current.to = at;
  }

  #takeFaults(faults: FaultView[], at: number): void {
    const before = this.faults;
    this.faults = faults;
    const isIn = (list: readonly { id: string }[], { id }: FaultView) =>
      list.some((fault) => fault.id === id);
    // A check's own note might have reported it already.
    const noted = this.marks.slice(-20).flatMap(({ fault }) => fault ?? []);
    for (const fault of faults) {
      if (showsInState(fault) || isIn(before, fault) || isIn(noted, fault)) continue;
      this.#mark(fault.at, undefined, 'fault', fault.what, fault);
    }
    for (const fault of before) {
      if (showsInState(fault) || isIn(faults, fault)) continue;
      // A planned loss also ends when it happens.
      const ending = fault.kind === 'lose-reply' ? 'No longer in force' : 'Healed';
      this.#mark(at, undefined, 'healed', `${ending}: ${fault.what}`, fault);
    }
  }

  /** A poll notices a kill or a pause only later. Either the node's state or the fault can be reported first. */
  #dateStops(): void {
    for (const { kind, nodes, at } of this.faults.filter(showsInState)) {
      const status = kind === 'kill' ? 'exited' : 'paused';
      const mark = this.marks.findLast(({ node, kind }) => node === nodes[0] && kind === status);
      if (mark && mark.at > at) mark.at = at;
    }
  }

  /** A message is reported when it's sent, and again whenever more is known about it. */
  #takeMessage(message: MessageEvent): void {
    // Requests from a node's trace have negative numbers.
    const isNew = message.seq > this.#lastSeq;
    if (isNew) this.#lastSeq = message.seq;
    const known = isNew ? undefined : this.messages.findLast(({ seq }) => seq === message.seq);
    const isCounted = known !== undefined && isLost(known) && !isPending(known);
    if (known) Object.assign(known, message);
    else keep(this.messages, message, MAX_MESSAGES);
    const kept = known ?? message;
    if (isCounted) return;
    if (isPending(kept)) {
      // On a failing link, a waiting message would get a row only to lose it a moment later.
      if (!kept.routine && (isOverdue(kept) || !this.#streaks.isFailing(kept))) this.#list(kept);
      return;
    }
    const streak = this.#streaks.add(kept);
    if (streak && known) this.happenings = this.happenings.filter((happening) => happening !== known);
    if (isNoteworthy(kept)) this.#list(streak ?? kept);
    else if (kept.outcome === 'responded') this.routine += 1;
  }

  #list(happening: Happening): void {
    if (!this.happenings.includes(happening)) keep(this.happenings, happening, MAX_HAPPENINGS);
  }

  #mark(at: number, node: string | undefined, kind: Mark['kind'], text: string, fault?: Mark['fault']): void {
    const mark: Mark = { type: 'mark', at, node, kind, text, fault };
    keep(this.marks, mark, MAX_MARKS);
    this.#list(mark);
    this.onNews(text, at, node ?? fault?.id);
  }
}

/** How far off a moment can be, ms, because it's the sum of two times. */
const ROUNDING_MS = 0.001;

/** The cluster as it was at a given moment of a recording, epoch ms. */
export function modelAt(events: readonly ClusterEvent[], moment: number): ClusterModel {
  const model = new ClusterModel();
  for (const event of events) if (event.at <= moment + ROUNDING_MS) model.handle(event);
  return model;
}

/** What can be done to a single node: faults, and the commands that undo them. */
export type NodeFault = Extract<FaultKind, 'kill' | 'pause' | 'isolate'> | 'resume' | 'restart';

/** What can be done to this node right now. */
export function possibleFaults(
  { cluster, nodes, faults }: ClusterModel,
  { name, status }: NodeView,
): NodeFault[] {
  if (status === 'paused') return ['resume', 'kill'];
  if (status !== 'running') return ['restart'];
  const connected = nodes.length > 1 && !isIsolated(name, faults);
  return cluster?.proxied && connected ? ['kill', 'pause', 'isolate'] : ['kill', 'pause'];
}

/** Adds an item to a list. If the list is full, drops its oldest items first. */
function keep<Item>(list: Item[], item: Item, most: number): void {
  if (list.length >= most) list.splice(0, most / 10);
  list.push(item);
}

/** Whether the node's state already shows the fault, because the node is dead or paused. */
export function showsInState({ kind }: FaultView): boolean {
  return kind === 'kill' || kind === 'pause';
}

/** A node's condition, in a word or two. */
export function stateWords({ status, responds, exitCode, isPlayed, isOutOfMemory }: NodeView): string {
  if (isPlayed) return 'played by dsc';
  if (status === 'running') return responds ? 'running' : 'silent';
  if (isOutOfMemory) return 'out of memory';
  if (status === 'exited') return exitCode ? `dead (exit ${exitCode})` : 'dead';
  return status === 'absent' ? 'stopped' : status;
}

/**
 * Whether it's worth a line of text. Routine messages aren't, unless they're lost. From a node's own trace,
 * only timeouts and state changes are, because the rest is visible elsewhere.
 */
export function isNoteworthy(event: MessageEvent | LogEvent): boolean {
  if (event.type === 'message') return !event.routine || isLost(event);
  // Indented lines, such as a stack trace's, would push out the error itself.
  if (event.trace === undefined) return !event.text.startsWith('  ');
  return event.trace === 'state' || event.trace === 'timeout';
}

/** A fault or note as it's shown in a list. */
export function markWords({ kind, text }: Mark | NoteEvent): string {
  return kind === 'fault' ? `⚡ ${text}` : text;
}
