import type { Check, CheckContext, Invariant } from '../../../src/verify/authoring.ts';
import { CLOCK_GRAIN_MS, type Grant, Queue } from '../queue.ts';
import { failing } from '../settings.ts';

const TASKS = 8;
const MAX_RETRIES = Number(failing.MAX_RETRIES);
const BASE_MS = Number(failing.BACKOFF_BASE_MS);
const MAX_MS = Number(failing.BACKOFF_MAX_MS);
/** A pause may always be this much too long, on any machine. */
const ALWAYS_ALLOWED_MS = 300;

const CURRENT_LEASE_ONLY: Invariant = {
  property: "Only a task's current lease can complete it",
  hint: "The task's lease number now has two digits. How does your code compare a report's lease with the current one?",
  chapter: 'promises/workqueue.md#holder',
};

interface Pause {
  id: string;
  /** How many times the task had failed before this failure. */
  retries: number;
  /** The measured time, which is never shorter than the actual pause. */
  ms: number;
}

export const check: Check = {
  id: 'growing-pauses',
  property:
    'The pause after each failure is twice as long as the last, up to a limit, and differs from task to task',
  hints: [
    "A service that's down doesn't recover faster if everyone tries again at once. What should change from failure to failure?",
    'Look at fail: backoffMs takes the number of failures before this one. Do you pass retries before or after you increment it?',
  ],
  chapter: 'fundamentals/03-queue-system.md#failure-and-backoff',
  services: ['broker'],
  settings: failing,
  async run(context: CheckContext) {
    const queue = new Queue(context, failing);
    const pauses = await failAll(context, queue);
    for (let retries = 0; retries < MAX_RETRIES; retries++) judgeLevel(context, pauses, retries);
    judgeLimit(context, pauses);
    judgeJitter(context, pauses);
    const levels = Array.from({ length: MAX_RETRIES }, (_, retries) =>
      Math.round(average(at(pauses, retries))),
    );
    context.fact(
      `${TASKS} tasks failed ${MAX_RETRIES} times: the pauses were ${levels.join(', ')} ms on average`,
    );
  },
};

/** Fails each task as many times as it's allowed to fail, with one worker for each, and then completes it. */
async function failAll(context: CheckContext, queue: Queue): Promise<Pause[]> {
  const pauses: Pause[] = [];
  const failedAt = new Map<string, number>();
  const open = new Set<string>();
  for (let n = 0; n < TASKS; n++) open.add((await queue.add(n)).id);
  async function handle(grant: Grant): Promise<void> {
    const { task, gotAt } = grant;
    const since = failedAt.get(task.id);
    if (since !== undefined) pauses.push({ id: task.id, retries: task.retries - 1, ms: gotAt - since });
    const failures = pauses.filter(({ id }) => id === task.id).length;
    context.expectEqual(task.retries, failures, `the retries of ${task.id} at delivery ${failures + 1}`);
    if (task.retries === MAX_RETRIES) {
      await expectOldLeasesRefused(context, queue, grant);
      context.expectStatus(await queue.complete(grant), 200, `completing ${task.id} at its last try`);
      open.delete(task.id);
      return;
    }
    failedAt.set(task.id, performance.now());
    context.expectStatus(
      await queue.fail(grant, 'not yet'),
      200,
      `failing ${task.id} (failure ${task.retries + 1})`,
    );
  }
  async function work(worker: string): Promise<void> {
    let lastAt = performance.now();
    while (open.size > 0) {
      const grant = await queue.lease(worker, 50);
      if (grant) await handle(grant);
      if (grant) lastAt = performance.now();
      if (performance.now() - lastAt > context.scaleTimeout(4_000))
        await neverBack(context, queue, [...open]);
    }
  }
  await Promise.all(Array.from({ length: TASKS }, (_, index) => work(`w${index + 1}`)));
  return pauses;
}

/** The tenth lease's id begins with the first one's, and as text, it sorts before the ninth one's. */
async function expectOldLeasesRefused(context: CheckContext, queue: Queue, current: Grant): Promise<void> {
  const { id } = current.task;
  for (const leaseId of [`${id}:1`, `${id}:${current.number - 1}`]) {
    const { status } = await queue.broker.call('POST', `/task/${id}/complete`, { leaseId });
    context.expect(status === 409, {
      expected: `completing ${id} under ${leaseId} gets a 409, because the current lease is ${current.leaseId}`,
      seen: `it got a ${status}`,
      about: { values: [leaseId, current.leaseId] },
      invariant: CURRENT_LEASE_ONLY,
      hints: [
        CURRENT_LEASE_ONLY.hint,
        'A report counts only if its whole leaseId equals that of the current lease.',
      ],
    });
  }
}

async function neverBack(context: CheckContext, queue: Queue, open: string[]): Promise<never> {
  const tasks = await Promise.all(open.map((id) => queue.task(id)));
  return context.broken({
    expected: `a failed task comes back after at most ${MAX_MS} ms, ${MAX_RETRIES} times (MAX_RETRIES)`,
    seen: `${open.length} of the tasks didn't come back for ${context.scaleTimeout(4_000)} ms`,
    evidence: tasks.map(({ id, status, retries }) => `${id} is ${status}, retries ${retries}`),
    hints: [
      'A task has to come back when its pause is over. What is its status now, and when does it count as available?',
      'Look at the time that fail stores in availableAt, and at how lease compares it with the clock.',
    ],
  });
}

/**
 * A pause is measured from before the failure is reported until the task is given out again, so it never
 * looks too short.
 */
function judgeLevel(context: CheckContext, pauses: Pause[], retries: number): void {
  const ceiling = Math.min(BASE_MS * 2 ** retries, MAX_MS);
  const [shortest] = at(pauses, retries).sort((a, b) => a.ms - b.ms);
  context.expect(shortest !== undefined, { expected: 'every task comes back', seen: 'none did' });
  context.expect(shortest.ms >= ceiling / 2 - CLOCK_GRAIN_MS, () => ({
    expected: `after ${retries} earlier failures, the pause is ${ceiling / 2} to ${ceiling} ms`,
    seen: `${shortest.id} was given out again after ${Math.round(shortest.ms)} ms`,
    about: { values: [shortest.id] },
    evidence: pauses.filter(({ id }) => id === shortest.id).map(row),
  }));
}

/**
 * Without a limit, the last pauses are many times longer than allowed. A busy machine can't cause that: the
 * earlier pauses show how late it is, and all tasks would have to be much later than that, twice.
 */
function judgeLimit(context: CheckContext, pauses: Pause[]): void {
  const early = pauses.filter(({ retries }) => BASE_MS * 2 ** retries <= MAX_MS);
  const latest = Math.max(...early.map(({ retries, ms }) => ms - BASE_MS * 2 ** retries));
  const most = MAX_MS + Math.max(ALWAYS_ALLOWED_MS, 3 * latest);
  const last = pauses.filter(({ retries }) => retries >= MAX_RETRIES - 2);
  context.expect(
    last.some(({ ms }) => ms <= most),
    () => ({
      expected: `no pause is longer than ${MAX_MS} ms (BACKOFF_MAX_MS)`,
      seen: `after ${MAX_RETRIES - 2} or more failures, every task waited at least ${Math.round(Math.min(...last.map(({ ms }) => ms)))} ms`,
      evidence: last.map(row),
    }),
  );
}

/** If every pause is as long as the limit allows, there's no randomness. A busy machine alone wouldn't remove the short ones. */
function judgeJitter(context: CheckContext, pauses: Pause[]): void {
  const longest = pauses.filter(({ retries }) => BASE_MS * 2 ** retries >= MAX_MS);
  const full = longest.every(({ ms }) => ms >= MAX_MS - CLOCK_GRAIN_MS);
  const punctual = longest.filter(({ ms }) => ms <= MAX_MS * 1.15).length;
  context.expect(!full || punctual < longest.length / 2, () => ({
    expected: `${longest.length} pauses are spread between ${MAX_MS / 2} and ${MAX_MS} ms, so that the tasks don't all come back at once`,
    seen: `none of them was shorter than ${MAX_MS} ms, and most were almost exactly that long`,
    evidence: longest.map(row),
  }));
}

function at(pauses: Pause[], retries: number): Pause[] {
  return pauses.filter((pause) => pause.retries === retries);
}

function average(pauses: Pause[]): number {
  return pauses.reduce((sum, { ms }) => sum + ms, 0) / pauses.length;
}

function row({ id, retries, ms }: Pause): string {
  return `${id}: pause after failure ${retries + 1}: ${Math.round(ms)} ms`;
}
