import type { Place } from '../../../simulator/index.ts';
import type { CallReport } from '../../outcome.ts';
import { printsOfCalls } from '../../report/prints.ts';
import type { Prints } from '../../result.ts';
import { findFailingInput, ignoreIfNotCallable, type Judging } from '../comparing/search.ts';
import { type Comparison, isUnfinished, type Symptom } from '../comparing/symptom.ts';
import type { FunctionDescription } from '../function-check.ts';
import {
  type CallEvent,
  type CallResults,
  ifThrew,
  type Library,
  type TestCase,
  type Thrown,
} from '../test-case.ts';
import { accountOf, thrownAtRow } from './account.ts';
import type { CallContext } from './call-text.ts';
import { describeSymptom, type Finding } from './describe-symptom.ts';

/** An input for which a function does something wrong, and what that is. */
export interface Counterexample extends Omit<Finding, 'rows'> {
  kind: Symptom['kind'];
  testCase: TestCase;
  outcome: CallResults;
  account: CallReport;
  /** What's needed to format more of its values. */
  context: CallContext;
  /** The line that crashed or never ended, if that's what's wrong. */
  place?: Place | undefined;
  /** What the failing call threw, or the crash that was caught. */
  thrown: Thrown | undefined;
  /** The exercise's id, if it isn't written yet. */
  unwritten?: string;
  /** What the code printed until it went wrong. */
  prints: Prints | undefined;
}

/** The same test case again, with the details that explain a failure (see `TestCase.watched`). */
interface Watched {
  theirs: CallResults;
  ours: CallResults;
}

const NO_RESULTS: CallResults = { calls: [], fakes: [] };

/**
 * Finds a small input on which a function fails, and puts the failure into words.
 * @returns undefined if nothing is wrong
 * @throws NotCallable like `findFailingInput`
 */
export async function findCounterexample(
  check: FunctionDescription,
  judging: Judging,
): Promise<Counterexample | undefined> {
  const failing = await findFailingInput(check, judging);
  if (!failing) return undefined;
  const { comparison, symptom } = failing;
  const { testCase, seen } = comparison;
  const watched = await watchBoth(comparison, symptom, judging);
  addWatchedDetails(seen, watched.theirs);
  const context = contextOf(comparison, symptom, watched);
  const { rows = [], ...finding } = describeSymptom(symptom, context);
  const { facts, story } = accountOf(finding, context);
  const about = Number(finding.about);
  const thrown = symptom.kind === 'caught-crash' ? seen.caught : ifThrew(seen.calls[about]);
  const { place, thrownAt } = placesOf(symptom, thrown, ifThrew(comparison.expected.calls[about]));
  if (thrownAt) rows.push(thrownAtRow(thrownAt, context));
  return {
    ...finding,
    kind: symptom.kind,
    testCase,
    outcome: seen,
    thrown,
    account: hasExample(symptom) ? { facts: [...rows, ...facts], story } : { facts: [], story: [] },
    context,
    prints: printsOfCalls(seen, about) ?? printsOfCalls(seen),
    ...(place && { place }),
    ...(symptom.kind === 'unwritten' && { unwritten: symptom.exercise }),
  };
}

/** Whether the test case shows what's wrong. Otherwise, it's only where the problem was noticed. */
export function hasExample({ kind }: Pick<Symptom, 'kind'>): boolean {
  return kind !== 'unwritten' && kind !== 'leftover' && kind !== 'remembers';
}

async function watchBoth(
  { check, testCase }: Comparison,
  symptom: Symptom,
  { library, reference, shrinksAtStub }: Judging,
): Promise<Watched> {
  if (symptom.kind === 'unwritten' && !shrinksAtStub) return { theirs: NO_RESULTS, ours: NO_RESULTS };
  // Code that didn't finish isn't run again. An empty test case still shows the learner's classes.
  const theirs = await watch(library, isUnfinished(symptom) ? { calls: [] } : testCase, check);
  return { theirs, ours: await watch(reference, testCase, check) };
}

/** Runs a test case in a new process. */
async function watch(
  library: Library,
  testCase: TestCase,
  { file }: FunctionDescription,
): Promise<CallResults> {
  library.reset();
  const results = await library.perform([{ ...testCase, watched: file }]).catch(ignoreIfNotCallable);
  return results?.[0] ?? NO_RESULTS;
}

/** Copies the stack frames and the timers. The rest won't do, because a watched record looks different when it's printed. */
function addWatchedDetails(seen: CallResults, watched: CallResults): void {
  for (const [index, ended] of seen.calls.entries()) {
    const again = ifThrew(watched.calls[index]);
    if (ended.kind !== 'threw' || !again?.frames?.length) continue;
    if (again.threw.error === ended.threw.error) ended.frames = again.frames;
  }
  if (seen.events) seen.events = withTimers(seen.events, watched.events ?? []);
}

function withTimers(events: readonly CallEvent[], watched: readonly CallEvent[]): CallEvent[] {
  // Prints aside, both runs have the same events. These are the timers before each, and after the last.
  const timers: CallEvent[][] = [[]];
  for (const event of watched) {
    if (event[0] === 'timer') timers.at(-1)!.push(event);
    else if (event[0] !== 'print') timers.push([]);
  }
  const remaining = timers.values();
  const nextTimers = () => remaining.next().value ?? [];
  const merged = events.flatMap((event) => (event[0] === 'print' ? [event] : [...nextTimers(), event]));
  return [...merged, ...nextTimers()].sort(([, , one], [, , other]) => one - other);
}

/** The fields that matter are those that either version reads, and those where the results differ. */
function contextOf(
  comparison: Comparison,
  symptom: Symptom,
  { theirs, ours }: Watched,
): Comparison & CallContext {
  const path = symptom.kind === 'difference' ? symptom.path : undefined;
  const fields = new Set([theirs.read, ours.read, path].flatMap((names) => names ?? []));
  const parameters = comparison.testCase.calls.map(
    (_, index) => theirs.calls[index]?.parameters ?? ours.calls[index]?.parameters,
  );
  const defaults = Object.entries(comparison.check.defaults ?? {}).filter(
    ([field]) => !path?.includes(field),
  );
  return {
    ...comparison,
    fields,
    defaults: Object.fromEntries(defaults),
    parameters,
    path,
    types: theirs.types,
  };
}

/**
 * @param ours what the same call threw in our solution
 * @returns the line to blame, or else the line that threw an error where our solution throws none
 */
function placesOf(
  symptom: Symptom,
  thrown: Thrown | undefined,
  ours: Thrown | undefined,
): { place?: Place | undefined; thrownAt?: Place | undefined } {
  if (symptom.kind === 'leftover' || symptom.kind === 'endless') return { place: symptom.place };
  const innermost = thrown?.frames?.[0];
  if (thrown?.crashed) return { place: innermost };
  return ours ? {} : { thrownAt: innermost };
}
