/** Commands for the state machine, and how their results are compared. */

import * as fc from 'fast-check';
import type { Command } from '../../../solutions/consensus/messages.ts';
import type { Held, Outcome } from '../../../solutions/consensus/state-machine.ts';
import type { CallResult, CallsView } from '../../shared/functions.ts';
import {
  type Call,
  type CallOf,
  type CaseResults,
  create,
  resultOf,
  type TestCase,
} from '../../shared/functions.ts';
import { json, mostly, withOnly } from '../../shared/inputs.ts';
import type { Given } from '../../shared/solution.ts';

export const MACHINE = 'consensus/state-machine';

/** Keys that are all different, even though they look alike. */
const similarKeys = ['x', 'X', ' x', 'x\n', 'Zo\u00eb', 'Zoe\u0308', 'constructor', '__proto__'];

const key = mostly(fc.constantFrom('x', 'x', 'y'), fc.constantFrom(...similarKeys));

/** Few values, so that a compare-and-set often finds what it expects. */
const value = fc.oneof(json, fc.constantFrom<unknown>('a', 1, null, { a: 1, b: 2 }, { b: 2, a: 1 }));

export const command: fc.Arbitrary<Command> = fc.oneof(
  fc.record({ key, value }),
  fc.record({ op: fc.constant('put'), key, value }),
  fc.record({ op: fc.constant('delete'), key }),
  fc.record({ op: fc.constant('cas'), key, value, expected: value }),
  fc.record({ op: fc.constant('append'), key, value: fc.constantFrom('a', 'b', '1', ' ', '') }),
);

/** Requests of so many clients that a node that remembers only some of them forgets the first one. */
export const crowd = Array.from({ length: 1_100 }, (_, index) => {
  return [
    { op: 'put', key: 'y', value: index },
    { clientId: `client${index}`, requestId: 1 },
  ] as const;
});

/** A call of `execute` or `apply`. */
export type Operation<Name extends 'apply' | 'execute' = 'apply' | 'execute'> = Call<'machine', Name> & {
  command: Command;
};

type LookUp = CallOf<'machine', 'get'>;

export interface MachineCase extends TestCase {
  calls: (Operation | LookUp)[];
}

export const isOperation = (call: Call | undefined): call is Operation =>
  call?.name === 'apply' || call?.name === 'execute';

export const machine: Partial<Given> = { machine: create(`${MACHINE}#StateMachine`) };
const lookUp = (key: string): LookUp => ({ of: 'machine', name: 'get', args: [key], probe: true });

/** Looks up all keys that the commands may have changed. */
export function lookUpAll(commands: readonly { key: string }[]): LookUp[] {
  const isUsual = commands.every(({ key }) => ['x', 'y'].includes(key));
  return [...(isUsual ? ['x'] : similarKeys), 'y'].map(lookUp);
}

/**
 * Leaves out the version of keys that don't exist, because it doesn't matter.
 *
 * @param deleted the calls that return the version of a key that they deleted
 */
export function viewOfMachine(
  results: CaseResults,
  { calls }: MachineCase,
  deleted: readonly Call[] = [],
): CallsView {
  const compared = calls.map((call): CallResult => {
    const result: CallResult<Partial<Outcome & Held> | null> = resultOf(results.of(call));
    const { returned } = result;
    let held: Partial<Record<keyof Held, unknown>> | null | undefined = withOnly(returned?.held ?? returned, [
      'value',
      'exists',
      'version',
    ]);
    if (held?.exists === false && !deleted.includes(call)) held = { ...held, version: undefined };
    // The response to a stale request doesn't have to say what the key holds.
    if (returned?.result === 'stale_request') return { returned: { result: 'stale_request' } };
    if (!returned) return result;
    return { returned: returned.result ? { result: returned.result, held } : held };
  });
  return { calls: compared };
}
