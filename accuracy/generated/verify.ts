import { exerciseFile } from '../../src/course/lessons/languages.ts';
import { loadFunctions } from '../../src/verify/functions/load-functions.ts';
import { isFailure } from '../../src/verify/outcome.ts';
import { FIXED_INPUTS } from '../../src/verify/pool/jobs.ts';
import type { Mutant, Of } from '../alteration.ts';
import { sideBySide } from '../batch.ts';
import type { Fates } from '../results.ts';
import { verifySolution } from '../verify-solution.ts';
import { EQUIVALENT } from './equivalent.ts';

type Fate = keyof Fates;

/**
 * Verifies generated mutants in virtual time, and prints those that survive.
 * @returns their fates, by session and language
 */
export async function verifyGenerated(mutants: readonly Of<Mutant>[]): Promise<Map<string, Fates>> {
  const fates = new Map<Of<Mutant>, Fate>();
  await sideBySide(mutants, async (mutant) => {
    const fate = await fateOf(mutant);
    fates.set(mutant, fate);
    const { session, language, id, mistake } = mutant;
    if (fate === 'survived') console.log(`session ${session} ${language} ${id} SURVIVED: ${mistake}`);
  });
  const survivors = [...fates.values()].filter((fate) => fate === 'survived').length;
  console.log(
    `${mutants.length - survivors} of ${mutants.length} generated mutants are caught or make no difference`,
  );
  return countFates(fates);
}

/** Counts the fates by session and language. */
function countFates(fates: ReadonlyMap<Of<Mutant>, Fate>): Map<string, Fates> {
  const counts = new Map<string, Fates>();
  for (const [{ session, language }, fate] of fates) {
    const name = `${session} ${language}`;
    const count = counts.get(name) ?? { caught: 0, equivalent: 0, survived: 0 };
    count[fate] += 1;
    counts.set(name, count);
  }
  return counts;
}

async function fateOf(mutant: Of<Mutant>): Promise<Fate> {
  const { session, language, file, mistake } = mutant;
  if (EQUIVALENT.some((each) => each.file === file && each.change === mistake)) return 'equivalent';
  const run = {
    session,
    languages: [language],
    alteration: mutant,
    untilFailure: true,
    inputs: FIXED_INPUTS,
  };
  const functions = await loadFunctions(session, language);
  // The changed function's own check usually catches the mutant, so run it first.
  const changed = functions.filter((each) => exerciseFile(each.file, language) === file);
  const first = changed.map(({ id }) => ({ checks: [], only: id }));
  for (const part of [...first, { checks: [] }, { functions: false }]) {
    const { results } = await verifySolution({ ...run, runtime: 'simulated', ...part });
    if (results.some(({ outcome }) => isFailure(outcome))) return 'caught';
  }
  return 'survived';
}
