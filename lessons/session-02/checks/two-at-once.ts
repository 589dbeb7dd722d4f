import { isDeepStrictEqual } from 'node:util';
import type { CheckContext } from '../../../src/verify/authoring.ts';
import { brief } from '../../shared/brief.ts';
import { stageCheck } from '../../shared/stages.ts';
import { type Grant, Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

/** A task that fails is a dead letter, so it stays out of the way. */
const settings = { ...longTimeouts, MAX_RETRIES: '0' } as const;
/** The longest time that a sync takes, ms. */
const SLOW_SYNC_MS = 500;
/** The time between two requests that arrive during the same sync, ms. */
const GAP_MS = 5;
/** Most slow syncs take longer than this lease, ms. */
const SHORT_LEASE_MS = 60;
/** Several slow syncs fit into half of this lease, ms. */
const LONG_LEASE_MS = 4_000;

/** The statuses of two responses, and then the task's status and retries. */
type Result = [first: number, second: number, status: string, retries: number];

/** Two requests for one task, and the result for each order in which the broker can handle them. */
const RACES: [first: string, second: string, ...allowed: Result[]][] = [
  ['complete', 'complete', [200, 200, 'completed', 0]],
  ['complete', 'fail', [200, 409, 'completed', 0], [409, 200, 'failed', 1]],
  ['fail', 'complete', [200, 409, 'failed', 1], [409, 200, 'completed', 0]],
  ['fail', 'fail', [200, 409, 'failed', 1], [409, 200, 'failed', 1]],
  ['extend', 'complete', [200, 200, 'completed', 0], [409, 200, 'completed', 0]],
  ['extend', 'fail', [200, 200, 'failed', 1], [409, 200, 'failed', 1]],
  ['retry', 'retry', [200, 409, 'pending', 0], [409, 200, 'pending', 0]],
];

export const check = stageCheck({
  id: 'two-at-once',
  property: 'Two requests that arrive during the same sync take effect one after the other',
  hints: [
    'The second request arrived while the first one was waiting for the disk. What did the task look like at that moment?',
    'Check a request and make its change without an await in between. Wait for the disk after that.',
  ],
  services: ['broker'],
  settings,
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    const grants: Grant[] = [];
    for (const _ of RACES) grants.push(await queue.leaseNew('soup'));
    for (const [n, race] of RACES.entries()) await expectOneOrder(context, queue, grants[n]!, race);
    await expectOnePayload(context, queue);
    if (!context.virtual) return;
    // A sync takes a random time, so a single round could miss it.
    for (let round = 0; round < 2; round++) {
      for (const action of ['complete', 'fail']) await reportAsLeaseEnds(context, action);
      await extendAsLeaseEnds(context);
    }
  },
});

/** Sends these requests while the disk is busy with another task. Returns the statuses of their responses. */
async function postDuringSync(context: CheckContext, requests: [path: string, body: unknown][]) {
  context.virtual?.slowDisk('broker', SLOW_SYNC_MS);
  const all = [['/task', { data: 'keeps the disk busy' }] as const, ...requests];
  const responses = await Promise.all(
    all.map(async ([path, body], n) => {
      if (context.virtual) await context.elapse(n * GAP_MS);
      return context.node('broker').call('POST', path, body);
    }),
  );
  context.virtual?.slowDisk('broker', 0);
  return responses.slice(1).map(({ status }) => status);
}

function requestOf({ task, leaseId }: Grant, action: string): [path: string, body: unknown] {
  const body = action === 'retry' ? {} : { leaseId, ...(action === 'fail' && { error: 'no eggs' }) };
  return [`/task/${task.id}/${action}`, body];
}

async function expectOneOrder(
  context: CheckContext,
  queue: Queue,
  grant: Grant,
  [first, second, ...allowed]: (typeof RACES)[number],
): Promise<void> {
  const { id } = grant.task;
  if (first === 'retry') await queue.fail(grant, 'no eggs');
  const statuses = await postDuringSync(context, [requestOf(grant, first), requestOf(grant, second)]);
  const { status, retries } = await queue.task(id);
  const result = [...statuses, status, retries];
  const words = ([one, two, status, retries]: unknown[]) =>
    `${one} and ${two}, and the task is ${status} with retries ${retries}`;
  context.expect(
    allowed.some((each) => isDeepStrictEqual(each, result)),
    {
      expected: `"${first}" and "${second}" for ${id}, sent at once, get ${allowed.map(words).join('; or ')}`,
      seen: `they got ${words(result)}`,
      about: { values: [id] },
    },
  );
}

async function expectOnePayload(context: CheckContext, queue: Queue): Promise<void> {
  const id = context.unique('task');
  const dishes = ['soup', 'cake'];
  const statuses = await postDuringSync(
    context,
    dishes.map((data) => ['/task', { id, data }]),
  );
  const { payload } = await queue.task(id);
  context.expect(statuses.includes(409) && payload === dishes[statuses.indexOf(201)], {
    expected: `of two posts of ${id} with different data, one gets a 201 and sets the payload, and the other gets a 409`,
    seen: `"soup" got a ${statuses[0]}, "cake" got a ${statuses[1]}, and the payload is ${brief(payload)}`,
    about: { values: [id] },
  });
}

/** The lease's time is up during the sync. Either the report counts or the expiry does, but not both. */
async function reportAsLeaseEnds(context: CheckContext, action: string): Promise<void> {
  const short = { ...settings, LEASE_MS: `${SHORT_LEASE_MS}` };
  await context.faults.restart('broker', { wipe: true, settings: short });
  const queue = new Queue(context, short);
  const grant = await queue.leaseNew('soup');
  const { id } = grant.task;
  const [reported] = await postDuringSync(context, [requestOf(grant, action)]);
  await context.elapse(SLOW_SYNC_MS);
  const { status, retries } = await queue.task(id);
  const isDone = action === 'complete' && reported === 200;
  const wanted = isDone ? { status: 'completed', retries: 0 } : { status: 'failed', retries: 1 };
  context.expect(status === wanted.status && retries === wanted.retries, {
    expected: `${id} is ${wanted.status} with retries ${wanted.retries}, because its "${action}" got a ${reported}`,
    seen: `it's ${status} with retries ${retries}`,
    about: { values: [id] },
    hints: [
      "The lease's time was up while the report was waiting for the disk. Could the lease still run out then?",
      'End the lease as soon as you accept the report, before you wait for the disk.',
    ],
  });
}

async function extendAsLeaseEnds(context: CheckContext): Promise<void> {
  const long = { ...settings, LEASE_MS: `${LONG_LEASE_MS}` };
  await context.faults.restart('broker', { wipe: true, settings: long });
  const queue = new Queue(context, long);
  const grant = await queue.leaseNew('soup');
  await context.elapse(LONG_LEASE_MS - SHORT_LEASE_MS);
  const [reported] = await postDuringSync(context, [requestOf(grant, 'extend')]);
  await context.elapse(SLOW_SYNC_MS);
  const { id, status } = await queue.task(grant.task.id);
  context.expect(reported !== 200 || status === 'processing', {
    expected: `${id} is still processing, because its lease was extended just in time, with a 200`,
    seen: `it's ${status}`,
    about: { values: [id] },
    hints: [
      'The old end of the lease passed while the extension was waiting for the disk. Had the end been moved by then?',
      'Move the end of the lease as soon as you accept the extension, before you wait for the disk.',
    ],
  });
}
