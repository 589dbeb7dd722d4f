import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import type { PythonFiles } from './program.ts';

/** Real files. @param parent where to create folders */
export function localFiles(parent: string): PythonFiles {
  return {
    createFolder() {
      const folder = fs.mkdtempSync(join(parent, 'data-'));
      fs.mkdirSync(`${folder}-kept`);
      return folder;
    },
    removeFolder(folder) {
      try {
        for (const path of [folder, `${folder}-kept`]) fs.rmSync(path, { recursive: true });
      } catch {
        // On Windows, a virus scanner might have a file open. Python removes the parent folder later.
      }
    },
    list: (folder) => fs.readdirSync(folder),
    inodeOf(path) {
      // On Windows, inodes are too big for a number.
      const status = fs.statSync(path, { bigint: true });
      return status.isDirectory() ? undefined : String(status.ino);
    },
    read: (path) => fs.readFileSync(path),
    write(path, content) {
      fs.mkdirSync(dirname(path), { recursive: true });
      fs.writeFileSync(path, content);
    },
    reserveInode(folder, path, inode) {
      const link = join(`${folder}-kept`, inode);
      if (!fs.existsSync(link)) fs.linkSync(path, link);
    },
  };
}
