import { globSync } from 'node:fs';
import { rm, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Finding } from '../../../src/cli/output/finding.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { DoctorOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("doctor is content with Python only while it has the course's packages, which --prepare fetches", async () => {
  const folder = await temporaryFolder();
  const machine = { XDG_CACHE_HOME: folder, DOCKER_HOST: `unix://${folder}/no-engine` };
  const doctor = async (flags: string[] = []) => {
    const run = await dsc(['doctor', '--json', ...flags], folder, machine);
    const findings: Finding[] = json<DoctorOutput>(run).findings;
    const states = (name: string) =>
      findings.filter(({ subject }) => subject === name).map(({ state }) => state);
    return {
      exitCode: run.exitCode,
      python: states('Python')[0],
      parts: states('Offline'),
      last: findings.at(-1),
    };
  };
  expect(await doctor()).toMatchObject({ exitCode: 0, python: 'note' });
  // Outside a course folder, `npx dsc` could be a stranger's package.
  expect((await dsc(['doctor'], folder, machine)).stdout).toMatch(/dsc\.js.? doctor --prepare/);
  expect(await doctor(['--prepare'])).toMatchObject({
    exitCode: 0,
    python: 'good',
    parts: ['good', 'good', 'good'],
    last: { subject: 'Ready', text: expect.stringContaining('TypeScript and Python') },
  });

  // The class is much later.
  for (const path of globSync(join(folder, 'dsc/*'))) await utimes(path, 1, 1);
  await dsc(['list'], folder, machine);
  expect(await doctor()).toMatchObject({ python: 'good' });

  await rm(globSync(join(folder, 'dsc/python-*/lib/*/site-packages/aiohttp'))[0]!, { recursive: true });
  expect(await doctor()).toMatchObject({ python: 'note' });
});
