import type { BigIntStats, StatSyncOptions } from 'node:fs';
import { cp, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const MACHINE = { id: 'one', host: 'at-home', device: 1n };

/** The folder's identity on a Linux machine with these properties, which only root could really change. */
async function identityOn({ id, host, device }: typeof MACHINE, folder: string) {
  const fs = await vi.importActual<typeof import('node:fs')>('node:fs');
  const os = await vi.importActual<typeof import('node:os')>('node:os');
  vi.resetModules();
  vi.doMock('node:os', () => ({ ...os, hostname: () => host }));
  vi.doMock('node:fs', () => ({
    ...fs,
    readFileSync: () => id,
    statSync(path: string, options: StatSyncOptions) {
      const found = fs.statSync(path, options) as BigIntStats | undefined;
      return found && Object.assign(found, { dev: device });
    },
  }));
  const { folderIdentity } = await import('../../../../../src/machine/files/files.ts');
  vi.doUnmock('node:os');
  vi.doUnmock('node:fs');
  return folderIdentity(folder);
}

test.runIf(process.platform === 'linux')(
  'a folder keeps its identity with a new name, host name, or device number, but not in a copy or on another machine',
  async () => {
    const [folder, parent] = [await temporaryFolder(), await temporaryFolder()];
    const [moved, copy] = [join(parent, 'moved'), join(parent, 'copy')];
    const identity = await identityOn(MACHINE, folder);
    await writeFile(join(folder, 'new'), '');
    await rename(folder, moved);
    await cp(moved, copy, { recursive: true, preserveTimestamps: true });
    expect(await identityOn({ ...MACHINE, host: 'at-school', device: 2n }, moved)).toBe(identity);
    expect(await identityOn(MACHINE, copy)).not.toBe(identity);
    expect(await identityOn({ ...MACHINE, id: 'other' }, moved)).not.toBe(identity);
  },
);
