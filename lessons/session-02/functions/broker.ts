/** How all of the broker's methods are judged. */

import {
  type CallResults,
  type Ended,
  type FunctionDescription,
  type Hint,
  type HintFor,
  type Rules,
  resultsOf,
  type TestCase,
  type UncheckedJson,
} from '../../../src/verify/authoring.ts';
import { named, withOnly } from '../../shared/inputs.ts';
import { diskOf, FAST, factsOf } from './broker-test-cases.ts';

/** Clocks count in whole ms. */
const CLOCK_GRAIN_MS = 2;

const rules: Rules = {
  'responds only with what is on disk': ({ calls, fakes }, testCase) => {
    const { syncMs, fullAt } = diskOf(testCase);
    const appended = fakes.filter(({ name }) => name === 'append');
    for (const [index, { returned, at }] of calls.entries()) {
      const { of, name, at: began } = testCase.calls[index]!;
      if (!returned || of !== 'broker') continue;
      const { task = returned } = named(returned, 'task', 'added');
      const last = appended.findLast(({ at, args }) => args[0].task.id === task.id && at < began! + 1);
      if (!last) continue;
      if (last.at >= fullAt)
        return {
          expected: `${name} should pass on the error of sync if the disk is full`,
          seen: 'returns as if all were well',
          about: index,
          hint: fakes.some(({ name, at }) => name === 'sync' && at >= last.at)
            ? '#full-disk'
            : '#not-on-disk',
        };
      if (at! < last.at + syncMs - 0.1)
        return {
          expected: `${name} should return once the task is on disk, which takes ${syncMs} ms`,
          seen: `returns after ${Math.round(at! - began!)} ms`,
          about: index,
          hint: at! - began! > 1 ? '#impatient' : '#not-on-disk',
        };
    }
    return undefined;
  },
  'promises no more time than a lease has': ({ calls }, testCase) => {
    const leases = calls.flatMap(({ returned }, index) =>
      testCase.calls[index]!.name === 'get' && returned?.lease ? [returned.lease] : [],
    );
    for (const [index, { returned }] of calls.entries()) {
      const lease = leases.find(({ id }) => id === returned?.leaseId);
      const excess = lease && returned.expiresAt - lease.expiresAt;
      if (excess > CLOCK_GRAIN_MS)
        return {
          expected: `lease should return the time when "${lease.id}" really ends`,
          seen: `returns a time that's ${Math.round(excess)} ms later`,
          about: index,
          hint: '#later-expiry',
        };
    }
    return undefined;
  },
};

export const TASK_FIELDS = 'id payload retries status createdAt availableAt worker result error'.split(' ');

/**
 * Hides what the contract leaves open: additional fields, whether a task keeps an earlier error when it's completed,
 * how an expired lease's error is worded, and whether a pause begins before or after a slow disk write.
 */
function determined(all: UncheckedJson, syncMs: number): unknown {
  if (!all) return all;
  const task = withOnly(all, TASK_FIELDS);
  if (task.status === 'completed') return { ...task, error: 'open' };
  return {
    ...task,
    ...(/expired/i.test(task.error) && { error: '... expired ...' }),
    ...(syncMs !== FAST.syncMs && task.availableAt && { availableAt: 'open' }),
  };
}

function view(outcome: CallResults, testCase: TestCase): { calls: unknown[]; [record: string]: unknown } {
  const { calls } = testCase;
  const { syncMs, fullAt } = diskOf(testCase);
  const results = resultsOf(outcome).map((result, index) => {
    // What a broker does with a full disk is up to the learner, as long as it doesn't promise anything.
    if (calls[index]!.at! >= fullAt || calls[index]!.name === 'get') return 'open';
    const returned = named(result.returned, 'task', 'added');
    if (!returned) return result;
    if (calls[index]!.of !== 'broker')
      return {
        returned: Object.fromEntries(
          result.returned.map((task: UncheckedJson) => [`task "${task.id}"`, determined(task, syncMs)]),
        ),
      };
    const isAlone = calls.every(({ at }, other) => other === index || at !== calls[index]!.at);
    // If there are other calls at the same time, they may have changed the task before this one returned.
    const { task = returned, added, leaseId } = returned;
    if (!isAlone) return { returned: { id: task.id, added, leaseId } };
    if (!returned.task) return { returned: determined(returned, syncMs) };
    // A lease can begin before or after the disk write.
    const expiresAt = syncMs === FAST.syncMs && returned.expiresAt;
    return { returned: { task: determined(task, syncMs), added, leaseId, expiresAt } };
  });
  const records = outcome.fakes
    .filter(({ name, at }) => name === 'append' && at < fullAt)
    .map(({ args }) => args[0]);
  const last = records.map(({ task, leases, completedBy }) => [
    `the journal's last record of "${task.id}"`,
    // A result of null isn't the same as no result.
    { task: determined(task, syncMs), leases, completedBy, 'whether it has a result': 'result' in task },
  ]);
  return { calls: results, ...Object.fromEntries(last) };
}

/** The hints for a field that differs, in whichever call. */
const BY_FIELD: Readonly<Record<string, Hint>> = {
  payload: '#lost-payload',
  retries: '#wrong-count',
  createdAt: '#which-clock',
  error: '#wrong-error',
  result: '#wrong-result',
  added: '#wrong-added',
  leaseId: '#every-lease-counts',
  expiresAt: '#wrong-end',
};

const hintFor: HintFor = (seen, expected, testCase, [part, call, ...path]) => {
  if (part !== 'calls') return call === 'completedBy' ? '#repeated-report' : '#not-in-journal';
  const index = Number(call);
  const { name, at, args } = testCase.calls[index]!;
  const [ours, yours] = [expected.calls[index]!, seen.calls[index]!];
  if (yours.threw?.message === '' && yours.threw.code === ours.threw?.code) return '#empty-error';
  if (ours.threw?.code === 'id_conflict' && !yours.threw) return '#id-conflict';
  if (ours.threw?.code === 'lease_lost' && !yours.threw) return '#lease-lost';
  if (yours.threw?.code === 'id_conflict' && !ours.threw) return '#no-conflict';
  if (yours.threw?.code === 'lease_lost' && !ours.threw) {
    const isRepeat = testCase.calls
      .slice(0, index)
      .some((other, n) => other.name === name && other.args[1] === args[1] && !expected.calls[n]!.threw);
    return name === 'complete' && isRepeat ? '#repeated-report' : '#own-lease';
  }
  if (ours.threw || yours.threw) return undefined;
  if (name === 'lease' && ours.returned?.task.id !== yours.returned?.task?.id) {
    const isTaken = ({ returned }: Ended, other: number) =>
      other < index &&
      testCase.calls[other]!.at === at &&
      returned?.leaseId &&
      returned.task?.id === yours.returned.task?.id;
    if (!yours.returned) return '#ready-task';
    return seen.calls.some(isTaken) ? '#taken-twice' : '#wrong-task';
  }
  const isOfAll = name === 'list' && args[0] === undefined;
  if (isOfAll && ours.returned.length > yours.returned.length) return '#task-not-added';
  if (ours.returned?.added === false && path.at(-1) !== 'added') return '#known-task';
  const [right, wrong] = [ours, yours].map(({ returned }) => taskIn(returned, path));
  return right && wrong && hintForTask(right, wrong, path);
};

/** The task in a call's result. A list has several, so the path of the difference says which. */
function taskIn(returned: UncheckedJson, path: readonly string[]): UncheckedJson {
  if (!path[1]?.startsWith('task "')) return named(returned, 'task', 'added')?.task ?? returned;
  return returned.find(({ id }: UncheckedJson) => path[1] === `task "${id}"`);
}

/** For a task that differs from ours, which shows what has happened to it. */
function hintForTask(ours: UncheckedJson, yours: UncheckedJson, path: readonly string[]): Hint | undefined {
  const hasFailed = ours.error !== undefined && ['pending', 'failed'].includes(ours.status);
  const hasExpired = hasFailed && ours.error.startsWith('lease expired');
  if (hasExpired && yours.status === 'processing') return '#still-held';
  const field = path.find((each) => Object.hasOwn(BY_FIELD, each));
  if (field) return BY_FIELD[field];
  if (path.at(-1) === 'status') return hasFailed ? '#wrong-status' : undefined;
  if (path.at(-1) !== 'availableAt' || ours.status !== 'pending') return undefined;
  if (!hasFailed) return '#which-clock';
  return hasExpired ? '#available-at-once' : '#wrong-pause';
}

export const broker = {
  file: 'workqueue/broker',
  rules,
  view,
  hintFor,
  facts: factsOf,
  untold: ['wallClock', 'append', 'sync'],
} satisfies Partial<FunctionDescription>;
