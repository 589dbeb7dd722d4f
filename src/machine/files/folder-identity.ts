import { statSync } from 'node:fs';

/**
 * Identifies a folder by its inode number, which stays the same when the folder is renamed. A copy has a
 * different one.
 * @returns undefined if there's no such folder
 */
export function folderIdentity(folder: string): string | undefined {
  const found = statSync(folder, { bigint: true, throwIfNoEntry: false });
  return found && `${found.dev}-${found.ino}`;
}
