/**
 * Runs tests, and ends with the slowest files and a line `N passed, N failed`.
 *   npm test -- [start of a path...]
 * The default is test/quick. If this machine lacks what a file needs, the file is left out, with a note.
 * With DSC_REQUIRE_ALL=1, that's a failure, and so is a skipped test.
 */
import { globSync } from 'node:fs';
import { posix, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { startVitest, type TestModule } from 'vitest/node';
import { ExitCode } from '../src/machine/user-error.ts';
import { impossibleHere } from './testing/needs.ts';
import { msOf, ProgressReporter, timeAndName } from './testing/progress-reporter.ts';

const SLOWEST_FILES = 10;
const LINES_OF_AN_ERROR = 30;

const { positionals } = parseArgs({ allowPositionals: true });
const wanted = [...new Set((positionals.length > 0 ? positionals : ['test/quick']).flatMap(filesAt))];
const leftOut = await impossibleHere(wanted);
const { files, unhandled } = await runVitest(wanted.filter((file) => !leftOut.has(file)));

const slowest = files.toSorted((a, b) => msOf(b) - msOf(a)).slice(0, SLOWEST_FILES);
if (files.length > 1) console.log(['Slowest files:', ...slowest.map(timeAndName), ''].join('\n'));
const failures = [
  ...files.flatMap(failuresIn),
  ...unhandled.map((error) => `outside of any test\n${describe(error)}`),
];
for (const failure of failures) console.log(`FAILED ${failure}`);
for (const [file, missing] of leftOut) console.log(`NOT RUN ${file} needs ${missing}`);

const count = (state: 'passed' | 'skipped' | 'pending') =>
  files.flatMap((file) => [...file.children.allTests(state)]).length;
const skipped = count('skipped') + count('pending') + leftOut.size;
const isStrict = Boolean(process.env.DSC_REQUIRE_ALL);
// Vitest can also fail without a test to blame, such as if the bundle can't be built.
const failed = Math.max(failures.length, process.exitCode ? 1 : 0) + (isStrict ? skipped : 0);
const note = skipped === 0 ? '' : isStrict ? ` (${skipped} of them by not running)` : `, ${skipped} skipped`;
console.log(`${count('passed')} passed, ${failed} failed${note}`);
process.exitCode = failed > 0 || count('passed') === 0 ? 1 : 0;

/** @returns the test files whose paths start like this, with forward slashes. If there are none, this process exits. */
function filesAt(start: string): string[] {
  const withSlashes = (path: string) => posix.normalize(path.replaceAll(sep, '/'));
  const all = globSync('test/**/*.test.ts').map(withSlashes);
  const found = all.filter((file) => file.startsWith(withSlashes(start)));
  if (found.length > 0) return found;
  console.error(`No test's path starts with "${start}". The tiers are test/quick, test/ci, and test/matrix.`);
  process.exit(ExitCode.usage);
}

async function runVitest(paths: string[]): Promise<{ files: TestModule[]; unhandled: unknown[] }> {
  // Without paths, Vitest would run all tests.
  if (paths.length === 0) return { files: [], unhandled: [] };
  const vitest = await startVitest(paths, { watch: false, reporters: [new ProgressReporter()] });
  return { files: vitest.state.getTestModules(), unhandled: vitest.state.getUnhandledErrors() };
}

/** Each failed test, and each failure outside of the tests, with the start of its error. */
function failuresIn(file: TestModule): string[] {
  const tests = [...file.children.allTests('failed')].map((test) => ({
    name: test.fullName,
    errors: test.result().errors ?? [],
  }));
  const suites = [...file.children.allSuites()].map((suite) => ({
    name: suite.fullName,
    errors: suite.errors(),
  }));
  return [{ name: 'the file', errors: file.errors() }, ...suites, ...tests]
    .filter(({ errors }) => errors.length > 0)
    .map(({ name, errors }) => `${file.relativeModuleId}: ${name}\n${describe(errors[0])}`);
}

function describe(error: unknown): string {
  const {
    stack,
    message = String(error),
    diff = '',
  } = error as { stack?: string; message?: string; diff?: string };
  return [stack ?? message, diff].join('\n').trim().split('\n').slice(0, LINES_OF_AN_ERROR).join('\n');
}
