import {
  type CheckContext,
  type NodeClient,
  type NodeResponse,
  responseOf,
  type Step,
  type UncheckedJson,
} from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { COMPLETED_IS_FINAL, LEASES_GROW, ONE_HOLDER } from '../shared/invariants.ts';
import { isAboutNow } from '../shared/is-about-now.ts';

export interface Task {
  id: string;
  payload: unknown;
  status: 'pending' | 'processing' | 'completed' | 'failed';
  createdAt: number;
  retries: number;
  result?: unknown;
  error?: string;
  worker?: string;
}

/** A lease that the checker got as a worker. `askedAt` and `gotAt` are by the checker's clock, ms. */
export interface Grant {
  task: Task;
  leaseId: string;
  /** The n of `<taskId>:<n>`. */
  number: number;
  worker: string;
  askedAt: number;
  gotAt: number;
  /** The request for it, and the response. */
  step: Step;
}

/** Both clocks count whole milliseconds, so a span can look this much shorter than it was, ms. */
export const CLOCK_GRAIN_MS = 4;
/** Begins an id that has to be percent-encoded in a path. */
export const ODD_ID = 'a:b/c é?%';
const STATUSES = ['pending', 'processing', 'completed', 'failed'];

/**
 * The broker, with the checker as its producer and workers. It keeps track of all leases, so every check notices if two
 * workers hold a task, if a lease number is used again, or if a completed task is given out.
 */
export class Queue {
  readonly broker: NodeClient;
  readonly #context: CheckContext;
  readonly #leaseMs: number;
  readonly #running = new Map<string, { grant: Grant; since: number }>();
  readonly #completed = new Map<string, Grant>();
  readonly #newest = new Map<string, Grant>();
  /** The latest read of a single task, with its status and retries. */
  lastRead: Step;
  /** The latest request for a task. */
  lastLease: Step;

  /** @param settings the check's settings, which have the LEASE_MS */
  constructor(context: CheckContext, settings: { readonly LEASE_MS: string }) {
    this.#context = context;
    this.#leaseMs = Number(settings.LEASE_MS);
    this.broker = context.node('broker');
  }

  /** Posts a task that must be accepted as new. */
  async add(data: unknown, id = this.#context.unique('task')): Promise<Task> {
    const response = await this.broker.call('POST', '/task', { id, data });
    this.#context.expectStatus(response, 201, `POST /task of the new task ${id}`);
    return this.readTask(response.body, 'the response to POST /task');
  }

  async task(id: string): Promise<Task> {
    const response = await this.broker.call('GET', `/task/${encodeURIComponent(id)}`);
    this.#context.expectStatus(response, 200, `GET /task/${id}`);
    const task = this.readTask(response.body, `GET /task/${id}`);
    this.lastRead = responseOf(response, `${task.status}, retries ${task.retries}`);
    return task;
  }

  /** Lists all tasks, or those with one status. */
  async tasks(status?: Task['status']): Promise<Task[]> {
    const path = `/tasks?${status ? `status=${status}&` : ''}limit=1000000`;
    const response = await this.broker.call('GET', path);
    this.#context.expectStatus(response, 200, `GET ${path}`);
    this.#context.expect(Array.isArray(response.body), {
      expected: `GET ${path} returns a list of tasks`,
      seen: brief(response.body),
    });
    return response.body as Task[];
  }

  /** The latest list of tasks, and what the check found in it. */
  lastList(finding: string): Step {
    return responseOf(this.#context.lastRequest('broker', 'GET /tasks'), finding);
  }

  /** Expects that no accepted task was lost. Returns all tasks by id. */
  async expectKept(ids: readonly string[], when: string): Promise<Map<string, Task>> {
    const tasks = new Map((await this.tasks()).map((task) => [task.id, task]));
    const lost = ids.filter((id) => !tasks.has(id));
    this.#context.expect(lost.length === 0, () => ({
      expected: `${when}, the broker still has every task that it accepted`,
      seen:
        lost.length === 1 ? `${lost[0]} is gone` : `${lost.length} of them are gone, for example ${lost[0]}`,
      impact: `${lost[0]} was accepted, and then lost`,
      shownBy: [
        this.#context.lastRequest('broker', 'POST /task', JSON.stringify(lost[0])),
        this.lastList(`without ${lost[0]}`),
      ],
      about: { values: [lost[0]] },
      conclusive: true,
    }));
    return tasks;
  }

  /**
   * Waits until all of these tasks are completed. Returns them by id.
   *
   * @param expected what should happen
   * @param watch is called again and again with the tasks that aren't completed yet
   */
  expectCompleted(
    expected: string,
    ids: readonly string[],
    watch?: (open: readonly Task[]) => Promise<void>,
  ): Promise<Map<string, Task>> {
    let open: Task[] = [];
    return this.#context.eventually(
      expected,
      async () => {
        const tasks = (await this.tasks()).filter(({ id }) => ids.includes(id));
        open = tasks.filter(({ status }) => status !== 'completed');
        await watch?.(open);
        const isDone = open.length === 0 && tasks.length === ids.length;
        return isDone && new Map(tasks.map((task) => [task.id, task]));
      },
      {
        seen: () =>
          open.map(({ id, status, retries }) => `${id} is ${status} (retries ${retries})`).join(', ') ||
          'some are not in GET /tasks, or are there twice',
        impact: () => open[0] && `${open[0].id} still isn't completed`,
        shownBy: () => [open[0] && this.lastList(`${open[0].id} is ${open[0].status}`)],
      },
    );
  }

  async stats(): Promise<Record<Task['status'], number>> {
    const response = await this.broker.call('GET', '/stats');
    this.#context.expectStatus(response, 200, 'GET /stats');
    const whole = STATUSES.every((status) => Number.isInteger(response.body?.[status]));
    this.#context.expect(whole, {
      expected: 'GET /stats returns a whole number for pending, processing, completed and failed',
      seen: brief(response.body),
    });
    const { pending, processing, completed, failed } = response.body;
    return { pending, processing, completed, failed };
  }

  /** While nothing else happens, GET /stats and GET /tasks must agree. */
  async expectViewsAgree(): Promise<void> {
    const stats = await this.stats();
    const all = await this.tasks();
    for (const status of ['pending', 'processing', 'completed', 'failed'] as const) {
      const counted = all.filter((task) => task.status === status).length;
      this.#context.expectEqual(
        stats[status],
        counted,
        `the number of ${status} tasks in GET /stats, counted in GET /tasks,`,
      );
      const listed = await this.tasks(status);
      this.#context.expect(listed.length === counted && listed.every((task) => task.status === status), {
        expected: `GET /tasks?status=${status} lists the ${counted} tasks that are ${status}`,
        seen: `it lists ${listed.length}: ${[...new Set(listed.map((task) => task.status))].join(', ')}`,
      });
    }
    const one = await this.broker.call('GET', '/tasks?limit=1');
    this.#context.expect(one.status === 200 && one.body?.length === 1, {
      expected: 'GET /tasks?limit=1 lists one task',
      seen: `${one.status}, ${one.body?.length} tasks`,
    });
  }

  /** Asks for a task. There must be one within the given time, scaled to this machine. */
  async expectLease(worker: string, why: string, withinMs = 3_000): Promise<Grant> {
    const waitMs = Math.min(30_000, this.#context.scaleTimeout(withinMs));
    const grant = await this.lease(worker, waitMs);
    if (grant) return grant;
    const waited = `${(waitMs / 1000).toFixed(1)} s`;
    return this.#context.broken({
      expected: `${worker} is given a task: ${why}`,
      seen: `POST /lease returned no task for ${waited}`,
      impact: `worker ${worker} waits ${waited} for a task, and gets none, although ${why}`,
      shownBy: [this.lastLease],
    });
  }

  /** Adds a task to an empty queue, and has w1 lease it. */
  async leaseNew(data: string): Promise<Grant> {
    const { id } = await this.add(data);
    return this.expectLease('w1', `${id} is waiting`);
  }

  async complete(grant: Grant, result?: unknown): Promise<NodeResponse> {
    this.#running.delete(grant.task.id);
    const response = await this.#settle(grant, 'complete', { result });
    if (response.status === 200) this.#completed.set(grant.task.id, grant);
    return response;
  }

  fail(grant: Grant, error: string): Promise<NodeResponse> {
    this.#running.delete(grant.task.id);
    return this.#settle(grant, 'fail', { error });
  }

  async extend(grant: Grant): Promise<NodeResponse> {
    const since = performance.now();
    const response = await this.#settle(grant, 'extend', {});
    const running = this.#running.get(grant.task.id);
    if (response.status === 200 && running?.grant === grant) running.since = since;
    return response;
  }

  /** Completes these tasks, no matter how many times their leases run out on a busy machine. */
  async finish(ids: readonly string[]): Promise<void> {
    const open = new Set(ids);
    for (let round = 0; open.size > 0 && round < 50; round++) {
      const grant = await this.expectLease('w9', `${[...open].join(', ')} must still be done`);
      const response = await this.complete(grant, 'done');
      if (response.status === 409 && performance.now() > grant.askedAt + this.#leaseMs) continue;
      this.#context.expectStatus(response, 200, `completing ${grant.task.id} under its running lease`);
      open.delete(grant.task.id);
    }
  }

  /** Call this after the broker was killed: all leases are void. */
  voidLeases(): void {
    this.#running.clear();
  }

  /** The response must be 409 `lease_lost`. */
  expectLeaseLost(response: NodeResponse, what: string): void {
    this.#context.expectStatus(response, 409, what);
    this.#context.expectEqual(response.body?.error, 'lease_lost', `the error of ${what}`, {
      shownBy: [response],
    });
  }

  /** Does something that must not change the task. */
  async expectUnchanged(id: string, what: string, act: () => Promise<unknown>): Promise<void> {
    const before = contractFields(await this.task(id));
    await act();
    this.#context.expectEqual(contractFields(await this.task(id)), before, `task ${id} after ${what}`, {
      shownBy: [this.lastRead],
    });
  }

  /** Checks a task's shape. */
  readTask(body: UncheckedJson, what: string): Task {
    const problem =
      typeof body?.id !== 'string' || body.id === ''
        ? 'it has no "id"'
        : !('payload' in body)
          ? 'it has no "payload"'
          : !STATUSES.includes(body.status)
            ? `its "status" is ${brief(body.status)}`
            : !isAboutNow(body.createdAt)
              ? `its "createdAt" is ${brief(body.createdAt)}, which is not the current time in epoch ms`
              : !Number.isInteger(body.retries) || body.retries < 0
                ? `its "retries" is ${brief(body.retries)}`
                : undefined;
    this.#context.expect(problem === undefined, () => ({
      expected: `${what} is a task with id, payload, status, createdAt and retries`,
      seen: `${problem}: ${brief(body)}`,
    }));
    return body;
  }

  /**
   * Asks for a task.
   * @param waitMs how long the broker may wait for a task
   * @returns undefined if the broker says that none is ready
   */
  async lease(worker: string, waitMs = 0): Promise<Grant | undefined> {
    const askedAt = performance.now();
    const timeoutMs = waitMs + this.#context.scaleTimeout(5_000);
    const response = await this.broker.call('POST', '/lease', { worker, waitMs }, { timeoutMs });
    const gotAt = performance.now();
    this.#context.expectStatus(response, [200, 204], 'POST /lease');
    this.lastLease = response;
    if (response.status === 204) return undefined;
    const { leaseId, expiresAt } = response.body ?? {};
    const task = this.readTask(response.body?.task, 'the "task" in the response to POST /lease');
    const number = Number(String(leaseId).slice(task.id.length + 1));
    this.#context.expect(
      typeof leaseId === 'string' && leaseId.startsWith(`${task.id}:`) && Number.isInteger(number),
      { expected: `the lease of ${task.id} is named ${task.id}:<number>`, seen: brief(leaseId) },
    );
    this.#context.expect(isAboutNow(expiresAt), {
      expected: `"expiresAt" of the lease ${leaseId} is a time in epoch ms`,
      seen: brief(expiresAt),
    });
    const step = responseOf(response, `lease ${leaseId}`);
    this.lastLease = step;
    const grant = { task, leaseId, number, worker, askedAt, gotAt, step };
    this.#record(grant);
    return grant;
  }

  #record(grant: Grant): void {
    const { id } = grant.task;
    this.#expectNewLease(grant);
    this.#expectNobodyElse(grant);
    this.#running.set(id, { grant, since: grant.askedAt });
    if ((this.#newest.get(id)?.number ?? -1) < grant.number) this.#newest.set(id, grant);
  }

  #expectNewLease(grant: Grant): void {
    const { id } = grant.task;
    const newest = this.#newest.get(id);
    const after = newest !== undefined && grant.askedAt > newest.gotAt;
    this.#context.expect(
      newest === undefined || (after ? grant.number > newest.number : grant.number !== newest.number),
      () => ({
        expected: `each lease of ${id} has a higher number than the one before it (${newest?.leaseId})`,
        seen: `${grant.worker} got the lease ${grant.leaseId}`,
        about: { values: [newest?.leaseId, grant.leaseId] },
        shownBy: [newest?.step, grant.step],
        invariant: LEASES_GROW,
        conclusive: true,
      }),
    );
    const done = this.#completed.get(id);
    this.#context.expect(done === undefined || grant.number < done.number, () => ({
      expected: `${id} is never given out again: it was completed under the lease ${done?.leaseId}`,
      seen: `${grant.worker} got it again, under the lease ${grant.leaseId}`,
      impact: `${id} is completed, and then worker ${grant.worker} gets it again`,
      shownBy: [this.#context.lastRequest('broker', `POST ${settlePath(grant, 'complete')}`), grant.step],
      about: { values: [done?.leaseId, grant.leaseId] },
      invariant: COMPLETED_IS_FINAL,
      conclusive: true,
    }));
  }

  /**
   * Expects no other worker to hold the task. Two leases certainly overlap if each was granted before the
   * other could have run out.
   */
  #expectNobodyElse(grant: Grant): void {
    const running = this.#running.get(grant.task.id);
    if (!running) return;
    const { grant: first, since } = running;
    const leaseMs = this.#leaseMs - CLOCK_GRAIN_MS;
    const overlap = grant.gotAt < since + leaseMs && first.gotAt < grant.askedAt + leaseMs;
    this.#context.expect(!overlap, () => ({
      expected: `no other worker gets ${grant.task.id} while ${first.worker} holds it under the lease ${first.leaseId} (${this.#leaseMs} ms)`,
      seen: `${Math.round(grant.gotAt - since)} ms later, ${grant.worker} had it too, under the lease ${grant.leaseId}`,
      impact: `workers ${first.worker} and ${grant.worker} both hold ${grant.task.id} at the same time`,
      shownBy: [first.step, grant.step],
      about: { values: [first.leaseId, grant.leaseId] },
      invariant: ONE_HOLDER,
      conclusive: true,
    }));
  }

  #settle(grant: Grant, action: string, fields: object): Promise<NodeResponse> {
    return this.broker.call('POST', settlePath(grant, action), { leaseId: grant.leaseId, ...fields });
  }
}

/** Works through all items, this many at a time. */
export async function inParallel<T>(
  items: readonly T[],
  atOnce: number,
  work: (item: T) => Promise<void>,
): Promise<void> {
  const left = [...items];
  await Promise.all(
    Array.from({ length: atOnce }, async () => {
      for (let item = left.shift(); item !== undefined; item = left.shift()) await work(item);
    }),
  );
}

function settlePath(grant: Grant, action: string): string {
  return `/task/${encodeURIComponent(grant.task.id)}/${action}`;
}

function contractFields({ id, payload, status, createdAt, retries, result, error }: Task): object {
  return { id, payload, status, createdAt, retries, result, error };
}
