/**
 * Runs one of the tests of the checks, or lists them.
 *   npm run accuracy -- [name] [options]
 */
import { renderTable } from '../src/cli/output/table.ts';
import { ExitCode } from '../src/machine/user-error.ts';

/** What each one tests. Its code is in `<name>.ts` in this folder. */
const TESTS: Readonly<Record<string, string>> = {
  mutants: 'wrong solutions are caught',
  variants: 'correct solutions in other styles pass',
  projects: 'finished projects pass, and their wrong patches are caught',
  extensions: 'correct answers to the extensions pass, and wrong ones are caught',
  controls: 'whole systems that were written from the contract alone pass',
  etcd: 'a real etcd passes the checks of session 10',
  functions: 'correct functions pass with a thousand inputs',
  worlds: 'correct solutions pass every check with many seeds',
  'bad-days': 'correct solutions survive random operations and faults',
  'random-runs': "correct protocols break no rule in a hundred times as many of a project's random runs",
  stress: 'our own solutions survive load, silence, size, and odd input',
  soak: 'live nodes pass on an overloaded machine',
  repeats: 'the same bad day records the same bytes each time',
  incidents: 'each incident takes a diagnosis, our fix passes, and wrong ones fail',
  'impact-runs': 'finds the runs that the search for impact tries first, and saves them',
};

const USAGE = [
  'Usage: npm run accuracy -- <name> [options]',
  '',
  ...renderTable(Object.entries(TESTS)).map((line) => `  ${line}`),
  '',
  'The first lines of accuracy/<name>.ts explain its options.',
].join('\n');

// The name is removed, so that the test finds only its own arguments.
const [name] = process.argv.splice(2, 1);
if (name === undefined || name === '--help') {
  console.log(USAGE);
} else if (Object.hasOwn(TESTS, name)) {
  await import(`./${name}.ts`);
} else {
  console.error(`There's no test called "${name}".\n\n${USAGE}`);
  process.exitCode = ExitCode.usage;
}
