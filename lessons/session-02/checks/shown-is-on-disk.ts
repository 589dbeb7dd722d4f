import type { CheckContext, NodeResponse } from '../../../src/verify/authoring.ts';
import { brief } from '../../shared/brief.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

/** The longest time that a sync takes, ms. */
const SLOW_SYNC_MS = 500;
/** The time between two requests that should arrive in order, but during the same sync, ms. */
const GAP_MS = 5;
/** A sync takes a random time, so a single round could miss it. */
const ROUNDS = 2;

/** A request whose response can show a change to the task `id`. */
interface Observer {
  change: 'exists' | 'is completed';
  request(id: string): [method: string, path: string, body?: unknown];
  shows(response: NodeResponse): boolean;
}

const OBSERVERS: Observer[] = [
  { change: 'exists', request: (id) => ['GET', `/task/${id}`], shows: ({ status }) => status === 200 },
  {
    change: 'is completed',
    request: (id) => ['GET', `/task/${id}`],
    shows: ({ body }) => body?.status === 'completed',
  },
  {
    change: 'is completed',
    request: () => ['GET', '/tasks'],
    shows: ({ body }) => body?.[0]?.status === 'completed',
  },
  { change: 'is completed', request: () => ['GET', '/stats'], shows: ({ body }) => body?.completed === 1 },
  {
    change: 'is completed',
    request: (id) => ['POST', '/task', { id, data: 'soup' }],
    shows: ({ body }) => body?.status === 'completed',
  },
  {
    change: 'exists',
    request: (id) => ['POST', '/task', { id, data: 'cake' }],
    shows: ({ status }) => status === 409,
  },
];

const HINTS = {
  before: [
    "This request changes nothing, but its response shows another request's change. Was that change on disk yet?",
    'Reads, repeated requests, and refusals have to wait for the disk, too.',
  ],
  after: [
    'Another request made this change while the response was waiting for the disk. Does the response show the tasks as they were before that wait, or after it?',
    'Copy what the response will show, and then wait for the disk.',
  ],
} as const;

export const check = stageCheck({
  id: 'shown-is-on-disk',
  property: 'Not even a read or a refusal shows a change that a crash can undo',
  hints: HINTS.before,
  canRun: 'virtual-only',
  liveCannotShow: 'whether a node calls fsync',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    for (const changeArrives of ['before', 'after'] as const)
      for (const observer of OBSERVERS)
        for (let round = 0; round < ROUNDS; round++) await observeAndCrash(context, observer, changeArrives);
  },
});

/** Kills the broker as soon as it responds to the observer. What it has shown must be true after the restart. */
async function observeAndCrash(
  context: CheckContext,
  { request, change, shows }: Observer,
  changeArrives: 'before' | 'after',
): Promise<void> {
  await context.faults.restart('broker', { wipe: true });
  const queue = new Queue(context, longTimeouts);
  const { broker } = queue;
  const id = context.unique('task');
  let sendChange = () => broker.try('POST', '/task', { id, data: 'soup' });
  if (change === 'is completed') {
    await queue.add('soup', id);
    const { leaseId } = await queue.expectLease('w1', `${id} is waiting`);
    sendChange = () => broker.try('POST', `/task/${id}/complete`, { leaseId });
  }

  const makeChange = async () => {
    await context.elapse(changeArrives === 'before' ? GAP_MS : 3 * GAP_MS);
    await sendChange();
  };
  const observe = async () => {
    await context.elapse(2 * GAP_MS);
    const response = await broker.call(...request(id));
    await context.faults.kill('broker');
    return response;
  };
  context.virtual?.slowDisk('broker', SLOW_SYNC_MS);
  const keepsDiskBusy = broker.try('POST', '/task', { data: 'tea' });
  const [shown] = await Promise.all([observe(), makeChange(), keepsDiskBusy]);
  context.virtual?.slowDisk('broker', 0);
  await context.faults.restart('broker');
  if (!shows(shown)) return;

  const again = await broker.call(...request(id));
  const [method, path] = request(id);
  context.expect(shows(again), {
    expected: `${id} ${change} after the crash, because the ${shown.status} for ${method} ${path} showed that before it`,
    seen: `the same request now gets ${again.status} ${brief(again.body)}`,
    impact: `a client sees that ${id} ${change}, and then a crash undoes that`,
    about: { values: [id], message: again },
    hints: HINTS[changeArrives],
    conclusive: true,
  });
}
