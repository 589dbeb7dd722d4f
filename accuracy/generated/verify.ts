import { exerciseFile } from '../../src/course/lessons/languages.ts';
import { loadFunctions } from '../../src/verify/functions/load-functions.ts';
import type { Mutant, Of } from '../alteration.ts';
import { sideBySide } from '../batch.ts';
import { verifySolution } from '../verify-solution.ts';
import { EQUIVALENT } from './equivalent.ts';
import { type Fate, writeGeneratedPage } from './page.ts';

/**
 * Verifies generated mutants in virtual time, and prints those that survive.
 * @param write whether to update docs/GENERATED-MUTANTS.md. Then `mutants` has to contain all those of a session.
 * @returns how many survive
 */
export async function verifyGenerated(mutants: readonly Of<Mutant>[], write: boolean): Promise<number> {
  const fates = new Map<Of<Mutant>, Fate>();
  await sideBySide(mutants, async (mutant) => {
    const fate = await fateOf(mutant);
    fates.set(mutant, fate);
    const { session, language, id, mistake } = mutant;
    if (fate === 'survived') console.log(`session ${session} ${language} ${id} SURVIVED: ${mistake}`);
  });
  if (write) await writeGeneratedPage(fates);
  const survivors = [...fates.values()].filter((fate) => fate === 'survived').length;
  console.log(
    `${mutants.length - survivors} of ${mutants.length} generated mutants are caught or make no difference`,
  );
  return survivors;
}

async function fateOf(mutant: Of<Mutant>): Promise<Fate> {
  const { session, language, file, mistake } = mutant;
  if (EQUIVALENT.some((each) => each.file === file && each.change === mistake)) return 'equivalent';
  const run = { session, languages: [language], alteration: mutant, untilFailure: true };
  const functions = await loadFunctions(session, language);
  // The changed function's own check usually catches the mutant, so run it first.
  const changed = functions.filter((each) => exerciseFile(each.file, language) === file);
  const first = changed.map(({ id }) => ({ checks: [], only: id }));
  for (const part of [...first, { checks: [] }, { functions: false }]) {
    const { results } = await verifySolution({ ...run, runtime: 'simulated', ...part });
    if (results.some(({ failure }) => failure)) return 'caught';
  }
  return 'survived';
}
