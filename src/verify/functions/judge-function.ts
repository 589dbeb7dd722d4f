import * as fc from 'fast-check';
import type { Language } from '../../course/lessons/languages.ts';
import { LeftSimulation, realNow } from '../../simulator/index.ts';
import type { Half } from '../pool/jobs.ts';
import { NOT_IMPLEMENTED } from '../report/not-implemented.ts';
import { findViolation } from './compare.ts';
import type { FunctionDescription, Violation } from './function-check.ts';
import { type CallResults, type Library, NotCallable, ownCalls, type Scenario } from './scenario.ts';
import { spellCall } from './spell.ts';
import type { TypeScriptLibrary } from './typescript-library.ts';

/**
 * How many inputs are tried at once. Most mistakes show in the first few. With many more, both languages spend a
 * quarter of their time managing memory.
 */
const AT_ONCE = 25;

/** How many times to look for a smaller input that still shows a violation. */
const MAX_ROUNDS = 40;

/** When to stop looking for a smaller input, in real ms. Only very slow functions take this long. */
const SHRINK_MS = 4_000;

export interface Judging {
  library: Library;
  /** The same functions in the course's own solution. */
  reference: TypeScriptLibrary;
  language: Language;
  seed: number;
  /** See Spelling. */
  fields?: ReadonlySet<string>;
  inputs: number;
  /** Which half of the work to do. Default: both. */
  half?: Half;
}

/** An input for which a function does something wrong, and what that is. */
export interface Counterexample extends Violation {
  scenario: Scenario;
  outcome: CallResults;
  /** The exercise's id, if it isn't written yet. */
  unwritten?: string;
}

/**
 * Calls a function with generated inputs until one of them reveals a violation, and then looks for a smaller
 * input that does, too.
 * @returns undefined if nothing is wrong
 * @throws NotCallable if the function isn't where the course put it
 */
export async function judgeFunction(
  check: FunctionDescription,
  judging: Judging,
): Promise<Counterexample | undefined> {
  let found: Found | undefined;
  for await (const inputs of generateInputs(check, judging)) {
    found = await firstFailing(check, inputs, judging);
    if (found) break;
  }
  if (found && !found.isFinal) found = await simplest(check, found, judging);
  return found?.counterexample;
}

/** Looks for a smaller input that reveals a violation, too, and leaves out the fields that don't matter. */
async function simplest(check: FunctionDescription, first: Found, judging: Judging): Promise<Found> {
  const tryInNewProcess = (inputs: fc.Value<Scenario>[], fields?: ReadonlySet<string>) => {
    // What earlier scenarios have left in the learner's modules must not affect the example.
    judging.library.reset();
    judging.reference.reset();
    return firstFailing(check, inputs, { ...judging, ...(fields && { fields }) }).catch((error) => {
      // A violation has been found already, so it doesn't matter if other inputs can't be tried.
      if (error instanceof NotCallable || error instanceof LeftSimulation) return undefined;
      throw error;
    });
  };
  const deadline = realNow() + SHRINK_MS;
  let found = first;
  for (let round = 0; round < MAX_ROUNDS && realNow() < deadline; round++) {
    const { value_: scenario, context } = found.input;
    const next = await tryInNewProcess(take(AT_ONCE, check.scenarios.shrink(scenario, context)));
    if (!next) break;
    if (next.isFinal) return next;
    found = next;
  }
  return (
    (await tryInNewProcess([found.input], await judging.reference.fieldsRead(found.input.value))) ?? found
  );
}

/** Generates a few inputs at a time. Together, the two halves get the same ones as a single job would. */
async function* generateInputs(
  { scenarios, largest }: FunctionDescription,
  { seed, inputs, half }: Judging,
): AsyncGenerator<fc.Value<Scenario>[]> {
  // The largest input comes last, and takes about as long as half of the others.
  const middle = Math.ceil(inputs * (largest ? 0.75 : 0.5));
  const end = half === 'first' ? middle : inputs;
  for (let from = half === 'second' ? middle : 0; from < end; from += AT_ONCE) {
    const numRuns = Math.min(AT_ONCE, end - from);
    const next = await fc.sample(new Shrinkable(scenarios), { seed, path: String(from), numRuns });
    if (largest && from + numRuns === inputs) next.splice(-1, 1, new fc.Value(largest, undefined));
    yield next;
  }
}

interface Found {
  input: fc.Value<Scenario>;
  counterexample: Counterexample;
  /** Whether there's no point in trying smaller inputs. */
  isFinal: boolean;
}

async function firstFailing(
  check: FunctionDescription,
  inputs: fc.Value<Scenario>[],
  { library, reference, ...spelling }: Judging,
): Promise<Found | undefined> {
  const scenarios = inputs.map(({ value }) => value);
  const all = await library.perform(scenarios);
  const expected = await reference.perform(scenarios.slice(0, all.length));
  for (const [index, seen] of all.entries()) {
    const input = inputs[index]!;
    const scenario = input.value;
    const found = (violation: Omit<Counterexample, 'scenario' | 'outcome'>, isFinal: boolean): Found => {
      return { input, counterexample: { ...violation, scenario, outcome: seen }, isFinal };
    };
    const unwritten = unwrittenIn(seen);
    if (unwritten) return found({ expected: '', seen: '', unwritten }, true);
    const endless = seen.calls.find((call) => call.endless)?.endless;
    if (endless) {
      const where = endless === true ? '' : ` (${endless.file}:${endless.line})`;
      const call = spellCall(ownCalls(scenario).at(-1)!, spelling);
      const what = scenario === check.largest ? 'takes too long' : 'is stuck in a loop';
      return found({ expected: `${call} should finish`, seen: `yours ${what}${where}` }, true);
    }
    const violation = findViolation(check, { scenario, expected: expected[index]!, seen }, spelling);
    if (violation) return found(violation, false);
  }
  return undefined;
}

function unwrittenIn({ calls }: CallResults): string | undefined {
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
