import * as fc from 'fast-check';
import type { Command } from '../../../solutions/consensus/messages.ts';
import type { Outcome } from '../../../solutions/consensus/state-machine.ts';
import { logEntry } from '../../consensus/raft-nodes.ts';
import type { FunctionDescription } from '../../shared/functions.ts';
import { callsBefore, int, MONTH_MS, mostly } from '../../shared/inputs.ts';
import { simplestOf } from '../../shared/simplest-of.ts';
import type { MachineCase, Operation } from './state-machine.ts';
import { command, crowd, isOperation, lookUpAll, MACHINE, machine, viewOfMachine } from './state-machine.ts';

/** A client's request numbers go up, with gaps and repeats. A client that uses the time as its number skips many. */
const request = fc.record({
  clientId: mostly(fc.constantFrom('c1', 'c1', 'c2'), fc.constantFrom('c1', 'C1', 'constructor')),
  requestId: simplestOf(
    { weight: 9, arbitrary: int(0, 4) },
    { weight: 1, arbitrary: fc.constant(3_000_000_000) },
  ),
});

/** The first number that the clients use. Python has one object per number only up to 1,024. */
const firstRequest = fc.constantFrom(8, 0, 1_023);

/**
 * When the clients repeat their last requests, if at all. It shrinks step by step, so the simplest example has a month's
 * delay only if the same calls pass without it.
 */
const repeatsAt = int(0, 3).map((choice) => [undefined, undefined, 0, MONTH_MS][choice]);

const retry = [
  { op: 'append', key: 'x', value: 'a' },
  { clientId: 'c1', requestId: 8 },
] as const;

type Numbered = readonly [command: Command, from: { clientId: string; requestId: number } | null];

/** @param first is added to all request numbers */
function applications(commands: readonly Numbered[], first: number): Operation<'apply'>[] {
  return commands.map(([each, from], index) => {
    const command = { ...each, ...(from && { ...from, requestId: first + from.requestId }) };
    // Between two entries, there may have been many elections.
    const entry = logEntry({ index: index + 1, term: 10 * index + 1, command });
    return { of: 'machine', name: 'apply', args: [entry], command };
  });
}

function testCaseOf(operations: readonly Operation[]): MachineCase {
  return { given: machine, calls: [...operations, ...lookUpAll(operations.map(({ command }) => command))] };
}

function retryAfterCrowd(): MachineCase {
  const operations = applications([retry, ...crowd, retry], 0);
  const first = operations[0]!;
  const again = operations.at(-1)!;
  const inWords = (outcome: Outcome | null | undefined) => JSON.stringify([outcome?.result, outcome?.held]);
  again.rule = ({ returned }, yours) =>
    inWords(returned) !== inWords(yours.of(first).returned) && {
      expected: `a client that repeats its request after those of ${crowd.length} other clients should get the same outcome again`,
      seen: "doesn't return it",
      hint: '#forgotten-client',
    };
  return testCaseOf(operations);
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

export const apply: FunctionDescription<MachineCase> = {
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
      repeatsAt,
    )
    .map(([drawn, first, at]) => {
      const commands = oneCommandEach(drawn);
      const repeats = at === undefined ? [] : lastOfEach(commands);
      const operations = applications([...commands, ...repeats], first);
      if (at) operations[commands.length]!.at = at;
      return testCaseOf(operations);
    }),
  largest: retryAfterCrowd(),
  facts: () => ({}),
  view: viewOfMachine,
  hintFor: (yours, ours, { calls }, { call }) => {
    if (!isOperation(call)) return undefined;
    const { command } = call;
    const before = callsBefore(call, calls.filter(isOperation));
    if (command.clientId === undefined) return '#no-request-number';
    // The simplest example begins with request 8, so it has a request 0 only if that number matters.
    if (command.requestId === 0) return '#request-zero';
    if ([...before, call].some(({ at }) => at)) return '#forgotten-in-time';
    if (ours.of(call).returned!.result === 'stale_request') return '#stale-request';
    const { clientId, requestId = 0 } = command;
    const earlier = before.map(({ command }) => command).filter((each) => each.requestId !== undefined);
    const own = earlier.filter((each) => each.clientId === clientId).map((each) => each.requestId!);
    if (yours.of(call).returned?.result !== 'stale_request')
      return own.includes(requestId) ? '#repeated-request' : '#new-request';
    if (earlier.some((each) => each.requestId! > requestId)) return undefined;
    return requestId < 100 && own.some((last) => `${last}` > `${requestId}`)
      ? '#compared-as-text'
      : undefined;
  },
};
