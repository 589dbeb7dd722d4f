import { existsSync } from 'node:fs';
import { mkdir, open, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { inodeIdentity } from '../../../src/machine/files/files.ts';
import { openStack } from '../../../src/session/session-target.ts';
import { DISKS_LOCK } from '../../../src/stack/process/handover.ts';
import { FROM_CLIENT, JOURNAL } from '../../support/small-program.ts';
import { MINE, usedProcesses } from '../../support/used-processes.ts';

describe('on processes', () => {
  test('after dsc stop, a start resumes with the data and the settings, and --wipe begins without them', async () => {
    const { run, journals, vnodes } = await usedProcesses();
    await run('chaos restart node2 --set VNODES=8');
    expect(await run('stop')).toContain('They keep their data and settings.');
    expect(await run('start')).toMatch(/started with their earlier data.*node2: VNODES=8/);
    expect(await vnodes()).toBe('7,8,7');
    await run('start --set VNODES=9');
    expect(await vnodes()).toBe('9,9,9');
    expect(await journals()).toEqual(MINE);

    expect(await run('start --wipe')).toContain('started with empty data');
    expect(await vnodes()).toBe('64,64,64');
    expect(await journals()).toEqual({});
  });
});

describe('two machines that share a folder', () => {
  test("a start waits for the other machine's lock, and files that its nodes still have open no longer count", async () => {
    const { home, run, journals } = await usedProcesses();
    await run('stop');
    const lock = join(home, DISKS_LOCK.name);
    const holder = { pid: 1, machine: 'other', host: 'lab-2', processStart: '', command: 'start' };
    await writeFile(lock, JSON.stringify({ ...holder, folder: inodeIdentity(home), since: '' }));
    const records = join(home, 'run', 'other-1-1');
    await mkdir(records, { recursive: true });
    await using journal = await open(join(home, 'disks/session-3/node1', JOURNAL), 'a');

    const starting = run('start');
    await expect.poll(() => existsSync(records)).toBe(false);
    await journal.write(FROM_CLIENT);
    expect(await openStack(home)).toBeUndefined();
    expect(JSON.parse(await readFile(lock, 'utf8'))).toMatchObject(holder);
    await rm(lock);
    await starting;
    await journal.write('too late');
    expect(await journals()).toEqual({ [join('node1', JOURNAL)]: FROM_CLIENT.repeat(2) });
  });
});
