import type { ClusterPlan, PageCluster } from '../../simulator/browser/cluster.ts';
import type { Wait } from '../../simulator/browser/page-process.ts';
import { EPOCH } from '../../simulator/world/clock.ts';
import type { WireMessage } from '../../stack/wire/protocol.ts';
import { chatDetails } from '../../systems/chat/details.ts';
import { chatNotes, isCatchUp } from '../../systems/chat/messages.ts';
import { answerFromDisk, needsDisk } from '../../systems/disk.ts';
import type { LogEvent, MessageEvent, NoteEvent } from '../../systems/events.ts';
import { messageEvent } from '../../systems/events.ts';
import { Protocol } from '../../systems/protocol.ts';
import { addHeld } from '../../systems/store/disk.ts';
import { RingProbe } from '../../systems/store/ring.ts';
import type { Probe, TimerView } from '../../systems/system.ts';
import { type SystemView, systemNamed } from '../../systems/systems.ts';
import { Leases } from '../../systems/workqueue/leases.ts';
import type { Cluster, ClusterEvent, TimersEvent } from '../model/events.ts';
import type { NodeView } from '../model/node-view.ts';
import {
  logEvents,
  type NodeChange,
  roleChanges,
  SimulatedNodes,
  statusChange,
} from '../recording/simulated-nodes.ts';

/** What a node prints that no reader needs: the trace of a message, which the wire reports, too, and places in bundled code. */
const NOISE = /"event":"(send|recv)"|^\s+at\b/;

/** A cluster and everything that's worth knowing about it. Plain JSON. */
export interface RunPlan extends ClusterPlan {
  about: Cluster;
}

/** Reports what happens in a page's cluster, without any effect on it. */
export class PageObserver {
  readonly #plan: RunPlan;
  readonly #cluster: PageCluster;
  readonly #nodes: SimulatedNodes;
  readonly #probe: Probe<SystemView> | undefined;
  readonly #protocol: Protocol;
  readonly #leases: Leases;
  #lastSeq = 0;
  /** Messages that are on their way, each with what was last reported about it. */
  #open: { message: WireMessage; state: string; event: MessageEvent | undefined }[] = [];
  #changesSeen = 0;

  constructor(plan: RunPlan, cluster: PageCluster) {
    const { about } = plan;
    this.#plan = plan;
    this.#cluster = cluster;
    this.#nodes = new SimulatedNodes(about);
    this.#probe = systemNamed(about.system).probe(about.session);
    this.#protocol = new Protocol(about.system, about.session);
    this.#leases = new Leases(Number(plan.services[0]!.environment.LEASE_MS));
  }

  /** The cluster before its nodes have started. */
  beginning(): ClusterEvent[] {
    return [
      { type: 'cluster', at: EPOCH, cluster: this.#plan.about },
      { type: 'nodes', at: EPOCH, nodes: [...this.#nodes.all] },
    ];
  }

  /** What has happened since the last call, in order. */
  news(): ClusterEvent[] {
    const changes = this.#cluster.changes.slice(this.#changesSeen).map(statusChange);
    this.#changesSeen += changes.length;
    if (changes.some(({ node, now }) => node === 'broker' && now.status === 'exited')) this.#leases.clear();
    const events = this.#messages();
    for (const [node, printed] of this.#cluster.outputs) {
      const lines = printed.splice(0).filter((line) => !NOISE.test(line));
      if (lines.length === 0) continue;
      const output = logEvents(node, lines, EPOCH + this.#cluster.now);
      events.push(...output, ...output.flatMap(ownWords));
      changes.push(...roleChanges(node, lines));
    }
    for (const change of changes) {
      const node = this.#nodes.get(change.node);
      events.push(
        this.#nodes.change(change),
        ...(node ? noteOf(change, node, this.#nodes.all.length) : personNote(change)),
      );
    }
    return events.sort((one, other) => one.at - other.at);
  }

  /** When the nodes' election timers will fire, and when the workers' leases will run out. */
  timers(): TimersEvent {
    const at = EPOCH + this.#cluster.now;
    const elections = this.#plan.about.services.flatMap((name) => this.#electionTimer(name));
    return { type: 'timers', at, timers: [...elections, ...this.#leases.timers(at)] };
  }

  /**
   * Asks the nodes what they know.
   * @param nodes as they're known so far
   */
  async look(nodes: readonly NodeView[]): Promise<ClusterEvent[]> {
    const at = EPOCH + this.#cluster.now;
    const asker = { ask: <T>(node: string, path: string) => this.#ask(node, path) as Promise<T> };
    const health = new Map<string, Record<string, unknown>>();
    for (const { name, status } of nodes) {
      const output = status === 'running' && (await asker.ask<Record<string, unknown>>(name, '/health'));
      if (output) health.set(name, output);
    }
    const current = nodes.map((node) => ({ ...node, ...followerIn(health.get(node.name)) }));
    // For Raft, a dead node's disk answers in its place.
    const isSilent = this.#plan.about.system === 'consensus' ? ['absent'] : ['absent', 'exited'];
    const known = current.map((node) => ({ ...node, responds: !isSilent.includes(node.status) }));
    const view = await this.#probe?.look({ nodes: known, health, asker });
    if (view) await addHeld(view, (name) => this.#journal(name));
    if (view?.kind === 'chat') {
      const { about, people = [] } = this.#plan;
      const names = { servers: about.services, people: people.map(({ name }) => name) };
      view.details = await chatDetails(view, { asker, ...names, sent: this.#cluster.messages(0) });
    }
    const updates: ClusterEvent[] = [{ type: 'nodes', at, nodes: current }];
    return view ? [...updates, { type: 'system', at, view }] : updates;
  }

  async #ask(node: string, path: string): Promise<unknown> {
    const isDead = this.#cluster.changes.findLast((change) => change.node === node)?.status === 'exited';
    if (!isDead && !needsDisk(path)) return this.#cluster.ask(node, path);
    return answerFromDisk(path, await this.#journal(node), this.#leases, EPOCH + this.#cluster.now);
  }

  /** What a node has written to its disk. In each system, that's a single file. */
  async #journal(node: string): Promise<string> {
    const [file = ''] = (await this.#cluster.disk(node)).values();
    return String(file);
  }

  /** The node's last timer whose time fits its settings. Leaders have none, and those of paused nodes can't fire. */
  #electionTimer(node: string): TimerView[] {
    const { status, role } = this.#nodes.get(node)!;
    // The store of session 3 has no leader, but the settings of the next sessions.
    if (status !== 'running' || role === 'leader' || this.#probe instanceof RingProbe) return [];
    const { environment = {} } = this.#plan.services.find(({ name }) => name === node) ?? {};
    const [least, most, rpc] = ['ELECTION_MIN_MS', 'ELECTION_MAX_MS', 'RPC_TIMEOUT_MS'].map((name) =>
      Number(environment[name]),
    );
    const isIt = ({ ms }: Wait) => ms >= least! && ms <= most! && ms !== rpc;
    const wait = this.#cluster.waits(node).findLast(isIt);
    if (!wait) return [];
    return [{ node, at: EPOCH + wait.startedAt + wait.ms, maxMs: most! }];
  }

  #messages(): ClusterEvent[] {
    for (const message of this.#cluster.messages(this.#lastSeq)) {
      this.#lastSeq = message.seq;
      this.#open.push({ message, state: '', event: undefined });
    }
    const events: ClusterEvent[] = [];
    let isOver = false;
    for (const each of this.#open) {
      const { message } = each;
      const { deliveredAt, respondedAt, dueAt, outcome } = message;
      const state = `${deliveredAt} ${respondedAt} ${dueAt} ${outcome}`;
      if (state === each.state) continue;
      each.state = state;
      isOver ||= outcome !== 'waiting';
      // Reading a message takes a while, so it's read only once, and again with its response.
      const isRead = each.event && each.event.respondedAt === respondedAt;
      each.event = isRead ? { ...each.event!, ...message } : this.#read(message);
      events.push(each.event);
      if (outcome !== 'waiting')
        events.push(
          ...chatNotes(message)
            .filter(({ node }) => !this.#isPaused(node))
            .map((note): NoteEvent => ({ type: 'note', kind: 'note', ...note })),
        );
    }
    if (isOver) this.#open = this.#open.filter(({ message }) => message.outcome === 'waiting');
    return events;
  }

  /** A frozen program doesn't read what has arrived. */
  #isPaused(name: string | undefined): boolean {
    return this.#cluster.changes.findLast(({ node }) => node === name)?.status === 'paused';
  }

  #read(message: WireMessage): MessageEvent {
    this.#leases.note(message);
    const event = messageEvent(message, this.#protocol);
    const routine = event.routine && !isCatchUp(message);
    return { ...event, routine };
  }
}

/** A person isn't a node, so the model doesn't know what has happened to their program. Its start isn't news. */
function personNote({ at, node, now: { status } }: NodeChange): NoteEvent[] {
  return at === EPOCH ? [] : [{ type: 'note', at, kind: 'note', node, text: `${node} is ${status}` }];
}

/**
 * What isn't news in a live cluster, but belongs to a story.
 * @param before the node before the change
 * @param nodes how many there are
 */
function noteOf({ at, node, now }: NodeChange, before: NodeView, nodes: number): NoteEvent[] {
  const { role, term } = now;
  const led = before.role === 'leader';
  const note = (text: string): NoteEvent[] => [{ type: 'note', at, kind: 'note', node, text }];
  if (role === 'candidate')
    return note(`${node} starts term ${term} and needs ${Math.floor(nodes / 2) + 1} votes`);
  return led && role === 'follower' ? note(`${node} no longer leads`) : [];
}

/** What a node prints besides its trace belongs to the story, too: `worker1 starts task soup (lease soup:1, retries 0)`. */
function ownWords({ at, node, text, trace }: LogEvent): NoteEvent[] {
  return trace === undefined ? [{ type: 'note', at, kind: 'note', node, text }] : [];
}

/** Not every system traces the terms of its followers. A leader's trace says exactly when it was elected. */
function followerIn({ role, term }: Record<string, unknown> = {}): Partial<NodeView> {
  return role === 'follower' && typeof term === 'number' ? { role, term } : {};
}
