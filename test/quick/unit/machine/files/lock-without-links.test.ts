import { link } from 'node:fs/promises';
import { expect, test, vi } from 'vitest';
import { withLock } from '../../../../../src/machine/files/lock.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('node:fs/promises', async (original) => ({ ...(await original()), link: vi.fn() }));

// Linux, macOS, Windows, and some FUSE drivers each have their own code for that.
test.for(['EPERM', 'ENOTSUP', 'EISDIR', 'ENOSYS'])(
  'a lock works on a disk that refuses links with %s',
  async (code) => {
    vi.mocked(link).mockRejectedValue(Object.assign(new Error(code), { code, syscall: 'link' }));
    const folder = await temporaryFolder();
    await withLock(folder, 'start', async () => {
      await expect(withLock(folder, 'verify', async () => {})).rejects.toMatchObject({
        code: 'workspace-busy',
      });
    });
    expect(await withLock(folder, 'verify', async () => 'done')).toBe('done');
  },
);
