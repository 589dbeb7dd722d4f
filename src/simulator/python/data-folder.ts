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
  readonly #disk: Disk;
  readonly #name: string;
  readonly #files: PythonFiles;
  /** What the disk has confirmed, by inode. */
  readonly #synced = new Map<string, Buffer>();

  /** @param name the folder's name on the simulated disk */
  constructor(disk: Disk, name: string, files: PythonFiles) {
    this.path = files.createFolder();
    this.#files = files;
    this.#disk = disk;
    this.#name = name;
    for (const [file, { content, synced }] of disk.below(name)) {
      const real = `${this.path}/${file}`;
      files.write(real, content);
      const inode = files.inodeOf(real)!;
      files.reserveInode(this.path, real, inode);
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
      this.#files.reserveInode(this.path, path, inode);
      const content = this.#files.read(path).subarray(0, size);
      return () => this.#synced.set(inode, content);
    }
    // It's a folder. File names survive a crash anyway.
    return () => {};
  }

  /** Puts the files back on the simulated disk. */
  close(): void {
    this.copyToDisk();
    this.#files.removeFolder(this.path);
  }

  copyToDisk(): void {
    this.#disk.wipe(this.#name);
    for (const [path, inode] of this.#walk()) {
      const synced = this.#synced.get(inode) ?? EMPTY;
      this.#disk.files.set(this.#name + path.slice(this.path.length), {
        content: this.#files.read(path),
        synced,
      });
    }
  }

  *#walk(folder = this.path): Iterable<[path: string, inode: string]> {
    for (const name of this.#files.list(folder).sort()) {
      const path = `${folder}/${name}`;
      const inode = this.#files.inodeOf(path);
      if (inode === undefined) yield* this.#walk(path);
      else yield [path, inode];
    }
  }
}
