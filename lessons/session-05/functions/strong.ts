import * as fc from 'fast-check';
import {
  type Answer,
  type FunctionDescription,
  fake,
  given,
  type TestCase,
} from '../../../src/verify/authoring.ts';
import { log, settings } from '../../session-04/functions/inputs.ts';
import { int, mostly } from '../../shared/inputs.ts';
import type { Created, Fake } from '../../shared/objects.ts';
import { commit, leading, READS, reading, TERM, viewOfReads } from './reads.ts';

/** How long a leader waits for the other nodes, ms. */
interface Pace {
  /** Until its own first entry is committed. */
  readyMs: number;
  /** Until they confirm that it still leads. */
  confirmMs: number;
  /** Until two reads are over. From then on, it might not lead anymore. */
  changeMs: number;
}

const QUICK: Pace = { readyMs: 1, confirmMs: 5, changeMs: 50 };
/** Together, almost as long as REQUEST_TIMEOUT_MS allows. */
const SLOW: Pace = { readyMs: 1_400, confirmMs: 490, changeMs: 5_000 };

const mostlyTrue = int(0, 3).map((each) => each < 3);

/** Two reads at a node that may lead, and may be replaced and elected again between them. */
const testCases = fc
  .record({
    entries: log(5),
    committed: int(0, 5),
    leads: int(0, 4),
    isElectedAgain: fc.boolean(),
    isReady: fc.tuple(mostlyTrue, mostlyTrue),
    confirms: fc.tuple(mostlyTrue, mostlyTrue),
    pace: mostly(fc.constant(QUICK), fc.constant(SLOW)),
    /** The second read arrives while the first one is waiting to be confirmed, or after the change. */
    isLate: fc.boolean(),
  })
  .map(({ entries, committed, leads, isElectedAgain, isReady, confirms, pace, isLate }) => {
    const { readyMs, confirmMs, changeMs } = pace;
    // A node that no longer leads waits before it stands for election again.
    const electedMs = isElectedAgain ? changeMs + settings.electionMinMs : changeMs;
    const secondAt = isLate ? electedMs + 1 : readyMs + 3;
    const ready = isReady.map((returns) => ({ returns, after: readyMs }));
    const confirmed = confirms.map((returns) => ({ returns, after: confirmMs }));
    const first = { ...confirmed[0], until: changeMs };
    // It's fine to ask again, so in the same term, the answer never gets better.
    const later = confirms[0] ? confirmed[1]! : confirmed[0]!;
    const terms = {
      firstLeadership: leading(TERM, {
        isReady: fake('isReady', ready[0]!),
        confirm: fake('confirm', first, later),
      }),
      secondLeadership: leading(TERM + 1, {
        isReady: fake('isReady', ready[1]!),
        confirm: fake('confirm', confirmed[1]!),
      }),
    };
    const leadership = [
      { returns: given('firstLeadership'), until: changeMs },
      ...(isElectedAgain ? [{ returns: undefined, until: electedMs }] : []),
      { returns: given(isElectedAgain ? 'secondLeadership' : 'firstLeadership') },
    ];
    const read = { of: 'reads', name: 'strong', args: ['x'] };
    return {
      given: reading(entries, terms, leads === 0 ? [] : leadership),
      calls: [commit(Math.min(committed, entries.length)), { ...read, at: 1 }, { ...read, at: secondAt }],
    };
  });

/** How the node's leadership changes in a test case. It's empty if the node never leads. */
const leadershipOf = ({ given }: TestCase): Answer[] =>
  (given!.reads as Created<[unknown, unknown, unknown, Fake]>).args[3].answers;

export const strong: FunctionDescription = {
  id: 'strong',
  exercise: 'strong-read',
  file: READS,
  property: '`strong` makes sure that this node still leads',
  chapter: 'data-store/07-consistency.md#as-if-there-were-one',
  testCases,
  rules: {
    'confirms that it leads, for each read': ({ calls, fakes }, testCase) => {
      const confirmed = fakes.filter(({ name }) => name === 'confirm');
      const confirmMs = (testCase.given!.firstLeadership as { confirm: Fake }).confirm.answers[0]!
        .after as number;
      const about = calls.findIndex(({ returned, at }, index) => {
        const call = testCase.calls[index]!;
        const isOwn = (began: number) => began > call.at! - 0.1 && began + confirmMs < at! + 0.1;
        return call.of === 'reads' && returned && !confirmed.some(({ at }) => isOwn(at));
      });
      if (about < 0) return undefined;
      if (leadershipOf(testCase).length === 0)
        return {
          expected: "strong should return undefined on a node that doesn't lead",
          seen: 'returns a value',
          about,
          hint: '#not-the-leader',
        };
      const hasAsked = confirmed.some(
        ({ at }) => at > testCase.calls[about]!.at! - 0.1 && at < calls[about]!.at! + 0.1,
      );
      return {
        expected: 'for each read, strong should call confirm and wait for its result',
        seen: `returns a value without ${hasAsked ? 'waiting' : 'calling it for this read'}`,
        about,
        hint: hasAsked ? '#ignored-confirmation' : '#not-confirmed',
      };
    },
  },
  untold: ['append'],
  facts: () => ({}),
  hintFor: (seen, expected, _testCase, [, call]) => {
    const index = Number(call);
    const [yours, ours] = [seen.calls[index]!, expected.calls[index]!];
    if (yours.threw && ours.returned) return '#fails-needlessly';
    if (!ours.threw || !yours.returned) return undefined;
    const wasReady = expected.fakes.some(({ name, begun }) => name === 'confirm' && begun === index + 1);
    return wasReady ? '#ignored-confirmation' : '#not-ready';
  },
  // If the node is replaced, a read that asks again may find that out.
  view: (outcome, testCase) => viewOfReads(outcome, testCase, leadershipOf(testCase).length > 2),
};
