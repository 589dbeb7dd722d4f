import * as fc from 'fast-check';
import type { Language } from '../../course/lessons/languages.ts';
import { LeftSimulation, type Place } from '../../simulator/index.ts';
import type { CallReport } from '../outcome.ts';
import type { Half } from '../pool/jobs.ts';
import { stubsIn } from '../report/not-implemented.ts';
import { type Finding, findViolation, type Pair } from './compare.ts';
import type { FunctionDescription } from './function-check.ts';
import { accountOf, type CallContext, thrownAtRow } from './story.ts';
import { type CallResults, type Library, NotCallable, type Step, type TestCase } from './test-case.ts';
import type { TypeScriptLibrary } from './typescript-library.ts';

/**
 * How many inputs are tried at once. Most mistakes show in the first few. With many more, both languages spend a
 * quarter of their time managing memory.
 */
const AT_ONCE = 25;

/**
 * The budget for shrinking a failing input, in steps of test cases. A time limit would be simpler, but then the same
 * seed would give a different example on a busy machine.
 */
const SHRINK_STEPS = 40_000;

/** Setting up a test case and starting a process also count toward that limit, as this many steps each. */
const STEPS_PER_TEST_CASE = 8;
const STEPS_PER_PROCESS = 300;

export interface Judging {
  library: Library;
  /** The same functions in the course's own solution. */
  reference: TypeScriptLibrary;
  language: Language;
  seed: number;
  inputs: number;
  /** Which half of the work to do. Default: both. */
  half?: Half | undefined;
  /** Whether to ignore a leftover `breakpoint()`, rather than report it. */
  allowsBreakpoints?: boolean | undefined;
}

/** An input for which a function does something wrong, and what that is. */
export interface Counterexample extends Omit<Finding, 'rows' | 'path'> {
  testCase: TestCase;
  outcome: CallResults;
  account: CallReport;
  /** What's needed to format more of its values. */
  context: CallContext;
  /** The line that crashed or never ended, if that's what's wrong. */
  place?: Place | undefined;
  /** The exercise's id, if it isn't written yet. */
  unwritten?: string;
}

/**
 * Calls a function with generated inputs until one of them reveals a violation, and then looks for a smaller
 * input that does, too.
 * @returns undefined if nothing is wrong
 * @throws NotCallable if the function isn't where the course put it, or needs more than its test cases have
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
  if (!found) return undefined;
  return found.isFinal ? describeUnshrinkable(found, judging) : shrinkCounterexample(check, found, judging);
}

/**
 * Describes a failure whose input isn't run again on the learner's code, such as an endless loop. Running our solution
 * still gives the parameter names and the fields that matter, and an empty test case gives the learner's classes.
 */
async function describeUnshrinkable(found: Found, { library, reference }: Judging): Promise<Counterexample> {
  if (found.unwritten) return describeFinding(found, []);
  const { check, testCase } = found.pair;
  return describeFinding(found, [
    await watch(library, { calls: [] }, check),
    await watch(reference, testCase, check),
  ]);
}

/** Runs a test case in a new process, and records the details that explain a failure (see `TestCase.watched`). */
async function watch(
  library: Library,
  testCase: TestCase,
  { file }: FunctionDescription,
): Promise<CallResults> {
  library.reset();
  const outcomes = await library.perform([{ ...testCase, watched: file }]).catch(ignoreIfNotCallable);
  return outcomes?.[0] ?? { calls: [], fakes: [] };
}

/** Looks for a smaller input that reveals a violation, too. */
async function shrinkCounterexample(
  check: FunctionDescription,
  first: Found,
  judging: Judging,
): Promise<Counterexample> {
  const restart = () => {
    judging.library.reset();
    judging.reference.reset();
  };
  const shrink = async (isCareful: boolean) => {
    const work = { steps: 0 };
    for (let found = first; ; ) {
      if (isCareful) restart();
      work.steps += isCareful ? STEPS_PER_PROCESS : 0;
      const next = await firstSmaller(check, found, judging, work).catch(ignoreIfNotCallable);
      if (!next || next.isFinal) return next ?? found;
      found = next;
    }
  };
  // State that earlier test cases left in the learner's modules must not affect the example. That's rare, and new
  // processes are slow. So shrink in one process first, and if the result doesn't fail in a new process, shrink again
  // with a new one for every round.
  let found = await shrink(false);
  if (!found.isFinal) {
    restart();
    found =
      (await firstFailing(check, [found.input], judging).catch(ignoreIfNotCallable)) ?? (await shrink(true));
  }
  if (found.isFinal) return describeUnshrinkable(found, judging);
  const { testCase } = found.pair;
  const theirs = await watch(judging.library, testCase, check);
  return describeFinding(found, [theirs, await watch(judging.reference, testCase, check)]);
}

/**
 * For `catch`: ignores code that can't be called or simulated, and rethrows other errors. Use it once a violation has
 * been found, when it no longer matters that other inputs can't be tried.
 */
export function ignoreIfNotCallable(error: unknown): undefined {
  if (error instanceof NotCallable || error instanceof LeftSimulation) return undefined;
  throw error;
}

async function firstSmaller(
  check: FunctionDescription,
  { input }: Found,
  judging: Judging,
  work: { steps: number },
): Promise<Found | undefined> {
  const smaller = check.testCases.shrink(input.value_, input.context)[Symbol.iterator]();
  // Start with small batches, because one of the first few inputs often fails.
  for (let count = 4; work.steps < SHRINK_STEPS; count = Math.min(AT_ONCE, 2 * count)) {
    const inputs = take(count, smaller);
    if (inputs.length === 0) break;
    const found = await firstFailing(check, inputs, judging, work);
    if (found) return found;
  }
  return undefined;
}

/**
 * Turns a failing input into the example that the learner sees.
 * @param watched the same test case again, in the learner's code and in ours, to see which fields matter
 */
function describeFinding(
  { pair, finding, isFinal, unwritten }: Found,
  watched: readonly CallResults[],
): Counterexample {
  const { testCase, seen } = pair;
  const fields = new Set([...watched.flatMap(({ read }) => read ?? []), ...(finding.path ?? [])]);
  const parameters = testCase.calls.map(
    (_, n) => watched.find(({ calls }) => calls[n]?.parameters)?.calls[n]?.parameters,
  );
  for (const [n, ended] of seen.calls.entries()) {
    const again = watched[0]?.calls[n];
    if (again?.frames?.length && again.threw?.error === ended.threw?.error) ended.frames = again.frames;
  }
  if (seen.steps) seen.steps = withTimers(seen.steps, watched[0]?.steps ?? []);
  const context = { ...pair, fields, parameters, path: finding.path, types: watched[0]?.types };
  const { rows = [], path: _, ...violation } = isFinal ? finding : findViolation(context)!;
  const { facts, story } = accountOf(violation, context);
  const endless = seen.calls.find((call) => call.endless)?.endless;
  const ended = seen.calls[Number(violation.about)];
  const ours = pair.expected.calls[Number(violation.about)];
  const thrownAt = ended?.frames?.[0];
  const place = seen.leftover?.place || (endless !== true && endless) || (ended?.crashed && thrownAt);
  if (thrownAt && !place && !ours?.threw) rows.push(thrownAtRow(thrownAt, pair));
  const account = seen.leftover ? { facts: [], story: [] } : { facts: [...rows, ...facts], story };
  return {
    ...violation,
    testCase,
    outcome: seen,
    account,
    context,
    ...(place && { place }),
    ...(unwritten && { unwritten }),
  };
}

/**
 * Adds the timers of the watched run to the steps of the first one. The watched run's own steps won't do, because a
 * watched record looks different when it's printed.
 */
function withTimers(steps: readonly Step[], watched: readonly Step[]): Step[] {
  // Prints aside, both runs have the same steps. These are the timers before each, and after the last.
  const timers: Step[][] = [[]];
  for (const step of watched) {
    if (step[0] === 'timer') timers.at(-1)!.push(step);
    else if (step[0] !== 'print') timers.push([]);
  }
  const before = timers.values();
  const next = () => before.next().value ?? [];
  const merged = steps.flatMap((step) => (step[0] === 'print' ? [step] : [...next(), step]));
  return [...merged, ...next()].sort(([, , one], [, , other]) => one - other);
}

/** Generates a few inputs at a time. Together, the two halves get the same ones as a single job would. */
async function* generateInputs(
  { testCases, largest }: FunctionDescription,
  { seed, inputs, half }: Judging,
): AsyncGenerator<fc.Value<TestCase>[]> {
  // The largest input comes last, and takes about as long as half of the others.
  const middle = Math.ceil(inputs * (largest ? 0.75 : 0.5));
  const end = half === 'first' ? middle : inputs;
  for (let from = half === 'second' ? middle : 0; from < end; from += AT_ONCE) {
    const numRuns = Math.min(AT_ONCE, end - from);
    const next = await fc.sample(new Shrinkable(testCases), { seed, path: String(from), numRuns });
    if (largest && from + numRuns === inputs) next.splice(-1, 1, new fc.Value(largest, undefined));
    yield next;
  }
}

interface Found {
  input: fc.Value<TestCase>;
  pair: Pair;
  finding: Finding;
  unwritten?: string;
  /** Whether there's no point in trying smaller inputs. */
  isFinal: boolean;
}

async function firstFailing(
  check: FunctionDescription,
  inputs: fc.Value<TestCase>[],
  { library, reference, language, allowsBreakpoints }: Judging,
  work = { steps: 0 },
): Promise<Found | undefined> {
  const testCases = inputs.map(({ value }) => value);
  const all = await library.perform(testCases);
  const expected = await reference.perform(testCases.slice(0, all.length));
  for (const { steps = [] } of all) work.steps += STEPS_PER_TEST_CASE + steps.length;
  for (const [index, seen] of all.entries()) {
    const input = inputs[index]!;
    const pair = { check, testCase: input.value, expected: expected[index]!, seen, language };
    if (allowsBreakpoints) delete seen.leftover;
    if (seen.leftover) {
      const { call, place } = seen.leftover;
      const finding = {
        expected: `${check.id} should run without stopping`,
        seen: `has a leftover ${call} (${place.file}:${place.line})`,
      };
      return { input, pair, finding, isFinal: true };
    }
    const unwritten = stubsIn(seen.calls.map(({ threw }) => threw?.message ?? ''))?.[0];
    if (unwritten) return { input, pair, finding: { expected: '', seen: '' }, unwritten, isFinal: true };
    const endless = seen.calls.find((call) => call.endless)?.endless;
    if (endless) {
      const where = endless === true ? '' : ` (${endless.file}:${endless.line})`;
      const what = pair.testCase === check.largest ? 'takes too long' : 'is stuck in a loop';
      const finding = { expected: `${check.id} should finish`, seen: what + where };
      return { input, pair, finding, isFinal: true };
    }
    const finding = findViolation(pair);
    if (!finding) continue;
    if (seen.lacking) throw new NotCallable(`it needs ${seen.lacking}, which only a running node has`);
    // Code that runs on a timer has no caller to throw to, so it prints a stub's error instead.
    const printed = (seen.steps ?? []).flatMap(([kind, line]) => (kind === 'print' ? line : []));
    const caught = stubsIn(printed)?.[0];
    // Another exercise's stub must not hide a mistake in this one.
    if (caught && caught === check.exercise)
      return { input, pair, finding, unwritten: caught, isFinal: true };
    return { input, pair, finding, isFinal: false };
  }
  return undefined;
}

function take<T>(count: number, items: Iterator<T>): T[] {
  const taken: T[] = [];
  while (taken.length < count) {
    const next = items.next();
    if (next.done) break;
    taken.push(next.value);
  }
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
