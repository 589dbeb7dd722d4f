import { expect, test } from 'vitest';
import { callLogOf } from '../../src/verify/functions/call-log.ts';
import {
  type CallResults,
  create,
  fake,
  type Scenario,
  systemError,
} from '../../src/verify/functions/scenario.ts';

const send = { of: 'messaging/retry', name: 'sendWithRetry', args: ['m1', fake('attempt')], at: 0 };
const refused = { throws: create('shared/rpc-client#NoAnswer', 'silence'), after: 'timeout' } as const;

const serialOf = (made: unknown) => (made as { serial: number }).serial;

const outcomeOf = (...fakes: CallResults['fakes']): CallResults => ({ calls: [], fakes });

test('a call log tells what the code called, and what came of it', () => {
  const attemptFake = fake('attempt', refused, { returns: null });
  const scenario: Scenario = {
    given: { others: { work: fake('work') } },
    calls: [
      { ...send, args: ['m1', attemptFake] },
      { of: 'others', name: 'work', args: [], at: 5 },
    ],
  };
  const attempt = { name: 'attempt', serial: serialOf(attemptFake), args: ['m1', 20], begun: 1 };
  const outcome = outcomeOf(
    { ...attempt, at: 0, answer: 0 },
    { name: 'work', serial: 0, args: [], begun: 2, at: 5 },
    { ...attempt, at: 30.2, begun: 2, answer: 1 },
  );
  expect(callLogOf(scenario, outcome, { language: 'python' })).toEqual([
    'send_with_retry("m1", attempt)',
    'it calls attempt("m1", 20), which raises NoAnswer("silence") after 20 ms',
    'after 30 ms: it calls attempt("m1", 20), which returns None',
  ]);
});

test('fakes with the same name each show their own answer', () => {
  const [ready, notReady] = [
    fake('isReady', { returns: true }),
    fake('isReady', { throws: systemError('ENOSPC') }),
  ];
  const calls = [{ of: 'store/reads', name: 'strong', args: [{ isReady: ready }, { isReady: notReady }] }];
  const called = [ready, notReady].map((each) => ({
    name: 'isReady',
    serial: serialOf(each),
    args: [],
    at: 0,
    begun: 1,
    answer: 0,
  }));
  expect(callLogOf({ calls }, outcomeOf(...called), { language: 'python' }).slice(1)).toEqual([
    'it calls is_ready(), which returns True',
    'it calls is_ready(), which raises ENOSPC',
  ]);
});

test('a single call needs no call log, and a long one is cut in the middle', () => {
  expect(callLogOf({ calls: [send] }, outcomeOf(), { language: 'typescript' })).toEqual([]);
  const calls = Array.from({ length: 50_000 }, (_, at) => ({ ...send, at }));
  const fakes = calls.map(({ at }, index) => ({
    name: 'attempt',
    serial: 0,
    args: [],
    at,
    begun: index + 1,
  }));
  const log = callLogOf({ calls }, outcomeOf(...fakes), { language: 'typescript' });
  expect(log).toHaveLength(13);
  expect(log[2]).toBe('... 99988 more ...');
});
