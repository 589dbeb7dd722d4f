/** A node that serves reads, and how their results are compared. */

import type { ReplicationLogEntry } from '../../../solutions/store/replicated/entry.ts';
import type { Leadership } from '../../../solutions/store/replicated/leadership.ts';
import { settings } from '../../session-04/functions/inputs.ts';
import { type LeadershipFakes, leadership, nodeState, withKeys } from '../../session-04/functions/objects.ts';
import type { CallOf, CallResult, CallsView } from '../../shared/functions.ts';
import {
  type Answer,
  type CaseResults,
  create,
  type FunctionDescription,
  fake,
  given,
  overlay,
  resultOf,
  spy,
  type TestCase,
} from '../../shared/functions.ts';
import { withOnly } from '../../shared/inputs.ts';
import type { Given } from '../../shared/solution.ts';

export const READS = 'store/replicated/reads';

/** Later than the term of any entry. */
export const TERM = 305;

/** A leader whose followers all respond at once, apart from what these fakes say. */
export function leading(term: number, fakes: LeadershipFakes): Leadership {
  const waits = ['isOnMajority', 'isOnAll', 'isReady', 'confirm'] as const;
  const usual = Object.fromEntries(waits.map((name) => [name, fake(name, { returns: true, after: 1 })]));
  return leadership(term, { ...usual, ...fakes });
}

const quorum = overlay(
  create('store/replicated/quorum#Quorum', nodeState(TERM, null), given('log'), given('peers')),
  { lastLogIndex: fake('lastLogIndex', { returns: 0, after: 1 }) },
);

/**
 * A node that has this log and serves reads.
 * @param leaderships by name
 * @param current which of those the node has, and when
 */
export const reading = (
  log: ReplicationLogEntry[],
  leaderships: Partial<Given> = {},
  current: Answer<'leadership'>[] = [],
): Partial<Given> => ({
  ...withKeys(log),
  ...leaderships,
  reaches: spy('keyValues', 'applied', 'reaches'),
  reads: create(`${READS}#Reads`, given('keyValues'), quorum, settings, fake('leadership', ...current)),
});

/** The node applies its log up to an entry. */
export interface Commit extends CallOf<'keyValues', 'commit'> {
  index: number;
}

export const commit = (index: number): Commit => ({
  index,
  of: 'keyValues',
  name: 'commit',
  args: [index],
  description:
    index > 0 ? `this node has applied its log up to entry ${index}` : 'this node has applied nothing yet',
});

export interface WeakReads extends TestCase {
  leads: boolean;
  /** In order. */
  commits: Commit[];
}

/** What weak reads have in common. */
export const weakRead = {
  exercise: 'weak-reads',
  file: READS,
  untold: ['append'],
  facts: ({ leads, commits }) => {
    const { index, at } = commits.at(-1)!;
    const role = leads ? "leads, but can't reach the others" : 'is a follower';
    return {
      'this node': at && index !== 0 ? `${role}, and has applied up to entry ${index} by ${at} ms` : role,
    };
  },
} satisfies Partial<FunctionDescription<WeakReads>>;

/**
 * Compares only the results of reads.
 * @param mayRefuse whether a 503 is as good as leaving the read to the leader
 */
export function viewOfReads(results: CaseResults, { calls }: TestCase, mayRefuse = false): CallsView {
  return {
    calls: calls.map((call): CallResult => {
      if (call.of !== 'reads') return {};
      const result = resultOf(results.of(call));
      if (result.returned) return { returned: withOnly(result.returned, ['value', 'exists', 'version']) };
      return mayRefuse && result.threw?.status === 503 ? { returned: undefined } : result;
    }),
  };
}

/** A leader that can't reach the other nodes. */
const cutOff = leading(TERM, {
  isOnMajority: fake('isOnMajority', { returns: false, after: settings.requestTimeoutMs }),
  isOnAll: fake('isOnAll', { returns: false, after: settings.requestTimeoutMs }),
  isReady: fake('isReady', { returns: false, after: settings.requestTimeoutMs }),
  confirm: fake('confirm', { returns: false, after: settings.rpcTimeoutMs }),
});

/** A node that has this log and serves weak reads. It might lead, but that doesn't matter to them. */
export const readingWeakly = (log: ReplicationLogEntry[], leads: boolean) =>
  leads ? reading(log, { cutOff }, [{ returns: given('cutOff') }]) : reading(log);
