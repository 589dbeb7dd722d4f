/**
 * Runs tests, and ends with the slowest files and a line `N passed, N failed`.
 *   npm test -- [start of a path...]
 *   npm test -- --left-out             only the tests that the last run didn't run
 * The default is test/quick. If this machine lacks what a test needs, it's left out, with a note.
 * With DSC_REQUIRE_ALL=1, that's a failure, and so is a skipped test.
 */
import { existsSync, globSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, posix, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { startVitest, type TestCase, type TestModule, type TestUserConfig } from 'vitest/node';
import { atomicWrite } from '../src/machine/files/atomic-write.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { ExitCode } from '../src/machine/user-error.ts';
import { listWords } from '../src/systems/display.ts';
import { impossibleHere, missingTags } from './testing/needs.ts';
import { msOf, ProgressReporter, timeAndName } from './testing/progress-reporter.ts';

const SLOWEST_FILES = 10;
const LINES_OF_AN_ERROR = 30;

/** For each file of the last run, the full names of the tests that didn't run. */
const LEFT_OUT_FILE = packagePath('dist', 'left-out.json');

const { values: args, positionals } = parseArgs({
  options: { 'left-out': { type: 'boolean' } },
  allowPositionals: true,
});
const only = args['left-out'] ? readLeftOut() : undefined;
const starts = positionals.length > 0 ? positionals : ['test/quick'];
const wanted = only ? Object.keys(only) : [...new Set(starts.flatMap(filesAt))];
const leftOut = await impossibleHere(wanted);
const isQuick = wanted.some((file) => file.startsWith('test/quick/'));
const missing = isQuick ? await missingTags() : new Map<string, string>();
const { files, unhandled } = await runVitest(
  wanted.filter((file) => !leftOut.has(file)),
  {
    ...(missing.size > 0 && { tagsFilter: [...missing.keys()].map((tag) => `!${tag}`) }),
    ...(only && { testNamePattern: `^(${Object.values(only).flat().map(RegExp.escape).join('|')})$` }),
  },
);

const slowest = files.toSorted((a, b) => msOf(b) - msOf(a)).slice(0, SLOWEST_FILES);
if (files.length > 1) console.log(['Slowest files:', ...slowest.map(timeAndName), ''].join('\n'));
const failures = [
  ...files.flatMap(failuresIn),
  ...unhandled.map((error) => `outside of any test\n${describe(error)}`),
];
for (const failure of failures) console.log(`FAILED ${failure}`);
for (const [file, needed] of leftOut) console.log(`NOT RUN ${file} needs ${needed}`);

const passed = testsThatAre('passed').length;
const notRun = [...testsThatAre('skipped'), ...testsThatAre('pending')];
await rememberLeftOut(notRun);
const skipped = notRun.length + leftOut.size;
const isStrict = Boolean(process.env.DSC_REQUIRE_ALL);
// Vitest can also fail without a test to blame, such as if the bundle can't be built.
const failed = Math.max(failures.length, process.exitCode ? 1 : 0) + (isStrict ? skipped : 0);
const note = isStrict ? ` (${skipped} of them by not running)` : `, ${skipped} left out`;
console.log(`${passed} passed, ${failed} failed${skipped > 0 ? note : ''}${whatToInstall(notRun)}`);
process.exitCode = failed > 0 || passed === 0 ? 1 : 0;

function testsThatAre(state: 'passed' | 'skipped' | 'pending'): TestCase[] {
  const tests = files.flatMap((file) => [...file.children.allTests(state)]);
  return tests.filter(({ module, fullName }) => !only || only[module.relativeModuleId]?.includes(fullName));
}

/** If there are none, this process exits. */
function readLeftOut(): Record<string, string[]> {
  const names = existsSync(LEFT_OUT_FILE) ? JSON.parse(readFileSync(LEFT_OUT_FILE, 'utf8')) : {};
  if (Object.keys(names).length > 0) return names;
  console.error('The last run left out no test. To run the quick ones: npm test');
  process.exit(ExitCode.usage);
}

async function rememberLeftOut(tests: readonly TestCase[]): Promise<void> {
  const byFile = Map.groupBy(tests, ({ module }) => module.relativeModuleId);
  const names = [...byFile].map(([file, inFile]) => [file, inFile.map(({ fullName }) => fullName)]);
  mkdirSync(dirname(LEFT_OUT_FILE), { recursive: true });
  await atomicWrite(LEFT_OUT_FILE, JSON.stringify(Object.fromEntries(names)));
}

/** A sentence for the last line, or nothing. Tests can also be left out because they're about another system. */
function whatToInstall(tests: readonly TestCase[]): string {
  const needy = tests.filter(({ tags }) => tags.some((tag) => missing.has(tag)));
  const needed = [...missing].filter(([tag]) => needy.some(({ tags }) => tags.includes(tag)));
  if (needy.length === 0) return '';
  const which = needy.length === tests.length ? 'those' : `${needy.length} of those`;
  return `. For ${which}, install ${listWords(needed.map(([, what]) => what))}.`;
}

/** @returns the test files whose paths start like this, with forward slashes. If there are none, this process exits. */
function filesAt(start: string): string[] {
  const withSlashes = (path: string) => posix.normalize(path.replaceAll(sep, '/'));
  const all = globSync('test/**/*.test.ts').map(withSlashes);
  const found = all.filter((file) => file.startsWith(withSlashes(start)));
  if (found.length > 0) return found;
  console.error(`No test's path starts with "${start}". The tiers are test/quick, test/ci, and test/matrix.`);
  process.exit(ExitCode.usage);
}

async function runVitest(
  paths: string[],
  filters: TestUserConfig,
): Promise<{ files: TestModule[]; unhandled: unknown[] }> {
  // Without paths, Vitest would run all tests.
  if (paths.length === 0) return { files: [], unhandled: [] };
  const vitest = await startVitest(paths, { ...filters, watch: false, reporters: [new ProgressReporter()] });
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
