import * as fc from 'fast-check';
import {
  type FunctionDescription,
  fake,
  given,
  type Rules,
  resultsOf,
} from '../../../src/verify/authoring.ts';
import { GRACE_MS } from '../../session-04/functions/inputs.ts';
import { withKeys } from '../../session-04/functions/objects.ts';
import { int, mostly } from '../../shared/inputs.ts';
import type { Fake } from '../../shared/objects.ts';
import { leading } from './reads.ts';

const ACKNOWLEDGE = 'store/replicated/acknowledge';

/** The fakes of a test case's leadership. */
type Leadership = Record<'isOnMajority' | 'isOnAll', Fake>;

const rules: Rules = {
  'asks about the right entry': ({ fakes }, { calls }) => {
    const [, index] = calls[0]!.args;
    const other = fakes.find(({ args }) => args.length > 0 && args[0] !== index);
    if (!other) return undefined;
    return {
      expected: `isAcknowledged should ask about entry ${index}`,
      seen: `asks about ${other.args[0]}`,
      hint: '#wrong-index',
    };
  },
  'waits only for a majority': ({ calls: [ended] }, { given, calls }) => {
    const { leadership } = given as { leadership: Leadership };
    const ack = calls[0]!.args[2];
    const isLate = ended!.at! > (leadership.isOnMajority.answers[0]!.after as number) + GRACE_MS;
    if (ack !== 'majority' || !isLate) return undefined;
    return {
      expected: 'for "majority", isAcknowledged should return as soon as isOnMajority does',
      seen: 'waits longer',
      hint: '#waits-for-more',
    };
  },
  'waits for no other node if one is enough': ({ calls: [ended] }, { calls }) => {
    if (calls[0]!.args[2] !== 'one' || ended!.at! < 1) return undefined;
    return {
      expected: 'for "one", isAcknowledged should return at once',
      seen: 'waits for other nodes',
      hint: '#one-has-it',
    };
  },
};

export const isAcknowledged: FunctionDescription = {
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
    .map(({ ack, onMajority, onAll, index, waitMs }) => {
      const leadership = leading(2, {
        isOnMajority: fake('isOnMajority', { returns: onMajority || onAll, after: waitMs * 0.6 }),
        isOnAll: fake('isOnAll', { returns: onAll, after: waitMs }),
      });
      return {
        given: { ...withKeys([]), leadership },
        calls: [{ of: ACKNOWLEDGE, name: 'isAcknowledged', args: [given('leadership'), index, ack] }],
      };
    }),
  rules,
  facts: ({ given }) => {
    const { isOnMajority, isOnAll } = given!.leadership as Leadership;
    const [onMajority, onAll] = [isOnMajority, isOnAll].map(({ answers }) => answers[0]!.returns);
    return {
      'the entry': `reaches ${onAll ? 'all nodes' : onMajority ? 'a majority, but not all nodes' : 'only a minority of the nodes'}`,
    };
  },
  hintFor: (_seen, _expected, { calls }) => {
    const ack = calls[0]!.args[2];
    if (ack === 'one') return '#one-has-it';
    return {
      key: '#which-nodes',
      values: { ack: `${ack}`, method: ack === 'all' ? 'isOnAll' : 'isOnMajority' },
    };
  },
  view: (outcome) => ({ calls: resultsOf(outcome) }),
};
