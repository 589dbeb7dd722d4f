import { isDeepStrictEqual } from 'node:util';
import type { Trial } from '../../src/verify/check.ts';
import { brief } from '../shared/brief.ts';
import { below, type Dice, oneOf } from '../shared/dice.ts';
import type { Task } from './queue.ts';

/** How much earlier or later something can happen by the broker's clock than by dsc's, ms. */
const MARGIN_MS = 20;
const MAX_AT_ONCE = 3;
/** JSON of every type, especially values that are easily mistaken for a missing one. */
const VALUES = [0, '', false, null, [], 'soup', { dish: 'pasta', plates: [1, 2] }] as const;

/** ms and counts, as in the Compose file. */
interface Settings {
  LEASE_MS: string;
  BACKOFF_BASE_MS: string;
  BACKOFF_MAX_MS: string;
  MAX_RETRIES: string;
}

/** A span of time in which something happens, from `performance.now`, ms. */
interface Span {
  from: number;
  by: number;
}

/** What the broker must return for a task. */
interface Expected extends Pick<Task, 'id' | 'payload' | 'status' | 'retries' | 'result'> {
  leases: string[];
  /** When its lease or its pause ends. */
  ends?: Span;
  /** When it became ready. */
  since: Span;
  /** Whether a crash voided its last lease. If that isn't on disk, the next crash voids the lease again. */
  isVoid?: boolean;
}

/** Sends a broker random requests, one after another, and knows what each response must be. */
export class QueueModel {
  readonly #trial: Trial;
  readonly #settings: Settings;
  /** The random numbers of the current step. */
  #dice: Dice;
  readonly #tasks: Expected[] = [];
  /** Tasks whose leases ran out, which may not be on disk yet. */
  readonly #unsaved = new Set<Expected>();

  constructor(trial: Trial, settings: Settings) {
    this.#trial = trial;
    this.#dice = trial;
    this.#settings = settings;
  }

  get size(): number {
    return this.#tasks.length;
  }

  /** @param name names the step in the timeline: `step 7` */
  async step(name: string): Promise<void> {
    if (this.#trial.leavesOut(name)) return;
    this.#dice = { random: () => this.#trial.random(name) };
    await this.#untilCertain();
    const known = this.#tasks.length > 0;
    const steps = [
      () => this.#post(),
      () => this.#lease(1 + below(this.#dice, MAX_AT_ONCE)),
      () => this.#lease(1),
      ...(known ? [() => this.#settle(), () => this.#settle(), () => this.#settle()] : []),
      ...(known ? [() => this.#postAgain(), () => this.#revive()] : []),
      () => this.#crash(),
      () => this.#trial.elapse(this.#dice.random() * Number(this.#settings.LEASE_MS)),
    ];
    await oneOf(this.#dice, steps)();
  }

  /** Expects the broker's tasks to match the model. */
  async expectAll(): Promise<void> {
    for (const task of this.#tasks) await this.#expectAsKnown(task, 'at the end');
  }

  async #post(): Promise<void> {
    const id = this.#trial.unique('task');
    const payload = oneOf(this.#dice, VALUES);
    const from = performance.now();
    const send = () => this.#broker.try('POST', '/task', { id, data: payload });
    // Sometimes it's sent twice. Either response is a promise, even if the broker is killed right after the
    // first.
    const { response } = await (below(this.#dice, 2) === 0 ? send() : Promise.race([send(), send()]));
    this.#trial.expect(response?.status === 201 || response?.status === 200, {
      expected: `the broker accepts the new task ${id}`,
      seen: brief(response?.body),
    });
    const since = { from, by: performance.now() };
    this.#tasks.push({ id, payload, status: 'pending', retries: 0, leases: [], since, result: undefined });
    this.#unsaved.clear();
  }

  async #postAgain(): Promise<void> {
    const task = oneOf(this.#dice, this.#tasks);
    const data = oneOf(this.#dice, VALUES);
    const isSame = isDeepStrictEqual(data, task.payload);
    await this.#expect('POST', '/task', { id: task.id, data }, isSame ? 200 : 409);
  }

  /** @param count how many workers ask at the same time */
  async #lease(count: number): Promise<void> {
    const requestedAt = performance.now();
    const workers = Array.from({ length: count }, (_, n) => `w${n + 1}`);
    const responses = await Promise.all(
      workers.map((worker) => this.#broker.call('POST', '/lease', { worker })),
    );
    const now = performance.now();
    const ready = this.#tasks.filter(({ status, ends }) => status === 'pending' && !ends);
    for (const response of responses) {
      const task = ready.find(({ id }) => id === response.body?.task?.id);
      this.#trial.expect(response.status === 204 ? ready.length < count : task !== undefined, () => ({
        expected: `a worker that asks gets ${ready.map(({ id }) => id).join(' or ') || 'a 204, because no task is ready'}`,
        seen: `it got ${response.status === 204 ? 'a 204' : this.#describe(response.body?.task?.id)}`,
        damage:
          response.status === 204
            ? `${ready[0]?.id} is ready, but a worker is told that there's nothing to do`
            : `a worker gets ${this.#describe(response.body?.task?.id)}`,
        about: { values: [...ready.map(({ id }) => id), response.body?.task?.id] },
        conclusive: true,
      }));
      if (!task) continue;
      const older = ready.find(({ since }) => since.by < task.since.from);
      this.#trial.expect(count > 1 || !older, () => ({
        expected: `a worker gets the task that has been ready the longest: ${older!.id}`,
        seen: `it got ${task.id}`,
        damage: `${task.id} jumps the queue, ahead of ${older!.id}`,
        about: { values: [older!.id, task.id] },
        conclusive: true,
      }));
      ready.splice(ready.indexOf(task), 1);
      task.status = 'processing';
      task.isVoid = false;
      task.leases.push(response.body.leaseId);
      task.ends = this.#after(Number(this.#settings.LEASE_MS), { from: requestedAt, by: now });
      this.#unsaved.clear();
    }
  }

  /** Describes a task that no worker should get now, and says why. */
  #describe(id: unknown): string {
    const task = this.#tasks.find((each) => each.id === id);
    if (!task) return `the unknown task ${brief(id)}`;
    const { status, ends, leases } = task;
    if (status === 'processing') return `${id}, which is held under the lease ${leases.at(-1)}`;
    if (!ends) return `${id}, which is ${status === 'pending' ? 'with another worker by now' : status}`;
    return `${id}, which failed and has to wait at least ${Math.round(ends.from - performance.now())} ms more`;
  }

  /** Lets a worker report on a task, under its current lease or an earlier one. */
  async #settle(): Promise<void> {
    const task = oneOf(this.#dice, this.#tasks);
    if (task.leases.length === 0) return;
    const leaseId = oneOf(this.#dice, [...task.leases, task.leases.at(-1)!]);
    const isHolder = task.status === 'processing' && leaseId === task.leases.at(-1);
    const action = oneOf(this.#dice, ['complete', 'fail', 'extend']);
    const isRepeated = action === 'complete' && task.status === 'completed' && leaseId === task.leases.at(-1);
    const drawn = oneOf(this.#dice, VALUES);
    const result = isRepeated ? task.result : drawn;
    const from = performance.now();
    const body = { leaseId, ...(action === 'complete' ? { result } : action === 'fail' && { error: 'no' }) };
    const status = isHolder || isRepeated ? 200 : 409;
    await this.#expect('POST', `/task/${task.id}/${action}`, body, status);
    if (!isHolder) return;
    const now = { from, by: performance.now() };
    if (action === 'extend') task.ends = this.#after(Number(this.#settings.LEASE_MS), now);
    else if (action === 'fail') this.#failed(task, now);
    else Object.assign(task, { status: 'completed', result, ends: undefined });
    this.#unsaved.clear();
  }

  #failed(task: Expected, now: Span): void {
    const { BACKOFF_BASE_MS, BACKOFF_MAX_MS } = this.#settings;
    const pause = Math.min(Number(BACKOFF_BASE_MS) * 2 ** task.retries, Number(BACKOFF_MAX_MS));
    this.#countRetry(task);
    if (task.status !== 'pending') return;
    task.ends = { from: now.from + pause / 2, by: now.by + pause };
    task.since = task.ends;
  }

  #countRetry(task: Expected): void {
    task.retries++;
    delete task.ends;
    task.status = task.retries > Number(this.#settings.MAX_RETRIES) ? 'failed' : 'pending';
  }

  async #revive(): Promise<void> {
    const task = this.#tasks.find(({ status }) => status === 'failed');
    if (!task) return;
    const from = performance.now();
    await this.#expect('POST', `/task/${task.id}/retry`, undefined, 200);
    Object.assign(task, { status: 'pending', retries: 0, since: { from, by: performance.now() } });
    this.#unsaved.clear();
  }

  /**
   * Kills the broker right after its last response. That voids all running leases, but doesn't count as a
   * failure of their tasks.
   */
  async #crash(): Promise<void> {
    const from = performance.now();
    await this.#trial.faults.restart('broker');
    const by = performance.now();
    for (const task of this.#unsaved) await this.#adopt(task);
    this.#unsaved.clear();
    for (const task of this.#tasks) {
      if (task.status === 'processing') {
        delete task.ends;
        Object.assign(task, { status: 'pending', since: { from, by }, isVoid: true });
      } else if (task.isVoid) task.since.by = by;
    }
    for (const task of this.#tasks) await this.#expectAsKnown(task, 'after the broker was killed');
  }

  /** The broker may forget in a crash that a lease ran out if it hadn't told anyone yet. */
  async #adopt(task: Expected): Promise<void> {
    const { body } = await this.#broker.call('GET', `/task/${task.id}`);
    if (body?.retries !== task.retries - 1) return;
    const since = { from: 0, by: performance.now() };
    Object.assign(task, { status: 'pending', retries: body.retries, since, isVoid: true });
  }

  async #expectAsKnown(task: Expected, when: string): Promise<void> {
    // Asking for the previous task took time.
    await this.#untilCertain();
    const { id, payload, status, retries, result } = task;
    const response = await this.#broker.call('GET', `/task/${id}`);
    this.#trial.expectStatus(
      response,
      200,
      `GET /task/${id} ${when}`,
      response.status === 404 ? `${id} was accepted, and then lost` : undefined,
    );
    const { body } = response;
    const seen = {
      payload: body?.payload,
      status: body?.status,
      retries: body?.retries,
      result: body?.result,
    };
    const damage =
      seen.status === status ? undefined : `${when}, ${id} is ${seen.status}, though it should be ${status}`;
    this.#trial.expectEqual(
      seen,
      { payload, status, retries, result },
      `task ${id} ${when}`,
      { values: [id] },
      damage,
    );
  }

  async #expect(method: string, path: string, body: unknown, status: number): Promise<void> {
    const response = await this.#broker.call(method, path, body);
    const damage =
      status === 409 && response.status === 200
        ? `the broker accepts ${method} ${path} from a worker that no longer holds the task`
        : undefined;
    this.#trial.expectStatus(response, status, `${method} ${path} with ${brief(body)}`, damage);
  }

  /** Lets time pass until no lease or pause is just about to end, and notes which ones have ended. */
  async #untilCertain(): Promise<void> {
    for (;;) {
      const now = performance.now();
      const soon = this.#tasks.find(
        ({ ends }) => ends && now > ends.from - MARGIN_MS && now < ends.by + MARGIN_MS,
      );
      if (!soon) break;
      await this.#trial.elapse(soon.ends!.by + MARGIN_MS - now + 1);
    }
    for (const task of this.#tasks) {
      if (!task.ends || task.ends.from > performance.now()) continue;
      const { ends } = task;
      delete task.ends;
      if (task.status !== 'processing') continue;
      this.#countRetry(task);
      task.since = { from: ends.from, by: ends.by + MARGIN_MS };
      this.#unsaved.add(task);
    }
  }

  #after(ms: number, { from, by }: Span): Span {
    return { from: from + ms, by: by + ms };
  }

  get #broker() {
    return this.#trial.node('broker');
  }
}
