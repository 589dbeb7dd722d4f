/** Runs the store's protocol, on the real log, state, and dispatcher. Only the journal and the network are replaced. */
import type { Config } from '../../solutions/shared/config.ts';
import type { HttpError } from '../../solutions/shared/http-error.ts';
import type { NoAnswer, PeerAnswer } from '../../solutions/shared/rpc-client.ts';
import type { Trace } from '../../solutions/shared/trace.ts';
import type { Dispatcher } from '../../solutions/store/replicated/dispatcher.ts';
import type { ReplicationLogEntry } from '../../solutions/store/replicated/entry.ts';
import type { Journal, JournalRecord } from '../../solutions/store/replicated/journal.ts';
import type { Replicate, RequestVote } from '../../solutions/store/replicated/messages.ts';
import type { ReplicationProtocol } from '../../solutions/store/replicated/protocol.ts';
import type { Replica } from '../../solutions/store/replicated/replica.ts';
import type { Peers, parseRpc, RpcMessage } from '../../solutions/store/replicated/rpc.ts';
import { isPreVote } from '../../src/verify/authoring.ts';
import { below, oneOf } from '../shared/rng.ts';
import type { Adapter, RandomCluster } from './cluster.ts';
import { copyOf } from './copy.ts';
import { TIMES } from './mix.ts';
import type { Call, Node, Protocol, Request, Response, Status } from './node.ts';

/** A new leader may begin this many entries before the end of its log. */
const NEAR_THE_END = 64;

export const STORE_MODULES = [
  ...['shared/http-error', 'shared/rpc-client', 'shared/trace'],
  ...['dispatcher', 'protocol', 'replica', 'rpc'].map((name) => `store/replicated/${name}`),
];

/** What those modules export. */
interface Code {
  HttpError: typeof HttpError;
  NoAnswer: typeof NoAnswer;
  Trace: typeof Trace;
  Dispatcher: typeof Dispatcher;
  ReplicationProtocol: typeof ReplicationProtocol;
  Replica: typeof Replica;
  Peers: typeof Peers;
  parseRpc: typeof parseRpc;
}

export const STORE: Adapter = {
  // A leader may wait for its next heartbeat, both to go back and to send the entry.
  catchUpMs: 2 * TIMES.heartbeatMs,
  entry: (index, term): ReplicationLogEntry => ({ index, term, key: null, value: null, deleted: false }),
  valueOf: (entry) =>
    (entry as ReplicationLogEntry).key === 'k' ? (entry as ReplicationLogEntry).value : undefined,
  start: (cluster, node, load) => new Store(cluster, node, Object.assign({}, ...STORE_MODULES.map(load))),
};

class Store implements Protocol {
  readonly #cluster: RandomCluster;
  readonly #node: Node;
  readonly #code: Code;
  readonly #replica: Replica;
  readonly #protocol: ReplicationProtocol;
  readonly #dispatcher: Dispatcher;

  constructor(cluster: RandomCluster, node: Node, code: Code) {
    const { id, disk } = node;
    const { rpcTimeoutMs, maxEntries } = cluster.mix;
    const others = new Map(cluster.ids.filter((peer) => peer !== id).map((peer) => [peer, '']));
    // Without a format, the trace prints nothing.
    const config = { nodeId: id, peers: others } as Config;
    const journal = new SimulatedJournal(cluster, node) as unknown as Journal;
    this.#cluster = cluster;
    this.#node = node;
    this.#code = code;
    this.#replica = new code.Replica(id, journal, {
      ...disk,
      entries: copyOf(disk.log) as ReplicationLogEntry[],
    });
    // If values are large, fewer entries fit in a message.
    const { log } = this.#replica;
    log.batchFrom = (index) => log.entriesFrom(index).slice(0, maxEntries);
    const peers = new code.Peers(
      config,
      (message) => this.#send(message),
      (term) => this.#protocol.onTerm(term),
    );
    const settings = { ...TIMES, rpcTimeoutMs, sessionWaitMs: TIMES.electionMinMs };
    this.#protocol = new code.ReplicationProtocol(this.#replica, peers, settings, new code.Trace(config));
    this.#dispatcher = new code.Dispatcher(this.#replica, this.#protocol);
    // A protocol can send its first message before this object is known.
    node.process.after(0, () => this.#protocol.start());
  }

  status(): Status {
    const { state, log, keyValues } = this.#replica;
    const { role, term, votedFor, leader } = state;
    return { role, term, votedFor, leader, lastIndex: log.lastIndex, commitIndex: keyValues.commitIndex };
  }

  termAt(index: number): number | undefined {
    return this.#replica.log.termAt(index);
  }

  entriesFrom(index: number): ReplicationLogEntry[] {
    return this.#replica.log.entriesFrom(index);
  }

  /** Followers only apply their logs from session 5 on. */
  hasApplied(index: number): boolean {
    return this.#cluster.topic !== 'reads' || this.#replica.keyValues.commitIndex >= index;
  }

  async receive(call: Call): Promise<void> {
    const message = this.#code.parseRpc(copyOf(call.request.body), call.sender.id, this.#node.id);
    const reply = await this.#dispatcher.receive(message).catch((error) => void this.#statusOf(error));
    const body = copyOf(reply);
    const isAccepted = Boolean(body?.data.granted ?? body?.data.ok);
    this.#cluster.network.respond(this.#node, call, body && { term: body.term, isAccepted, body });
  }

  async write(): Promise<void> {
    const { host, rules, topic } = this.#cluster;
    const ack =
      topic === 'reads' && this.#cluster.happens(0.4) ? oneOf(host, ['one', 'all'] as const) : 'majority';
    const value = rules.onWrite(this.#node);
    try {
      const index = await this.#protocol.write('k', { value, deleted: false }, ack);
      if (index === undefined) rules.onRefused(this.#node, value);
      else rules.onAcknowledged(this.#node, value, index, ack);
    } catch (error) {
      if (this.#statusOf(error) === 503) rules.onRefused(this.#node, value);
    }
  }

  async read(): Promise<void> {
    const { host, rules, topic } = this.#cluster;
    const isWeaker =
      topic === 'reads' && this.#cluster.happens(this.#node.status.role === 'leader' ? 0.3 : 0.9);
    const level = isWeaker ? oneOf(host, ['quorum', 'quorum', 'session', 'eventual'] as const) : 'strong';
    const read = rules.onRead(this.#node, level);
    const token = level === 'session' ? Math.max(0, read.version - below(host, 2)) : 0;
    if (level === 'session') read.version = rules.versionAt(token);
    const held = await this.#protocol.read('k', level, token).catch((error) => void this.#statusOf(error));
    if (held) rules.onServed(this.#node, read, level, held.version);
  }

  /** @throws the error unless it stands for a response */
  #statusOf(error: unknown): number {
    if (error instanceof this.#code.HttpError) return error.status;
    throw error;
  }

  #send(message: RpcMessage): Promise<PeerAnswer> {
    const { rules, mix, network } = this.#cluster;
    if (rules.isFlooded) rules.failFlood(this.#node, new Error());
    const request = requestOf(message);
    const { promise, resolve } = Promise.withResolvers<Response | undefined>();
    this.#node.process.after(mix.rpcTimeoutMs, () => resolve(undefined));
    network.send(this.#node, request, resolve);
    if (request.kind === 'append') this.#checkBeginning(request.to, request.position!.index + 1);
    return promise.then((response) => {
      if (!response) throw new this.#code.NoAnswer(`${message.to} didn't respond`);
      return { status: 200, body: copyOf(response.body) };
    });
  }

  /** Unlike Raft's contract, the store's says where a new leader begins. */
  #checkBeginning(to: string, index: number): void {
    const { id, led } = this.#node;
    if (index > led.after - NEAR_THE_END || this.#node.peer(to).heardAt >= led.at) return;
    const seen = `${id} was elected with ${led.after} entries, and sends them to ${to} from index ${index}`;
    this.#cluster.fail('begins-at-the-end', id, seen);
  }
}

function requestOf(message: RpcMessage): Request {
  const { type, to, term } = message;
  const body = copyOf(message);
  const { lastLogIndex, lastLogTerm, prevIndex, prevTerm, entries, commitIndex } =
    body.data as never as Fields;
  if (type === 'Heartbeat') return { kind: 'heartbeat', to, term, commitIndex, body };
  if (type === 'Replicate')
    return {
      kind: 'append',
      to,
      term,
      position: { index: prevIndex, term: prevTerm },
      entries,
      commitIndex,
      body,
    };
  if (isPreVote(body)) return { kind: 'pre-vote', to, term, body };
  if (type !== 'RequestVote') return { kind: 'other', to, term, body };
  return { kind: 'vote', to, term, position: { index: lastLogIndex, term: lastLogTerm }, body };
}

type Fields = RequestVote & Replicate;

/** As in the real journal, records are written in order, and syncs that are called during a write share the next one. */
class SimulatedJournal {
  readonly #cluster: RandomCluster;
  readonly #node: Node;
  #unwritten: JournalRecord[] = [];
  #lastWrite = Promise.resolve();
  #isWritePlanned = false;

  constructor(cluster: RandomCluster, node: Node) {
    this.#cluster = cluster;
    this.#node = node;
  }

  append(record: JournalRecord): void {
    this.#unwritten.push(copyOf(record));
  }

  sync(): Promise<void> {
    if (this.#unwritten.length > 0 && !this.#isWritePlanned) {
      this.#isWritePlanned = true;
      this.#lastWrite = this.#lastWrite.then(() => this.#write());
    }
    return this.#lastWrite;
  }

  async #write(): Promise<void> {
    const { host, mix, rules } = this.#cluster;
    const node = this.#node;
    const records = this.#unwritten.splice(0);
    this.#isWritePlanned = false;
    const longestMs = this.#cluster.happens(mix.slowSyncs) ? oneOf(host, [50, TIMES.electionMaxMs]) : 2;
    const ms = host.random() * longestMs;
    if (ms > 2) {
      this.#cluster.note('note', node.id, `begins a sync that takes ${Math.round(ms)} ms`);
      node.syncedAt = host.now + ms;
    }
    await new Promise<void>((resolve) => node.process.after(ms, resolve));
    for (const record of records) {
      if ('entry' in record) node.disk.log.push(record.entry);
      else if ('cutFrom' in record) node.disk.log.length = record.cutFrom - 1;
      else Object.assign(node.disk, record);
    }
    rules.onSaved(node);
  }
}
