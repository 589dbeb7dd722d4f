import { mkdir, readdir, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { copyCheckout } from '../../support/checkout.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, dscIn, json } from '../../support/dsc.ts';
import type { DoctorOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test.each([
  ['ts', 'typescript/messaging/retry.ts'],
  ['py', 'python/messaging/retry.py'],
  ['py', 'python/shared'],
])('in %s, if %s is missing, dsc says how to get it back', async (lang, path) => {
  const course = await courseIn(await temporaryFolder(), '1', '--lang', lang);
  await rm(join(course, path), { recursive: true });
  const { stdout } = await dsc(['verify', '--simulated', '--json'], course);
  expect(stdout).toContain("dsc start brings back the course's version");
});

test("a package that's missing after a pull isn't a bug in dsc", async () => {
  const clone = await copyCheckout();
  onTestFinished(() => rm(clone, { recursive: true }));
  const modules = join(clone, 'node_modules');
  await rm(modules);
  await mkdir(modules);
  for (const name of await readdir(packagePath('node_modules'))) {
    if (name !== 'yauzl') await symlink(packagePath('node_modules', name), join(modules, name));
  }
  const graded = await dscIn(clone, ['grade', '1', '.'], clone);
  expect([graded.exitCode, graded.stderr]).toEqual([3, expect.stringContaining('npm ci')]);
  const { findings } = json<DoctorOutput>(
    await dscIn(clone, ['doctor', '--json'], clone, { DOCKER_HOST: 'unix:///nowhere' }),
  );
  expect(findings).toContainEqual(
    expect.objectContaining({ state: 'bad', text: expect.stringContaining('yauzl') }),
  );
});
