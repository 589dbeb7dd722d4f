import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { keepResults } from '../../../src/session/saved-results.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { courseIn } from '../../support/course-folder.ts';
import { spawnDsc } from '../../support/dsc.ts';
import { BROKEN } from '../../support/outcomes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const bin = packagePath('bin', 'dsc.js');
const HEAVY = ['dockerode', 'undici', 'execa', 'inquirer', 'ora', 'ws', 'diff'];

/** Runs dsc from its sources, where every package is a file of its own. The bundle runs the same modules. */
function packagesLoadedBy(words: readonly string[], cwd: string): Promise<string[]> {
  const main = pathToFileURL(packagePath('src/cli/main.ts'));
  return packagesLoadedByNode(
    ['-e', `import('${main}').then(({ main }) => main(${JSON.stringify(words)}))`],
    cwd,
  );
}

async function packagesLoadedByNode(args: readonly string[], cwd: string): Promise<string[]> {
  const file = join(await temporaryFolder(), 'loaded.json');
  await execa(process.execPath, ['--import', packagePath('test/support/loaded-packages.mjs'), ...args], {
    cwd,
    env: { LOADED_PACKAGES: file },
    reject: false,
  });
  return JSON.parse(await readFile(file, 'utf8'));
}

test.each(['--version', '-V'])("%s doesn't load any packages", async (word) => {
  const folder = await temporaryFolder();
  const { version } = JSON.parse(await readFile(packagePath('package.json'), 'utf8'));
  expect(await spawnDsc([word], folder)).toMatchObject({ stdout: version, exitCode: 0 });
  expect(await packagesLoadedByNode([bin, word], folder)).toEqual([]);
});

test("an output that can't be written, or a missing folder, is the machine's fault", async () => {
  const dsc = `${process.execPath} ${bin}`;
  const shell = async (script: string) =>
    execa('bash', ['-c', script], { cwd: await temporaryFolder(), reject: false });
  const full = await shell(`${dsc} list >/dev/full`);
  expect(full).toMatchObject({ exitCode: 3, stderr: expect.stringContaining('disk is full') });
  const gone = await shell(`mkdir gone; cd gone; rmdir ../gone; ${dsc} list`);
  expect(gone).toMatchObject({ exitCode: 3, stderr: expect.stringContaining('no longer exists') });
});

test("in CI, dsc doesn't ask questions, even in a terminal", async () => {
  const folder = await temporaryFolder();
  const command = `stty columns 100; CI=true ${process.execPath} ${bin} start session-1`;
  const { stdout, exitCode } = await execa('script', ['-qec', command, '/dev/null'], {
    cwd: folder,
    reject: false,
  });
  expect([exitCode, stdout]).toEqual([2, expect.stringContaining('--yes')]);
});

test.each([[['list']], [['list', '1']], [['--help']], [['verify', '--help']]])(
  "dsc %j doesn't load heavy packages",
  async (words) => {
    const loaded = await packagesLoadedBy(words, await courseIn(await temporaryFolder(), '1'));
    expect(loaded).toContain('chalk');
    expect(loaded.filter((name) => HEAVY.includes(name))).toEqual([]);
  },
);

test("hint doesn't load heavy packages, although it loads all checks", async () => {
  const workspace = await courseIn(await temporaryFolder(), '1');
  const [check] = await loadChecks(1);
  await keepResults(workspace, 1, [{ ...check!, outcome: BROKEN }], true);
  const loaded = await packagesLoadedBy(['hint'], workspace);
  expect(loaded.filter((name) => HEAVY.includes(name))).toEqual([]);
});

test("it isn't an error if the reader closes the pipe", async () => {
  const { stderr, exitCode } = await execa(
    'bash',
    ['-c', `"${process.execPath}" "${bin}" --help | head -1; exit \${PIPESTATUS[0]}`],
    {
      reject: false,
    },
  );
  expect({ stderr, exitCode }).toEqual({ stderr: '', exitCode: 0 });
});

test("a verdict that no one could read isn't a success", async () => {
  const command = `"${process.execPath}" "${bin}" verify 1 says-it-is-there --solution --simulated`;
  const script = `${command} >/dev/null; echo $?; ${command} | true; echo \${PIPESTATUS[0]}`;
  expect((await execa('bash', ['-c', script])).stdout).toBe('0\n130');
});
