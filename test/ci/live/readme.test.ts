import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { dsc, json } from '../../support/dsc.ts';
import { exitCodeOf, readReadme } from '../../support/readme.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const OFFER = 'npx dsc start session-3 --solution';

// test/ci/platforms/stock-node.test.ts runs them in a real clone, through npm and a shell.
test("the README's commands do what it says, in its order", async () => {
  const { commands, output } = await readReadme();
  const { scripts } = JSON.parse(await readFile(packagePath('package.json'), 'utf8'));
  const endOfSetup: string = scripts.setup.split(' && ').at(-1);
  const clone = await temporaryFolder();
  await writeFile(join(clone, 'package.json'), '{}');
  const withoutDocker = { DOCKER_HOST: `unix://${clone}/missing.sock` };
  const throughNpx = { npm_lifecycle_event: 'npx', npm_lifecycle_script: 'dsc' };
  const run = (command: string) =>
    dsc(command.split(' ').slice(2), clone, { ...withoutDocker, ...throughNpx });
  onTestFinished(async () => void (await run('npx dsc stop')));

  const printed: string[] = [];
  for (const command of [endOfSetup, ...commands.slice(1)]) {
    const { exitCode, stdout, stderr } = await run(command);
    expect(exitCode, `${command}\n${stderr}`).toBe(exitCodeOf(command));
    printed.push(stdout);
  }

  const [, , election = '', , firstScreen, , verified, killed = ''] = printed;
  const withoutNumbers = (text: string) => text.replace(/\d+/g, '0');
  for (const line of output) expect(withoutNumbers(election)).toContain(withoutNumbers(line));
  expect(election).not.toContain('--solution');
  expect(firstScreen).toMatch(/To write.*backoffMs.*dsc-course/s);
  expect(verified).toMatch(/To write.*\n0 passed/s);
  expect(verified).toContain(OFFER);
  expect(killed).toContain(OFFER);
  expect(killed.split('\n').filter((line) => line.length > 80)).toEqual([]);

  // Another setup stays in the learner's session, and once they've begun, our solution is no longer offered.
  await appendFile(join(clone, 'dsc-course/typescript/store/partitioned/ring.ts'), '// mine\n');
  expect(json(await run(`${endOfSetup} --json`))).toMatchObject({ session: 3 });
  for (const command of ['npx dsc verify', 'npx dsc chaos kill-leader'])
    expect((await run(command)).stdout).not.toContain(OFFER);
});
