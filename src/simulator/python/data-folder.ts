import {
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import type { Disk } from '../world/disk.ts';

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
  readonly #disk: Disk;
  readonly #name: string;
  /** What the disk has confirmed, by inode. */
  readonly #synced = new Map<number, Buffer>();

  /**
   * @param name the folder's name on the simulated disk
   * @param parent where to create the real folder
   */
  constructor(disk: Disk, name: string, parent: string) {
    this.path = mkdtempSync(join(parent, 'data-'));
    mkdirSync(`${this.path}-kept`);
    this.#disk = disk;
    this.#name = name;
    for (const [file, { content, synced }] of disk.below(name)) {
      const real = join(this.path, file);
      mkdirSync(dirname(real), { recursive: true });
      writeFileSync(real, content);
      const { ino } = statSync(real);
      this.#keep(real, ino);
      this.#synced.set(ino, synced);
    }
  }

  /**
   * Reads what a sync is about to write. The caller waits for the disk, and then calls the returned function
   * to confirm the sync.
   * @param size the file's size when the program asked for the sync, bytes
   */
  sync(inode: number, size: number): () => void {
    for (const [path, each] of this.#files()) {
      if (each !== inode) continue;
      this.#keep(path, inode);
      const content = readFileSync(path).subarray(0, size);
      return () => this.#synced.set(inode, content);
    }
    // It's a folder. File names survive a crash anyway.
    return () => {};
  }

  /** Puts the files back on the simulated disk. */
  close(): void {
    this.#disk.wipe(this.#name);
    for (const [path, inode] of this.#files()) {
      const synced = this.#synced.get(inode) ?? EMPTY;
      this.#disk.files.set(this.#name + path.slice(this.path.length), {
        content: readFileSync(path),
        synced,
      });
    }
    for (const path of [this.path, `${this.path}-kept`]) rmSync(path, { recursive: true, force: true });
  }

  /** Keeps the inode in use. If a new file got it, a crash would fill that file with a deleted one's content. */
  #keep(path: string, inode: number): void {
    const link = join(`${this.path}-kept`, `${inode}`);
    if (!existsSync(link)) linkSync(path, link);
  }

  *#files(folder = this.path): Iterable<[path: string, inode: number]> {
    for (const name of readdirSync(folder).sort()) {
      const path = join(folder, name);
      const status = statSync(path);
      if (status.isDirectory()) yield* this.#files(path);
      else yield [path, status.ino];
    }
  }
}
