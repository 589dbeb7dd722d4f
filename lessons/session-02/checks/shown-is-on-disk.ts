import type { CheckContext, NodeResponse } from '../../../src/verify/authoring.ts';
import { brief } from '../../shared/brief.ts';
import { stageCheck } from '../../shared/stages.ts';
import { expectExpiriesKept, letLeasesRunOut } from '../expiry.ts';
import { longTimeouts } from '../settings.ts';

/** The longest time that a sync takes, ms. */
const SLOW_SYNC_MS = 500;
/** The time between two requests that should arrive in order, but during the same sync, ms. */
const GAP_MS = 5;
/** A sync takes a random time, so a single round could miss it. */
const ROUNDS = 2;

/** One failure makes a dead letter. */
const settings = { ...longTimeouts, MAX_RETRIES: '0' } as const;

type Request = [method: string, path: string, body?: unknown];
type RequestFor = (id: string) => Request;

const get: RequestFor = (id) => ['GET', `/task/${id}`];
const list: RequestFor = () => ['GET', '/tasks'];
const stats: RequestFor = () => ['GET', '/stats'];
const post: RequestFor = (id) => ['POST', '/task', { id, data: 'soup' }];
const conflict: RequestFor = (id) => ['POST', '/task', { id, data: 'cake' }];
const lease: RequestFor = () => ['POST', '/lease', { worker: 'w1' }];
const extend: RequestFor = (id) => ['POST', `/task/${id}/extend`, { leaseId: `${id}:1` }];
const complete: RequestFor = (id) => ['POST', `/task/${id}/complete`, { leaseId: `${id}:1` }];
const fail: RequestFor = (id) => ['POST', `/task/${id}/fail`, { leaseId: `${id}:1`, error: 'no eggs' }];
const retry: RequestFor = (id) => ['POST', `/task/${id}/retry`];

/** The requests that lead to each change, of which the last one makes it, and the task's status afterward. */
const CHANGES = {
  exists: { steps: [post], status: 'pending' },
  'is completed': { steps: [post, lease, complete], status: 'completed' },
  'is a dead letter': { steps: [post, lease, fail], status: 'failed' },
  'is pending again': { steps: [post, lease, fail, retry], status: 'pending' },
};

/** A request whose response can show a change to a task. */
type Observer = [
  change: keyof typeof CHANGES,
  request: RequestFor,
  shows: (response: NodeResponse) => boolean,
];

const isOk = ({ status }: NodeResponse) => status === 200;
const isRefused = ({ status }: NodeResponse) => status === 409;
const isCompleted = ({ body }: NodeResponse) => body?.status === 'completed';

/** These can also show a change that arrives while they wait for the disk. */
const READERS: Observer[] = [
  ['exists', get, isOk],
  ['exists', conflict, isRefused],
  ['is completed', get, isCompleted],
  ['is completed', list, ({ body }) => body?.[0]?.status === 'completed'],
  ['is completed', stats, ({ body }) => body?.completed === 1],
  ['is completed', post, isCompleted],
  ['is completed', extend, isCompleted],
];

/** The other repetitions and refusals. If the task didn't exist, a refusal would be a 404. */
const OTHERS: Observer[] = [
  ['exists', post, isOk],
  ['exists', extend, isRefused],
  ['exists', complete, isRefused],
  ['exists', fail, isRefused],
  ['is completed', complete, isOk],
  ['is a dead letter', get, ({ body }) => body?.status === 'failed'],
  ['is pending again', retry, isRefused],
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
  expiry: [
    'No request made this change, but a read showed it. Was it on disk by then?',
    "A read has to wait for an expiry's record, as for any other.",
  ],
} as const;

export const check = stageCheck({
  id: 'shown-is-on-disk',
  property: 'Not even a read or a refusal shows a change that a crash can undo',
  hints: HINTS.before,
  canRun: 'virtual-only',
  liveCannotShow: 'whether a node calls fsync',
  services: ['broker'],
  settings,
  async run(context: CheckContext) {
    for (const changeArrives of ['before', 'after'] as const)
      for (const observer of changeArrives === 'before' ? [...READERS, ...OTHERS] : READERS)
        for (let round = 0; round < ROUNDS; round++) await observeAndCrash(context, observer, changeArrives);
    await expectExpiriesKept(context, await letLeasesRunOut(context, 1), HINTS.expiry);
  },
});

/** Kills the broker as soon as it responds to the observer. What it has shown must be true after the restart. */
async function observeAndCrash(
  context: CheckContext,
  [change, request, shows]: Observer,
  changeArrives: 'before' | 'after',
): Promise<void> {
  await context.faults.restart('broker', { wipe: true });
  const broker = context.node('broker');
  const id = context.unique('task');
  const { steps, status } = CHANGES[change];
  for (const step of steps.slice(0, -1)) {
    const [method, path, body] = step(id);
    context.expectStatus(await broker.call(method, path, body), [200, 201], `${method} ${path}`);
  }

  const makeChange = async () => {
    await context.elapse(changeArrives === 'before' ? GAP_MS : 3 * GAP_MS);
    await broker.try(...steps.at(-1)!(id));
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

  const again = await broker.call(...get(id));
  const [method, path] = request(id);
  context.expect(again.body?.status === status, {
    expected: `${id} ${change} after the crash, because the ${shown.status} for ${method} ${path} showed that before it`,
    seen: `GET /task/${id} now gets ${again.status} ${brief(again.body)}`,
    impact: `a client sees that ${id} ${change}, and then a crash undoes that`,
    about: { values: [id] },
    shownBy: [shown, again],
    hints: HINTS[changeArrives],
    conclusive: true,
  });
}
