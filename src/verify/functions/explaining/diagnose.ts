import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { solutionOf } from '../../../course/derive/derive-tree.ts';
import { describeDuplicates, nameIn, type Sources } from '../../../course/derive/our-versions.ts';
import { exerciseFile } from '../../../course/lessons/languages.ts';
import { rethrowIfBug } from '../../../machine/bugs.ts';
import { lessonsPath } from '../../../machine/package-root.ts';
import type { Blame } from '../../outcome.ts';
import type { Swap } from '../../pool/code.ts';
import { INPUTS, type JobResult, type Setup } from '../../pool/jobs.ts';
import { blameProvidedCode, hasChangedProvidedCode } from '../../report/blame.ts';
import { helpWith } from '../../report/help.ts';
import { ignoreIfNotCallable, type Judging } from '../comparing/search.ts';
import type { FunctionCheck } from '../function-check.ts';
import { lookUpHint, parseHints } from '../hints.ts';
import { sameName } from '../names.ts';
import type { Library } from '../test-case.ts';
import { findCommonMistake } from './common-mistakes.ts';
import { type Counterexample, findCounterexample, hasExample } from './counterexample.ts';
import { findCulprit } from './culprit.ts';
import { isResolved } from './describe-symptom.ts';
import { type Explained, explainCounterexample } from './explain-counterexample.ts';
import { findProvidedCrash, type ProvidedCrash } from './provided-crash.ts';
import { isPartOf, TwoVersions } from './two-versions.ts';

export interface Diagnosing extends Judging {
  /** All functions of the session. */
  functions: readonly FunctionCheck[];
  /** Loads the learner's functions, with the text of some files replaced. */
  libraryWith(changed: Sources): Promise<Library>;
}

/**
 * Finds the function or line that has the bug, and the hints for it. The function that failed isn't always the wrong
 * one, because it can call others. To find out, this replaces parts of the learner's code with ours, and runs the
 * counterexample again.
 *
 * It chooses the function first. If a single other function is to blame (`findCulprit`), the result is that function's
 * own failure, so that a bug gets the same explanation no matter which function ran into it first. If that function
 * passes on its own, the caller's failure is shown instead. If the bug is elsewhere, but in no single function, the
 * first function that differs from ours and fails is explained. In all other cases, it's the function that failed.
 *
 * A function's own failure then gets the most specific explanation that fits. If undoing a change to provided code
 * repairs it, that change is blamed, without any hints, because those are about the function. Next comes a common
 * mistake, such as a missing `await`, and then the hint that the function's description chose. The general hint is
 * last, and isn't given for a crash or an endless loop.
 */
export async function diagnose(
  check: FunctionCheck,
  found: Counterexample,
  diagnosing: Diagnosing,
  setup: Setup,
): Promise<Explained & Pick<JobResult, 'prints'>> {
  const { functions, language } = diagnosing;
  const ours = await solutionOf(language, setup.lesson.number);
  const versions = new TwoVersions(setup.texts[language], ours, functions, language);
  const context = { ...diagnosing, versions, setup };
  const other = await findCulprit(check, versions, (changed) => verdictWith(changed, check, found, context));
  const culprit = functions.find((each) => each === other);
  if (!culprit) {
    const isElsewhere = other === 'others' || (await failsWithOurVersion(check, found, context));
    const first = isElsewhere ? await firstToFail(check, found, context) : undefined;
    const shown = first ?? { check, found };
    const explained = await explainOwnMistake(shown.check, shown.found, context);
    return { ...explained, prints: shown.found.prints };
  }

  const proof = `The mistake is in \`${nameIn(culprit.id, language)}\`. With our version of it, \`${check.id}\` works.`;
  const own = await ownFailure(culprit, context);
  const explained = own
    ? await explainOwnMistake(culprit, own, context)
    : await explainThroughCaller(culprit, check, found, context);
  explained.outcome.blame.proof ??= proof;
  return { ...explained, prints: (own ?? found).prints };
}

interface DiagnosisContext extends Diagnosing {
  versions: TwoVersions;
  setup: Setup;
}

/** Judges a function with all inputs. @returns undefined if it passes, fails without an example, or can't be judged */
async function ownFailure(
  check: FunctionCheck,
  context: DiagnosisContext,
): Promise<Counterexample | undefined> {
  const found = await findCounterexample(check, { ...context, inputs: INPUTS, half: undefined })
    .catch(ignoreIfNotCallable)
    .finally(() => context.library.reset());
  return found && hasExample(found) ? found : undefined;
}

/**
 * Whether the test case still fails with our version of the failing function. That's only tried if the learner has
 * changed provided code, because it can't be the cause otherwise.
 */
async function failsWithOurVersion(
  check: FunctionCheck,
  found: Counterexample,
  context: DiagnosisContext,
): Promise<boolean> {
  const { functions, language, setup, versions } = context;
  if (!(await hasChangedProvidedCode({ ...setup, languages: [language] }, functions))) return false;
  const swapped = versions.withOurs([check]);
  return swapped.ok && (await verdictWith(swapped.changed, check, found, context)) === 'fail';
}

/**
 * For a mistake that's spread over several places, so that no single swap repairs it. Of the functions that differ
 * from ours in more than their prints, finds the first one that fails, in the session's order.
 */
async function firstToFail(failed: FunctionCheck, found: Counterexample, context: DiagnosisContext) {
  const differing = context.versions.differing('print');
  for (const check of context.functions.filter((each) => differing.includes(each))) {
    const own = check === failed ? found : await ownFailure(check, context);
    if (own) return { check, found: own };
  }
  return undefined;
}

/** A counterexample whose `place`, after a crash in provided code, is the learner's line that called that code. */
interface Traced extends Counterexample {
  providedCrash?: ProvidedCrash;
}

async function traceCrash(
  found: Counterexample,
  culprit: FunctionCheck,
  { versions, libraryWith }: DiagnosisContext,
): Promise<Traced> {
  const providedCrash = await findProvidedCrash(found, culprit, versions, libraryWith);
  if (!providedCrash) return found;
  const { place, facts } = providedCrash;
  const account = { ...found.account, facts: [...facts, ...found.account.facts] };
  return { ...found, place, account, providedCrash };
}

/** Explains a bug that's in this function, or in provided code that it uses. */
async function explainOwnMistake(
  check: FunctionCheck,
  found: Counterexample,
  context: DiagnosisContext,
): Promise<Explained> {
  const { functions, language, setup } = context;
  const traced = await traceCrash(found, check, context);
  const { outcome, call } = explainCounterexample(check, traced, language, setup);
  // One of our lines can hide the symptom in one input, so the others have to pass, too.
  const passesWith = async ({ file, text }: Swap) => {
    const changed = new Map([[file, text]]);
    if ((await verdictWith(changed, check, found, context)) !== 'pass') return false;
    return (await judgeChanged(changed, check, INPUTS, context)) === 'pass';
  };
  const provided = await blameProvidedCode({ ...setup, languages: [language] }, functions, passesWith);
  if (provided)
    return { outcome: { ...outcome, blame: provided, hints: undefined, hintKey: undefined }, call };

  const commonMistake = await commonMistakeIn(check, check, traced, context);
  const blame = blameFunction(check, commonMistake?.line, context);
  if (traced.place && !commonMistake?.line) blame.place = outcome.blame.place;
  // The general hint is about the task, so it would lead away from a crash or an endless loop.
  const hasEnded = found.complaint !== undefined && found.complaint.kind !== 'crash';
  const general = hasEnded ? check.hints : undefined;
  if (commonMistake)
    return { outcome: { ...outcome, blame, hints: commonMistake.hints, hintKey: undefined }, call };
  return { outcome: { ...outcome, blame, hints: outcome.hints ?? general }, call };
}

/**
 * Explains a bug in a function that passes on its own, and fails only when `caller` uses it. The caller's hints are
 * left out, because they would point to the wrong function, unless a call of the culprit itself has broken a rule.
 */
async function explainThroughCaller(
  culprit: FunctionCheck,
  caller: FunctionCheck,
  found: Counterexample,
  context: DiagnosisContext,
): Promise<Explained> {
  const { language, setup, versions } = context;
  const traced = await traceCrash(found, culprit, context);
  const { outcome, call } = explainCounterexample(caller, traced, language, setup);
  const crash = traced.place?.file === exerciseFile(culprit.file, language) ? traced.place.line : 0;
  const crashed = versions.fileOf(culprit, 'theirs').findLast(({ line }) => line <= crash);
  const commonMistake = await commonMistakeIn(culprit, caller, traced, context);
  const crashInCulprit = crashed && isPartOf(crashed, culprit, language) ? crash : undefined;
  const line = commonMistake?.line ?? crashInCulprit;
  const blame = blameFunction(culprit, line, context);
  const hints = line === undefined ? undefined : commonMistake?.hints;
  const violatingCall =
    found.complaint?.kind === 'rule' ? found.testCase.calls[Number(found.about)] : undefined;
  if (!hints && violatingCall && sameName(violatingCall.name, culprit.id))
    return { outcome: { ...outcome, blame }, call };
  return { outcome: { ...outcome, blame, hints, hintKey: undefined }, call };
}

/**
 * Names a function, and a line in it, as the place of the mistake.
 * @param line by default, the function's first
 */
function blameFunction(
  culprit: FunctionCheck,
  line: number | undefined,
  { versions, language, setup }: DiagnosisContext,
): Blame {
  const { id, chapter, file } = culprit;
  const path = join(setup.code[language], exerciseFile(file, language));
  const source = versions.theirs.get(exerciseFile(file, language)) ?? '';
  const proof = describeDuplicates(source, nameIn(id, language), language);
  return {
    place: `${path}:${line ?? versions.definitionOf(culprit, 'theirs')?.line ?? 1}`,
    ...(proof && { proof }),
    culprit: { id, chapter },
  };
}

/**
 * Looks for a common mistake, such as a missing `await`, that explains the failure.
 * @param called the function that `found` is a counterexample for
 */
async function commonMistakeIn(
  culprit: FunctionCheck,
  called: FunctionCheck,
  found: Traced,
  context: DiagnosisContext,
) {
  const { reference, versions, language } = context;
  const { testCase, outcome: seen, place, providedCrash } = found;
  const [expected] = await reference.perform([testCase]);
  if (!expected) return undefined;
  const resolves = async (text: string) => {
    // An endless loop isn't run again, so accept a mistake that's found in the source without confirming it.
    if (!found.complaint) return true;
    const again = await tryAgain(
      new Map([[exerciseFile(culprit.file, language), text]]),
      called,
      found,
      context,
    );
    if (typeof again !== 'object') return again === 'pass';
    return again.complaint !== undefined && isResolved(found.complaint, again.complaint);
  };
  const commonMistake = await findCommonMistake(
    culprit,
    versions,
    {
      testCase,
      seen,
      expected,
      found,
      threw: place && found.thrown?.threw,
      called: providedCrash?.called,
      types: found.context.types,
    },
    resolves,
  );
  if (!commonMistake) return undefined;
  const texts = parseHints(await readFile(join(lessonsPath(), 'shared', 'common-mistakes.md'), 'utf8'));
  return {
    line: commonMistake.line,
    hints: helpWith({ hints: lookUpHint(texts, commonMistake.hint) }, undefined, [language]),
  };
}

async function verdictWith(...attempt: Parameters<typeof tryAgain>): Promise<'pass' | 'fail' | undefined> {
  const again = await tryAgain(...attempt);
  return typeof again === 'object' ? 'fail' : again;
}

/** Tries a counterexample on changed code. @returns undefined if that doesn't load, or runs into a stub */
async function tryAgain(
  changed: Sources,
  { largest: _, ...check }: FunctionCheck,
  { testCase, outcome }: Counterexample,
  context: DiagnosisContext,
): Promise<'pass' | Counterexample | undefined> {
  // Each try of an endless loop would take seconds, and the failure already has its line.
  if (outcome.endless) return undefined;
  return judgeChanged(changed, { ...check, testCases: fc.constant(testCase) }, 1, context);
}

async function judgeChanged(
  changed: Sources,
  check: FunctionCheck,
  inputs: number,
  { libraryWith, reference, language, seed, allowsBreakpoints }: DiagnosisContext,
): Promise<'pass' | Counterexample | undefined> {
  let library: Library | undefined;
  try {
    library = await libraryWith(changed);
    const judging = { library, reference, language, seed, allowsBreakpoints, inputs };
    const found = await findCounterexample(check, judging);
    if (!found) return 'pass';
    return found.unwritten ? undefined : found;
  } catch (error) {
    return rethrowIfBug(error);
  } finally {
    library?.reset();
  }
}
