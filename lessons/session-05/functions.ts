import * as fc from 'fast-check';
import type { FunctionCheck } from '../../src/verify/functions/function-check.ts';
import {
  type Answer,
  type Call,
  type CallResults,
  create,
  fake,
  given,
  resultsOf,
  type Scenario,
} from '../../src/verify/functions/scenario.ts';
import { log, settings, functions as writing } from '../session-04/functions.ts';
import { int, MONTH_MS, mostly } from '../shared/inputs.ts';
import { journal } from '../store/scenes.ts';

const [ACKNOWLEDGE, READS] = ['store/replicated/acknowledge', 'store/replicated/reads'] as const;

/** A node that has this log and serves reads. */
const reading = (log: unknown[], leadership: Answer[] = []) => ({
  log: create('store/replicated/replication-log#ReplicationLog', journal, log),
  keyValues: create('store/replicated/key-values#KeyValues', given('log'), journal),
  reads: create(
    'store/replicated/reads#Reads',
    given('keyValues'),
    { lastLogIndex: fake('lastLogIndex', { returns: 0, after: 1 }) },
    settings,
    fake('leadership', ...leadership),
  ),
});

const commit = (index: number): Call => ({ of: 'keyValues', name: 'commit', args: [index] });

/** Compares only the results of reads. */
const view = (outcome: CallResults, { calls }: Scenario) => ({
  calls: resultsOf(outcome).map((result, index) => (calls[index]!.of === 'reads' ? result : {})),
});

/** A leader that can't reach the other nodes. */
const cutOff = {
  isReady: fake('isReady', { returns: false, after: settings.requestTimeoutMs }),
  confirm: fake('confirm', { returns: false, after: settings.rpcTimeoutMs }),
};

/** A node that has this log and serves weak reads. It might lead, but that doesn't matter to them. */
const readingWeakly = (log: unknown[], leads: boolean) => ({
  ...(leads && { cutOff }),
  ...reading(log, leads ? [{ returns: given('cutOff') }] : []),
});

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

/** How much longer than necessary a function can take, ms. */
const GRACE_MS = 100;

const mostlyTrue = int(0, 3).map((each) => each > 0);

export const functions: FunctionCheck[] = [
  {
    id: 'isAcknowledged',
    exercise: 'acknowledge',
    file: ACKNOWLEDGE,
    promise: '`isAcknowledged` waits for as many nodes as the client asked for',
    hints: [
      'The client said how many nodes need the entry. Which of them already has it, and which do you have to wait for?',
      'For "one", there\'s nothing to wait for. For "majority", return what leadership.isOnMajority says, and for "all", what isOnAll says.',
    ],
    chapter: 'data-store/07-consistency.md#acknowledged-by-whom',
    scenarios: fc
      .record({
        ack: fc.constantFrom('one', 'majority', 'all'),
        onMajority: fc.boolean(),
        onAll: fc.boolean(),
        index: int(1, 12),
        waitMs: mostly(fc.constant(30), fc.constant(1_900)),
      })
      .map(({ ack, onMajority, onAll, index, waitMs }) => {
        const leadership = {
          isOnMajority: fake('isOnMajority', { returns: onMajority || onAll, after: waitMs * 0.6 }),
          isOnAll: fake('isOnAll', { returns: onAll, after: waitMs }),
        };
        return { calls: [{ of: ACKNOWLEDGE, name: 'isAcknowledged', args: [leadership, index, ack] }] };
      }),
    violation: ({ calls: [ended], fakes }, { calls }) => {
      const [leadership, index, ack] = calls[0]!.args as any[];
      const other = fakes.find(({ args }) => args[0] !== index);
      if (other)
        return {
          expected: `isAcknowledged should ask about entry ${index}`,
          seen: `yours asks about ${other.args[0]}`,
          hints: [
            'Which entry is the client waiting for?',
            'Pass index on as it is. The entry before it, or after it, belongs to another write.',
          ],
        };
      if (ack === 'majority' && ended!.at! > leadership.isOnMajority.answers[0].after + GRACE_MS)
        return {
          expected: 'for "majority", isAcknowledged should return as soon as isOnMajority does',
          seen: 'yours waits longer',
        };
      if (ack !== 'one' || ended!.at! < 1) return undefined;
      return {
        expected: 'for "one", isAcknowledged should return at once',
        seen: 'yours waits for other nodes',
      };
    },
    view: (outcome) => ({ calls: resultsOf(outcome) }),
  },
  {
    id: 'eventual',
    exercise: 'weak-reads',
    file: READS,
    promise: '`eventual` returns what this node has applied',
    hints: [
      'Which nodes does this read have to ask?',
      'None: #keyValues has what this node has applied, however old it is.',
    ],
    chapter: 'data-store/07-consistency.md#the-ladder',
    // The second read comes later. The node may have heard nothing new for a month.
    scenarios: fc
      .tuple(log(5), int(0, 5), fc.boolean(), fc.constantFrom(2, 2, MONTH_MS))
      .map(([entries, index, leads, later]) => ({
        given: readingWeakly(entries, leads),
        calls: [
          commit(Math.min(index, entries.length)),
          ...[1, later].map((at): Call => ({ of: 'reads', name: 'eventual', args: ['x'], at })),
        ],
      })),
    violation: ({ fakes }) => {
      const asked = fakes.find(({ name }) => ['lastLogIndex', 'isReady', 'confirm'].includes(name));
      if (!asked) return undefined;
      return { expected: "eventual shouldn't ask any other node", seen: `yours calls ${asked.name}` };
    },
    view,
  },
  {
    id: 'session',
    exercise: 'weak-reads',
    file: READS,
    promise: '`session` never shows a client anything older than what it has seen',
    hints: [
      'This node is behind what the client has already seen. Who could serve the read instead?',
      'Wait until #keyValues.applied reaches the token. If that takes longer than SESSION_WAIT_MS, return undefined.',
    ],
    chapter: 'data-store/07-consistency.md#a-slip-of-paper',
    scenarios: fc
      .record({
        entries: log(5),
        before: int(0, 5),
        later: int(0, 5),
        tokens: fc.tuple(int(0, 5), int(0, 5)),
        at: int(1, 8),
        gap: fc.constantFrom(1, 200),
        leads: fc.boolean(),
      })
      .map(({ entries, before, later, tokens, at, gap, leads }) => {
        const known = (index: number) => Math.min(index, entries.length);
        return {
          given: readingWeakly(entries, leads),
          calls: [
            { ...commit(known(before)), at: 1 },
            // The second read arrives while the first one may be waiting.
            ...tokens.map((token, index): Call => {
              return { of: 'reads', name: 'session', args: ['x', known(token)], at: 2 + index * gap };
            }),
            { ...commit(known(Math.max(before, later))), at: at * 50 + 5 },
          ].sort((a, b) => a.at! - b.at!),
        };
      }),
    violation: ({ calls }, scenario) => {
      const waited = scenario.calls.map((call, index) =>
        call.of === 'reads' ? Number(calls[index]!.at) - call.at! : 0,
      );
      const longest = Math.max(...waited);
      const tardy = scenario.calls.find((call, index) => {
        const [, token] = call.args as [string, number];
        const caughtUp = scenario.calls.find(
          ({ of, args }) => of === 'keyValues' && Number(args[0]) >= token,
        );
        return (
          call.of === 'reads' &&
          caughtUp &&
          Number(calls[index]!.at) > Math.max(call.at!, caughtUp.at!) + GRACE_MS
        );
      });
      if (tardy)
        return {
          expected: 'session should return as soon as this node has caught up',
          seen: 'yours waits longer',
          hints: [
            "What has this read's client already seen? And has this node applied that much?",
            "Wait until #keyValues.applied reaches this read's own token, not the entry after it, and not another read's token.",
          ],
        };
      if (!(longest > settings.sessionWaitMs + GRACE_MS)) return undefined;
      return {
        expected: `session should leave a read to the leader after SESSION_WAIT_MS, which is ${settings.sessionWaitMs} ms`,
        seen: `yours waits for ${Math.round(longest)} ms`,
      };
    },
    hintsFor: (seen, expected) => {
      if (!seen.calls.some(({ returned }, index) => !returned && expected.calls[index]!.returned))
        return undefined;
      return [
        'This node has what the client has seen, or gets it in time. Does another node have to serve the read?',
        'Return undefined only if #keyValues.applied.reaches says false. A read that gives up must not end the wait of the others.',
      ];
    },
    view: (outcome, scenario) => ({
      calls: view(outcome, scenario).calls.map((result: any) => {
        // Nobody else leads, so a leader that can't catch up can refuse right away.
        const isRefused = 'cutOff' in scenario.given! && result.threw?.status === 503;
        return isRefused ? { returned: undefined } : result;
      }),
    }),
  },
  {
    id: 'strong',
    exercise: 'strong-read',
    file: READS,
    promise: '`strong` makes sure that this node still leads',
    hints: [
      'This node thinks that it leads. Does it know what earlier leaders acknowledged, and that no other node leads by now?',
      'Call isReady and confirm for each read, and wait for both. If either returns false, throw noQuorum.',
    ],
    chapter: 'data-store/07-consistency.md#as-if-there-were-one',
    scenarios: fc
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
          term1: { isReady: fake('isReady', ready[0]!), confirm: fake('confirm', first, later) },
          term2: { isReady: fake('isReady', ready[1]!), confirm: fake('confirm', confirmed[1]!) },
        };
        const leadership = [
          { returns: given('term1'), until: changeMs },
          ...(isElectedAgain ? [{ returns: undefined, until: electedMs }] : []),
          { returns: given(isElectedAgain ? 'term2' : 'term1') },
        ];
        const read = { of: 'reads', name: 'strong', args: ['x'] };
        return {
          given: { ...terms, ...reading(entries, leads === 0 ? [] : leadership) },
          calls: [commit(Math.min(committed, entries.length)), { ...read, at: 1 }, { ...read, at: secondAt }],
        };
      }),
    violation: ({ calls, fakes }, scenario) => {
      const confirmed = fakes.filter(({ name }) => name === 'confirm');
      const confirmMs: number = (scenario.given!.term1 as any).confirm.answers[0].after;
      const isUnsure = calls.some(({ returned, at }, index) => {
        const call = scenario.calls[index]!;
        const isOwn = (began: number) => began > call.at! - 0.1 && began + confirmMs < at! + 0.1;
        return call.of === 'reads' && returned && !confirmed.some(({ at }) => isOwn(at));
      });
      if (!isUnsure) return undefined;
      if ((scenario.given!.reads as any).args[3].answers.length === 0)
        return {
          expected: "strong should return undefined on a node that doesn't lead",
          seen: 'yours returns a value',
          hints: [
            "This node doesn't lead. Can it know what the leader has acknowledged since it last heard from it?",
            'If this.#leadership() is undefined, return undefined, too. The read then goes to the leader.',
          ],
        };
      return {
        expected: 'strong should call confirm after the read has arrived, and wait for the answer',
        seen: 'yours returns a value without that',
      };
    },
    hintsFor: (seen, expected) => {
      if (!seen.calls.some(({ threw }, index) => threw && expected.calls[index]!.returned)) return undefined;
      return [
        'The other nodes confirmed that this node leads, perhaps just in time. Why does your read fail?',
        'Throw noQuorum only if isReady or confirm returns false. They know how long to wait, so await them without a time limit of your own.',
      ];
    },
    view: (outcome, scenario) => ({
      calls: view(outcome, scenario).calls.map((result: any) => {
        // A read that asks again may find out that the node no longer leads.
        const isDeposed = (scenario.given!.reads as any).args[3].answers.length > 2;
        return isDeposed && result.threw?.status === 503 ? { returned: undefined } : result;
      }),
    }),
  },
  ...writing,
];
