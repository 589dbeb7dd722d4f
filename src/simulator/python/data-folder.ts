import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import type { Disk } from '../world/disk.ts';
import type { PythonFiles } from './program.ts';

const EMPTY = Buffer.alloc(0);

/**
 * A node's DATA_DIR as real files, because Python programs use Python's real file functions. The files exist only while
 * the process runs. Between two processes, the simulated disk keeps what the last one left, or what survived its crash.
 *
 * Files are recognized by their inode, so they can be renamed. A file that was renamed without being synced is empty
 * after a crash.
 */
export class DataFolder {
  /** Where the real files are. */
  readonly path: string;
  /** Has a hard link to each synced file, so that no other file gets its inode. */
  readonly #links: string;
  readonly #disk: Disk;
  readonly #name: string;
  readonly #files: PythonFiles;
  /** What the disk has confirmed, by inode. */
  readonly #synced = new Map<string, Buffer>();

  /** @param name the folder's name on the simulated disk */
  constructor(disk: Disk, name: string, files: PythonFiles) {
    this.path = fs.mkdtempSync(join(files.parent, 'data-'));
    this.#links = `${this.path}-kept`;
    fs.mkdirSync(this.#links);
    this.#files = files;
    this.#disk = disk;
    this.#name = name;
    for (const [file, { content, synced }] of disk.below(name)) {
      const real = `${this.path}/${file}`;
      fs.mkdirSync(dirname(real), { recursive: true });
      fs.writeFileSync(real, content);
      const inode = files.inodeOf(real);
      this.#reserveInode(real, inode);
      this.#synced.set(inode, synced);
    }
  }

  /**
   * Reads what a sync is about to write. The caller waits for the disk, and then calls the returned function
   * to confirm the sync.
   * @param size the file's size when the program asked for the sync, bytes
   */
  sync(inode: string, size: number): () => void {
    for (const [path, each] of this.#walk()) {
      if (each !== inode) continue;
      // If a new file got this inode, a crash would fill that file with a deleted one's content.
      this.#reserveInode(path, inode);
      const content = fs.readFileSync(path).subarray(0, size);
      return () => this.#synced.set(inode, content);
    }
    // It's a folder. File names survive a crash anyway.
    return () => {};
  }

  /** Puts the files back on the simulated disk. */
  close(): void {
    this.#copyToDisk();
    try {
      for (const folder of [this.path, this.#links]) fs.rmSync(folder, { recursive: true });
    } catch {
      // On Windows, a virus scanner might have a file open. Python removes the parent folder later.
    }
  }

  #reserveInode(path: string, inode: string): void {
    const link = join(this.#links, inode);
    if (!fs.existsSync(link)) fs.linkSync(path, link);
  }

  #copyToDisk(): void {
    this.#disk.wipe(this.#name);
    for (const [path, inode] of this.#walk()) {
      const synced = this.#synced.get(inode) ?? EMPTY;
      this.#disk.files.set(this.#name + path.slice(this.path.length), {
        content: fs.readFileSync(path),
        synced,
      });
    }
  }

  *#walk(folder = this.path): Iterable<[path: string, inode: string]> {
    for (const name of fs.readdirSync(folder).sort()) {
      const path = `${folder}/${name}`;
      if (fs.statSync(path).isDirectory()) yield* this.#walk(path);
      else yield [path, this.#files.inodeOf(path)];
    }
  }
}
