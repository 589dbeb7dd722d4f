import {
  type CheckContext,
  lookAt,
  type NodeResponse,
  type Step,
  type Steps,
} from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { type RunningClients, startClients } from '../shared/clients.ts';
import { below, oneOf, type RandomSource, streamOf } from '../shared/rng.ts';
import { padded, timeoutOf } from '../shared/swarm.ts';
import { pathOf, type RequestOptions } from './key-values.ts';

/** After this long without a response, a client goes on, ms. Its request may still take effect. */
const SHORT_TIMEOUT_MS = 600;
const MAX_VALUE_BYTES = 100_000;
/** Clients move on to a new key after this many requests, so that the last write of many keys has to survive. */
const REQUESTS_PER_KEY = 12;
const BURST = 4;
/** A value that just fits into a client's request, and no longer does once a node has wrapped it. */
const LARGEST = 1024 * 1024 - 20;

export interface Request extends RequestOptions {
  node: string;
  key: string;
  /** What it writes: null for a deletion, and undefined for a read. */
  writes?: string | null;
  /** The client, if it keeps a session token. */
  client?: number | undefined;
}

/** A request that was sent, and what became of it. Times are ms from `performance.now`. */
export interface Operation extends Request {
  from: number;
  /** Whether it's certain to have had no effect. */
  isRefused?: boolean;
  /** Set once it has ended. */
  step?: Step;
  served?: { by: number; value: string | null; version: number; servedBy: string; response: NodeResponse };
}
export type Served = Operation & Required<Pick<Operation, 'served'>>;

/** Sends a store requests from several clients, and knows what each response can be, thanks to its version. */
export abstract class StoreModel {
  protected readonly context: CheckContext;
  protected readonly operations: Operation[] = [];
  /** In the order of their responses. */
  protected readonly served: Served[] = [];
  readonly #tokens = new Map<number | undefined, string>();

  constructor(context: CheckContext) {
    this.context = context;
  }

  /** Which of the operations that were over before this one began it has to know about. */
  protected abstract known(operation: Served, before: readonly Served[]): Served[];

  /** All keys that clients have tried to write. */
  get keys(): string[] {
    return [...new Set(this.writes().map(({ key }) => key))];
  }

  get size(): number {
    return this.served.length;
  }

  /** Starts clients that write, delete, and read at any node. `options` chooses a request's level or ack. */
  startClients(
    count: number,
    pauseMs: number,
    options?: (rng: RandomSource, isRead: boolean) => RequestOptions,
  ): RunningClients {
    const { context } = this;
    const request = async (client: number, n: number) => {
      const rng = streamOf(context, `client ${client}`);
      const anyNode = () => oneOf(rng, context.services);
      const latest = Math.floor(this.operations.length / REQUESTS_PER_KEY);
      const key = `key-${String(below(rng, 8) > 0 ? latest + below(rng, 2) : below(rng, latest + 1)).padStart(3, '0')}`;
      const kind = oneOf(rng, ['read', 'read', 'read', 'put', 'put', 'put', 'delete']);
      const writes = kind === 'put' ? padded(context, `v${client}.${n}`, MAX_VALUE_BYTES) : null;
      const what = { key, ...(kind !== 'read' && { writes }), ...options?.(rng, kind === 'read') };
      const send = (client?: number) =>
        this.send({ ...what, node: anyNode(), client }, timeoutOf(context, SHORT_TIMEOUT_MS));
      if (context.turnsOn('bursts of equal requests') && below(rng, 8) === 0)
        await Promise.all(Array.from({ length: BURST }, () => send()));
      return (await send(client)) || (context.turnsOn('clients that hang up') && send(client));
    };
    return startClients(context, count, 'requests succeed', request, pauseMs);
  }

  /** Sends a request once, and judges its response. Returns whether it was served. */
  async send(request: Request, timeoutMs: number): Promise<boolean> {
    const { node, writes, client, level, ack } = request;
    const operation: Operation = { ...request, from: performance.now() };
    const before = [...this.served];
    this.operations.push(operation);
    const token = level === 'session' && this.#tokens.get(client);
    const { response, silence } = await this.context
      .node(node)
      .try(methodOf(request), targetOf(request), writes ? { value: writes } : undefined, {
        timeoutMs,
        headers: token ? { 'x-session-token': token } : {},
      });
    operation.step = response ?? silence;
    operation.isRefused = silence?.kind === 'refused' || response?.status === 503;
    if (!response) return false;
    const statuses = [
      200,
      ...(writes === undefined ? [404] : []),
      ...(level === 'eventual' ? [] : [503, 504]),
    ];
    this.context.expectStatus(response, statuses, describe(request));
    if (response.status >= 500) return false;
    const { key, value, version, servedBy } = response.body ?? {};
    const isWhole =
      key === request.key && Number.isInteger(version) && this.context.services.includes(servedBy);
    this.context.expect(
      isWhole && (response.status === 404 || writes === null || typeof value === 'string'),
      () => ({
        expected: `${describe(request)} returns the key, its version, servedBy, and the value if there is one`,
        seen: brief(response.body),
        shownBy: [response],
      }),
    );
    const found = writes !== undefined ? writes : response.status === 404 ? null : value;
    const done = Object.assign(operation, {
      served: { by: performance.now(), value: found, version, servedBy, response },
    });
    this.#expectWritten(done);
    this.judge(
      done,
      this.known(done, before).filter((other) => other.key === key),
    );
    this.served.push(done);
    const next = response.headers['x-session-token'];
    if (client && next && level !== 'eventual' && ack !== 'one') this.#tokens.set(client, next);
    return true;
  }

  /** Repeats a request until it's served. All nodes have to be healthy. */
  async insist(request: Request): Promise<void> {
    await this.context.eventually(
      `after the faults, ${describe(request)} succeeds`,
      () => this.send(request, this.context.scaleTimeout(5_000)),
      {
        seen: () => 'it got nothing but a 503, a 504, or no response',
        impact: `${describe(request)} still doesn't succeed, although the faults are over`,
        shownBy: () => [
          this.context.lastRequest(request.node, `${methodOf(request)} ${pathOf(request.key)}`),
        ],
      },
    );
  }

  /**
   * Lets a node miss the largest possible writes of these keys, if this run has such things, and waits until it has them.
   * Do this last, because it makes every later look at the nodes' data slow.
   */
  async expectCatchUp(
    away: string,
    node: string,
    keys: readonly string[],
    has: (write: Served) => Promise<boolean>,
  ): Promise<void> {
    const { context } = this;
    if (!context.virtual || !context.turnsOn('large backlogs', 4)) return;
    await this.insist({ node, key: 'largest', writes: 'x'.repeat(LARGEST) });
    const before = this.served.length;
    await context.faults.kill(away);
    // Without that node, there may be too few for a write.
    for (const key of keys) if (!(await this.send({ node, key, writes: 'x'.repeat(LARGEST) }, 5_000))) break;
    await context.faults.restart(away);
    const missed = this.served.slice(before);
    for (const write of missed)
      await context.eventually(
        `${away} gets the ${missed.length} writes of 1 MiB that it missed`,
        () => has(write),
        {
          seen: () => `it doesn't have version ${write.served.version} of ${write.key}`,
          impact: `${away} still lacks a write that it missed while it was down`,
          shownBy: () => [
            write.served.response,
            lookAt(away, `lacks version ${write.served.version} of ${write.key}`),
          ],
          about: { nodes: [away], values: [write.key] },
        },
      );
  }

  /** Call this at the end, because a write can be refused after another client has read it. */
  expectNothingRefused(): void {
    for (const operation of this.served) this.#expectWritten(operation);
  }

  /** Judges a response, given the operations on its key that it has to know about. */
  protected judge(operation: Served, known: readonly Served[]): void {
    const isRead = operation.writes === undefined;
    const { version } = operation.served;
    const newer = known.findLast(({ served }) =>
      isRead ? served.version > version : served.version >= version,
    );
    if (!newer) return;
    this.fail(
      operation,
      `gets ${isRead ? 'at least' : 'a higher version than'} ${isRead ? 'version ' : ''}${newer.served.version}, because ${told(newer)} before that`,
      isRead
        ? `${told(newer)}, but then ${told(operation)}`
        : `a new write of ${operation.key} gets no higher version than an older one`,
      [newer.served.response, operation.served.response],
    );
  }

  /** The writes that have taken effect, or may have. */
  protected writes(key?: string): Operation[] {
    return this.operations.filter(
      (each) => each.writes !== undefined && !each.isRefused && (key ?? each.key) === each.key,
    );
  }

  /** The writes that this read may have seen. */
  protected sources({ key, served: { value, version } }: Served): Operation[] {
    return this.writes(key).filter(
      ({ writes, served }) => writes === value && (served?.version ?? version) === version,
    );
  }

  /**
   * @param expected what the operation should have done: "gets at least version 7"
   * @param shownBy by default, the operation itself
   */
  protected fail(
    operation: Served,
    expected: string,
    impact: string,
    shownBy: Steps = [operation.served.response],
  ): never {
    const { key, node, served } = operation;
    this.context.broken({
      expected: `${describe(operation)} ${expected}`,
      seen: `${served.response.status} with version ${served.version}${served.value === null ? '' : ` and ${short(served.value)}`}, served by ${served.servedBy}`,
      impact,
      about: { nodes: [node, served.servedBy], values: [key] },
      shownBy,
      conclusive: true,
    });
  }

  #expectWritten(operation: Served): void {
    const { key, writes, served } = operation;
    if (
      writes !== undefined ||
      (served.version === 0 && served.value === null) ||
      this.sources(operation).length > 0
    )
      return;
    const same = this.operations.filter((each) => each.key === key && each.writes === served.value);
    const why =
      same.length === 0
        ? 'no client has written that'
        : same.every(({ isRefused }) => isRefused)
          ? 'that write was refused'
          : 'that write had another version';
    this.fail(
      operation,
      `returns what a write has stored, with that write's version, but ${why}`,
      `${told(operation)}, but ${why}`,
      [...same.slice(-1).map(({ step }) => step), served.response],
    );
  }
}

/** What a client was told, as a clause: `a client wrote key-007 = "v1.4" (version 9)`. */
export function told({ key, writes, served: { value, version } }: Served): string {
  const what =
    value !== null
      ? `${writes ? 'wrote' : 'read'} ${key} = ${short(value)}`
      : writes === null
        ? `deleted ${key}`
        : `found no ${key}`;
  return `a client ${what} (version ${version})`;
}

function short(value: string): string {
  return JSON.stringify(value.length > 16 ? `${value.slice(0, 12)}...` : value);
}

function methodOf({ writes }: Request): string {
  return writes === undefined ? 'GET' : writes === null ? 'DELETE' : 'PUT';
}

function targetOf({ key, level, ack }: Request): string {
  return pathOf(key) + (level ? `?consistency=${level}` : ack ? `?ack=${ack}` : '');
}

function describe(request: Request): string {
  return `${methodOf(request)} ${targetOf(request)} at ${request.node}`;
}
