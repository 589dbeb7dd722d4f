import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { pythonEnvironment } from '../../../src/machine/python.ts';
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
