import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { solutionOf } from '../../course/derive/derive-tree.ts';
import { findFunction, type Sources } from '../../course/derive/our-versions.ts';
import { exerciseFile } from '../../course/lessons/languages.ts';
import { lessonsPath } from '../../machine/package-root.ts';
import type { WrongFunction } from '../outcome.ts';
import type { Setup } from '../pool/jobs.ts';
import type { Swap } from '../pool/platform.ts';
import { blameProvidedCode } from '../report/blame.ts';
import { helpWith } from '../report/help.ts';
import { findCulprit } from './culprit.ts';
import type { FunctionCheck } from './function-check.ts';
import { lookUpHint, parseHints } from './hints.ts';
import { type Counterexample, type Judging, judgeFunction } from './judge-function.ts';
import type { Library, Scenario } from './scenario.ts';
import { findSlip } from './slips.ts';

export interface Diagnosing extends Judging {
  /** All functions of the session. */
  functions: readonly FunctionCheck[];
  /** The learner's functions, with other texts in place of some files. */
  libraryWith(changed: Sources): Promise<Library>;
}

/** Adds to a function's failure which function or line has the mistake, and a hint if that's a slip. */
export async function diagnose(
  failure: WrongFunction,
  check: FunctionCheck,
  { scenario, outcome: seen, place }: Counterexample,
  diagnosing: Diagnosing,
  setup: Setup,
): Promise<WrongFunction> {
  const { functions, language, reference } = diagnosing;
  const ours = await solutionOf(language, setup.lesson.number);
  const versions = { theirs: setup.texts[language], ours, functions, language };
  const judge = (changed: Sources) => judgeAgain(check, scenario, changed, diagnosing).catch(() => undefined);
  // Each try of an endless loop would take seconds, and the failure already has its line.
  const isEndless = seen.calls.some(({ endless }) => endless);
  const other = isEndless ? undefined : await findCulprit(check, versions, judge);
  const passesWith = async ({ file, text }: Swap) =>
    !isEndless && (await judge(new Map([[file, text]]))) === 'pass';
  const provided =
    !other && (await blameProvidedCode({ ...setup, languages: [language] }, functions, passesWith));
  if (provided) return { ...failure, blame: provided, hints: undefined };
  const culprit = functions.find((each) => each === other) ?? check;
  const [expected] = await reference.perform([scenario]);
  let slip = findSlip(culprit, versions, { scenario, seen, expected: expected!, hasCrashed: Boolean(place) });
  const path = exerciseFile(culprit.file, language);
  const at = (line: number) => `${join(setup.code[language], path)}:${line}`;
  const blame = { ...failure.blame, culprit: { id: culprit.id, chapter: culprit.chapter } };
  const result = { ...failure, blame };
  if (other) {
    const { name, line, lastLine } = findFunction(versions.theirs, other, language)!;
    blame.proof = `The mistake is in \`${name}\`. With our version of it, this works.`;
    delete result.hints;
    // An error in the innocent function says nothing about the culprit.
    if (!(place?.file === path && place.line >= line && place.line <= lastLine)) {
      blame.place = at(line);
      if (!slip?.line) slip = undefined;
    }
  }
  if (!slip) return result;
  const texts = parseHints(await readFile(join(lessonsPath(), 'shared', 'slips.md'), 'utf8'));
  const hints = helpWith({ hints: lookUpHint(texts, slip.hint) }, undefined, [language]);
  if (slip.line) blame.place = at(slip.line);
  return { ...result, hints };
}

/** Tries one scenario on changed code. @returns undefined if it runs into a function that isn't written yet */
async function judgeAgain(
  { largest: _, ...check }: FunctionCheck,
  scenario: Scenario,
  changed: Sources,
  { libraryWith, reference, language, seed, allowsBreakpoints }: Diagnosing,
): Promise<'pass' | 'fail' | undefined> {
  const library = await libraryWith(changed);
  const judging = { library, reference, language, seed, allowsBreakpoints, inputs: 1 };
  const found = await judgeFunction({ ...check, scenarios: fc.constant(scenario) }, judging).finally(() =>
    library.reset(),
  );
  if (!found) return 'pass';
  return found.unwritten ? undefined : 'fail';
}
