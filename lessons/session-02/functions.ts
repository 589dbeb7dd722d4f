import { isDeepStrictEqual as same } from 'node:util';
import * as fc from 'fast-check';
import type { Hints } from '../../src/verify/check.ts';
import type { FunctionCheck, Violation } from '../../src/verify/functions/function-check.ts';
import {
  type Answer,
  type Call,
  type CallResults,
  create,
  fake,
  given,
  method,
  resultsOf,
  type Scenario,
  systemError,
} from '../../src/verify/functions/scenario.ts';
import { ids, int, json, LONGEST_WAIT_MS, lookalikes, mostly, named, orRarely } from '../shared/inputs.ts';

const NOW = 1_700_000_000_000;

/**
 * How long the disk takes, and how long a step does, in ms. Requests arrive at multiples of a step. Leases and
 * pauses end in between, so nothing happens at the same moment by chance.
 */
interface Pace {
  syncMs: number;
  stepMs: number;
}

const BRISK: Pace = { syncMs: 1, stepMs: 20 };
/** Days can pass between two requests. */
const SLOW: Pace = { syncMs: LONGEST_WAIT_MS, stepMs: 900_000 };

/** Clocks count in whole ms. */
const CLOCK_GRAIN_MS = 2;

/** In steps. */
const LEASE = 5.5;
const LONG_LEASE = 1_000;
/**
 * In steps. With a chance of 0.5, pauses end shortly after a step, even if they're rounded. If they begin after a disk
 * write, no lease ends at about the same time.
 */
const PAUSES = { base: 1.5, max: 5.5 };

/** How many requests can arrive at the same moment. A broker can handle them one at a time. */
const MAX_AT_ONCE = 3;

/** Longer than what fits in a log line or a database column. */
const LONG = Array.from({ length: 500 }, (_, n) => n).join(' ');

/** Payloads that are easily confused. -0 becomes 0, as in the journal. */
const payloads = [...lookalikes, [LONG, `${LONG}.`, [LONG]]].map((few): unknown[] =>
  JSON.parse(JSON.stringify(few)),
);

type Method = 'enqueue' | 'lease' | 'extend' | 'complete' | 'fail';

/**
 * A time that never comes, but isn't too far away for a timer, epoch ms. Simulated clocks start on January 1, 2026.
 */
const NEVER = Date.UTC(2026, 0, 13);

/** What a restarted broker knows about a task: it was leased before, and it's ready since then, or has to wait. */
const past = fc.record({
  leases: mostly(int(0, 2), fc.constantFrom(9, 256, 2 ** 31)),
  availableAt: fc.constantFrom(1_000, 2_000, NEVER),
});

function remembered(
  id: string,
  payload: unknown,
  { leases, availableAt }: { leases: number; availableAt: number },
  { retries, createdAt }: { retries: number; createdAt: number },
) {
  return {
    task: { id, payload, status: 'pending', createdAt, retries, availableAt },
    leases,
  };
}

/** A broker, and what it needs. */
function brokerWith(
  entries: [id: string, entry: unknown][],
  settings: { leaseMs: number; maxRetries: number; stepMs: number },
  sync: Answer[],
): Record<string, unknown> {
  const { leaseMs, maxRetries, stepMs } = settings;
  return {
    storage: { append: fake('append'), sync: fake('sync', ...sync) },
    journal: create('workqueue/journal#Journal', given('storage')),
    tasks: create(
      'workqueue/task-table#TaskTable',
      given('journal'),
      new Map(entries),
      method('broker', 'expireDue'),
    ),
    broker: create(
      'workqueue/broker#Broker',
      { leaseMs, maxRetries, backoffBaseMs: PAUSES.base * stepMs, backoffMaxMs: PAUSES.max * stepMs },
      given('tasks'),
      fake('wallClock', { returns: NOW }),
    ),
  };
}

/** Random requests to a broker, some of them at the same time. The last one lists all tasks. */
function requests(methods: Method[], lease = LONG_LEASE): fc.Arbitrary<Scenario> {
  const request = fc.record({
    name: fc.constantFrom(...methods),
    gap: fc.constantFrom(0, 0, 1, 1, 2, 3, 4, 7, 13),
    task: int(0, 2),
    /** The first two are often the same value. */
    payload: fc.constantFrom(0, 0, 0, 1, 1, 2, 3, 4, 5, 6),
    error: fc.constantFrom('no', 'no', ' No oven.\n', LONG),
    /** How many leases ago the worker got the lease that it reports with. */
    back: fc.constantFrom(0, 0, 0, 1, 1, 2),
    result: fc.option(fc.tuple(json), { nil: [] }),
  });
  return fc
    .record({
      // A single task gets all the requests.
      tasks: fc.tuple(ids, fc.constantFrom(1, 1, 3)).map(([ids, count]) => ids.slice(0, count)),
      all: fc.array(request, { minLength: 1, maxLength: 12 }),
      few: fc.constantFrom(...payloads),
      retriesLeft: int(0, 3),
      pastRetries: mostly(fc.constant(0), fc.constant(300)),
      pasts: fc.option(fc.tuple(past, past, past), { freq: 2 }),
      // The contract doesn't say whether a lease that runs out soon begins before or after the disk write.
      pace: lease === LONG_LEASE ? mostly(fc.constant(BRISK), fc.constant(SLOW)) : fc.constant(BRISK),
      isFull: mostly(fc.constant(false), fc.constant(true)),
    })
    .map(({ tasks, all, few, retriesLeft, pastRetries, pasts, pace: { syncMs, stepMs }, isFull }) => {
      let at = 0;
      let leases = pasts?.[0].leases ?? 0;
      let isHeld = false;
      // The first tasks arrive at 0.
      let givenAt = 0;
      let report: { name: Method; id: string; at: number } | undefined;
      let leasedAt: number | undefined;
      // Without tasks, there's nothing to lease.
      const first = methods.includes('lease') && !pasts ? tasks : [];
      const times = first.map(() => 0);
      const results = new Map<string, unknown[]>();
      const calls = all.map(({ name, gap, task, payload, error, back, result }): Call => {
        const id = tasks[task % tasks.length]!;
        at += gap * stepMs;
        // A worker can't report anything before it has its lease, and never reports success and failure at once. If the
        // broker looks at a report a little later, it mustn't find a lease that didn't exist before.
        const isReport = name === 'complete' || name === 'fail';
        const meetsReport = at === report?.at && name !== report.name;
        // If two leases or two pauses ended at once, it would be unclear which task is available first.
        const endsWithAnother =
          (name === 'lease' && at === leasedAt && lease !== LONG_LEASE) ||
          (name === 'fail' && at === report?.at && id !== report.id);
        // If the broker waits for the disk before it looks for a task, it finds one that has arrived meanwhile.
        const isFound = name === 'enqueue' && at === leasedAt;
        const isCrowded = times.filter((time) => time === at).length === MAX_AT_ONCE;
        if (meetsReport || endsWithAnother || isFound || isCrowded || (isReport && at === givenAt))
          at += stepMs;
        times.push(at);
        if (isReport) report = { name, id, at };
        else givenAt = at;
        if (name === 'lease') leasedAt = at;
        if (name === 'lease' && !isHeld) leases += 1;
        if (name !== 'enqueue') isHeld = name === 'lease';
        const leaseId = `${id}:${leases && Math.max(1, leases - back)}`;
        const reported = [id, leaseId];
        // If a worker repeats its report, it sends the same result.
        if (!results.has(leaseId)) results.set(leaseId, result);
        const args = {
          enqueue: [id, few[payload % few.length]],
          lease: [`w${task + 1}`],
          extend: reported,
          complete: [...reported, ...results.get(leaseId)!],
          fail: [...reported, error],
        };
        return { of: 'broker', name, args: args[name], at };
      });
      const added = first.map((id): Call => ({ of: 'broker', name: 'enqueue', args: [id, few[0]], at: 0 }));
      const entries = pasts
        ? tasks.map((id, index): [string, unknown] => [
            id,
            // The clock was set back again and again, so earlier tasks look later.
            remembered(id, few[0], pasts[index]!, { retries: pastRetries, createdAt: 9_000 - index }),
          ])
        : [];
      // Once a write has failed, all later ones do. Here, that's only the last request.
      const failure: Answer[] = isFull ? [{ until: at }, { throws: systemError('ENOSPC') }] : [{}];
      const sync = failure.map((answer) => ({ ...answer, after: syncMs }));
      const end = at + 4 * stepMs;
      // The broker may have been restarted with a lower limit.
      const maxRetries = Math.max(0, retriesLeft + (pasts ? pastRetries - 1 : 0));
      return {
        chance: 0.5,
        given: brokerWith(entries, { leaseMs: lease * stepMs, maxRetries, stepMs }, sync),
        calls: [
          ...added,
          ...calls,
          ...first.map((id): Call => ({ of: 'tasks', name: 'get', args: [id], at: end })),
          { of: 'tasks', name: 'list', args: [undefined, 100], at: end },
        ],
      };
    });
}

/** A broker keeps every task that was ever completed. */
const COMPLETED = 2_000;

/** Even with a long backlog, a worker gets the task that has been available the longest. */
const WAITING = 1_000;

/** A payload and a result can be almost as long as a request, 1 MiB. */
const LONGEST = LONG.repeat(250);

/** A single task with a long payload, in a broker that has completed many others. More can be waiting before it. */
function amongMany(methods: Method[], { leaseMs = 10_000, waiting = 0 } = {}): Scenario {
  const done = Array.from({ length: COMPLETED }, (_, n): [string, unknown] => {
    const task = { id: `done${n}`, payload: n, status: 'completed', createdAt: 1_000, retries: 0 };
    return [task.id, { task, leases: 1, completedBy: `${task.id}:1` }];
  });
  const backlog = Array.from({ length: waiting }, (_, n): [string, unknown] => {
    const id = `waiting${n}`;
    const times = { retries: 0, createdAt: 1_000 + n };
    return [id, remembered(id, n, { leases: 0, availableAt: 1_000 + n }, times)];
  });
  const requests: [Method, unknown[]][] = [
    ['enqueue', ['long', LONGEST]],
    // A worker can hold any number of tasks.
    ...Array.from({ length: waiting > 0 ? 40 : 1 }, (): [Method, unknown[]] => ['lease', ['w1']]),
    ['complete', ['long', 'long:1', LONGEST]],
    ['enqueue', ['long', LONGEST]],
    ['enqueue', ['done0', 0]],
  ];
  return {
    given: brokerWith([...done, ...backlog], { leaseMs, maxRetries: 3, stepMs: BRISK.stepMs }, [
      { after: BRISK.syncMs },
    ]),
    calls: [
      ...requests
        .filter(([name]) => methods.includes(name))
        .map(([name, args], index): Call => ({ of: 'broker', name, args, at: index * BRISK.stepMs })),
      { of: 'tasks', name: 'list', args: ['pending', 100], at: 100 * BRISK.stepMs },
    ],
  };
}

/** The requests of a scenario, one step after the other, and a broker that holds a task that was set aside long ago. */
function inSteps(
  requests: [step: number, name: Method, ...args: unknown[]][],
  syncMs = BRISK.syncMs,
): Scenario {
  const settings = { leaseMs: LEASE * BRISK.stepMs, maxRetries: 9, stepMs: BRISK.stepMs };
  const task = { id: 'dead', payload: 1, status: 'failed', createdAt: 1_000, retries: 10, error: 'no' };
  const calls = requests.map(([step, name, ...args]): Call => {
    return { of: 'broker', name, args, at: step * BRISK.stepMs };
  });
  return {
    chance: 0.5,
    given: brokerWith([['dead', { task, leases: 10 }]], settings, [{ after: syncMs }]),
    calls: [
      ...calls,
      { of: 'tasks', name: 'list', args: [undefined, 100], at: calls.at(-1)!.at! + BRISK.stepMs },
    ],
  };
}

/**
 * Seven tasks fail, one after the other. That doesn't hold up the eighth, and it doesn't matter that all have the same
 * payload as the one that was set aside.
 */
const manyFailures = inSteps([
  ...Array.from({ length: 8 }, (_, n): [number, Method, ...unknown[]] => [n, 'enqueue', `t${n}`, 1]),
  ...Array.from({ length: 7 }, (_, n): [number, Method, ...unknown[]][] => [
    [8 + 2 * n, 'lease', 'w1'],
    [9 + 2 * n, 'fail', `t${n}`, `t${n}:1`, 'no'],
  ]).flat(),
  [22, 'lease', 'w2'],
]);

/** A task fails, its next lease runs out, and it fails twice more, the second time much later. All four failures count. */
const failsAgainAndAgain = inSteps([
  [0, 'enqueue', 'a', 1],
  [1, 'lease', 'w1'],
  [2, 'fail', 'a', 'a:1', 'no'],
  [4, 'lease', 'w1'],
  [10, 'lease', 'w1'],
  [11, 'fail', 'a', 'a:3', 'no'],
  [900, 'lease', 'w1'],
  [901, 'fail', 'a', 'a:4', 'no'],
]);

/** A worker asks for more time, again and again, and then dies. Its lease ends like any other. */
const extended = inSteps([
  [0, 'enqueue', 'a', 1],
  [1, 'lease', 'w1'],
  [2, 'extend', 'a', 'a:1'],
  [3, 'extend', 'a', 'a:1'],
  [4, 'extend', 'a', 'a:1'],
  [10, 'lease', 'w2'],
]);

/** A worker reports another result under the same lease. The broker can take that for a repeat, or refuse it. */
const reportsTwice = inSteps([
  [0, 'enqueue', 'a', 1],
  [1, 'lease', 'w1'],
  [2, 'complete', 'a', 'a:1', 'first'],
  [3, 'complete', 'a', 'a:1', 'second'],
]);

/** A lease runs out before the disk has written it. */
const overtaken = inSteps(
  [
    [0, 'enqueue', 'a', 1],
    [10, 'lease', 'w1'],
    [15.7, 'lease', 'w2'],
  ],
  (LEASE + 0.5) * BRISK.stepMs,
);

/** How long each write takes in a scenario, and when writes start to fail, ms. */
function diskOf({ given }: Scenario): { syncMs: number; fullAt: number } {
  const [answer] = (given!.storage as { sync: { answers: Answer[] } }).sync.answers;
  return { syncMs: answer!.after as number, fullAt: answer!.until ?? Number.POSITIVE_INFINITY };
}

const notOnDisk: Hints = [
  'The client hears that all is well, and then the broker loses power. What is left?',
  'Await sync before you return, however long it takes. If it throws, so should your function.',
];

/** A response can't leave before everything it says is on disk. */
function judgeSync({ calls, fakes }: CallResults, scenario: Scenario): Violation | undefined {
  const { syncMs, fullAt } = diskOf(scenario);
  const appended = fakes.filter(({ name }) => name === 'append');
  for (const [index, { returned, at }] of calls.entries()) {
    const { of, name, at: began } = scenario.calls[index]!;
    if (!returned || of !== 'broker') continue;
    const { task = returned } = named(returned, 'task', 'added');
    const last = appended.findLast(({ at, args }) => args[0].task.id === task.id && at < began! + 1);
    if (!last) continue;
    if (last.at >= fullAt)
      return {
        expected: `${name} should throw if the disk is full`,
        seen: 'yours returns',
        hints: notOnDisk,
      };
    if (at! < last.at + syncMs - 0.1)
      return {
        expected: `${name} should return once the task is on disk, which takes ${syncMs} ms`,
        seen: `yours returns after ${Math.round(at! - began!)} ms`,
        hints: notOnDisk,
      };
  }
  return undefined;
}

/** Each worker has a lease of its own, and can't be told that it has more time than it really has. */
function judgeLeases({ calls }: CallResults, scenario: Scenario): Violation | undefined {
  const first = calls[1]?.returned?.leaseId;
  if (scenario === overtaken && first && first !== 'a:1')
    return {
      expected: 'lease should return the lease that the worker got, which is a:1',
      seen: `yours returns ${first}, which belongs to another worker by then`,
      hints: [
        'The disk is slow, and the lease runs out before it is written. Who has the task by then?',
        'Read the id of the lease that grantLease returns before you await sync. Afterward, the entry can have another one.',
      ],
    };
  const leases = calls.flatMap(({ returned }, index) =>
    scenario.calls[index]!.name === 'get' && returned?.lease ? [returned.lease] : [],
  );
  for (const { returned } of calls) {
    const lease = leases.find(({ id }) => id === returned?.leaseId);
    const excess = lease && returned.expiresAt - lease.expiresAt;
    if (excess > CLOCK_GRAIN_MS)
      return {
        expected: `lease should return the time when ${lease.id} really ends`,
        seen: `yours returns a time that's ${Math.round(excess)} ms later`,
        hints: [
          'When does the broker take the task back, and when does the worker think that it will?',
          'Return the expiresAt of the lease from grantLease. Writing to the disk takes some of that time.',
        ],
      };
  }
  return undefined;
}

function judgeResult({ calls }: CallResults, scenario: Scenario): Violation | undefined {
  const isReplaced = scenario === reportsTwice && calls.at(-1)!.returned.at(-1).result === 'second';
  if (!isReplaced) return undefined;
  return {
    expected: 'a completed task should keep its result if complete is called again',
    seen: 'yours replaces it',
    hints: [
      'A client has already read the result. What can a second report change?',
      'If completedBy is this lease, change nothing at all: just wait for sync, and return the task.',
    ],
  };
}

const TASK_FIELDS = 'id payload status createdAt retries availableAt worker result error'.split(' ');

/**
 * Hides what the contract leaves open: additional fields, whether a task keeps an earlier error when it's completed,
 * whether an expired lease's error counts only such failures or all of them, and whether a pause begins before or
 * after a slow disk write.
 */
function determined(all: any, syncMs: number): unknown {
  if (!all) return all;
  const task = Object.fromEntries(TASK_FIELDS.map((field) => [field, all[field]]));
  if (task.status === 'completed') return { ...task, error: 'open' };
  const expired = Number(/^lease expired (\d+) times$/.exec(task.error)?.[1]);
  return {
    ...task,
    ...(expired >= 1 && expired <= task.retries && { error: 'lease expired' }),
    ...(syncMs !== BRISK.syncMs && task.availableAt && { availableAt: 'open' }),
  };
}

function view(outcome: CallResults, scenario: Scenario): { calls: any[]; [record: string]: unknown } {
  const { calls } = scenario;
  const { syncMs, fullAt } = diskOf(scenario);
  // The contract doesn't say whether a lease begins before or after the disk write.
  // Nor does it say how to respond to a second result.
  if (scenario === overtaken || scenario === reportsTwice) return { calls: [] };
  const results = resultsOf(outcome).map((result: any, index) => {
    // What a broker does with a full disk is up to the learner, as long as it doesn't promise anything.
    if (calls[index]!.at! >= fullAt || calls[index]!.name === 'get') return 'open';
    const returned = named(result.returned, 'task', 'added');
    if (!returned) return result;
    if (calls[index]!.of !== 'broker')
      return { returned: result.returned.map((task: any) => determined(task, syncMs)) };
    const isAlone = calls.every(({ at }, other) => other === index || at !== calls[index]!.at);
    // If there are other calls at the same time, they may have changed the task before this one returned.
    const { task = returned, added, leaseId } = returned;
    if (!isAlone) return { returned: { id: task.id, added, leaseId } };
    if (!returned.task) return { returned: determined(returned, syncMs) };
    // A lease can begin before or after the disk write.
    const expiresAt = syncMs === BRISK.syncMs && returned.expiresAt;
    return { returned: { ...returned, expiresAt, task: determined(task, syncMs) } };
  });
  const records = outcome.fakes
    .filter(({ name, at }) => name === 'append' && at < fullAt)
    .map(({ args }) => args[0]);
  const last = records.map(({ task, ...rest }) => {
    // A result of null isn't the same as no result.
    const result = 'result' in task && JSON.stringify(task.result);
    return [
      `the last record of "${task.id}" in the journal`,
      { ...rest, task: determined({ ...task, result }, syncMs) },
    ];
  });
  return { calls: results, ...Object.fromEntries(last) };
}

const everyLeaseCounts: Hints = [
  'This task has been leased before. How can the broker tell a late report from one under the new lease?',
  'The number in each lease comes from leases, which only grows. Even a restart must not set it back.',
];

/** @param path where the first difference is */
function hintsFor(
  seen: CallResults,
  expected: CallResults,
  scenario: Scenario,
  [part, call]: readonly string[],
): Hints | undefined {
  if (part !== 'calls')
    return [
      'The broker crashes and starts again. What does its journal say about this task?',
      'Call #tasks.changed after every change to an entry. Nothing else writes it to the journal.',
    ];
  const index = Number(call);
  const [one, other] = [expected, seen].map((outcome) => view(outcome, scenario).calls[index]);
  if (other.threw && other.threw.message === '')
    return [
      'The programmer of the client reads this error. What does it say?',
      'Give the HttpError a message that says what is wrong.',
    ];
  if (one.threw?.code === 'id_conflict' && !other.threw)
    return [
      'The id is known, but the data is different. Is it still the same task?',
      'Compare the two payloads with sameJson, and refuse the new one if they differ.',
    ];
  if (one.threw?.code === 'lease_lost' && !other.threw)
    return [
      'A worker reports under a lease that has ended. Who can hold the task by now?',
      'requireLease refuses such a report before anything changes. It relies on makePending and bury to end each lease.',
    ];
  const [tasks, yours] = [one, other].map(({ returned }) => [returned?.task ?? returned].flat());
  if (tasks!.length > yours!.length)
    return [
      'The client was told that the task was accepted. Where do the workers look for it?',
      'newTask only creates a task. Hand its entry to #tasks.add, which keeps it.',
    ];
  // Python has None where TypeScript has nothing.
  const differs = (field: string) =>
    tasks!.some((task, n) => task && yours![n] && !same(task[field] ?? null, yours![n][field] ?? null));
  if (differs('id')) return undefined;
  if (differs('payload'))
    return [
      'Who still needs the data of this task, and what for?',
      'Keep the payload as it came, even after the task is completed. It shows whether a late request is a copy.',
    ];
  if (differs('status')) return undefined;
  if (differs('error'))
    return [
      'Someone wants to find out why the last attempt failed. What does the task tell them?',
      "Set the task's error after every failure: the worker's whole text, or that the lease expired.",
    ];
  if (scenario.calls[index]!.name === 'fail' && differs('availableAt'))
    return [
      'How many times has this task failed by now, and how long should it wait?',
      'Pass the number of failures before this one to backoffMs, including expired leases. It returns a random pause in ms, which doubles up to a limit.',
    ];
  const [lease, yourLease] = [one.returned?.leaseId, other.returned?.leaseId];
  return lease && yourLease && lease !== yourLease ? everyLeaseCounts : undefined;
}

/** A task's leases only get more, and once it's completed or set aside, it stays that way. */
function possible<T extends { task: { id: string; status: string }; leases: number }>(
  records: readonly T[],
): T[] {
  const last = new Map<string, T>();
  return records.flatMap((record) => {
    const before = last.get(record.task.id);
    if (before && ['completed', 'failed'].includes(before.task.status)) return [];
    const next = { ...record, leases: Math.max(before?.leases ?? 0, record.leases) };
    last.set(record.task.id, next);
    return [next];
  });
}

const RESTARTED_AT = NOW + 100_000;

/** What a journal can contain: several records for each of a few tasks. */
const records = fc.array(
  fc
    .record({
      id: fc.constantFrom('t9', 't10', 'a', 'b'),
      status: fc.constantFrom('pending', 'processing', 'completed', 'failed'),
      retries: int(0, 3),
      leases: int(0, 11),
      isOver: fc.boolean(),
    })
    .map(({ leases, isOver, ...task }) => ({
      task: {
        ...task,
        payload: null,
        createdAt: NOW,
        ...(task.status === 'pending' && { availableAt: isOver ? NOW + 5_000 : RESTARTED_AT + 500 }),
      },
      leases,
    })),
  { maxLength: 8 },
);

const about = {
  file: 'workqueue/broker',
  violation: (outcome: CallResults, scenario: Scenario) =>
    judgeSync(outcome, scenario) ?? judgeLeases(outcome, scenario) ?? judgeResult(outcome, scenario),
  view,
  hintsFor,
};

export const functions: FunctionCheck[] = [
  {
    ...about,
    id: 'enqueue',
    exercise: 'enqueue',
    promise: '`enqueue` adds each task once, and returns when it is on disk',
    hints: [
      'The same task arrives a second time. What does the second request get, and when?',
      'Look the id up and add the task before you await anything. A copy gets the task that is already there, once it is on disk.',
    ],
    chapter: 'fundamentals/03-queue-system.md#one-task-for-one-id',
    scenarios: requests(['enqueue']),
  },
  {
    ...about,
    id: 'lease',
    exercise: 'lease',
    promise: '`lease` gives the oldest ready task to one worker',
    hints: [
      'Several tasks are waiting, and two workers ask at the same moment. Which task should each of them get?',
      'oldestReady finds the task that has been ready the longest, among all of them. Take it with grantLease before you await anything.',
    ],
    chapter: 'fundamentals/03-queue-system.md#leases',
    scenarios: requests(['enqueue', 'lease']),
    largest: amongMany(['enqueue', 'lease'], { waiting: WAITING }),
  },
  {
    ...about,
    id: 'complete',
    exercise: 'settle',
    promise: '`complete` accepts a result only from the worker that holds the task, and puts up with repeats',
    hints: [
      'Who gets to say that a task is done? And what if that worker never gets a response?',
      'requireLease compares the lease, and completedBy remembers which lease completed the task. A result can be 0, false, or null.',
    ],
    chapter: 'fundamentals/03-queue-system.md#fencing-tokens',
    scenarios: orRarely([reportsTwice], requests(['enqueue', 'lease', 'complete'])),
    largest: amongMany(['enqueue', 'lease', 'complete']),
  },
  {
    ...about,
    id: 'fail',
    exercise: 'settle',
    promise: '`fail` lets a task be tried again after a pause, or sets it aside',
    hints: [
      'How many times can a task fail, and how long does it wait after each failure?',
      'backoffMs takes the number of failures before this one. Only a task that has failed more than maxRetries times is buried.',
    ],
    chapter: 'fundamentals/03-queue-system.md#failure-and-backoff',
    scenarios: requests(['enqueue', 'lease', 'complete', 'fail']),
    largest: manyFailures,
  },
  {
    ...about,
    id: 'expireLeases',
    exercise: 'expire-leases',
    promise: '`expireLeases` takes tasks back from silent workers',
    hints: [
      'A worker took a task and was never heard from again. What happens to the task?',
      'Each entry of expiredEntries counts as a failed delivery. It becomes pending at once, without a pause, or is buried.',
    ],
    chapter: 'fundamentals/03-queue-system.md#when-the-timer-rings',
    scenarios: fc.oneof(
      {
        arbitrary: requests(['enqueue', 'lease', 'lease', 'lease', 'fail', 'fail', 'complete'], LEASE),
        weight: 20,
      },
      { arbitrary: fc.constantFrom(failsAgainAndAgain, extended, overtaken), weight: 2 },
    ),
    largest: amongMany(['enqueue', 'lease'], { leaseMs: LEASE * BRISK.stepMs }),
  },
  {
    id: 'replay',
    file: 'workqueue/journal',
    promise: '`replay` rebuilds the tasks as they were, in their order of arrival',
    hints: [
      'The broker has restarted. Which of its tasks can be handed out at once, and in which order?',
      'The last record of each task counts. Only a task that was being processed becomes pending. One that was waiting keeps waiting.',
    ],
    chapter: 'fundamentals/03-queue-system.md#after-a-crash',
    scenarios: records.map((all) => ({
      calls: [{ of: 'workqueue/journal', name: 'replay', args: [possible(all), RESTARTED_AT] }],
    })),
    hintsFor: (_seen, _expected, _scenario, path) => {
      if (path.at(-1) === 'leases') return everyLeaseCounts;
      if (path.at(-1) !== 'retries') return undefined;
      return [
        'The broker has crashed. Does that mean that the worker failed?',
        'Only a report or an expired lease counts as a failure. Leave retries as it is in the last record.',
      ];
    },
    view: (outcome) => ({
      calls: resultsOf(outcome),
      order: Object.keys(outcome.calls[0]!.returned ?? {}),
    }),
  },
];
