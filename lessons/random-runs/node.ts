/** What the cluster and the rules know about a node, in words that fit both Raft and the store. */
import type {
  Host,
  HostProcess,
  RandomRuns,
  RuleViolation,
  RunEvent,
  RunMessage,
  RunNote,
} from '../../src/verify/authoring.ts';
import type { Mix } from './mix.ts';
import type { RuleName } from './texts.ts';

/** What the network and the rules need of the cluster. */
export interface Cluster {
  readonly host: Host;
  readonly topic: RandomRuns['topic'];
  readonly mix: Mix;
  /** All nodes, dead or alive. */
  readonly ids: readonly string[];
  /** The smallest number that's more than half of them. */
  readonly majority: number;
  /** The nodes that are running. */
  readonly nodes: ReadonlyMap<string, Node>;
  /** One for each id, for the whole run. */
  readonly disks: ReadonlyMap<string, Disk>;
  /** Oldest first. None is ever removed, so an event's number is its position, from 1. */
  readonly events: RunEvent[];
  /** It only moves forward. */
  readonly phase: 'faults' | 'calm' | 'over';
  /** Ends the run, because this node has broken a rule. */
  fail(
    rule: RuleName,
    node: string,
    seen: string,
    more?: Pick<RuleViolation, 'error' | 'places' | 'cause'>,
  ): void;
  note(type: RunNote['type'], node: string, text: string, fields?: object): void;
  /** True with this probability, until the faults end. */
  happens(probability: number): boolean;
  /** A random number from 0 to this limit. */
  upTo(limit: number): number;
  onTransition(node: Node, transition: Transition): void;
}

/** `changed` is any other change of role, term, or leader. */
export type Transition = 'elected' | 'deposed' | 'changed' | 'voted' | 'committed';

/** How a system's entries look. */
export interface Entries {
  /** An entry that changes nothing. */
  entry(index: number, term: number): Entry;
  /** What a client wrote in this entry. Undefined if none did. */
  valueOf(entry: Entry): unknown;
}

/** The learner's code, running in one node. */
export interface Protocol {
  status(): Status;
  termAt(index: number): number | undefined;
  entriesFrom(index: number): readonly Entry[];
  hasApplied(index: number): boolean;
  /** Handles a request, and passes the result to `Network.respond`. */
  receive(call: Call): void;
  /** A client's requests. */
  write(): void;
  read(): void;
}

/** What's in a node's memory at one moment. It never changes afterward. */
export interface Status {
  role: string;
  term: number;
  votedFor: string | null;
  leader: string | null;
  lastIndex: number;
  commitIndex: number;
}

export interface Entry {
  index: number;
  term: number;
}

/** What survives a crash. It changes only when a write ends, and shares no object with the learner's code. */
export interface Disk {
  term: number;
  votedFor: string | null;
  log: Entry[];
  commitIndex: number;
}

export interface Request {
  kind: 'vote' | 'pre-vote' | 'heartbeat' | 'append' | 'other';
  to: string;
  term: number;
  /** For a vote, the end of the candidate's log. For an append, the entry before the new ones. */
  position?: Entry;
  /** Only for an append. */
  entries?: readonly Entry[];
  /** Only for an append or a heartbeat. */
  commitIndex?: number;
  /** The system's own message, as it was when it left. The learner's code only gets copies of it. */
  body: object;
}

export interface Response {
  term: number;
  /** Whether the vote was granted, or the leader's message accepted. */
  isAccepted: boolean;
  /** Like a request's. */
  body: object;
}

/** A request on its way. */
export interface Call {
  request: Request;
  sender: Node;
  /** Undefined for a copy, whose response no one waits for. */
  onEnd: ((response: Response | undefined) => void) | undefined;
  /** Its record in `Cluster.events`. */
  event: RunMessage;
  /** Set when the receiver responds, even if the response never arrives. */
  response?: Response | undefined;
  /** Later calls have higher numbers. */
  number: number;
  /** When the request arrived, ms, and the receiver's term and last entry at that time. */
  arrival?: { at: number; term: number; end: Entry };
  /** How much of the sender's log the receiver had on its disk when it responded. */
  stored?: number;
}

/** What a node could know about a peer, from the responses that have reached it. */
export class Peer {
  /** The terms in which the peer's vote has arrived. */
  readonly votes = new Set<number>();
  /** How much of the log the peer has on its disk, in the last term that the node has led. In a term, it only grows. */
  stored = 0;
  /** The lowest index after which the node has sent it entries in that term. */
  lowestSent = Infinity;
  /** When its last response arrived, ms. */
  heardAt = 0;
  /** The number of the latest call to which it has responded. It only grows. */
  answered = 0;
  /** The same, without the refusals from a later term, so it's at most `answered`. */
  agreed = 0;
}

/** A node, from its start until it's killed. */
export class Node {
  readonly id: string;
  readonly process: HostProcess;
  readonly disk: Disk;
  /** It's set in the process's first event. */
  protocol!: Protocol;
  /** Its state when the rules last looked. Only they change it. */
  status: Status;
  /** Its log at that time, with `status.lastIndex` entries. To remove some, replace the list. */
  log: Entry[];
  /** By id. Like the node's memory, it's empty after a restart. */
  readonly peers = new Map<string, Peer>();
  /** The last term in which it has acted as the leader, its log's end before that, and when that began, ms. */
  led = { term: 0, after: 0, at: 0 };
  /** When it last had a reason to restart its election timer, ms. */
  activeAt: number;
  /** When its role, term, or leader last changed, ms. */
  changedAt = 0;
  /** When its last slow sync ends, ms. A timer may wait for that. */
  syncedAt = 0;
  /** The latest term that it has to be in by its next step. */
  seenTerm = 0;
  /** How many reads it has answered with a value. */
  servedReads = 0;
  /** How many requests are on their way to it. */
  backlog = 0;

  constructor(id: string, process: HostProcess, disk: Disk, now: number) {
    const { term, votedFor, log } = disk;
    this.id = id;
    this.process = process;
    this.disk = disk;
    this.status = { role: 'follower', term, votedFor, leader: null, lastIndex: log.length, commitIndex: 0 };
    this.log = [...log];
    this.activeAt = now;
  }

  peer(id: string): Peer {
    if (!this.peers.has(id)) this.peers.set(id, new Peer());
    return this.peers.get(id)!;
  }

  /** Whether it names this leader in this term. A leader names itself. */
  follows(leader: string, term: number): boolean {
    return this.status.leader === leader && this.status.term === term;
  }
}

/** The last entry of a log. Index 0 with term 0 is before the first one. */
export function endOf(log: readonly Entry[]): Entry {
  return log.at(-1) ?? { index: 0, term: 0 };
}

export function hasEntry(log: readonly Entry[], { index, term }: Entry): boolean {
  return index === 0 ? term === 0 : index <= log.length && log[index - 1]?.term === term && term > 0;
}

/** Whether a log that ends in `one` is behind a log that ends in `other` (Raft paper, section 5.4.1). */
export function isBehind(one: Entry, other: Entry): boolean {
  return one.term < other.term || (one.term === other.term && one.index < other.index);
}
