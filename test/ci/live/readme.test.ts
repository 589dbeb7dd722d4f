import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { ExitCode } from '../../../src/machine/user-error.ts';
import { dsc, json, type Run } from '../../support/dsc.ts';
import { readStart } from '../../support/readme.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const OFFER = 'npx dsc start session-3 --solution';

// test/matrix/platforms/newest.test.ts runs them in a real clone, through npm and a shell.
test("the README's commands do what it says, in its order", async () => {
  const { commands, output } = await readStart();
  const { scripts } = JSON.parse(await readFile(packagePath('package.json'), 'utf8'));
  const endOfSetup: string = scripts.setup.split(' && ').at(-1);
  const clone = await temporaryFolder();
  await writeFile(join(clone, 'package.json'), '{}');
  const withoutDocker = { DOCKER_HOST: `unix://${clone}/missing.sock` };
  const throughNpx = { npm_lifecycle_event: 'npx', npm_lifecycle_script: 'dsc' };
  const run = (command: string, cwd: string) =>
    dsc(command.replace(/^(npx )?dsc /, '').split(' '), cwd, { ...withoutDocker, ...throughNpx });
  onTestFinished(async () => void (await run('dsc stop', clone)));

  let cwd = clone;
  const runs: Run[] = [];
  for (const command of [endOfSetup, ...commands.slice(1)]) {
    if (command.startsWith('cd ')) cwd = join(cwd, command.slice('cd '.length));
    else runs.push(await run(command, cwd));
  }

  expect(runs).toMatchObject([0, 0, 0, 0, ExitCode.checksFailed, 0].map((exitCode) => ({ exitCode })));
  const [, , election = '', , verified, killed = ''] = runs.map(({ stdout }) => stdout);
  const withoutNumbers = (text: string) => text.replace(/\d+/g, '0');
  for (const line of output) expect(withoutNumbers(election)).toContain(withoutNumbers(line));
  expect(election).not.toContain('--solution');
  expect(verified).toMatch(/To write.*\n0 passed/s);
  expect(verified).toContain(OFFER);
  expect(killed).toContain(OFFER);
  expect(killed.split('\n').filter((line) => line.length > 80)).toEqual([]);

  // Once the learner has begun, our solution is no longer offered, and another setup stays in their session.
  await appendFile(join(cwd, 'typescript/store/partitioned/ring.ts'), '// mine\n');
  for (const command of commands.slice(-2)) expect((await run(command, cwd)).stdout).not.toContain(OFFER);
  expect(json(await run(`${endOfSetup} --json`, clone))).toMatchObject({ session: 3 });
});
