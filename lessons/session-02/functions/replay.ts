import * as fc from 'fast-check';
import type { JournalRecord } from '../../../solutions/workqueue/journal.ts';
import type { Entry } from '../../../solutions/workqueue/lease.ts';
import type { CallsView } from '../../shared/functions.ts';
import {
  type CallResult,
  type FunctionDescription,
  type OneCall,
  oneCall,
  resultOf,
} from '../../shared/functions.ts';
import { int, withOnly } from '../../shared/inputs.ts';
import { TASK_FIELDS } from './broker.ts';
import { NOW } from './broker-test-cases.ts';

/** A task's leases only get more, and once it's completed or set aside, it stays that way. */
function possible(records: readonly JournalRecord[]): JournalRecord[] {
  const last = new Map<string, JournalRecord>();
  return records.flatMap((record) => {
    const before = last.get(record.task.id);
    if (before?.task.status === 'completed' || before?.task.status === 'failed') return [];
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
      id: fc.constantFrom('a', 'b', 't9', 't10'),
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
      leases: Math.max(leases, task.retries + (task.status === 'pending' ? 0 : 1)),
    })),
  { maxLength: 8 },
);

/** Leaves out the fields that a learner has added to the entries, or to their tasks. */
function withOurFields(result: CallResult<Record<string, Entry>>): CallResult {
  if (!result.returned) return result;
  const entries = Object.entries(result.returned).map(([id, { task, leases, lease, completedBy }]) => [
    id,
    { task: withOnly(task, TASK_FIELDS), leases, lease, completedBy },
  ]);
  return { returned: Object.fromEntries(entries) };
}

interface View extends CallsView {
  'the order of the tasks': string[];
}

export const replay: FunctionDescription<OneCall<'workqueue/journal', 'replay'>, View> = {
  id: 'replay',
  file: 'workqueue/journal',
  property: '`replay` rebuilds the tasks as they were, in their order of arrival',
  chapter: 'fundamentals/03-queue-system.md#after-a-crash',
  testCases: records.map((all) =>
    oneCall({ of: 'workqueue/journal', name: 'replay', args: [possible(all), RESTARTED_AT] }),
  ),
  hasOpenResultType: true,
  defaults: { createdAt: NOW },
  hintFor: (_yours, _ours, _testCase, { path }) => {
    const field = path.at(-1);
    if (field === 'leases') return '#every-lease-counts';
    if (field === 'retries') return '#crash-is-no-failure';
    return field === 'status' || field === 'availableAt' ? '#after-a-restart' : undefined;
  },
  view: (results, { call }) => ({
    calls: [withOurFields(resultOf(results.of(call)))],
    'the order of the tasks': Object.keys(results.of(call).returned ?? {}),
  }),
};
