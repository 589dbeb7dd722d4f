import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folders: string[] = [];

/** A folder that's deleted at the end of the test, after its other cleanups. */
export async function temporaryFolder(): Promise<string> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-test-')));
  folders.push(folder);
  return folder;
}

export async function removeTemporaryFolders(): Promise<void> {
  // Nodes that are still running end only once their folder is gone, and can write to it until then.
  for (const folder of folders.splice(0).reverse())
    await rm(folder, { recursive: true, force: true, maxRetries: 10 });
}
