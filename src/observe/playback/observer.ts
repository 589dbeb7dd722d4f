import type { ClusterPlan, PageCluster } from '../../simulator/browser/cluster.ts';
import { EPOCH } from '../../simulator/world/clock.ts';
import type { ProxyMessage } from '../../stack/proxy/protocol.ts';
import type { Note } from '../../systems/display.ts';
import {
  isPending,
  type LogEvent,
  type MessageEvent,
  messageEvent,
  type NoteEvent,
  progressOf,
} from '../../systems/events.ts';
import { MessageReader } from '../../systems/message-reader.ts';
import { journalIn } from '../../systems/probe.ts';
import type { Inside, Inspector } from '../../systems/system.ts';
import { type SystemView, systemNamed } from '../../systems/systems.ts';
import type { Cluster, ClusterEvent } from '../model/events.ts';
import { KnownNodes, logEvents, type NodeChange, roleChanges, statusChange } from '../model/known-nodes.ts';
import type { NodeView } from '../model/node-view.ts';

/** What a node prints that no reader needs: the trace of a message, which the proxy reports, too, and places in bundled code. */
const NOISE = /"event":"(send|recv)"|^\s+at\b/;

/** A cluster and everything that's worth knowing about it. Plain JSON. */
export interface RunPlan extends ClusterPlan {
  about: Cluster;
  /** How far back a reader can go, virtual ms. Default: 0. */
  earliest?: number;
}

/** Reports what happens in a page's cluster, without any effect on it. */
export class PageObserver {
  readonly #plan: RunPlan;
  readonly #cluster: PageCluster;
  readonly #nodes: KnownNodes;
  readonly #inspector: Inspector<SystemView>;
  readonly #messageReader: MessageReader;
  #lastSeq = 0;
  /** Messages that are on their way, each with what was last reported about it. */
  #open: { message: ProxyMessage; state: string; event: MessageEvent | undefined }[] = [];
  #changesSeen = 0;

  constructor(plan: RunPlan, cluster: PageCluster) {
    const { about } = plan;
    this.#plan = plan;
    this.#cluster = cluster;
    this.#nodes = new KnownNodes(about);
    this.#inspector = systemNamed(about.system).inspector(insideOf(plan, cluster));
    this.#messageReader = new MessageReader(about.system, about.session);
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
      const text = node ? this.#inspector.changeNote?.(node, change.now) : personNote(change);
      events.push(this.#nodes.change(change));
      if (text) events.push(noteEvent({ at: change.at, node: change.node, text }));
    }
    return events.sort((one, other) => one.at - other.at);
  }

  /** The timers that matter in this system. */
  timers(): ClusterEvent {
    const timers = this.#inspector.timers?.(this.#nodes.all) ?? [];
    return { type: 'timers', at: EPOCH + this.#cluster.now, timers };
  }

  /**
   * Asks the nodes what they know.
   * @param nodes as they're known so far
   */
  async poll(nodes: readonly NodeView[]): Promise<ClusterEvent[]> {
    const at = EPOCH + this.#cluster.now;
    const asker = { ask: <T>(node: string, path: string) => this.#cluster.ask(node, path) as Promise<T> };
    const health = new Map<string, Record<string, unknown>>();
    for (const { name, status } of nodes) {
      const output = status === 'running' && (await asker.ask<Record<string, unknown>>(name, '/health'));
      if (output) health.set(name, output);
    }
    const current = nodes.map((node) => ({ ...node, ...followerIn(health.get(node.name)) }));
    // A paused node counts, because an inspector can read its disk.
    const reachable = current.map((node) => ({
      ...node,
      responds: node.status === 'running' || node.status === 'paused',
    }));
    const view = await this.#inspector.poll({ nodes: reachable, health, asker });
    return [
      { type: 'nodes', at, nodes: current },
      { type: 'system', at, view },
    ];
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
      const { respondedAt } = message;
      const state = progressOf(message);
      if (state === each.state) continue;
      each.state = state;
      isOver ||= !isPending(message);
      // Reading a message takes a while, so it's read only once, and again with its response.
      const isRead = each.event && each.event.respondedAt === respondedAt;
      each.event = isRead ? { ...each.event!, ...message } : this.#read(message);
      events.push(each.event);
      const text = !isRead && respondedAt !== null && this.#inspector.responseNote?.(message);
      if (text) events.push(noteEvent({ at: respondedAt, node: message.to, text }));
      if (isPending(message)) continue;
      const notes = this.#inspector.messageNotes?.(message) ?? [];
      events.push(...notes.filter(({ node }) => !this.#isPaused(node)).map(noteEvent));
    }
    if (isOver) this.#open = this.#open.filter(({ message }) => isPending(message));
    return events;
  }

  /** A frozen program doesn't read what has arrived. */
  #isPaused(name: string): boolean {
    return this.#cluster.changes.findLast(({ node }) => node === name)?.status === 'paused';
  }

  #read(message: ProxyMessage): MessageEvent {
    this.#inspector.handle?.(message);
    const event = messageEvent(message, this.#messageReader);
    const routine = event.routine && !this.#inspector.isNews?.(message);
    return { ...event, routine };
  }
}

function insideOf({ about, services, people = [] }: RunPlan, cluster: PageCluster): Inside {
  return {
    session: about.session,
    services,
    people,
    now: () => EPOCH + cluster.now,
    messages: () => cluster.messages(0),
    exitedAt: (name) =>
      cluster.changes.findLast(({ node, status }) => node === name && status === 'exited')?.at ?? 0,
    journal: async (node) => journalIn(await cluster.disk(node)),
    waits: (node) => cluster.waits(node),
  };
}

function noteEvent(note: Note): NoteEvent {
  return { type: 'note', kind: 'note', ...note };
}

/** A person isn't a node, so the model doesn't know what has happened to their program. Its start isn't news. */
function personNote({ at, node, now: { status } }: NodeChange): string | undefined {
  return at === EPOCH ? undefined : `${node} is ${status}`;
}

/** What a node prints besides its trace is narrated, too: `worker1 starts task soup (lease soup:1, retries 0)`. */
function ownWords({ at, node, text, trace }: LogEvent): NoteEvent[] {
  return trace === undefined ? [noteEvent({ at, node, text })] : [];
}

/** Not every system traces the terms of its followers. A leader's trace says exactly when it was elected. */
function followerIn({ role, term }: Record<string, unknown> = {}): Partial<NodeView> {
  return role === 'follower' && typeof term === 'number' ? { role, term } : {};
}
