import * as fc from 'fast-check';
import type { Language } from '../../course/lessons/languages.ts';
import { NOT_IMPLEMENTED } from '../not-implemented.ts';
import type { Half } from '../simulated/tasks.ts';
import { findFault } from './compare.ts';
import type { Fault, FunctionCheck } from './function-check.ts';
import { type Library, type Outcome, ownCalls, type Scenario } from './scenario.ts';
import { spellCall } from './spell.ts';
import type { TypeScriptLibrary } from './typescript-library.ts';

/** How many inputs a function is tried with in one run. */
export const INPUTS = 200;

/** How many inputs are tried before all others. They're enough for most mistakes, which are then found much sooner. */
const FIRST_INPUTS = 20;

/** How many smaller inputs are tried at once, to find the smallest one that shows a fault. */
const SMALLER_AT_ONCE = 25;
const MOST_ROUNDS = 40;

export interface Judging {
  library: Library;
  /** The same functions in the course's own solution. */
  reference: TypeScriptLibrary;
  language: Language;
  seed: number;
  /** See Spelling. */
  fields?: ReadonlySet<string>;
  /** Default: INPUTS. */
  inputs?: number;
  /** Which half of the work to do. Default: both. */
  half?: Half;
}

/** What's wrong with a function. */
export interface FunctionFault extends Fault {
  scenario: Scenario;
  outcome: Outcome;
  /** The exercise's id, if it isn't written yet. */
  unwritten?: string;
}

/**
 * Calls a function with generated inputs until one of them reveals a fault, and then looks for a smaller
 * input that does, too.
 * @returns undefined if nothing is wrong
 * @throws NotCallable if the function isn't where the course put it
 */
export async function judgeFunction(
  check: FunctionCheck,
  judging: Judging,
): Promise<FunctionFault | undefined> {
  const { seed, inputs = INPUTS, half } = judging;
  const shrinkable = new Shrinkable(check.scenarios);
  const all = await fc.sample(shrinkable, { seed, numRuns: inputs });
  if (check.largest) all.splice(-1, 1, new fc.Value(check.largest, undefined));
  let found: Found | undefined;
  // The largest input comes last, and takes about as long as half of the others.
  const middle = Math.ceil(inputs * (check.largest ? 0.75 : 0.5));
  const end = half === 'first' ? middle : inputs;
  for (let tried = half === 'second' ? middle : 0; !found && tried < end; ) {
    const next = all.slice(tried, Math.min(end, tried === 0 ? FIRST_INPUTS : tried + INPUTS));
    found = await firstFault(check, next, judging);
    tried += next.length;
  }
  for (let round = 0; found && !found.isFinal && round < MOST_ROUNDS; round++) {
    const { value_: scenario, context } = found.input;
    const smaller = take(SMALLER_AT_ONCE, check.scenarios.shrink(scenario, context));
    const next = await firstFault(check, smaller, judging);
    if (!next) break;
    found = next;
  }
  if (!found) return undefined;
  const scenario = found.input.value;
  if (found.isFinal) return { ...found.fault, scenario };
  // Show only what matters.
  const fields = await judging.reference.fieldsRead(scenario);
  const shown = await firstFault(check, [found.input], { ...judging, fields });
  return { ...(shown ?? found).fault, scenario };
}

interface Found {
  input: fc.Value<Scenario>;
  fault: Omit<FunctionFault, 'scenario'>;
  /** Whether there's no point in trying smaller inputs. */
  isFinal: boolean;
}

async function firstFault(
  check: FunctionCheck,
  inputs: fc.Value<Scenario>[],
  { library, reference, ...spelling }: Judging,
): Promise<Found | undefined> {
  const scenarios = inputs.map(({ value }) => value);
  const all = await library.perform(scenarios);
  const expected = await reference.perform(scenarios.slice(0, all.length));
  for (const [index, seen] of all.entries()) {
    const input = inputs[index]!;
    const scenario = input.value;
    const final = (fault: Omit<Found['fault'], 'outcome'>) => {
      return { input, fault: { ...fault, outcome: seen }, isFinal: true };
    };
    const unwritten = unwrittenIn(seen);
    if (unwritten) return final({ expected: '', seen: '', unwritten });
    const endless = seen.calls.find((call) => call.endless)?.endless;
    if (endless) {
      const where = endless === true ? '' : ` (${endless.file}:${endless.line})`;
      const call = spellCall(ownCalls(scenario).at(-1)!, spelling);
      const what = scenario === check.largest ? 'takes too long' : 'is stuck in a loop';
      return final({ expected: `${call} should finish`, seen: `yours ${what}${where}` });
    }
    const fault = findFault(check, { scenario, expected: expected[index]!, seen }, spelling);
    if (fault) return { input, fault: { ...fault, outcome: seen }, isFinal: false };
  }
  return undefined;
}

function unwrittenIn({ calls }: Outcome): string | undefined {
  for (const { threw } of calls) {
    const exercise = NOT_IMPLEMENTED.exec(threw?.message ?? '')?.[1];
    if (exercise) return exercise;
  }
  return undefined;
}

function take<T>(count: number, items: Iterable<T>): T[] {
  const taken: T[] = [];
  for (const item of items) if (taken.push(item) === count) break;
  return taken;
}

/** Generates values together with what's needed to make them smaller. */
class Shrinkable<T> extends fc.Arbitrary<fc.Value<T>> {
  readonly #arbitrary: fc.Arbitrary<T>;

  constructor(arbitrary: fc.Arbitrary<T>) {
    super();
    this.#arbitrary = arbitrary;
  }

  generate(
    random: Parameters<fc.Arbitrary<T>['generate']>[0],
    biasFactor: number | undefined,
  ): fc.Value<fc.Value<T>> {
    return new fc.Value(this.#arbitrary.generate(random, biasFactor), undefined);
  }

  canShrinkWithoutContext(_: unknown): _ is fc.Value<T> {
    return false;
  }

  shrink(): IteratorObject<fc.Value<fc.Value<T>>> {
    return [].values();
  }
}
