import { randomUUID } from 'node:crypto';
import { type Config, wallClock } from '../shared/config.ts';
import { type HttpAnswer, type HttpRequest, HttpServer, type Route } from '../shared/http-server.ts';
import { anyField, numberField, objectBody, stringField } from '../shared/json-body.ts';
import { Trace } from '../shared/trace.ts';
import { Broker, type BrokerSettings } from './broker.ts';
import { Journal } from './journal.ts';
import { parseId, parseLimit, parseStatus } from './task.ts';
import { TaskTable } from './task-table.ts';

const MAX_WAIT_MS = 30_000;
const DEFAULT_LIMIT = 1000;
/** A result can be longer than the request that brought its payload, because a worker writes it in its own way. */
const MAX_REPORT_BYTES = 8 * 1024 * 1024;

/** The broker's HTTP interface. */
export class BrokerServer {
  readonly #config: Config;
  readonly #settings: BrokerSettings;
  readonly #startedAt = performance.now();
  #server: HttpServer | undefined;
  #tasks: TaskTable | undefined;

  constructor(config: Config, settings: BrokerSettings) {
    this.#config = config;
    this.#settings = settings;
  }

  /** Reads the journal, and then accepts requests. */
  async start(): Promise<void> {
    const { journal, entries } = await Journal.open(this.#config.dataDir);
    const tasks = new TaskTable(journal, entries, () => broker.expireDue());
    const broker = new Broker(this.#settings, tasks, () => wallClock(this.#config));
    const trace = new Trace(this.#config);
    this.#tasks = tasks;
    const routes: Route[] = [
      ...this.#readRoutes(tasks, broker),
      { method: 'POST', path: '/task', handle: (request) => this.receive(request, broker) },
      { method: 'POST', path: '/lease', handle: (request) => this.send(request, broker) },
      ...writeRoutes(broker),
    ];
    const waiting = routes.map((route) => refusingAfterSync(route, tasks));
    this.#server = new HttpServer(this.#config, trace, waiting);
    await this.#server.start();
    trace.say('has started');
    trace.event('state', { status: 'started', tasks: entries.size });
  }

  /**
   * Releases the waiting workers, finishes the open requests, and closes the journal last, because the
   * requests need it.
   */
  async stop(): Promise<void> {
    this.#tasks?.letGo();
    await this.#server?.stop();
    await this.#tasks?.close();
  }

  /** Receives a task from a producer. */
  async receive({ body }: HttpRequest, broker: Broker): Promise<HttpAnswer> {
    const fields = objectBody(body);
    const payload = anyField(fields, 'data');
    const id = 'id' in fields ? parseId(stringField(fields, 'id')) : randomUUID();
    // A known task can change while `enqueue` waits, and that change wouldn't be on disk yet.
    const known = this.#tasks?.get(id);
    const before = known && { ...known.task };
    const { task, added } = await broker.enqueue(id, payload);
    return { status: added ? 201 : 200, body: before ?? task };
  }

  /** Sends a task to a worker. The broker never calls anyone, so the task travels in a response. */
  async send({ body, clientGone }: HttpRequest, broker: Broker): Promise<HttpAnswer> {
    const fields = objectBody(body);
    const waitMs = Math.min(numberField(fields, 'waitMs', { fallback: 0 }), MAX_WAIT_MS);
    const grant = await broker.leaseWithin(stringField(fields, 'worker'), waitMs, clientGone);
    return grant === undefined ? { status: 204 } : { status: 200, body: grant };
  }

  health(): Record<string, unknown> {
    const uptimeMs = Math.round(performance.now() - this.#startedAt);
    return { id: this.#config.nodeId, status: 'ok', role: 'broker', uptimeMs };
  }

  /** Reads wait for the disk, too, so that a crash can't undo what a client has seen. */
  #readRoutes(tasks: TaskTable, broker: Broker): Route[] {
    const afterSync = async (read: () => unknown): Promise<HttpAnswer> => {
      broker.expireDue();
      const body = read();
      await tasks.sync();
      return { status: 200, body };
    };
    return [
      { method: 'GET', path: '/health', handle: () => ({ status: 200, body: this.health() }) },
      { method: 'GET', path: '/stats', handle: () => afterSync(() => tasks.stats()) },
      {
        method: 'GET',
        path: '/task/:id',
        handle: ({ params }) => afterSync(() => ({ ...tasks.find(params.id ?? '').task })),
      },
      {
        method: 'GET',
        path: '/tasks',
        handle: ({ query }) => {
          const status = parseStatus(query.get('status'));
          const limit = parseLimit(query.get('limit'), DEFAULT_LIMIT);
          return afterSync(() => tasks.list(status, limit));
        },
      },
    ];
  }
}

/** A refusal, such as "that task exists," also tells a client something that a crash must not undo. */
function refusingAfterSync(route: Route, tasks: TaskTable): Route {
  const handle = async (request: HttpRequest) => {
    try {
      return await route.handle(request);
    } catch (error) {
      await tasks.sync();
      throw error;
    }
  };
  return { ...route, handle };
}

function writeRoutes(broker: Broker): Route[] {
  /** `POST /task/:id/<action>`, which needs a lease that hasn't run out. */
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
      broker.expireDue();
      return { status: 200, body: await change(params.id ?? '', leaseId, fields) };
    },
  });
  return [
    settle('complete', (id, leaseId, fields) => broker.complete(id, leaseId, fields.result)),
    settle('fail', (id, leaseId, fields) => broker.fail(id, leaseId, stringField(fields, 'error'))),
    settle('extend', (id, leaseId) => broker.extend(id, leaseId)),
    {
      method: 'POST',
      path: '/task/:id/retry',
      handle: async ({ params }) => ({ status: 200, body: await broker.revive(params.id ?? '') }),
    },
  ];
}
