import { randomUUID } from 'node:crypto';
import { type Config, wallClock } from '../shared/config.ts';
import { type HttpAnswer, type HttpRequest, HttpServer, type Route } from '../shared/http-server.ts';
import { anyField, numberField, objectBody, stringField } from '../shared/json-body.ts';
import { Storage } from '../shared/storage.ts';
import { Trace } from '../shared/trace.ts';
import { Queue } from './queue.ts';
import { type BrokerSettings, parseId, parseLimit, parseStatus } from './task.ts';

const FILE = 'broker.log';
const MAX_WAIT_MS = 30_000;
const DEFAULT_LIMIT = 1000;
/** A result can be longer than the request that brought its payload, because a worker writes it in its own way. */
const MAX_REPORT_BYTES = 8 * 1024 * 1024;

/** The broker's HTTP interface. It validates each request, and passes it on to the queue. */
export class BrokerServer {
  readonly #config: Config;
  readonly #settings: BrokerSettings;
  readonly #startedAt = performance.now();
  #server: HttpServer | undefined;
  #storage: Storage | undefined;
  #queue: Queue | undefined;

  constructor(config: Config, settings: BrokerSettings) {
    this.#config = config;
    this.#settings = settings;
  }

  /** Reads the journal, and then accepts requests. */
  async start(): Promise<void> {
    const { storage, records } = await Storage.open(this.#config.dataDir, FILE);
    const queue = new Queue(this.#settings, storage, records, () => wallClock(this.#config));
    const trace = new Trace(this.#config);
    this.#storage = storage;
    this.#queue = queue;
    this.#server = new HttpServer(this.#config, trace, [
      { method: 'GET', path: '/health', handle: () => ({ status: 200, body: this.health() }) },
      ...readRoutes(queue),
      { method: 'POST', path: '/task', handle: (request) => this.receive(request, queue) },
      { method: 'POST', path: '/lease', handle: (request) => this.send(request, queue) },
      ...writeRoutes(queue),
    ]);
    await this.#server.start();
    trace.say('has started');
    trace.event('state', { status: 'started' });
  }

  /**
   * Releases the waiting workers, finishes the open requests, and closes the journal last, because the
   * requests need it.
   */
  async stop(): Promise<void> {
    this.#queue?.stop();
    await this.#server?.stop();
    await this.#storage?.close();
  }

  /** Receives a task from a producer. */
  async receive({ body }: HttpRequest, queue: Queue): Promise<HttpAnswer> {
    const fields = objectBody(body);
    const payload = anyField(fields, 'data');
    const id = 'id' in fields ? parseId(stringField(fields, 'id')) : randomUUID();
    const { task, added } = await queue.enqueue(id, payload);
    return { status: added ? 201 : 200, body: task };
  }

  /** Sends a task to a worker. The broker never calls anyone, so the task travels in a response. */
  async send({ body, clientGone }: HttpRequest, queue: Queue): Promise<HttpAnswer> {
    const fields = objectBody(body);
    const waitMs = Math.min(numberField(fields, 'waitMs', { fallback: 0 }), MAX_WAIT_MS);
    const grant = await queue.lease(stringField(fields, 'worker'), waitMs, clientGone);
    return grant === undefined ? { status: 204 } : { status: 200, body: grant };
  }

  health(): Record<string, unknown> {
    const uptimeMs = Math.round(performance.now() - this.#startedAt);
    return { id: this.#config.nodeId, status: 'ok', role: 'broker', uptimeMs };
  }
}

function readRoutes(queue: Queue): Route[] {
  return [
    { method: 'GET', path: '/stats', handle: async () => ({ status: 200, body: await queue.stats() }) },
    {
      method: 'GET',
      path: '/task/:id',
      handle: async ({ params }) => ({ status: 200, body: await queue.get(params.id ?? '') }),
    },
    {
      method: 'GET',
      path: '/tasks',
      handle: async ({ query }) => {
        const status = parseStatus(query.get('status'));
        const limit = parseLimit(query.get('limit'), DEFAULT_LIMIT);
        return { status: 200, body: await queue.listTasks(status, limit) };
      },
    },
  ];
}

function writeRoutes(queue: Queue): Route[] {
  /** `POST /task/:id/<action>`, with which a worker reports on its task. */
  const settle = (
    action: string,
    change: (id: string, leaseId: string, fields: Record<string, unknown>) => Promise<unknown>,
  ): Route => ({
    method: 'POST',
    maxBodyBytes: MAX_REPORT_BYTES,
    path: `/task/:id/${action}`,
    handle: async ({ params, body }) => {
      const fields = objectBody(body);
      const leaseId = stringField(fields, 'leaseId');
      return { status: 200, body: await change(params.id ?? '', leaseId, fields) };
    },
  });
  return [
    settle('complete', (id, leaseId, fields) => queue.complete(id, leaseId, fields.result)),
    settle('fail', (id, leaseId, fields) => queue.fail(id, leaseId, stringField(fields, 'error'))),
    settle('extend', (id, leaseId) => queue.extend(id, leaseId)),
    {
      method: 'POST',
      path: '/task/:id/retry',
      handle: async ({ params }) => ({ status: 200, body: await queue.retry(params.id ?? '') }),
    },
  ];
}
