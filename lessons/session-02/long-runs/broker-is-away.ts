import {
  type CheckContext,
  type Invariant,
  type LongRun,
  withInvariant,
} from '../../../src/verify/authoring.ts';
import { MINUTE_MS } from '../../shared/long-runs.ts';
import { ACTIONS, FAILURES, MAX_PER_SECOND, type Outage, SECOND_MS } from '../outage.ts';
import { Queue } from '../queue.ts';
import { everyone, longTimeouts, WORKERS } from '../settings.ts';

const settings = {
  ...longTimeouts,
  LEASE_MS: '600000',
  PRODUCER_TASKS: '1',
  TASK_INTERVAL_MS: '10',
} as const;
/** How long each kind of failure lasts. */
const MINUTES = 3;
/** Later attempts get no response. That stops a loop without pauses before the simulator gives up on it. */
const MAX_FAILURES = 400;
/** The contract allows a few seconds. */
const MAX_PAUSE_MS = 15_000;
const COLLECT_EVERY_MS = 15_000;

const NEVER_GIVES_UP: Invariant = {
  property: 'Workers and the producer keep trying, a few seconds apart, however long the broker is away',
  hint: 'The first attempts were fine. What counts up or doubles with each failure, and what happens to the loop and its pause when that gets large?',
  chapter: 'promises/workqueue.md#repeat',
};

type Interception = Awaited<ReturnType<CheckContext['proxy']['intercept']>>;
type Attempt = Awaited<ReturnType<Interception['caught']>>[number];

/**
 * Every kind of request fails for minutes, each at another node. The real broker responds to all other requests, because
 * a worker may need one of them first, such as `GET /health` or an extension.
 */
export const brokerIsAway: LongRun = {
  services: everyone,
  settings,
  run: (context) => withInvariant(NEVER_GIVES_UP, () => run(context)),
};

async function run(context: CheckContext): Promise<void> {
  const { faults, proxy } = context;
  const queue = new Queue(context, settings);
  const senders = [...WORKERS, 'producer'];
  for (const node of senders) await faults.kill(node);
  await faults.restart('broker', { wipe: true });
  const done = await queue.add('soup');
  const failing = await queue.add({ op: 'fail', times: 1 });
  await handOut(context, ['worker2', 'worker3']);
  const requests = [
    { from: 'worker1', path: '/lease' },
    { from: 'worker2', path: `/task/${done.id}/complete` },
    { from: 'worker3', path: `/task/${failing.id}/fail` },
    { from: 'producer', path: '/task' },
  ];

  let earlier: Interception[] = [];
  for (const action of ACTIONS) {
    const outages = requests.map((request) => ({ ...request, to: 'broker', action, times: MAX_FAILURES }));
    const interceptions = await Promise.all(outages.map((outage) => proxy.intercept(outage)));
    const silences = await Promise.all(
      outages.map((outage) => proxy.intercept({ ...outage, action: 'lose-request', times: 0 })),
    );
    if (earlier.length === 0) for (const node of senders) await faults.restart(node);
    for (const interception of earlier) await interception.remove();
    earlier = [...interceptions, ...silences];
    const attempts = await Promise.all(interceptions.map((each) => watchAttempts(context, each)));
    for (const [n, outage] of outages.entries()) expectSteadyAttempts(context, outage, attempts[n]!);
  }

  const backAt = Date.now();
  await faults.restart('broker');
  await faults.heal();
  for (const from of WORKERS) {
    const asksAgain = async () =>
      (await proxy.messages({ from, path: '/lease' })).some(({ sentAt }) => sentAt >= backAt);
    await context.eventually(`${from} asks for a task once the broker is back`, asksAgain, {
      withinMs: 2 * MAX_PAUSE_MS,
      about: { nodes: [from] },
    });
  }
  await queue.expectCompleted('the workers complete all tasks once the broker is back', [
    done.id,
    failing.id,
  ]);
}

/** Leases a task for each of these workers, which gets it when it first asks. dsc's other responses are 503s. */
async function handOut(context: CheckContext, workers: readonly string[]): Promise<void> {
  const grants = new Map<string, unknown>();
  for (const worker of workers) {
    grants.set(worker, (await context.node('broker').call('POST', '/lease', { worker })).body);
    await context.proxy.intercept({
      from: worker,
      to: 'broker',
      path: '/lease',
      action: 'fake-peer',
      times: 1,
    });
  }
  context.proxy.respondAs('broker', ({ from, path }) =>
    path.startsWith('/lease') && grants.has(from)
      ? { status: 200, body: grants.get(from) }
      : { status: 503, body: { error: 'internal', message: 'Not now.' } },
  );
}

/** Lets the minutes pass, and collects the attempts meanwhile, before a worker's polls can push them out of the proxy's record. */
async function watchAttempts(context: CheckContext, interception: Interception): Promise<Attempt[]> {
  const attempts = new Map<number, Attempt>();
  for (let ms = 0; ms < MINUTES * MINUTE_MS; ms += COLLECT_EVERY_MS) {
    await context.elapse(COLLECT_EVERY_MS);
    for (const attempt of await interception.caught()) attempts.set(attempt.seq, attempt);
  }
  return [...attempts.values()];
}

function expectSteadyAttempts(
  context: CheckContext,
  { from, path, action }: Outage,
  attempts: readonly Attempt[],
): void {
  const expected = `${from} repeats POST ${path} after a pause of a few seconds at most, however often it ends in ${FAILURES[action]}`;
  context.expect(attempts.length > 0, {
    expected: `${from} sends POST ${path}, which hasn't succeeded yet`,
    seen: `it didn't for ${MINUTES} min`,
    about: { nodes: [from] },
  });
  for (const [n, message] of attempts.slice(0, MAX_FAILURES - 1).entries()) {
    const evidence = { expected, about: { nodes: [from] }, shownBy: [message] } as const;
    const pauseMs = (attempts[n + 1]?.sentAt ?? Date.now()) - message.sentAt;
    context.expect(pauseMs <= MAX_PAUSE_MS, {
      seen: `after ${n + 1} such failures, it didn't try again for ${Math.round(pauseMs / SECOND_MS)} s`,
      ...evidence,
    });
    const floodMs = (attempts[n + MAX_PER_SECOND]?.sentAt ?? Infinity) - message.sentAt;
    context.expect(floodMs >= SECOND_MS, {
      seen: `after ${n + 1} such failures, it tried ${MAX_PER_SECOND} times in one second`,
      ...evidence,
    });
  }
}
