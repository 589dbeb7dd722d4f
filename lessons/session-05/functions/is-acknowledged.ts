import * as fc from 'fast-check';
import type { Rules } from '../../../src/verify/authoring.ts';
import { GRACE_MS } from '../../session-04/functions/inputs.ts';
import { withKeys } from '../../session-04/functions/objects.ts';
import {
  type CaseResults,
  type FunctionDescription,
  fake,
  given,
  type OneCall,
  oneCall,
  resultsOf,
} from '../../shared/functions.ts';
import { int, mostly } from '../../shared/inputs.ts';
import { leading } from './reads.ts';

const ACKNOWLEDGE = 'store/replicated/acknowledge';

interface Acknowledging extends OneCall<typeof ACKNOWLEDGE, 'isAcknowledged'> {
  index: number;
  ack: 'one' | 'majority' | 'all';
  /** Which nodes get the entry, in words. */
  reaches: string;
  /** How long `isOnMajority` takes. */
  majorityMs: number;
}

const rules: Rules<[CaseResults, Acknowledging]> = {
  'asks about the right entry': ({ fakes }, { index }) => {
    const asked = fakes.filter(({ args }) => args.length > 0).map(({ args: [entry] }) => entry);
    const others = asked.filter((entry) => entry !== index);
    if (others.length === 0) return undefined;
    return {
      expected: `isAcknowledged should ask about entry ${index}`,
      seen: `asks about ${others[0]}`,
    };
  },
  'waits only for a majority': (yours, { call, ack, majorityMs }) => {
    const isLate = yours.of(call).at! > majorityMs + GRACE_MS;
    if (ack !== 'majority' || !isLate) return undefined;
    return {
      expected: 'for "majority", isAcknowledged should return as soon as isOnMajority does',
      seen: 'waits longer',
      hint: '#waits-for-more',
    };
  },
  'waits for no other node if one is enough': (yours, { call, ack }) => {
    if (ack !== 'one' || yours.of(call).at! < 1) return undefined;
    return {
      expected: 'for "one", isAcknowledged should return at once',
      seen: 'waits for other nodes',
      hint: '#one-has-it',
    };
  },
};

export const isAcknowledged: FunctionDescription<Acknowledging> = {
  id: 'isAcknowledged',
  exercise: 'acknowledge',
  file: ACKNOWLEDGE,
  property: '`isAcknowledged` waits for as many nodes as the client asked for',
  chapter: 'data-store/07-consistency.md#acknowledged-by-whom',
  testCases: fc
    .record({
      ack: fc.constantFrom('one', 'majority', 'all'),
      onMajority: fc.boolean(),
      onAll: fc.boolean(),
      index: int(1, 12),
      waitMs: mostly(fc.constant(30), fc.constant(1_900)),
    })
    .map(({ ack, onMajority, onAll, index, waitMs }): Acknowledging => {
      const majorityMs = waitMs * 0.6;
      const ifNotAll = onMajority ? 'a majority, but not all nodes' : 'only a minority of the nodes';
      const leadership = leading(2, {
        isOnMajority: fake('isOnMajority', { returns: onMajority || onAll, after: majorityMs }),
        isOnAll: fake('isOnAll', { returns: onAll, after: waitMs }),
      });
      return {
        given: { ...withKeys([]), leadership },
        ...oneCall({ of: ACKNOWLEDGE, name: 'isAcknowledged', args: [given('leadership'), index, ack] }),
        index,
        ack,
        reaches: onAll ? 'all nodes' : ifNotAll,
        majorityMs,
      };
    }),
  rules,
  facts: ({ reaches }) => ({ 'the entry': `reaches ${reaches}` }),
  hintFor: (_yours, _ours, { ack }) => {
    if (ack === 'one') return '#one-has-it';
    return { key: '#which-nodes', values: { ack, method: ack === 'all' ? 'isOnAll' : 'isOnMajority' } };
  },
  view: (results) => ({ calls: resultsOf(results) }),
};
