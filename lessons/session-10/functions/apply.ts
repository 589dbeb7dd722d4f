import * as fc from 'fast-check';
import type { FunctionDescription, TestCase } from '../../../src/verify/authoring.ts';
import { logEntry } from '../../consensus/raft-nodes.ts';
import { int, MONTH_MS, mostly } from '../../shared/inputs.ts';
import { command, crowd, lookUpAll, MACHINE, machine, viewOfMachine } from './state-machine.ts';

/** A client's request numbers go up, with gaps and repeats. A client that uses the time as its number skips many. */
const request = fc.record({
  clientId: mostly(fc.constantFrom('c1', 'c1', 'c2'), fc.constantFrom('c1', 'C1', 'constructor')),
  requestId: fc.oneof(
    { withCrossShrink: true },
    { weight: 9, arbitrary: int(0, 4) },
    { weight: 1, arbitrary: fc.constant(3_000_000_000) },
  ),
});

/** The first number that the clients use. Python has one object per number only up to 256. */
const firstRequest = fc.constantFrom(8, 0, 255);

const retry = [
  { op: 'append', key: 'x', value: 'a' },
  { clientId: 'c1', requestId: 8 },
] as const;
const retryAfterCrowd = [retry, ...crowd, retry];

type Numbered = readonly [command: object, from: { clientId: string; requestId: number } | null];

/** @param first is added to all request numbers */
function applications(commands: readonly Numbered[], first: number): TestCase {
  const entries = commands.map(([each, from], index) => {
    const client = from && { ...from, requestId: first + from.requestId };
    // Between two entries, there may have been many elections.
    return logEntry({ index: index + 1, term: 10 * index + 1, command: { ...each, ...client } });
  });
  return {
    given: machine,
    calls: [
      ...entries.map((entry) => ({ of: 'machine', name: 'apply', args: [entry] })),
      ...lookUpAll(commands.map(([each]) => each as { key: string })),
    ],
  };
}

/** A client uses a number only for one command. If the number comes again, so does the command. */
function oneCommandEach(commands: readonly Numbered[]): Numbered[] {
  const known = new Map<string, Numbered>();
  return commands.map((numbered) => {
    const [, from] = numbered;
    if (!from) return numbered;
    const request = `${from.clientId} ${from.requestId}`;
    const first = known.get(request) ?? numbered;
    known.set(request, first);
    return first;
  });
}

/** The last request of each client, which it can repeat at any time. */
function lastOfEach(commands: readonly Numbered[]): Numbered[] {
  return [...new Map(commands.map((numbered) => [numbered[1]?.clientId, numbered])).values()];
}

export const apply: FunctionDescription = {
  id: 'apply',
  exercise: 'apply-once',
  file: MACHINE,
  property: '`apply` lets a request take effect only once, no matter how many times it arrives',
  chapter: 'consensus/15-consensus-system.md#did-it-count',
  parameters: ['entry'],
  testCases: fc
    .tuple(
      fc.array(fc.tuple(command, fc.option(request, { freq: 5 })), { minLength: 1, maxLength: 8 }),
      firstRequest,
      // When the clients repeat their last requests, if at all.
      fc.constantFrom(undefined, undefined, 0, MONTH_MS),
    )
    .map(([drawn, first, at]) => {
      const commands = oneCommandEach(drawn);
      const testCase = applications(
        at === undefined ? commands : [...commands, ...lastOfEach(commands)],
        first,
      );
      if (at) testCase.calls[commands.length]!.at = at;
      return testCase;
    }),
  largest: applications(retryAfterCrowd, 0),
  rules: {
    'remembers every client': ({ calls }) => {
      const [first, last] = [calls[0]!, calls.at(-3)!].map(({ returned }) => [
        returned?.result,
        returned?.held,
      ]);
      if (calls.length < crowd.length || JSON.stringify(first) === JSON.stringify(last)) return undefined;
      return {
        expected: `a client that repeats its request after those of ${crowd.length} other clients should get the same outcome again`,
        seen: "doesn't return it",
        hint: '#forgotten-client',
        about: calls.length - 3,
      };
    },
  },
  facts: () => ({}),
  view: (outcome) => viewOfMachine(outcome),
  hintFor: (seen, expected, { calls }, [, index]) => {
    const commands = calls.map(({ args }) => (args[0] as { command?: Partial<Numbered[1]> }).command);
    const command = commands[Number(index)];
    if (!command) return undefined;
    if (!('clientId' in command)) return '#no-request-number';
    // The simplest example begins with request 8, so it has a request 0 only if that number matters.
    if (command.requestId === 0) return '#request-zero';
    if (calls.slice(0, Number(index) + 1).some(({ at }) => at)) return '#forgotten-in-time';
    if (expected.calls[Number(index)]!.returned.result === 'stale_request') return '#stale-request';
    const { clientId, requestId = 0 } = command;
    const earlier = commands.slice(0, Number(index)).filter((each) => each?.requestId !== undefined);
    const own = earlier.filter((each) => each!.clientId === clientId).map((each) => each!.requestId!);
    if (seen.calls[Number(index)]!.returned?.result !== 'stale_request')
      return own.includes(requestId) ? '#repeated-request' : '#new-request';
    if (earlier.some((each) => each!.requestId! > requestId)) return '#other-client';
    return requestId < 100 && own.some((last) => `${last}` > `${requestId}`)
      ? '#compared-as-text'
      : undefined;
  },
};
