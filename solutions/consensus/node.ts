import type { Config } from '../shared/config.ts';
import { Forwarder } from '../shared/forwarder.ts';
import { HttpError } from '../shared/http-error.ts';
import { HttpServer, type Route } from '../shared/http-server.ts';
import { NoAnswer, RpcClient } from '../shared/rpc-client.ts';
import { Trace } from '../shared/trace.ts';
import { commandRoutes } from './command-api.ts';
import { createState } from './core.ts';
import { kvRoutes } from './kv-api.ts';
import { lastIndex, lastTerm } from './log.ts';
import { parseMessage, type RaftMessage } from './messages.ts';
import type { RaftSettings } from './settings.ts';
import { Shell } from './shell.ts';
import { RaftStorage } from './storage.ts';

/** A single message can have many entries, each with a value of up to 1 MiB, or more when escaped. */
const MAX_RAFT_BYTES = 256 * 1024 * 1024;

/** A node of the cluster, with its HTTP interface. */
export class ConsensusNode {
  readonly #config: Config;
  readonly #settings: RaftSettings;
  readonly #trace: Trace;
  readonly #client: RpcClient;
  readonly #startedAt = performance.now();
  #storage: RaftStorage | undefined;
  #shell: Shell | undefined;
  #server: HttpServer | undefined;

  constructor(config: Config, settings: RaftSettings) {
    this.#config = config;
    this.#settings = settings;
    this.#trace = new Trace(config);
    this.#client = new RpcClient(config, this.#trace);
  }

  /** Reads its state from disk, accepts requests, and waits for a leader. */
  async start(): Promise<void> {
    const { nodeId, peers, dataDir } = this.#config;
    const { storage, durable } = await RaftStorage.open(dataDir);
    const state = createState(nodeId, [...peers.keys()], durable, this.#settings.maxEntriesPerAppend);
    const shell = new Shell(state, storage, (message) => this.send(message), this.#settings, this.#trace);
    this.#storage = storage;
    this.#shell = shell;
    this.#server = new HttpServer(this.#config, this.#trace, this.#routes(shell));
    await this.#server.start();
    this.#trace.say('has started');
    shell.start();
    const { currentTerm: term, log } = state;
    this.#trace.event('state', { status: 'started', term, entries: lastIndex(log) });
  }

  /** Finishes the open requests, and closes the storage last, because they need it. */
  async stop(): Promise<void> {
    await this.#server?.stop();
    this.#shell?.stop();
    await this.#storage?.close();
  }

  /**
   * Sends a request to another node and returns the response. Throws NoAnswer if none arrives in time, or if
   * it's malformed.
   */
  async send(message: RaftMessage): Promise<RaftMessage> {
    const { to, from } = message;
    const answer = await this.#client.post(to, '/raft', message, this.#settings.rpcTimeoutMs);
    if (answer.status !== 200) throw new NoAnswer(`${to} responded with ${answer.status}`);
    try {
      return parseMessage(answer.body, [to], from);
    } catch (error) {
      throw new NoAnswer(`${to} sent a malformed response: ${(error as Error).message}`);
    }
  }

  /** Handles a request from another node and returns the response. */
  async receive(message: RaftMessage): Promise<RaftMessage> {
    if (message.type === 'RequestVoteResponse' || message.type === 'AppendEntriesResponse') {
      throw new HttpError(400, 'bad_request', `"${message.type}" is a response, but there was no request.`);
    }
    const answer = await this.#shell?.receive(message);
    if (answer) return answer;
    throw new HttpError(501, 'not_implemented', `step has no reply to ${message.type}.`);
  }

  health(): Record<string, unknown> {
    const uptimeMs = Math.round(performance.now() - this.#startedAt);
    const { id, state: role, currentTerm: term, leader, commitIndex, log } = this.#shell!.node;
    return { id, status: 'ok', role, term, leader, commitIndex, lastLogIndex: lastIndex(log), uptimeMs };
  }

  #routes(shell: Shell): Route[] {
    const { nodeId, peers } = this.#config;
    // @since 10
    // A node that forwards a request waits a little longer than the leader does.
    const forwardTimeoutMs = this.#settings.requestTimeoutMs + this.#settings.rpcTimeoutMs;
    // @end
    return [
      { method: 'GET', path: '/health', handle: () => ({ status: 200, body: this.health() }) },
      {
        method: 'POST',
        path: '/raft',
        maxBodyBytes: MAX_RAFT_BYTES,
        handle: async ({ body }) => {
          return { status: 200, body: await this.receive(parseMessage(body, [...peers.keys()], nodeId)) };
        },
      },
      {
        method: 'GET',
        path: '/status',
        handle: async () => ({ status: 200, body: await this.#status(shell) }),
      },
      {
        method: 'GET',
        path: '/log',
        handle: async ({ query }) => {
          const from = wholeNumber(query, 'from', 1);
          const limit = wholeNumber(query, 'limit', Number.MAX_SAFE_INTEGER);
          const entries = shell.node.log.slice(Math.max(0, from - 1), Math.max(0, from - 1) + limit);
          // Don't show anything that a crash could still undo.
          await shell.sync();
          return { status: 200, body: entries };
        },
      },
      // @since 9
      ...commandRoutes(shell),
      // @end
      // @since 10
      ...kvRoutes(shell, new Forwarder(this.#config, this.#trace, forwardTimeoutMs)),
      // @end
    ];
  }

  async #status(shell: Shell): Promise<Record<string, unknown>> {
    const { id, state, currentTerm, votedFor, leader, commitIndex, lastApplied, log } = shell.node;
    const last = { lastLogIndex: lastIndex(log), lastLogTerm: lastTerm(log) };
    await shell.sync();
    return { id, state, currentTerm, votedFor, leader, commitIndex, lastApplied, ...last };
  }
}

/** Reads a whole number from the query. Throws HttpError 400. */
function wholeNumber(query: URLSearchParams, name: string, fallback: number): number {
  const text = query.get(name);
  if (text === null) return fallback;
  if (/^[0-9]{1,15}$/.test(text)) return Number(text);
  throw new HttpError(400, 'bad_request', `"${name}" must be a whole number, not "${text}".`);
}
