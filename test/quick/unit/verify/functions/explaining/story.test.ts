import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { wrongFunction } from '../../../../../../src/cli/verify/wrong-function.ts';
import { accountOf } from '../../../../../../src/verify/functions/explaining/account.ts';
import { type CallContext, titleOf } from '../../../../../../src/verify/functions/explaining/call-text.ts';
import type { Violation } from '../../../../../../src/verify/functions/function-check.ts';
import type {
  Answer,
  Call,
  CallEvent,
  CallResults,
  FakeCall,
  Special,
  SpecialOf,
  TestCase,
} from '../../../../../../src/verify/functions/test-case.ts';
import { WRONG_FUNCTION } from '../../../../../support/outcomes.ts';

let serial = 0;
const fake = (name: string, ...answers: Answer[]): SpecialOf<'fake'> => ({
  $: 'fake',
  name,
  serial: ++serial,
  answers,
});

const send = (...args: unknown[]) => ({ of: 'messaging/retry', name: 'sendIt', args });

function callOf(made: Special, at = 0): FakeCall {
  const { name, serial } = made as Extract<Special, { $: 'fake' }>;
  return { name, serial, args: [], at, begun: 1, answer: 0 };
}

function context(testCase: TestCase, seen: Partial<CallResults>): CallContext {
  const calls = testCase.calls.map(() => ({ kind: 'returned' as const, args: [], at: 0, returned: 1 }));
  return {
    check: { id: 'sendIt' },
    language: 'python',
    testCase,
    seen: { calls, fakes: [], ...seen },
  };
}

/** A single call, which calls these fakes. */
function calling(testCase: TestCase, fakes: FakeCall[], about?: Violation['about']) {
  const events: CallEvent[] = [['begin', 0, 0], ...fakes.map(({ at }, n): CallEvent => ['fake', n, at])];
  return accountOf(
    { expected: 'it should work', seen: "doesn't", about },
    context(testCase, { fakes, events }),
  );
}

const linesOf = ({ story }: ReturnType<typeof accountOf>) => story.map(({ text, result }) => text + result);

test('fakes with the same name each show their own answer, and faults are told in words', () => {
  const fakes = [
    fake('isReady', { returns: true }),
    fake('isReady', { throws: { $: 'system', name: 'ENOSPC' } }),
  ];
  const testCase = { setBackMs: 500, calls: [send(...fakes)] };
  expect(linesOf(calling(testCase, [callOf(fakes[0]!), callOf(fakes[1]!, 5)]))).toEqual([
    'send_it(is_ready, is_ready)',
    'it calls is_ready(), which returns True',
    'somebody sets the wall clock back by 500 ms',
    'it calls is_ready(), which raises ENOSPC (the disk is full)',
  ]);
});

test('a story leaves out probes, except for the one that shows the violation', () => {
  const probe = (name: string): Call => ({ of: 'rooms', name, args: [], probe: true });
  const calls = [send('a'), probe('size'), send('a'), probe('roomIds'), probe('size')];
  const events = calls.flatMap((_, n): CallEvent[] => [
    ['begin', n, 0],
    ['end', n, 0],
  ]);
  const told = context({ calls }, { events });
  expect(linesOf(accountOf({ expected: '', seen: '', about: 3 }, told))).toEqual([
    'send_it("a") returns 1',
    'send_it("a") returns 1',
    'rooms.room_ids() returns 1',
  ]);
  expect(titleOf(2, told)).toBe('the 2nd call of send_it');
});

test('among many calls, those about the same key are told', () => {
  const calls = [send('x'), ...Array.from({ length: 500 }, (_, n) => send(`k${n}`)), send('x')];
  const events = calls.map((_, n): CallEvent => ['begin', n, 0]);
  const lines = linesOf(accountOf({ expected: '', seen: '' }, context({ calls }, { events })));
  expect(lines.slice(0, 2)).toEqual(['send_it("x")', expect.stringMatching(/k4\d\d/)]);
});

test.each([
  [40, 40],
  [500, 12],
])('of %i events, a story tells %i', (count, told) => {
  const calls = Array.from({ length: count }, (_, n) => send(n));
  const events = calls.map((_, n): CallEvent => ['begin', n, 0]);
  expect(accountOf({ expected: '', seen: '' }, context({ calls }, { events })).story).toHaveLength(told);
});

test.each([9, 11, 14])('in %i lines, a long story still has its call and its violation', (room) => {
  const silence: Special = { $: 'new', class: 'shared/rpc-client#NoAnswer', args: ['silence'] };
  const attempt = fake('attempt', { throws: silence, after: 1 });
  const fakes = Array.from({ length: 50_000 }, (_, n) => callOf(attempt, 10 * n));
  const account = calling({ calls: [send(attempt)] }, fakes, fakes[300]);
  const failure = { ...WRONG_FUNCTION, account };
  const lines = wrongFunction(failure, [], room, { width: 80, paint: new Chalk({ level: 0 }) });
  expect(lines.length).toBeLessThanOrEqual(room);
  expect(lines[3]).toContain('| more');
  expect(lines[4]).toMatch(/ 0 ms {2}send_it\(attempt\) {2}\.\.\. \d+ more$/);
  expect(lines.filter((line) => line.includes('>'))).toEqual([
    expect.stringMatching(/> 3000 ms .* raises NoAnswer/),
  ]);
});
