/** The README's commands in a clone of the last commit, on the oldest Node with its own npm, and with an empty home folder. */
import { appendFile, mkdir } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { json, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { installNode, installNpm, OLDEST_NODE } from '../../support/other-node.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { readReadme } from '../../support/readme.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** The one that comes with the oldest Node. */
const NPM = '11.12.1';

/** The test installs the packages twice, and builds dsc. */
const WITHIN_MS = 900_000;

const OFFER = 'npx dsc start session-3 --solution';

/** A starter doesn't pass. Without a terminal, `npx dsc` checks it once. */
const FAILING = ['npx dsc', 'npx dsc verify'];

/** Of this machine's settings, the clone gets only what it takes to reach the registries. */
const NPM_SETTINGS = ['registry', 'cafile', 'proxy', 'https-proxy', 'noproxy'];
const VARIABLES = /^(\w+_proxy|NODE_EXTRA_CA_CERTS|SSL_CERT_\w+|PIP_CERT|PIP_INDEX_URL)$/i;

async function registryVariables(): Promise<Record<string, string | undefined>> {
  const settings = JSON.parse((await execa`npm config list --json`).stdout);
  const names = NPM_SETTINGS.filter((name) => settings[name]);
  return Object.fromEntries([
    ...names.map((name) => [`npm_config_${name}`, String(settings[name])]),
    ...Object.entries(process.env).filter(([name]) => VARIABLES.test(name)),
  ]);
}

test('every block does what the README says, in its order, and the tests run even with ignore-scripts', {
  timeout: WITHIN_MS,
}, async () => {
  const folder = await temporaryFolder();
  const [home, clone] = [join(folder, 'home'), join(folder, 'clone')];
  await mkdir(home);
  await execa`git clone --quiet ${packagePath()} ${clone}`;
  const env = {
    ...TEST_ENVIRONMENT,
    ...(await registryVariables()),
    HOME: home,
    PATH: [await installNode(OLDEST_NODE), await installNpm(NPM), '/usr/bin', '/bin'].join(delimiter),
    DOCKER_HOST: `unix://${folder}/missing.sock`,
  };
  const run = execa({ cwd: clone, env, extendEnv: false, shell: true, stdin: 'ignore' });
  expect((await run('node --version; npm --version')).stdout).toBe(`v${OLDEST_NODE}\n${NPM}`);

  const { commands, output } = await readReadme();
  const [setup, ...others] = commands;
  onTestFinished(async () => void (await run('npx dsc stop')));
  await run(setup!);
  const { nodes } = json<StatusOutput>(await run('npx dsc status --json'));
  expect(nodes.filter(({ health }) => health)).toHaveLength(3);

  const printed: string[] = [];
  for (const command of others) {
    const { exitCode, stdout, stderr } = await run({ reject: false })(command);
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
    expect((await run({ reject: false })(command)).stdout).not.toContain(OFFER);
  await run('npx dsc stop');

  await run('npm config set ignore-scripts=true');
  await run('npm ci');
  expect((await run('npm test -- test/quick/unit/scripts/prepare')).stdout).toMatch(/ passed, 0 failed$/);
});
