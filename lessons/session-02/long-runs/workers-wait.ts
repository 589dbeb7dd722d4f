import {
  type CheckContext,
  type Invariant,
  type LongRun,
  withInvariant,
} from '../../../src/verify/authoring.ts';
import { oneOf } from '../../shared/rng.ts';
import { CLOCK_GRAIN_MS, type Grant, Queue } from '../queue.ts';
import { ARRIVES_MS } from '../waiting.ts';

const ROUNDS = 50;
const LEASE_MS = 2_000;
const PAUSE_MS = 4_000;
const MAX_RETRIES = 1;
/** What a worker can do with a task. `nothing` lets the lease run out, and so does `extend`, later. */
const ACTIONS = ['complete', 'fail', 'fail', 'extend', 'nothing'] as const;
const settings = {
  LEASE_MS: String(LEASE_MS),
  BACKOFF_BASE_MS: String(PAUSE_MS),
  BACKOFF_MAX_MS: String(PAUSE_MS),
  MAX_RETRIES: String(MAX_RETRIES),
};
/** The contract gives a broker 200 ms to notice that a lease has run out. */
const NOTICE_MS = 200;
/** The contract's half second, and time for the disk and the network. */
const LATE_MS = 600;

const WAKES_IN_TIME: Invariant = {
  property: 'No worker keeps waiting while a task is available, or after its time is up',
  hint: 'What should have woken this worker? Did another task replace that timer, or did another worker use up the signal, or take this one off the list?',
  chapter: 'promises/workqueue.md#wait',
};

/** A few workers wait for a few tasks, which become available in every way. More traffic would hide a late one. */
export const workersWait: LongRun = {
  settings,
  run: (context) =>
    withInvariant(WAKES_IN_TIME, async () => {
      const model = new WaitingModel(context);
      for (let round = 1; round <= ROUNDS; round++) await model.round();
    }),
};

/** Plays workers that wait and report at random, and knows by when each task is available. */
class WaitingModel {
  readonly #context: CheckContext;
  readonly #queue: Queue;
  /** By id, for unfinished tasks: the latest time when it becomes available (`performance.now`, ms), and why. */
  readonly #available = new Map<string, { by: number; why: string }>();
  /** By worker: since when it has been waiting. */
  readonly #waiting = new Map<string, number>();
  /** By id, for this round's tasks that aren't completed: what its next workers will do. */
  readonly #plans = new Map<string, (typeof ACTIONS)[number][]>();

  constructor(context: CheckContext) {
    this.#context = context;
    this.#queue = new Queue(context, settings);
  }

  /** Adds some tasks, together or apart, and lets some workers get them done. */
  async round(): Promise<void> {
    const context = this.#context;
    const tasks = Array.from({ length: oneOf(context, [2, 2, 3, 4]) }, async () => {
      const id = context.unique('task');
      const first = oneOf(context, ACTIONS);
      this.#plans.set(id, [first, oneOf(context, ['complete', 'complete', 'fail'] as const)]);
      await context.elapse(oneOf(context, [ARRIVES_MS, 1_000]));
      await this.#add(id);
    });
    const workers = Array.from({ length: oneOf(context, [1, 2, 3, 4]) }, (_, n) => this.#work(`w${n + 1}`));
    await Promise.all([...tasks, ...workers]);
  }

  async #add(id: string): Promise<void> {
    this.#becomesAvailable(id, 0, 'it was added');
    await this.#queue.add(null, id);
  }

  async #work(worker: string): Promise<void> {
    while (this.#plans.size > 0) {
      const grant = await this.#wait(worker, oneOf(this.#context, [1_000, 10_000, 10_000]));
      if (grant) await this.#report(grant);
      // A new request could be what wakes the broker.
      await this.#context.elapse(oneOf(this.#context, [0, 0, 1_000]));
    }
  }

  async #wait(worker: string, waitMs: number): Promise<Grant | undefined> {
    const since = performance.now();
    this.#waiting.set(worker, since);
    const grant = await this.#queue.lease(worker, waitMs);
    this.#expectNoneLate();
    this.#waiting.delete(worker);
    const waitedMs = performance.now() - since;
    const isOnTime = waitedMs >= waitMs - CLOCK_GRAIN_MS && waitedMs <= waitMs + LATE_MS;
    this.#context.expect(grant !== undefined || isOnTime, {
      expected: `${worker} gets a task, or a 204 after its "waitMs" of ${waitMs}`,
      seen: `it got a 204 after ${Math.round(waitedMs)} ms`,
    });
    return grant;
  }

  async #report(grant: Grant): Promise<void> {
    const { id } = grant.task;
    this.#becomesAvailable(id, LEASE_MS + NOTICE_MS, 'its lease ran out');
    const action = this.#plans.get(id)?.shift() ?? 'complete';
    if (action === 'nothing') return;
    if (action === 'complete') return this.#complete(grant);
    await this.#context.elapse(oneOf(this.#context, [0, LEASE_MS / 2]));
    if (action === 'fail') return this.#fail(grant);
    this.#becomesAvailable(id, LEASE_MS + NOTICE_MS, 'its extended lease ran out');
    this.#context.expectStatus(await this.#queue.extend(grant), 200, `extending ${grant.leaseId}`);
  }

  async #complete(grant: Grant): Promise<void> {
    const { id } = grant.task;
    this.#available.delete(id);
    this.#context.expectStatus(await this.#queue.complete(grant), 200, `completing ${id}`);
    const endsRound = this.#plans.delete(id) && this.#plans.size === 0;
    // Each worker that's still waiting gets a last task, all at once.
    if (endsRound) await Promise.all([...this.#waiting].map(() => this.#add(this.#context.unique('task'))));
  }

  async #fail(grant: Grant): Promise<void> {
    const { id, retries } = grant.task;
    const response = await this.#queue.fail(grant, 'no eggs');
    this.#context.expectStatus(response, 200, `failing ${id}`);
    if (retries < MAX_RETRIES) {
      const statedMs = response.body?.availableAt - this.#context.proxy.clock.aheadMs - Date.now();
      const isValid = statedMs >= PAUSE_MS / 2 && statedMs <= PAUSE_MS;
      this.#becomesAvailable(id, isValid ? statedMs : PAUSE_MS, 'its pause ended');
      return;
    }
    this.#becomesAvailable(id, 0, 'it was retried');
    const path = `/task/${id}/retry`;
    this.#context.expectStatus(await this.#queue.broker.call('POST', path), 200, `POST ${path}`);
  }

  /** If that's right away, call this before the request: a worker can get the task before the response arrives. */
  #becomesAvailable(id: string, withinMs: number, why: string): void {
    this.#available.set(id, { by: performance.now() + withinMs, why });
  }

  #expectNoneLate(): void {
    for (const [worker, since] of this.#waiting) {
      for (const [id, { by, why }] of this.#available) {
        const lateMs = performance.now() - Math.max(since, by);
        this.#context.expect(lateMs <= LATE_MS, () => ({
          expected: `a waiting worker gets ${id} as soon as it's available`,
          seen: `after ${why}, ${worker} kept waiting for at least ${Math.round(lateMs)} ms`,
          about: { values: [id] },
        }));
      }
    }
  }
}
