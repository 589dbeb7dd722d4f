import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';
import { listPackages, writeProgram } from '../../support/frameworks.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("grading installs each submission's packages, but runs none of its scripts", async () => {
  const cwd = await temporaryFolder();
  const names = ['express', 'fastapi'] as const;
  for (const name of names) {
    await mkdir(join(cwd, name));
    await writeProgram(name, join(cwd, name));
    await listPackages(name, join(cwd, name));
  }
  await execa({ cwd: join(cwd, 'express/messaging') })`npm pkg set scripts.preinstall=false`;
  const { submissions, rubric } = json(await dsc(['grade', '1', ...names, '--from-scratch', '--json'], cwd));
  expect(submissions).toMatchObject(names.map(() => ({ points: rubric.length, notes: [] })));
}, 600_000);
