import { type CheckContext, NO_HINTS, withHints } from '../../../src/verify/authoring.ts';
import { brief } from '../../shared/brief.ts';
import { stageCheck } from '../../shared/stages.ts';
import { type Grant, Queue, type Task } from '../queue.ts';
import { expiring, longTimeouts } from '../settings.ts';

/** The second failure makes a dead letter, and the pause after the first one is short. */
const quick = { ...longTimeouts, BACKOFF_BASE_MS: '10', BACKOFF_MAX_MS: '10', MAX_RETRIES: '1' } as const;
/** A pause outlasts the check. */
const slow = { ...quick, BACKOFF_BASE_MS: '600000', BACKOFF_MAX_MS: '600000' } as const;

const HINTS = [
  'The broker responded correctly, but the task is different afterward. What does your code do before it decides to refuse a request, or notices a repetition?',
  'Check everything first. Only then change the task, its lease, its timer, or its place in line.',
] as const;

const NOT_RECOGNIZED = [
  "This is the task's own payload. What does your broker compare it with, and is that still the same after a restart?",
  "Compare the payloads themselves. Python's `hash` of a string is different in each process.",
] as const;

type Request = [path: string, body: unknown, status: number];

export const check = stageCheck({
  id: 'refusals-change-nothing',
  property: "A request that's refused or repeated changes nothing, whatever state the task is in",
  hints: HINTS,
  services: ['broker'],
  settings: quick,
  async run(context: CheckContext) {
    const queue = new Queue(context, quick);
    const dead = await leaseSecondTime(queue, 'a dead letter');
    await queue.fail(dead, 'no eggs again');
    const done = await leaseSecondTime(queue, 'completed');
    await queue.complete(done, 'hot');
    const { task: held } = await leaseSecondTime(queue, 'in progress');
    await context.faults.restart('broker', { settings: slow });
    queue.voidLeases();
    const holder = await queue.expectLease('w1', `${held.id} is waiting`);
    const paused = await queue.add('in its pause');
    await queue.fail(await queue.expectLease('w1', `${paused.id} is waiting`), 'no eggs');
    const line = [await queue.add('first'), await queue.add('second'), await queue.add('third')];

    for (const { id } of [dead.task, done.task, held, paused, line[1]!]) await expectSame(context, queue, id);
    for (const grant of [dead, done]) await expectLastLeaseOver(queue, grant);
    context.expectStatus(await queue.complete(holder), 200, `completing ${held.id} after those requests`);
    await expectLine(context, queue, line);
    await expectLeaseRunsOut(context);
  },
});

async function leaseSecondTime(queue: Queue, data: string): Promise<Grant> {
  const { id } = await queue.add(data);
  await queue.fail(await queue.expectLease('w1', `${id} is waiting`), 'no eggs');
  return queue.expectLease('w1', `the pause of ${id} is short`);
}

/** The task's first lease must be over, or not granted yet. */
function harmlessRequests({ id, payload, status }: Task): Request[] {
  const requests: Request[] = [
    ['/task', { id, data: payload }, 200],
    ['/task', { id, data: 'other data' }, 409],
  ];
  for (const leaseId of [`${id}:1`, `${id}:99`]) {
    requests.push([`/task/${id}/complete`, { leaseId, result: 'stolen' }, 409]);
    requests.push([`/task/${id}/fail`, { leaseId, error: 'sabotage' }, 409]);
    requests.push([`/task/${id}/extend`, { leaseId }, 409]);
  }
  if (status !== 'failed') requests.push([`/task/${id}/retry`, {}, 409]);
  return requests;
}

async function expectSame(context: CheckContext, queue: Queue, id: string): Promise<void> {
  const task = await queue.task(id);
  for (const [path, body, status] of harmlessRequests(task)) {
    const what = `POST ${path} with ${brief(body)}`;
    await queue.expectUnchanged(id, what, async () => {
      const response = await queue.broker.call('POST', path, body);
      const hints = status === 200 && response.status === 409 ? NOT_RECOGNIZED : NO_HINTS;
      await withHints(hints, () => context.expectStatus(response, status, what));
    });
  }
}

/** A `complete` with another result can count as a repetition or be refused, as long as the first result stays. */
async function expectLastLeaseOver(queue: Queue, grant: Grant): Promise<void> {
  const { task, leaseId } = grant;
  const late = (action: string) => `another "${action}" under ${leaseId}, which has ended,`;
  await queue.expectUnchanged(task.id, late('complete'), () => queue.complete(grant, 'cold'));
  await queue.expectUnchanged(task.id, late('fail'), () => queue.fail(grant, 'too late'));
  await queue.expectUnchanged(task.id, late('extend'), () => queue.extend(grant));
}

/** The task in the middle hasn't moved or used up a lease's number, and no other task has joined the line. */
async function expectLine(context: CheckContext, queue: Queue, line: Task[]): Promise<void> {
  for (const leaseId of [...line.map(({ id }) => `${id}:1`), undefined]) {
    const grant = await queue.lease('w2');
    context.expect(grant?.leaseId === leaseId, {
      expected: `w2 gets ${leaseId ?? 'a 204'}, as it would have without the refused and repeated requests`,
      seen: `it got ${grant?.leaseId ?? 'a 204'}`,
      about: { values: [grant?.task.id, leaseId] },
      shownBy: [queue.lastLease],
      hints: [
        "A task's place in line, its pause, and its number of leases are state, too. Can a refused or repeated request touch them?",
        HINTS[1],
      ],
    });
  }
}

async function expectLeaseRunsOut(context: CheckContext): Promise<void> {
  await context.faults.restart('broker', { wipe: true, settings: expiring });
  const queue = new Queue(context, expiring);
  const { id } = await queue.add('has two silent workers');
  await queue.expectLease('w1', `${id} is waiting`);
  const { task, leaseId } = await queue.expectLease('w2', `the first lease of ${id} runs out`);
  await context.eventually(
    `${leaseId} runs out after ${expiring.LEASE_MS} ms, although refused and repeated requests keep arriving`,
    async () => {
      for (const [path, body] of harmlessRequests(task)) await queue.broker.call('POST', path, body);
      return (await queue.task(id)).status === 'pending';
    },
    {
      withinMs: 3_000,
      seen: () => `${id} still isn't pending`,
      impact: `${id} still isn't pending again, although its worker is silent`,
      shownBy: () => [queue.lastRead],
      about: { values: [id] },
      hints: [
        "None of these requests came from the lease's holder. Can one of them move the end of the lease, or stop its timer?",
        HINTS[1],
      ],
    },
  );
}
