/** Since 29.5, the engine responds to a build before it has read the context. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ExitCode } from '../../../src/machine/user-error.ts';
import { Rig } from '../../rig/rig.ts';

/** The first run compiles the engine. */
const WITHIN_MS = 1_800_000;

test.for(['ts', 'py'])(
  "the design's three commands work on Engine 29, in %s",
  { timeout: WITHIN_MS },
  async (lang) => {
    const rig = await Rig.start('29');
    onTestFinished(() => rig.stop());
    const started = await rig.run(['dsc', 'start', 'session-3', '--lang', lang, '--yes', '--no-book']);
    expect(started.stdout, started.stderr).toMatch(/in containers \(Docker 29\./);
    const run = (command: string) => rig.run(['sh', '-c', command], { cwd: join(rig.home, 'dsc-course') });
    expect((await run('dsc verify')).exitCode).toBe(ExitCode.checksFailed);

    await run('dsc solution --out ../ours && cp -R ../ours/*/ .');
    const verified = await run('dsc verify');
    expect(verified.exitCode, verified.stdout + verified.stderr).toBe(ExitCode.ok);
    expect(verified.stdout).toContain('On live nodes (runtime docker)');
    expect((await run('dsc chaos kill-leader')).stdout).toContain('killed');
    expect((await run('docker ps --filter=status=exited --format={{.Names}}')).stdout).toMatch(
      /^\S+-node\d-1$/,
    );

    await run('dsc stop');
    expect((await run('docker ps --all --quiet')).stdout).toBe('');
  },
);
