/** A node that serves reads, and how their results are compared. */

import {
  type Answer,
  type Call,
  type CallResults,
  create,
  type FunctionDescription,
  fake,
  given,
  resultsOf,
  spy,
  type TestCase,
} from '../../../src/verify/authoring.ts';
import { settings } from '../../session-04/functions/inputs.ts';
import { journal } from '../../store/scenes.ts';

export const READS = 'store/replicated/reads';

/** A node that has this log and serves reads. */
export const reading = (log: unknown[], leadership: Answer[] = []) => ({
  log: create('store/replicated/replication-log#ReplicationLog', journal, log),
  keyValues: create('store/replicated/key-values#KeyValues', given('log'), journal),
  reaches: spy('keyValues.applied', 'reaches'),
  reads: create(
    'store/replicated/reads#Reads',
    given('keyValues'),
    { lastLogIndex: fake('lastLogIndex', { returns: 0, after: 1 }) },
    settings,
    fake('leadership', ...leadership),
  ),
});

export const commit = (index: number): Call => ({
  of: 'keyValues',
  name: 'commit',
  args: [index],
  description:
    index > 0 ? `this node has applied its log up to entry ${index}` : 'this node has applied nothing yet',
});

/** What weak reads have in common. */
export const weakRead = {
  exercise: 'weak-reads',
  file: READS,
  untold: ['append'],
  facts: ({ given, calls }) => {
    const last = calls.findLast(({ name }) => name === 'commit')!;
    const role = 'cutOff' in given! ? "leads, but can't reach the others" : 'is a follower';
    return {
      'this node':
        last.at && last.args[0] !== 0
          ? `${role}, and has applied up to entry ${last.args[0]} by ${last.at} ms`
          : role,
    };
  },
} satisfies Partial<FunctionDescription>;

/**
 * Compares only the results of reads.
 * @param mayRefuse whether a 503 is as good as leaving the read to the leader
 */
export function viewOfReads(outcome: CallResults, { calls }: TestCase, mayRefuse = false): unknown {
  return {
    calls: resultsOf(outcome).map((result: any, index) => {
      if (calls[index]!.of !== 'reads') return {};
      return mayRefuse && result.threw?.status === 503 ? { returned: undefined } : result;
    }),
  };
}

/** A leader that can't reach the other nodes. */
const cutOff = {
  isReady: fake('isReady', { returns: false, after: settings.requestTimeoutMs }),
  confirm: fake('confirm', { returns: false, after: settings.rpcTimeoutMs }),
};

/** A node that has this log and serves weak reads. It might lead, but that doesn't matter to them. */
export const readingWeakly = (log: unknown[], leads: boolean) => ({
  ...(leads && { cutOff }),
  ...reading(log, leads ? [{ returns: given('cutOff') }] : []),
});
