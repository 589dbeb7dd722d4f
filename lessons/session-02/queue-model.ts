import { isDeepStrictEqual } from 'node:util';
import {
  type CheckContext,
  CLIENT,
  lookAt,
  type NodeResponse,
  responseOf,
  type Step,
} from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { below, oneOf, type RandomSource, streamOf } from '../shared/rng.ts';
import { padded, silence, timeoutOf } from '../shared/swarm.ts';
import { tooBusy } from '../shared/too-busy.ts';
import { CLOCK_GRAIN_MS, ODD_ID, type Task } from './queue.ts';

/** How much earlier or later something can happen by the broker's clock than by dsc's, ms. */
const MARGIN_MS = 20;
/** How long the contract gives a broker to notice that a lease has run out, ms. */
const NOTICE_MS = 200;
/** Longer waits are skipped, ms. */
const LONG_MS = 2_000;
/** Stands for the error of a lease that ran out, which each broker puts in its own words. */
const EXPIRED = 'that its lease ran out';
const MAX_AT_ONCE = 3;
/** A day that has to start over more often than this proves too little. */
const MAX_FRESH_STARTS = 4;
const MAX_BYTES = 100_000;
/** JSON of every type, especially values that are easily mistaken for a missing one. */
const VALUES = [0, '', false, null, [], 'soup', { dish: 'pasta', plates: [1, 2] }] as const;
/** Values that are easily mistaken for each other. Only the last two are the same. */
const TWINS = [
  [
    [1, 2],
    [2, 1],
  ],
  [{ n: 1 }, { n: true }],
  ['\u00e9', 'e\u0301'],
  [
    { a: 1, b: { c: 2, d: 3 } },
    { b: { d: 3, c: 2 }, a: 1 },
  ],
];

/** A response was so slow that a lease or a pause may have ended meanwhile, so the model can't know what's right. */
class Overtaken extends Error {}

/** ms and counts, as in the Compose file. */
type Settings = {
  LEASE_MS: string;
  BACKOFF_BASE_MS: string;
  BACKOFF_MAX_MS: string;
  MAX_RETRIES: string;
};

/** A span of time in which something happens, from `performance.now`, ms. */
interface Span {
  from: number;
  by: number;
}

/** What the broker must return for a task. */
interface Expected extends Pick<Task, 'id' | 'payload' | 'status' | 'retries' | 'result' | 'error'> {
  leases: string[];
  /** When its lease or its pause ends. */
  ends?: Span;
  /** When it became ready. */
  since: Span;
  /** Whether a crash voided its last lease. If that isn't on disk, the next crash voids the lease again. */
  isVoid?: boolean;
  /** What has changed its `retries`, in words, oldest first. */
  setbacks: string[];
  /** The last step that changed it. */
  changedBy: Step;
}

/** Sends a broker random requests, one after another, and knows what each response must be. */
export class QueueModel {
  readonly #context: CheckContext;
  #settings: Settings;
  /** The random numbers of the current step. */
  #rng: RandomSource;
  #tasks: Expected[] = [];
  /** How long the last response took, ms. */
  #lastMs = 0;
  #freshStarts = 0;
  /** Tasks whose leases ran out. That needn't be on disk until a response has shown it. */
  readonly #unsaved = new Set<Expected>();
  /** The step in which each lease was given out. */
  readonly #grants = new Map<string, Step>();

  constructor(context: CheckContext, settings: Settings) {
    this.#context = context;
    this.#rng = context;
    this.#settings = settings;
  }

  get size(): number {
    return this.#tasks.length;
  }

  /** @param name names the step in the timeline: `step 7` */
  async step(name: string): Promise<void> {
    const context = this.#context;
    if (context.leavesOut(name)) return;
    this.#rng = streamOf(context, name);
    const known = this.#tasks.length > 0;
    const steps = [
      () => this.#post(),
      () => this.#lease(1 + below(this.#rng, MAX_AT_ONCE)),
      () => this.#lease(1),
      ...(known ? [() => this.#settle(), () => this.#settle(), () => this.#settle()] : []),
      ...(known ? [() => this.#postAgain(), () => this.#revive()] : []),
      () => this.#crash(),
      () => this.#pass(this.#rng.random() * Number(this.#settings.LEASE_MS)),
    ];
    // Busy workers, which report on the tasks that they hold.
    const work = async () => {
      await this.#lease(1);
      await this.#settle(this.#tasks.findLast(({ status }) => status === 'processing'));
    };
    if (context.isDeep) steps.push(work, work, () => this.#silence());
    await this.#attempt(oneOf(this.#rng, steps));
  }

  /** Expects the broker's tasks to match the model, and a worker to get every one that's left to do. */
  async finish(): Promise<void> {
    await this.#expectAll('at the end');
    if (!this.#context.isDeep) return;
    await this.#repeatOldRequests();
    this.#freshStarts = MAX_FRESH_STARTS; // There's no time left to start over.
    await this.#attempt(async () => {
      const { LEASE_MS, BACKOFF_MAX_MS } = this.#settings;
      await this.#pass(Number(LEASE_MS) + Number(BACKOFF_MAX_MS));
      await this.#untilCertain();
      for (const _ of this.#tasks.filter(({ status }) => status === 'pending')) await this.#lease(1);
    });
  }

  /** Any request can come again, much later. None of them can change a task that's finished, or bring it back. */
  async #repeatOldRequests(): Promise<void> {
    if (this.#context.leavesOut('old requests')) return;
    for (const task of this.#tasks.filter(({ status }) => status === 'completed' || status === 'failed')) {
      const { id, payload, status, leases } = task;
      await this.#expect([], '/task', { id, data: payload }, 200);
      if (status === 'completed') {
        const retried = await this.#broker.call('POST', `${pathOf(task)}/retry`);
        this.#context.expectStatus(retried, 409, `a retry of ${id}, which is completed,`, {
          status: 200,
          impact: `${id} is completed, but the broker accepts a retry of it`,
        });
      }
      for (const leaseId of leases.slice(-2)) {
        await this.#expect([], `${pathOf(task)}/extend`, { leaseId }, 409);
        await this.#expect([], `${pathOf(task)}/fail`, { leaseId, error: 'too late' }, 409);
        const response = await this.#broker.call('POST', `${pathOf(task)}/complete`, {
          leaseId,
          result: 'another',
        });
        // The broker can take it for a repetition, as long as the first result stays.
        const isRepeated = status === 'completed' && leaseId === leases.at(-1);
        this.#context.expectStatus(response, isRepeated ? [200, 409] : 409, `a late report for ${leaseId}`);
      }
    }
    await this.#pass(Number(this.#settings.LEASE_MS) + NOTICE_MS);
    await this.#expectAll('after old requests came again');
  }

  async #attempt(step: () => Promise<unknown>): Promise<void> {
    try {
      await this.#untilCertain();
      await step();
    } catch (error) {
      if (!(error instanceof Overtaken)) throw error;
      if (++this.#freshStarts > MAX_FRESH_STARTS)
        tooBusy(
          this.#context,
          "The broker's responses took so long that dsc couldn't tell which leases had run out.",
        );
      await this.#context.faults.restart('broker', { wipe: true, settings: this.#settings });
      this.#tasks = [];
      this.#unsaved.clear();
    }
  }

  async #post(): Promise<void> {
    const id = this.#context.unique(this.#context.turnsOn('odd ids') ? ODD_ID : 'task');
    const payload = this.#value();
    const from = performance.now();
    const send = () => this.#broker.try('POST', '/task', { id, data: payload });
    await this.#hangUp('/task', { id, data: payload });
    // Sometimes it's sent twice. Either response is a promise, even if the broker is killed right after the
    // first.
    const { response } = await (below(this.#rng, 2) === 0 ? send() : Promise.race([send(), send()]));
    this.#context.expect(response?.status === 201 || response?.status === 200, {
      expected: `the broker accepts the new task ${id}`,
      seen: brief(response?.body),
    });
    const since = { from, by: performance.now() };
    this.#tasks.push({
      id,
      payload,
      status: 'pending',
      retries: 0,
      leases: [],
      setbacks: [],
      changedBy: response,
      since,
      result: undefined,
    });
  }

  /** An impatient client sends a request that it will repeat. */
  async #hangUp(path: string, body: unknown): Promise<void> {
    if (!this.#context.turnsOn('clients that hang up')) return;
    await this.#broker.try('POST', path, body, { timeoutMs: timeoutOf(this.#context, 5_000) });
  }

  #value(): unknown {
    if (!this.#context.isDeep) return oneOf(this.#rng, VALUES);
    return oneOf<unknown>(this.#rng, [
      oneOf(this.#rng, VALUES),
      oneOf(this.#rng, TWINS.flat(1)),
      this.#text(),
    ]);
  }

  #text(): string {
    const isLong = this.#context.turnsOn('large values', 3);
    return padded(this.#context, 'burnt'.repeat(isLong ? 500 : 1), MAX_BYTES);
  }

  async #postAgain(): Promise<void> {
    const task = oneOf(this.#rng, this.#tasks);
    const twins = TWINS.find((pair) => pair.some((value) => value === task.payload));
    const data =
      twins?.find((value) => value !== task.payload) ?? oneOf(this.#rng, [task.payload, this.#value()]);
    const isSame = isDeepStrictEqual(data, task.payload);
    await this.#expect([], '/task', { id: task.id, data }, isSame ? 200 : 409);
  }

  /** @param count how many workers ask at the same time */
  async #lease(count: number): Promise<void> {
    await this.#untilCertain();
    const requestedAt = performance.now();
    const workers = Array.from({ length: count }, (_, n) => `w${n + 1}`);
    const responses = await Promise.all(
      workers.map((worker) => this.#call(this.#tasks, '/lease', { worker })),
    );
    const now = performance.now();
    const ready = this.#tasks.filter(({ status, ends }) => status === 'pending' && !ends);
    for (const response of responses) {
      const task = ready.find(({ id }) => id === response.body?.task?.id);
      const given = this.#tasks.find(({ id }) => id === response.body?.task?.id);
      const step = responseOf(response, `lease ${response.body?.leaseId}`);
      if (response.status === 204 && ready.length >= count) await this.#failWithheld(ready, response);
      this.#context.expect(response.status === 204 || task !== undefined, () => ({
        expected: `a worker that asks gets ${ready.map(({ id }) => id).join(' or ') || 'a 204, because no task is ready'}`,
        seen: `it got ${this.#describe(response.body?.task?.id)}`,
        impact:
          response.status === 200 ? `a worker gets ${this.#describe(response.body?.task?.id)}` : undefined,
        shownBy: given ? [given.changedBy, step] : [response],
        about: { values: [...ready.map(({ id }) => id), response.body?.task?.id] },
        conclusive: true,
      }));
      if (!task) continue;
      const older = ready.find(({ since }) => since.by < task.since.from);
      this.#context.expect(count > 1 || !older, () => ({
        expected: `a worker gets the task that has been ready the longest: ${older!.id}`,
        seen: `it got ${task.id}`,
        impact: `${task.id} jumps the queue, ahead of ${older!.id}`,
        shownBy: [older!.changedBy, step],
        about: { values: [older!.id, task.id] },
        conclusive: true,
      }));
      ready.splice(ready.indexOf(task), 1);
      task.status = 'processing';
      task.isVoid = false;
      task.changedBy = step;
      const { leaseId } = response.body;
      this.#context.expectEqual(
        response.body.task.payload,
        task.payload,
        `the payload given out as ${leaseId}`,
        { shownBy: [response] },
      );
      this.#context.expect(!task.leases.includes(leaseId), {
        expected: `each lease of ${task.id} has a new number`,
        seen: `${leaseId} was given out twice`,
        impact: `the lease ${leaseId} is given out twice, so the broker can't tell its holders apart`,
        shownBy: [this.#grants.get(leaseId), step],
        about: { values: [leaseId] },
        conclusive: true,
      });
      task.leases.push(leaseId);
      this.#grants.set(leaseId, step);
      task.ends = this.#endOfLease({ from: requestedAt, by: now });
      this.#unsaved.delete(task);
    }
  }

  /** Fails because a worker got a 204 although these tasks are ready. Only the broker knows what it did with them. */
  async #failWithheld(ready: readonly Expected[], refusal: NodeResponse): Promise<void> {
    const ids = ready.map(({ id }) => id);
    const evidence: string[] = [];
    for (const task of ready.slice(0, MAX_AT_ONCE)) {
      const { id, retries, setbacks } = task;
      const { response } = await this.#broker.try('GET', pathOf(task));
      const seen = { status: response?.body?.status, retries: response?.body?.retries };
      if (setbacks.length > 0) evidence.push(`${id} so far: ${setbacks.join(', ')}`);
      if (response?.status === 200)
        evidence.push(
          `${id} should have had ${brief({ status: 'pending', retries })}, and now has ${brief(seen)}`,
        );
    }
    this.#context.broken({
      expected: `a worker that asks gets ${ids.join(' or ')}`,
      seen: 'it got a 204',
      impact: `${ids[0]} is ready, but a worker is told that there's nothing to do`,
      evidence,
      about: { values: ids },
      shownBy: [ready[0]!.changedBy, refusal],
      conclusive: true,
    });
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
  async #settle(task = oneOf(this.#rng, this.#tasks)): Promise<void> {
    await this.#untilCertain();
    if (!task?.leases.length) return;
    const leaseId = oneOf(this.#rng, [...task.leases, task.leases.at(-1)!]);
    const isHolder = task.status === 'processing' && leaseId === task.leases.at(-1);
    const action = oneOf(this.#rng, ['complete', 'fail', 'extend']);
    const isRepeated = action === 'complete' && task.status === 'completed' && leaseId === task.leases.at(-1);
    const drawn = this.#value();
    const error = this.#text();
    const result = isRepeated ? task.result : drawn;
    const from = performance.now();
    const body = { leaseId, ...(action === 'complete' ? { result } : action === 'fail' && { error }) };
    const status = isHolder || isRepeated ? 200 : 409;
    const path = `${pathOf(task)}/${action}`;
    if (action === 'complete') await this.#hangUp(path, body);
    const response = await this.#expect([task], path, body, status);
    if (!isHolder) return;
    task.changedBy = response;
    const now = { from, by: performance.now() };
    if (action === 'extend') task.ends = this.#endOfLease(now);
    else if (action === 'fail') this.#failed(Object.assign(task, { error }), now);
    else Object.assign(task, { status: 'completed', result, ends: undefined });
  }

  #failed(task: Expected, now: Span): void {
    const { BACKOFF_BASE_MS, BACKOFF_MAX_MS } = this.#settings;
    const pause = Math.min(Number(BACKOFF_BASE_MS) * 2 ** task.retries, Number(BACKOFF_MAX_MS));
    this.#countRetry(task, 'a worker failed');
    if (task.status !== 'pending') return;
    task.ends = { from: now.from + pause / 2, by: now.by + pause };
    task.since = task.ends;
  }

  #countRetry(task: Expected, why: string): void {
    task.setbacks.push(why);
    task.retries++;
    delete task.ends;
    task.status = task.retries > Number(this.#settings.MAX_RETRIES) ? 'failed' : 'pending';
  }

  async #revive(): Promise<void> {
    const task = this.#tasks.find(({ status }) => status === 'failed');
    if (!task) return;
    const from = performance.now();
    task.changedBy = await this.#expect([], `${pathOf(task)}/retry`, undefined, 200);
    task.setbacks.push('it was retried as a dead letter');
    Object.assign(task, { status: 'pending', retries: 0, since: { from, by: performance.now() } });
    this.#unsaved.delete(task);
  }

  /**
   * Kills the broker right after its last response. That voids all running leases, but doesn't count as a
   * failure of their tasks.
   */
  async #crash(): Promise<void> {
    const context = this.#context;
    await context.faults.kill('broker');
    if (this.#tasks.some(isDue)) throw new Overtaken();
    const isChanged = context.turnsOn('changing settings') && this.#unsaved.size === 0;
    if (isChanged) this.#settings = { ...this.#settings, MAX_RETRIES: String(below(this.#rng, 4)) };
    if (context.turnsOn('crashes during recovery')) context.virtual?.interruptStart('broker');
    await context.faults.restart('broker', context.isDeep ? { settings: this.#settings } : {});
    const by = performance.now();
    for (const task of this.#tasks) {
      if (task.status === 'processing') {
        delete task.ends;
        Object.assign(task, { status: 'pending', isVoid: true });
        task.changedBy = lookAt(CLIENT, `knows that the crash has voided ${task.leases.at(-1)}`);
      }
      // It can keep its old place in line, or go to the end.
      if (task.isVoid) task.since = { from: 0, by };
    }
    await this.#untilCertain();
    for (const task of this.#unsaved) await this.#adopt(task);
    await this.#expectAll('after the broker was killed');
  }

  /** The broker may forget in a crash that a lease ran out if it hadn't told anyone yet. */
  async #adopt(task: Expected): Promise<void> {
    const { body } = await this.#read(task);
    if (body?.retries !== task.retries - 1) return;
    task.setbacks.pop();
    const since = { from: 0, by: performance.now() };
    Object.assign(task, { status: 'pending', retries: body.retries, error: undefined, since, isVoid: true });
  }

  async #expectAll(when: string): Promise<void> {
    for (const task of this.#tasks) {
      const response = await this.#read(task);
      const { id, payload, status, retries, result, error } = task;
      const lost = { status: 404, impact: `${id} was accepted, and then lost`, after: [task.changedBy] };
      this.#context.expectStatus(response, 200, `GET /task/${id} ${when}`, lost);
      const { body } = response;
      const seen = {
        payload: body?.payload,
        status: body?.status,
        retries: body?.retries,
        result: body?.result ?? null,
      };
      const impact =
        seen.status === status
          ? undefined
          : `${when}, ${id} is ${seen.status}, although it should be ${status}`;
      const about = { values: [id] };
      this.#context.expectEqual(
        seen,
        { payload, status, retries, result: result ?? null },
        `task ${id} ${when}`,
        {
          about,
          impact,
          shownBy: [
            task.changedBy,
            impact ? responseOf(response, `${seen.status}, retries ${seen.retries}`) : response,
          ],
        },
      );
      const isOwn = typeof body.error === 'string' && !body.error.startsWith('burnt');
      if (error && status !== 'completed' && retries > 0)
        this.#context.expectEqual(
          isOwn && error === EXPIRED ? error : body.error,
          error,
          `the error of ${id} ${when}`,
          { about, shownBy: [response] },
        );
      this.#unsaved.delete(task);
    }
  }

  async #expect(about: Expected[], path: string, body: unknown, status: number): Promise<NodeResponse> {
    const response = await this.#call(about, path, body);
    const wrong =
      path === '/task'
        ? 'other data for a task that it already has'
        : `POST ${path} from a worker that no longer holds the task`;
    const harm = {
      status: 200,
      impact: `the broker accepts ${wrong}`,
      after: about.map(({ changedBy }) => changedBy),
    };
    this.#context.expectStatus(response, status, `POST ${path} with ${brief(body)}`, harm);
    return response;
  }

  /** Posts a request whose response depends on these tasks. A 404 or a 5xx is wrong however late it is. */
  async #call(about: Expected[], path: string, body?: unknown): Promise<NodeResponse> {
    const response = await this.#broker.call('POST', path, body);
    this.#lastMs = response.ms;
    if (about.some(isDue) && response.status !== 404 && response.status < 500) throw new Overtaken();
    return response;
  }

  /** Reads a task at a time when the model knows its state. */
  async #read(task: Expected): Promise<NodeResponse> {
    await this.#untilCertain();
    const response = await this.#broker.call('GET', pathOf(task));
    this.#lastMs = response.ms;
    return response.status === 200 && isDue(task) ? this.#read(task) : response;
  }

  async #pass(ms: number): Promise<void> {
    const { virtual } = this.#context;
    if (!virtual || ms < LONG_MS) return this.#context.elapse(ms);
    virtual.skip(ms);
    this.#wakeUp();
  }

  async #silence(): Promise<void> {
    if ((await silence(this.#context)) > 0) this.#wakeUp();
  }

  /** The broker has slept through the time that was skipped, so it notices only now what has ended. */
  #wakeUp(): void {
    const now = performance.now();
    for (const { ends } of this.#tasks)
      if (ends && ends.from < now) ends.by = Math.max(ends.by, now + NOTICE_MS);
  }

  /** Lets time pass until no lease or pause is just about to end, and notes which ones have ended. */
  async #untilCertain(): Promise<void> {
    for (;;) {
      const now = performance.now();
      const soon = this.#tasks.find(
        ({ ends }) => ends && now > ends.from - MARGIN_MS - 2 * this.#lastMs && now < ends.by + MARGIN_MS,
      );
      if (!soon) break;
      await this.#pass(soon.ends!.by + MARGIN_MS - now + 1);
    }
    for (const task of this.#tasks) {
      if (!task.ends || task.ends.from > performance.now()) continue;
      const { ends } = task;
      delete task.ends;
      if (task.status !== 'processing') continue;
      this.#countRetry(task, 'a lease ran out');
      task.changedBy = lookAt(CLIENT, `knows that the lease ${task.leases.at(-1)} has run out`);
      task.error = EXPIRED;
      task.since = { from: ends.from, by: ends.by + MARGIN_MS };
      this.#unsaved.add(task);
    }
  }

  #endOfLease({ from, by }: Span): Span {
    const ms = Number(this.#settings.LEASE_MS);
    return { from: from + ms, by: by + ms + NOTICE_MS };
  }

  get #broker() {
    return this.#context.node('broker');
  }
}

/** Whether the task's lease or pause may have ended by now. */
function isDue({ ends }: Expected): boolean {
  return ends !== undefined && ends.from < performance.now() + CLOCK_GRAIN_MS;
}

function pathOf({ id }: Expected): string {
  return `/task/${encodeURIComponent(id)}`;
}
