import type { Wait } from '../simulator/browser/page-process.ts';
import type { SimulatedService } from '../simulator/runtime.ts';
import type { ProxyMessage } from '../stack/proxy/protocol.ts';
import type { Claim, SafetyRule } from './claims.ts';
import type { KeyRing, Logs, Note, Person, SystemTable, TimerView, Violation } from './display.ts';
import type { Fields, ParsedMessage, Summary } from './message.ts';
import type { NodeState, PolledCluster, Probe, Role } from './probe.ts';

/**
 * Everything that dsc knows about one of the course's systems. docs/CONTRIBUTING.md says how to add one.
 * `View` is what its probe finds out, as plain JSON.
 */
export interface System<View extends { kind: string }> {
  // Its nodes. Wires and legends follow from these.

  /** Whether either of two nodes ever sends the other a request. */
  talks(one: string, other: string, session: number): boolean;
  /** The roles that a node goes through. Empty if there are no elections. */
  roles(session: number): readonly Role[];

  // Its messages. Read them through `MessageReader`.

  /**
   * The topics that a session's timelines leave out, because they come up all the time. A topic is a message's `type`
   * (`Heartbeat`), a request without one (`GET /health`), or a traced event with the type of its message.
   */
  routineTopics(session: number): readonly string[];
  /** Whether nodes send such messages all the time, even if nothing is going on. `routineTopics` count, too. */
  isRoutine(message: ParsedMessage): boolean;
  /** The traced types of the messages that nodes keep sending while idle. `dsc logs` only counts those lines. */
  idleTraffic: readonly string[];
  /** Whether a picture puts words on this routine message. By default, it doesn't. */
  deservesWords?(message: ParsedMessage): boolean;
  /** May throw if a field has the wrong type. */
  summarize(message: ParsedMessage): Summary;
  /** A frame on a WebSocket, on one line. By default, that lists its fields, as for a request. */
  describeFrame?(frame: unknown): string;

  // What its nodes store.

  /** The files in which our nodes keep their data, with one JSON record a line. */
  journals: readonly string[];
  /** Whether nodes write this record without any client. If in doubt, it's false, because dsc might delete the record. */
  isBookkeeping(record: Fields): boolean;

  // What its nodes know.

  /** The `kind` of each of its views. */
  views: readonly View['kind'][];
  /** For live nodes. */
  probe(session: number): Probe<View>;
  /** For nodes that run in a page. */
  inspector(inside: Inside): Inspector<View>;

  /** For a system with leaders and a replicated log. What its nodes claim is compared over time. */
  safety?: {
    /** The section of the book that has each rule. */
    chapters: Record<SafetyRule, string>;
    /** The entries that the nodes say are committed. */
    commits(view: View): Claim[];
  };
  /**
   * Other rules that a view proves to be broken, with one sentence for each rule. The nodes answered at different
   * moments, so only what can never happen counts, and not what can't happen at the same time.
   */
  violations?(view: View): Violation[];

  // What's shown of it. A figure shows the ring or the logs, if there are any, and otherwise the table.

  /** @param violations those to mark */
  table(view: View, violations: readonly Violation[]): SystemTable;
  /** What matters about a node, in up to three short lines that fit its circle. What's unknown is left out. */
  nodeWords(view: View, node: NodeState, situation: Situation): string[];
  ring?(view: View): KeyRing | undefined;
  /** @param count how many of the latest entries fit */
  logs?(view: View, count: number, violations: readonly Violation[]): Logs | undefined;
  /** The people who use it in a figure. */
  people?(view: View): Person[];
  /** The program of such a person, which is started like a node. */
  personAt?(server: SimulatedService, name: string): SimulatedService;
  /** How much of the past a figure's diagram shows, virtual ms. Where nodes wait for longer, it has to be more. */
  diagramMs: number;
}

/** What a picture knows about a node, besides the view. */
export interface Situation {
  /** `paused`, `silent`, or `dead`; nothing if it responds. */
  state: string[];
  /** When it last exited, epoch ms; 0 if it never did. */
  exitedAt: number;
  /** The messages between all nodes, oldest first. */
  messages: readonly (Pick<ProxyMessage, 'from' | 'path' | 'sentAt' | 'returnedAt' | 'status'> & {
    summary: Summary;
  })[];
}

/** What a page can see of its cluster, without any effect on the run. That's more than live nodes tell anyone. */
export interface Inside {
  session: number;
  services: readonly SimulatedService[];
  people: readonly SimulatedService[];
  /** Epoch ms. */
  now(): number;
  /** What the nodes and the people have sent, oldest first. */
  messages(): readonly ProxyMessage[];
  /** When a node last exited, epoch ms; 0 if it never did. */
  exitedAt(node: string): number;
  /** The lines of a node's journal, which is the only file on its disk. */
  journal(node: string): Promise<Fields[]>;
  /** The timers that a node has started. */
  waits(node: string): Wait[];
}

/** Follows one run of a page's cluster. */
export interface Inspector<View> {
  /** Like `Probe.poll`. */
  poll(cluster: PolledCluster): Promise<View>;
  /** The timers that a figure draws around its nodes. */
  timers?(nodes: readonly NodeState[]): TimerView[];
  /** Called with each message, and again once it has a response. */
  handle?(message: ProxyMessage): void;
  /** Whether a routine message is worth narrating after all. */
  isNews?(message: ProxyMessage): boolean;
  /** What a message means, once its fate is known. */
  messageNotes?(message: ProxyMessage): Note[];
  /** What a node's response means, in a sentence, as soon as it's on its way. */
  responseNote?(message: ProxyMessage): string | undefined;
  /** What a node's change means, in a sentence. */
  changeNote?(before: NodeState, now: Partial<NodeState>): string | undefined;
}
