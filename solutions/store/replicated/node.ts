import type { Config } from '../../shared/config.ts';
import { Forwarder } from '../../shared/forwarder.ts';
import { HttpError } from '../../shared/http-error.ts';
import { HttpServer, type Route } from '../../shared/http-server.ts';
import { type PeerAnswer, RpcClient } from '../../shared/rpc-client.ts';
import { Trace } from '../../shared/trace.ts';
import { clientRoutes } from './client-api.ts';
import { Dispatcher } from './dispatcher.ts';
import { Journal } from './journal.ts';
import type { Held } from './key-values.ts';
import { measureLag } from './lag.ts';
import type { Role } from './node-state.ts';
import { ReplicationProtocol } from './protocol.ts';
import { Replica } from './replica.ts';
import { Peers, parseRpc, type RpcMessage } from './rpc.ts';
import type { ReplicationSettings } from './settings.ts';

/** A message between nodes can hold several values, and escaping makes them longer. */
const MAX_RPC_BYTES = 8 * 1024 * 1024;

// ANCHOR: store-node
/** A node of the store, with its HTTP interface. */
export class StoreNode {
  readonly id: string;
  /** The ids of the other nodes. */
  readonly peers: readonly string[];
  readonly #client: RpcClient;
  readonly #config: Config;
  readonly #settings: ReplicationSettings;
  readonly #trace: Trace;
  readonly #startedAt = performance.now();
  #journal: Journal | undefined;
  #replica: Replica | undefined;
  #protocol: ReplicationProtocol | undefined;
  #dispatcher: Dispatcher | undefined;
  #server: HttpServer | undefined;

  constructor(config: Config, settings: ReplicationSettings) {
    this.id = config.nodeId;
    this.peers = [...config.peers.keys()];
    this.#config = config;
    this.#settings = settings;
    this.#trace = new Trace(config);
    this.#client = new RpcClient(config, this.#trace);
  }

  get role(): Role {
    return this.#replica?.state.role ?? 'follower';
  }

  get term(): number {
    return this.#replica?.state.term ?? 0;
  }

  /** This node's copy of the keys and values. */
  get data(): ReadonlyMap<string, Held> {
    return this.#replica?.keyValues.all ?? new Map();
  }
  // ANCHOR_END: store-node

  /** Reads the journal, accepts requests, and waits for a leader. */
  async start(): Promise<void> {
    const { journal, remembered } = await Journal.open(this.#config.dataDir);
    const send = (message: RpcMessage) => this.send(message);
    const replica = new Replica(this.id, journal, remembered);
    const peers = new Peers(this.#config, send, (term) => protocol.onTerm(term));
    const protocol = new ReplicationProtocol(replica, peers, this.#settings, this.#trace);
    const { state, keyValues } = replica;
    // A node that forwards a request waits a little longer than the leader does.
    const { requestTimeoutMs, rpcTimeoutMs } = this.#settings;
    const forwarder = new Forwarder(this.#config, this.#trace, requestTimeoutMs + rpcTimeoutMs);
    this.#journal = journal;
    this.#replica = replica;
    this.#protocol = protocol;
    this.#dispatcher = new Dispatcher(replica, protocol);
    this.#server = new HttpServer(this.#config, this.#trace, [
      ...this.#ownRoutes(replica),
      ...clientRoutes({ state, keyValues, forwarder, protocol }),
    ]);
    await this.#server.start();
    this.#trace.say('has started');
    protocol.start();
    this.#trace.event('state', {
      status: 'started',
      term: this.term,
      entries: replica.log.lastIndex,
      keys: this.data.size,
    });
  }

  /** Finishes the open requests, and closes the journal last, because they need it. */
  async stop(): Promise<void> {
    await this.#server?.stop();
    this.#protocol?.stop();
    await this.#journal?.close();
  }

  /** Sends a message to another node, once. Throws NoAnswer. */
  send(message: RpcMessage): Promise<PeerAnswer> {
    return this.#client.post(message.to, '/_rpc', message, this.#settings.rpcTimeoutMs);
  }

  /** Receives a message from another node, and returns the response. Throws HttpError. */
  receive(body: unknown): Promise<RpcMessage> {
    return this.#dispatcher!.receive(parseRpc(body, this.peers, this.id));
  }

  health(): Record<string, unknown> {
    const uptimeMs = Math.round(performance.now() - this.#startedAt);
    const { id, role, term } = this;
    const leader = this.#replica?.state.leader;
    const lastLogIndex = this.#replica?.log.lastIndex;
    const commitIndex = this.#replica?.keyValues.commitIndex;
    return { id, status: 'ok', role, term, leader, lastLogIndex, commitIndex, uptimeMs };
  }

  #ownRoutes(replica: Replica): Route[] {
    return [
      { method: 'GET', path: '/health', handle: () => ({ status: 200, body: this.health() }) },
      {
        method: 'POST',
        path: '/_rpc',
        maxBodyBytes: MAX_RPC_BYTES,
        handle: async ({ body }) => ({ status: 200, body: await this.receive(body) }),
      },
      {
        method: 'GET',
        path: '/_log',
        handle: async ({ query }) => {
          const entries = replica.log.entriesFrom(parseFrom(query));
          // Don't show anything that a crash could still undo.
          await replica.log.sync();
          return { status: 200, body: entries };
        },
      },
      { method: 'GET', path: '/_lag', handle: () => ({ status: 200, body: measureLag(replica) }) }, // @since 5
    ];
  }
}

/** Reads `?from=`: an index, 1 by default. Throws HttpError 400. */
function parseFrom(query: URLSearchParams): number {
  const from = query.get('from') ?? '1';
  if (/^\d{1,15}$/.test(from)) return Number(from);
  throw new HttpError(400, 'bad_request', `"from" must be an index, not "${from}".`);
}
