import * as fc from 'fast-check';
import { log, settings } from '../../session-04/functions/inputs.ts';
import type { Answer } from '../../shared/functions.ts';
import { type CallOf, type FunctionDescription, fake, given, type TestCase } from '../../shared/functions.ts';
import { int, mostly } from '../../shared/inputs.ts';
import type { Given } from '../../shared/solution.ts';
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

type Read = CallOf<'reads', 'strong'> & { at: number };

interface StrongReads extends TestCase {
  reads: Read[];
  leads: 'never' | 'throughout' | 'twice';
  confirmMs: number;
}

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
  .map(({ entries, committed, leads, isElectedAgain, isReady, confirms, pace, isLate }): StrongReads => {
    const { readyMs, confirmMs, changeMs } = pace;
    // A node that no longer leads waits before it stands for election again.
    const electedMs = isElectedAgain ? changeMs + settings.electionMinMs : changeMs;
    const secondAt = isLate ? electedMs + 1 : readyMs + 3;
    const ready = isReady.map((returns): Answer<'isReady'> => ({ returns, after: readyMs }));
    const confirmed = confirms.map((returns): Answer<'confirm'> => ({ returns, after: confirmMs }));
    const first: Answer<'confirm'> = { ...confirmed[0], until: changeMs };
    // It's fine to ask again, so in the same term, the answer never gets better.
    const later = confirms[0] ? confirmed[1]! : confirmed[0]!;
    const terms: Partial<Given> = {
      firstLeadership: leading(TERM, {
        isReady: fake('isReady', ready[0]!),
        confirm: fake('confirm', first, later),
      }),
      secondLeadership: leading(TERM + 1, {
        isReady: fake('isReady', ready[1]!),
        confirm: fake('confirm', confirmed[1]!),
      }),
    };
    const leadership: Answer<'leadership'>[] = [
      { returns: given('firstLeadership'), until: changeMs },
      ...(isElectedAgain ? [{ returns: undefined, until: electedMs }] : []),
      { returns: given(isElectedAgain ? 'secondLeadership' : 'firstLeadership') },
    ];
    const reads = [1, secondAt].map((at): Read => ({ of: 'reads', name: 'strong', args: ['x'], at }));
    const ifAtAll = isElectedAgain ? 'twice' : 'throughout';
    // A new leader applies what earlier ones acknowledged just before it's ready.
    const isBehind = leads > 0 && isReady[0] && committed < entries.length;
    const catchingUp = isBehind ? [{ ...commit(entries.length), at: 1 + readyMs / 2 }] : [];
    return {
      given: reading(entries, terms, leads === 0 ? [] : leadership),
      calls: [commit(Math.min(committed, entries.length)), reads[0]!, ...catchingUp, reads[1]!],
      reads,
      leads: leads === 0 ? 'never' : ifAtAll,
      confirmMs,
    };
  });

/** NaN if the read has returned no version. */
function versionOf({ returned }: { returned?: unknown }): number {
  return Number(Object(returned).version);
}

export const strong: FunctionDescription<StrongReads> = {
  id: 'strong',
  exercise: 'strong-read',
  file: READS,
  property: '`strong` makes sure that this node still leads',
  chapter: 'data-store/07-consistency.md#as-if-there-were-one',
  testCases,
  rules: {
    'confirms that it leads, for each read': (yours, { reads, leads, confirmMs }) => {
      const confirmed = yours.callsOf('confirm');
      const unconfirmed = reads.find((read) => {
        const { returned, at } = yours.of(read);
        const isOwn = (began: number) => began > read.at - 0.1 && began + confirmMs < at! + 0.1;
        return returned && !confirmed.some(({ at }) => isOwn(at));
      });
      if (!unconfirmed) return undefined;
      const { at: endedAt, index: about } = yours.of(unconfirmed);
      if (leads === 'never')
        return {
          expected: "strong should return undefined on a node that doesn't lead",
          seen: 'returns a value',
          about,
          hint: '#not-the-leader',
        };
      const hasAsked = confirmed.some(({ at }) => at > unconfirmed.at - 0.1 && at < endedAt! + 0.1);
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
  hintFor: (yours, ours, { reads }, { call }) => {
    if (!call) return undefined;
    const wrong = yours.of(call);
    const right = ours.of(call);
    if (wrong.threw && right.returned) return '#fails-needlessly';
    const isStale = call === reads[0] && versionOf(wrong) < versionOf(right);
    if (isStale) return '#reads-too-early';
    if (!right.threw || !wrong.returned) return undefined;
    const wasReady = ours.callsOf('confirm').some(({ begun }) => begun === right.index + 1);
    return wasReady ? '#ignored-confirmation' : '#not-ready';
  },
  // If the node is replaced, a read that asks again may find that out.
  view: (results, testCase) => viewOfReads(results, testCase, testCase.leads === 'twice'),
};
