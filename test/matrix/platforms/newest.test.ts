/** A clone of the last commit, on the newest Node, npm, and Python, with settings that change what npm installs. */
import { globSync } from 'node:fs';
import { appendFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { readText } from '../../../src/machine/files/files.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { ExitCode } from '../../../src/machine/user-error.ts';
import type { VerifyResult } from '../../../src/verify/result.ts';
import { checksPassed, checksPassedHere, VERIFY } from '../../support/checks-passed.ts';
import { json, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { everySessionIsSimulated } from '../../support/every-session.ts';
import { readReadme } from '../../support/readme.ts';

const folder = await mkdtemp(join(tmpdir(), 'dsc-newest-'));
const tools = join(folder, 'tools');
const python = join(folder, 'python');
const clone = join(folder, 'clone');
const course = join(clone, 'dsc-course');

const env = {
  ...TEST_ENVIRONMENT,
  PATH: [join(tools, 'node_modules/.bin'), join(python, 'bin'), join(folder, 'bin'), process.env.PATH].join(
    delimiter,
  ),
  XDG_CACHE_HOME: join(folder, 'cache'),
  DOCKER_HOST: `unix://${folder}/missing.sock`,
  NODE_ENV: 'production',
  npm_config_userconfig: join(folder, 'npmrc'),
  npm_config_prefix: folder,
  // `npm test` has passed this checkout's .npmrc on.
  npm_config_loglevel: undefined,
  npm_config_include: undefined,
  npm_config_allow_scripts: undefined,
};

const run = (command: string, cwd = course) =>
  execa(command, { cwd, env, shell: true, reject: false, stdin: 'ignore' });

async function succeed(command: string, cwd = course) {
  const result = await run(command, cwd);
  expect(result.exitCode, `${command}\n${result.stdout}\n${result.stderr}`).toBe(0);
  return result;
}

/** Makes the nodes' Python run this line when it starts, until the test ends. */
async function changePython(line: string): Promise<void> {
  const [packages] = globSync(`${env.XDG_CACHE_HOME}/dsc/python-*/lib/*/site-packages`);
  const file = join(packages!, 'change.pth');
  await writeFile(file, `${line}\n`);
  onTestFinished(() => rm(file));
}

beforeAll(async () => {
  const { stdout: usual } = await execa`npm config get userconfig`;
  const settings = [await readText(usual), 'allow-scripts=esbuild', 'update-notifier=false'];
  await writeFile(env.npm_config_userconfig, settings.join('\n'));
  await Promise.all([
    execa`npm install --prefix ${tools} node-${process.platform}-${process.arch} npm pnpm yarn`,
    execa`micromamba create --yes --quiet --prefix ${python} --channel conda-forge python`,
    execa`git clone --quiet ${packagePath()} ${clone}`,
  ]);
  console.log((await succeed('node --version; npm --version; python3 --version', clone)).stdout);
  return async () => {
    await run('npx dsc stop');
    // dsc might still be pruning its cache in the background.
    await rm(folder, { recursive: true, maxRetries: 5 });
  };
});

// Each test goes on where the previous one has ended.
test("the README's commands work", async () => {
  const [setup, ...others] = (await readReadme()).commands;
  await succeed(setup!, clone);
  const { stdout } = await succeed(others.join('\n'), clone);
  expect(stdout).toMatch(/is the leader in term.*0 passed.*node1 was killed/s);
});

test('after npm link, a bare dsc works', async () => {
  await succeed('npm link', clone);
  await succeed('dsc start');
  // From now on, only the course folder can provide the command.
  await rm(join(folder, 'bin', 'dsc'));
});

test('npx prints nothing of its own, and other package managers find dsc', async () => {
  const { version } = JSON.parse(await readFile(packagePath('package.json'), 'utf8'));
  for (const cwd of [course, join(course, 'typescript')])
    expect(await succeed('npx dsc --version', cwd)).toMatchObject({ stdout: version, stderr: '' });
  for (const manager of ['yarn', 'pnpm'])
    expect((await succeed(`${manager} dsc chaos kill node1`)).stdout).toContain('npx dsc chaos restart');
});

test("session 3 passes in TypeScript, with a package of the learner's", async () => {
  await writeSolution(course, 3);
  await succeed('npm pkg set dependencies.ms=2.1.3', join(course, 'typescript'));
  await appendFile(join(course, 'typescript/store/partitioned/ring.ts'), "import 'ms';\n");
  expect(json(await succeed('npx dsc verify --json'))).toMatchObject({ passed: true });
});

test('session 3 passes in Python', async () => {
  await succeed('npx dsc start session-3 --lang py');
  await writeSolution(course, 3);
  expect(json(await succeed('npx dsc verify --json'))).toMatchObject({ passed: true });
});

test('as many checks pass in virtual time and on live nodes as with the usual versions', async () => {
  const usual = await checksPassedHere();
  for (const lang of ['ts', 'py']) {
    const verified = await succeed(`npx dsc ${VERIFY.join(' ')} --solution --lang ${lang}`);
    expect(checksPassed(verified), lang).toEqual(usual);
  }
});

describe('in Python', () => {
  everySessionIsSimulated('py', (words) => run(`npx dsc ${words.join(' ')}`));
});

test('the simulator works without event loop policies, which Python has deprecated', async () => {
  await changePython(
    "import asyncio; [vars(module).pop('get_event_loop_policy', None) for module in (asyncio, asyncio.events)]",
  );
  await succeed('npx dsc verify 2 --solution --lang py --simulated');
});

test("if the simulator doesn't start, dsc says so, and uses live nodes", async () => {
  await changePython("import sys; sys.modules['simulation.clock'] = None");
  const verified = await run('npx dsc verify 1 --solution --lang py --json');
  expect(verified.exitCode, verified.stderr).toBe(ExitCode.inconclusive);
  const { results, notSimulated } = json<VerifyResult>(verified);
  expect(notSimulated).toContain("simulator doesn't start");
  expect(new Set(results.map(({ outcome }) => outcome.kind))).toEqual(new Set(['passed', 'not-judged']));
});
