/** How all of the broker's methods are judged. */

import { isDeepStrictEqual as same } from 'node:util';
import type { FunctionDescription, HintFor, Rules } from '../../../src/verify/functions/function-check.ts';
import { type CallResults, resultsOf, type Scenario } from '../../../src/verify/functions/scenario.ts';
import { named } from '../../shared/inputs.ts';
import { BRISK, diskOf } from './broker-scenarios.ts';

/** Clocks count in whole ms. */
const CLOCK_GRAIN_MS = 2;

const rules: Rules = {
  'responds only with what is on disk': ({ calls, fakes }, scenario) => {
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
          hint: '#not-on-disk',
        };
      if (at! < last.at + syncMs - 0.1)
        return {
          expected: `${name} should return once the task is on disk, which takes ${syncMs} ms`,
          seen: `yours returns after ${Math.round(at! - began!)} ms`,
          hint: '#not-on-disk',
        };
    }
    return undefined;
  },
  'promises no more time than a lease has': ({ calls }, scenario) => {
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
          hint: '#later-expiry',
        };
    }
    return undefined;
  },
};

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

const hintFor: HintFor = (seen, expected, scenario, [part, call]) => {
  if (part !== 'calls') return '#not-in-journal';
  const index = Number(call);
  const [one, other] = [expected, seen].map((outcome) => view(outcome, scenario).calls[index]);
  if (other.threw && other.threw.message === '') return '#empty-error';
  if (one.threw?.code === 'id_conflict' && !other.threw) return '#id-conflict';
  if (one.threw?.code === 'lease_lost' && !other.threw) return '#lease-lost';
  const [tasks, yours] = [one, other].map(({ returned }) => [returned?.task ?? returned].flat());
  if (tasks!.length > yours!.length) return '#task-not-added';
  // Python has None where TypeScript has nothing.
  const differs = (field: string) =>
    tasks!.some((task, n) => task && yours![n] && !same(task[field] ?? null, yours![n][field] ?? null));
  if (differs('id')) return undefined;
  if (differs('payload')) return '#lost-payload';
  if (differs('status')) return undefined;
  if (differs('error')) return '#wrong-error';
  if (scenario.calls[index]!.name === 'fail' && differs('availableAt')) return '#wrong-pause';
  const [lease, yourLease] = [one.returned?.leaseId, other.returned?.leaseId];
  return lease && yourLease && lease !== yourLease ? '#every-lease-counts' : undefined;
};

export const broker = {
  file: 'workqueue/broker',
  rules,
  view,
  hintFor,
} satisfies Partial<FunctionDescription>;
