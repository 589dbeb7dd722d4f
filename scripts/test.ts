/**
 * Runs the tests in some folders, and ends with a line `N passed, N failed`.
 *   node scripts/test.ts <folder...> [--every n] [--docker only|none]
 * `--docker` runs only the files that need an engine, or only the others.
 * `--every 4` runs a quarter of the files in test/slow/e2e, and one of OTHER_SETUPS (accuracy/shard.ts says which).
 * If this machine lacks what a file needs, the file is left out, with a note.
 * With DSC_REQUIRE_ALL=1, that's a failure, and so is a skipped test.
 */
import { globSync } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import type { JsonTestResults } from 'vitest/node';
import { shareOf } from '../accuracy/shard.ts';
import { findEngine } from '../src/stack/docker/engine.ts';
import { findChromium, findProgram } from '../test/support/chromium.ts';

/** Something that not every machine has. */
interface Need {
  /** The test files that need it. */
  files: RegExp;
  /** @returns what's missing, if anything */
  missing(): Promise<string | undefined> | string | undefined;
}

const NEEDS_ENGINE = /^test\/slow\/.*\bdocker\b/;

/** These take minutes each, because they repeat other tests on another engine, network, or Python. */
const OTHER_SETUPS = /\/platforms\/(bad-networks|older-engines|other-laptops|podman)\./;

/** This grades a whole class, which can take twenty minutes. No share has room for it, so it runs only without --every. */
const WHOLE_CLASS = 'test/matrix/docker/grade-class.test.ts';

const NEEDS: readonly Need[] = [
  {
    files: NEEDS_ENGINE,
    async missing() {
      const engine = await findEngine(process.env);
      return engine.found ? undefined : `a Docker engine (${engine.why})`;
    },
  },
  {
    files: /^test\/slow\/(.*\bbrowser\b|platforms\/other-laptops)/,
    missing: () => (findChromium() ? undefined : 'Chromium (on PATH, or in DSC_CHROMIUM)'),
  },
  {
    files: /\/platforms\/(podman|second-user|bad-networks|older-engines)\./,
    missing: () => (process.getuid?.() === 0 ? undefined : 'root'),
  },
  programs(/\/platforms\/podman\./, 'podman'),
  programs(/\/platforms\/shells\./, 'pwsh', 'zsh'),
  programs(/\/platforms\/other-laptops\./, 'micromamba'),
  programs(/\/platforms\/windows\./, 'wine', 'ld', 'micromamba'),
  programs(/\/platforms\/(bad-networks|older-engines)\./, 'apt-get', 'dockerd', 'go', 'ip', 'micromamba'),
  {
    files: /\/docker\/(builds|compose-up|docker-project|docker-runtime)\./,
    async missing() {
      const { failed } = await execa({ reject: false })`docker compose version`;
      return failed ? 'docker compose' : undefined;
    },
  },
  programs(
    /\/browser\/(page-judge|three-engines)\./,
    'firefox',
    'geckodriver',
    'WebKitWebDriver',
    'xvfb-run',
  ),
  programs(/\/process\/frameworks\./, 'mvn', 'cargo'),
  programs(/\/e2e\/grade-class-docker\./, 'zip'),
  programs(/\/process\/top\./, 'tmux'),
];

const { values: args, positionals: folders } = parseArgs({
  options: { every: { type: 'string', default: '1' }, docker: { type: 'string' } },
  allowPositionals: true,
});
const wanted = filesIn(folders, Number(args.every)).filter(
  (file) => args.docker !== (NEEDS_ENGINE.test(file) ? 'none' : 'only'),
);
const leftOut = await impossibleHere(wanted);
const results = await runVitest(wanted.filter((file) => !leftOut.has(file)));

const failures = failuresIn(results);
for (const failure of failures) console.log(`FAILED ${failure}`);
for (const [file, missing] of leftOut) console.log(`NOT RUN ${file} needs ${missing}`);
const skipped = results.numPendingTests + results.numTodoTests + leftOut.size;
const isStrict = Boolean(process.env.DSC_REQUIRE_ALL);
// Vitest can also fail without a test to blame, such as for an unhandled error.
const failed = Math.max(failures.length, results.exitCode === 0 ? 0 : 1) + (isStrict ? skipped : 0);
const note = skipped === 0 ? '' : isStrict ? ` (${skipped} of them by not running)` : `, ${skipped} skipped`;
console.log(`${results.numPassedTests} passed, ${failed} failed${note}`);
process.exitCode = failed > 0 ? 1 : 0;

function programs(files: RegExp, ...names: string[]): Need {
  return { files, missing: () => names.filter((name) => !findProgram(name)).join(' and ') || undefined };
}

/** @returns paths in the project, with forward slashes */
function filesIn(folders: readonly string[], every: number): string[] {
  const found = globSync(folders.map((folder) => `${folder}/**/*.test.ts`));
  const files = found.map((file) => file.replaceAll(sep, '/')).sort();
  if (every === 1) return files;
  const endToEnd = files.filter((file) => file.startsWith('test/slow/e2e/'));
  const setups = files.filter((file) => OTHER_SETUPS.test(file));
  const always = files.filter((file) => !endToEnd.includes(file) && !setups.includes(file));
  const share = shareOf(endToEnd, every).filter((file) => file !== WHOLE_CLASS);
  return [...always, ...share, ...shareOf(setups, setups.length)];
}

/** @returns the files that this machine can't run, each with what's missing */
async function impossibleHere(files: readonly string[]): Promise<Map<string, string>> {
  const impossible = new Map<string, string>();
  for (const need of NEEDS) {
    const needy = files.filter((file) => need.files.test(file) && !impossible.has(file));
    const missing = needy.length > 0 && (await need.missing());
    if (missing) for (const file of needy) impossible.set(file, missing);
  }
  return impossible;
}

async function runVitest(
  files: readonly string[],
): Promise<JsonTestResults & { exitCode?: number | undefined }> {
  // Without files, Vitest would run all of them.
  if (files.length === 0) throw new Error(`This machine can't run any tests in ${folders.join(', ')}.`);
  const directory = await mkdtemp(join(tmpdir(), 'dsc-test-'));
  const report = join(directory, 'report.json');
  const words = ['run', ...files, '--reporter=default', '--reporter=json', `--outputFile=${report}`];
  try {
    const { exitCode } = await execa('vitest', words, { preferLocal: true, stdio: 'inherit', reject: false });
    return { ...JSON.parse(await readFile(report, 'utf8')), exitCode };
  } finally {
    await rm(directory, { recursive: true });
  }
}

/** Each failed test, and each file that failed outside of its tests, with the start of its error. */
function failuresIn({ testResults }: JsonTestResults): string[] {
  return testResults.flatMap(({ name, status, message, assertionResults }) => {
    const tests = assertionResults.filter((test) => test.status === 'failed');
    if (status === 'failed' && tests.length === 0) return [`${name}: ${message}`];
    return tests.map(({ fullName, failureMessages }) => {
      const lines = (failureMessages ?? []).join('\n').split('\n');
      return [`${name}: ${fullName}`, ...lines.slice(0, 30)].join('\n');
    });
  });
}
