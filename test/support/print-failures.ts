/**
 * Prints the failure of each mutant in TypeScript, as a line of JSON. Its functions aren't called directly.
 *   node test/support/print-failures.ts <session>:<check>:<mutant>...
 */
import { mutantsOf } from '../../accuracy/alteration.ts';
import { endSimulations, verifySolution } from '../../accuracy/verify-solution.ts';

for (const [number, only, mutant] of process.argv.slice(2).map((name) => name.split(':'))) {
  const session = Number(number);
  const mutants = await mutantsOf(session);
  const alteration = mutants.find(({ id, language }) => id === mutant && language === 'typescript');
  const options = { session, alteration, only, functions: false };
  const { results } = await verifySolution({ ...options, languages: ['typescript'], runtime: 'simulated' });
  console.log(JSON.stringify(results[0]!.outcome));
}
await endSimulations();
