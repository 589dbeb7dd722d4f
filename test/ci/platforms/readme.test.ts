/** The README's commands in a clone of the last commit, on a bare machine with the oldest Node and its own npm. */
import { appendFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { startBareMachine } from '../../rig/bare-machine.ts';
import { json, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { installNode, installNpm, OLDEST_NODE } from '../../support/other-node.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { readReadme } from '../../support/readme.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** The one that comes with the oldest Node. */
const NPM = '11.12.1';

/** The test installs the packages, and builds dsc twice. */
const WITHIN_MS = 900_000;

const OFFER = 'npx dsc start session-3 --solution';

/** A starter doesn't pass. Without a terminal, `npx dsc` checks it once. */
const FAILING = ['npx dsc', 'npx dsc verify'];

/** Nothing listens at this proxy's port. */
const OFFLINE = { npm_config_proxy: 'http://127.0.0.1:1', npm_config_https_proxy: 'http://127.0.0.1:1' };

test('every block does what the README says, in its order, and the tests run even with ignore-scripts', {
  timeout: WITHIN_MS,
}, async () => {
  const clone = await temporaryFolder();
  await execa`git clone --quiet ${packagePath()} ${clone}`;
  using machine = await startBareMachine([await installNode(OLDEST_NODE), await installNpm(NPM)]);
  const attempt = (command: string, variables = {}) =>
    execa(...machine.enter(command, { ...TEST_ENVIRONMENT, ...variables }), {
      cwd: clone,
      stdin: 'ignore',
      reject: false,
    });
  const run = async (command: string, variables = {}) => {
    const result = await attempt(command, variables);
    expect(result.exitCode, `${command}\n${result.stderr}`).toBe(0);
    return result;
  };
  const responding = async () =>
    json<StatusOutput>(await run('npx dsc status --json')).nodes.filter(({ health }) => health);
  expect((await run('node --version; npm --version')).stdout).toBe(`v${OLDEST_NODE}\n${NPM}`);

  const { commands, testCommands, output } = await readReadme();
  const [setup, ...others] = commands;
  const { stdout: welcome } = await run(setup!);
  expect(welcome).toMatch(/\n\nSession 1: .*\nNext: +npx dsc$/s);
  expect(welcome).not.toContain('git clean');
  expect(await responding()).toHaveLength(3);

  // Windows can't delete a package that running nodes have loaded, and without a network, none would come back.
  const installedAt = async () => (await stat(join(clone, 'node_modules/koffi/package.json'))).ctimeMs;
  const before = await installedAt();
  await run(setup!, OFFLINE);
  await run('npm config set ignore-scripts=true');
  const tested = await run(`${testCommands.join('\n')} -- test/quick/unit/scripts/prepare`, OFFLINE);
  expect(tested.stdout).toMatch(/ passed, 0 failed$/);
  await run('npm config delete ignore-scripts');
  expect(await installedAt()).toBe(before);
  expect((await run('git status --porcelain')).stdout).toBe('');
  expect(await responding()).toHaveLength(3);

  const printed: string[] = [];
  for (const command of others) {
    const { exitCode, stdout, stderr } = await attempt(command);
    expect(exitCode, `${command}\n${stderr}`).toBe(FAILING.includes(command) ? 1 : 0);
    printed.push(stdout);
  }
  const [, election = '', , firstScreen, , verified, killed = ''] = printed;
  const withoutNumbers = (text: string) => text.replace(/\d+/g, '0');
  for (const line of output) expect(withoutNumbers(election)).toContain(withoutNumbers(line));
  expect(election).not.toContain('--solution');
  expect(firstScreen).toMatch(/To write.*backoffMs.*dsc-course.*chapter-1 /s);
  expect(verified).toMatch(/To write.*\n0 passed/s);
  expect(verified).toContain(OFFER);
  expect(killed).toContain(OFFER);
  expect(killed.split('\n').filter((line) => line.length > 80)).toEqual([]);

  // The setup's last step stays in the learner's session, and once they've begun, our solution is no longer offered.
  await appendFile(join(clone, 'dsc-course/typescript/store/partitioned/ring.ts'), '// mine\n');
  expect(json(await run('npx dsc start --yes --json'))).toMatchObject({ session: 3 });
  for (const command of ['npx dsc verify', 'npx dsc chaos kill-leader'])
    expect((await attempt(command)).stdout).not.toContain(OFFER);
  await run('npx dsc stop');
});
