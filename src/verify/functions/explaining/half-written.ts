/** Judges a function that still has its starter's `throw`, or one like it. */
import { exerciseFile } from '../../../course/lessons/languages.ts';
import type { OwnWork } from '../../report/own-work.ts';
import { printsOfCalls } from '../../report/prints.ts';
import type { ReachedStubs } from '../../report/to-write.ts';
import { ignoreIfNotCallable, type Judging } from '../comparing/search.ts';
import { isStubError } from '../comparing/symptom.ts';
import type { FunctionDescription } from '../function-check.ts';
import { sameName } from '../names.ts';
import { type CallResults, errorsIn, type Thrown } from '../test-case.ts';
import { formatCall } from './call-text.ts';
import { type Counterexample, findCounterexample } from './counterexample.ts';

/** These are all fixed inputs, so the example stays the same from save to save. */
const STEADY = { inputs: 50, half: undefined, shrinksAtStub: true } as const;

/**
 * Like `findCounterexample`. If a function that's begun reaches a stub, this prefers an input that shows a real
 * failure, and then a small one for which the function prints something.
 */
export async function findFailure(
  check: FunctionDescription,
  judging: Judging,
  ownWork: () => Promise<OwnWork>,
): Promise<Counterexample | undefined> {
  const found = await findCounterexample(check, judging);
  if (!found?.unwritten) return found;
  const work = await ownWork();
  if (!work.hasBegun(exerciseFile(check.file, judging.language), check.id)) return found;
  const search = (how: Partial<Judging>) =>
    findCounterexample(check, { ...judging, ...how }).catch(ignoreIfNotCallable);
  const isAtOwnStub = (seen: CallResults) =>
    stubErrors(seen).some(
      ({ frames }) => frames?.[0] && sameName(work.statementAt(frames[0])?.within[0] ?? '', check.id),
    );
  const example = (isWanted: (seen: CallResults) => unknown) =>
    search({
      ...STEADY,
      counts: (symptom, seen) => symptom?.kind === 'unwritten' && Boolean(isWanted(seen)),
    });
  // Another function's stub could make correct code look wrong.
  if (!isAtOwnStub(found.outcome)) return (await example(printsOfCalls)) ?? found;
  return (
    (await search({
      counts: (symptom, seen) => symptom?.kind !== 'unwritten' && judging.counts!(symptom, seen),
    })) ??
    (await example((seen) => isAtOwnStub(seen) && printsOfCalls(seen))) ??
    (await example(isAtOwnStub)) ??
    found
  );
}

/** The stubs that a test case has reached, and the call that did. */
export function stubsOf({ unwritten, outcome, about, context }: Counterexample): ReachedStubs {
  if (!unwritten) return {};
  const stubFrames = stubErrors(outcome).map(({ frames = [] }) => frames);
  if (typeof about !== 'number') return { unwritten: [unwritten], stubFrames };
  const { text, rows } = formatCall(about, context);
  const stubCall = [{ label: 'Call', text }, ...rows.map(({ label, text }) => ({ label, text }))];
  return { unwritten: [unwritten], stubFrames, stubCall };
}

function stubErrors(seen: CallResults): Thrown[] {
  return errorsIn(seen).filter(isStubError);
}
