import * as fc from 'fast-check';
import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import { type Call, create, resultsOf, type Scenario } from '../../../src/verify/functions/scenario.ts';
import { int, MONTH_MS } from '../../shared/inputs.ts';
import { message } from './messages.ts';

/** The numbers of arriving messages, relative to the last one that was already released. */
const arrivals = fc.array(int(0, 7), { minLength: 1, maxLength: 14 });

/** Messages arrive at a room that already has some. After a few of them, nothing happens for a while. */
function arriving(last: number, numbers: readonly number[], pauseAfter = 0, pauseMs = 0): Scenario {
  const calls = numbers.map((number, index): Call => {
    const args = [message(Math.max(1, last + number))];
    return { of: 'buffer', name: 'accept', args, ...(index === pauseAfter && { at: pauseMs }) };
  });
  return {
    given: { buffer: create('chat/ordering-buffer#OrderingBuffer', last) },
    calls: [...calls, { of: 'buffer', name: 'hasGap', args: [] }],
  };
}

/** A long history whose first message arrives last. A function that calls itself for each message runs out of stack. */
const backwards = Array.from({ length: 1_100 }, (_, index) => 1_100 - index);

export const accept: FunctionDescription = {
  id: 'accept',
  exercise: 'ordering-buffer',
  file: 'chat/ordering-buffer',
  promise: '`accept` releases messages in order, each one once',
  chapter: 'real-time/10-chat-system.md#ordering-buffer',
  scenarios: fc
    .tuple(
      fc.constantFrom(0, 7, 97, 254, 2 ** 31 - 3),
      arrivals,
      int(1, 9),
      fc.constantFrom(0, 0, 7_000, MONTH_MS),
    )
    .map(([last, numbers, pauseAfter, pauseMs]) => arriving(last, numbers, pauseAfter, pauseMs)),
  largest: arriving(0, backwards),
  view: (outcome) => ({
    calls: resultsOf(outcome).map((result: any) => {
      if (!Array.isArray(result.returned)) return result;
      return { returned: result.returned.map((each: any) => each.sequenceNumber) };
    }),
    timestamps: outcome.calls.flatMap(({ returned }) =>
      Array.isArray(returned) ? returned.map((each) => each.timestamp) : [],
    ),
  }),
};
