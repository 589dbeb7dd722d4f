import { cp, mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { findPython, pythonEnvironment } from '../../../src/machine/python.ts';
import { courseIn } from '../../support/course-folder.ts';
import { spawnDsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('a Python environment is created again only if its interpreter is missing', async () => {
  const whole = dirname(dirname(await pythonEnvironment(() => {})));
  const cache = await temporaryFolder();
  vi.stubEnv('XDG_CACHE_HOME', cache);
  onTestFinished(() => void vi.unstubAllEnvs());
  const copy = join(cache, 'dsc', basename(whole));
  await mkdir(dirname(copy));
  await cp(whole, copy, { recursive: true, verbatimSymlinks: true });
  await rm(join(copy, 'bin', 'python3'));
  const steps: string[] = [];
  const python = await pythonEnvironment((step) => steps.push(step));
  expect([python, steps]).toEqual([join(copy, 'bin', 'python3'), [expect.stringContaining('environment')]]);
  await execa(python, ['-c', 'import aiohttp, websockets']);
  expect(await pythonEnvironment((step) => steps.push(step))).toBe(python);
  expect(steps).toHaveLength(1);
});

test("packages aren't taken from another Python's environment", async () => {
  const whole = dirname(dirname(await pythonEnvironment(() => {})));
  const cache = await temporaryFolder();
  vi.stubEnv('XDG_CACHE_HOME', cache);
  vi.stubEnv('PIP_NO_INDEX', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  await cp(whole, join(cache, 'dsc', 'python-other'), { recursive: true, verbatimSymlinks: true });
  await writeFile(join(cache, 'requirements.txt'), 'aiohttp');
  await expect(pythonEnvironment(() => {}, cache)).rejects.toMatchObject({ code: 'python-setup' });
});

test('an intact environment is used even if the shell has no Python', async () => {
  const python = await pythonEnvironment(() => {});
  const course = await courseIn(await temporaryFolder(), '1', '--lang', 'py');
  const env = { PATH: await temporaryFolder(), PIP_NO_INDEX: '1' };
  await symlink('/usr/bin/mkfifo', join(env.PATH, 'mkfifo'));
  const run = await spawnDsc(['verify', 'says-it-is-there', '--simulated'], course, env);
  expect(run).toMatchObject({ exitCode: 0, stderr: '' });
  expect(await readFile(join(course, '.venv/dsc-receipt.json'), 'utf8')).toContain(python);
});

test("a Python that a version manager offers only in the learner's folder is found", async () => {
  const python = await findPython();
  const folder = await temporaryFolder();
  const shim = `#!/bin/sh\n[ -f .python-version ] && exec ${python.path} "$@"`;
  await writeFile(join(folder, 'python3'), shim, { mode: 0o755 });
  await writeFile(join(folder, '.python-version'), python.version);
  vi.stubEnv('PATH', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  await expect(findPython()).rejects.toMatchObject({ code: 'python-missing' });
  expect(await findPython(undefined, folder)).toEqual(python);
});

test('any python3.N is found next to an old python3', async () => {
  const python = await findPython();
  const folder = await temporaryFolder();
  await writeFile(join(folder, 'python3'), '#!/bin/sh\necho /old; echo 3.9.6', { mode: 0o755 });
  await symlink(python.path, join(folder, 'python3.99'));
  vi.stubEnv('PATH', `/missing:${folder}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await findPython()).toEqual(python);
});
