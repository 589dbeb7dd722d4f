// An append-only file with one JSON record per line. Records that pile up during an fsync share the next one.

import { type FileHandle, mkdir, open, readFile } from 'node:fs/promises';
import { join } from 'node:path';

export class Journal<T> {
  readonly #file: FileHandle;
  #unwritten: string[] = [];
  #synced = Promise.resolve();

  constructor(file: FileHandle) {
    this.#file = file;
  }

  append(record: T): void {
    const startsBatch = this.#unwritten.push(`${JSON.stringify(record)}\n`) === 1;
    if (startsBatch) this.#synced = this.#synced.then(() => this.#write());
  }

  /** Resolves once everything appended so far is on disk. After one failed write, it always rejects. */
  synced(): Promise<void> {
    return this.#synced;
  }

  async #write(): Promise<void> {
    await this.#file.appendFile(this.#unwritten.splice(0).join(''));
    await this.#file.datasync();
  }
}

export async function openJournal<T>(dir: string): Promise<{ journal: Journal<T>; records: T[] }> {
  await mkdir(dir, { recursive: true });
  const path = join(dir, 'journal.jsonl');
  const file = await open(path, 'a');
  const bytes = await readFile(path);
  // Whatever follows the last newline is half a record, which nobody was promised.
  const intact = bytes.subarray(0, bytes.lastIndexOf('\n') + 1);
  await file.truncate(intact.length);
  // The previous process may have died between a write and its fsync.
  await file.sync();
  await syncFolder(dir);
  const lines = intact.toString().split('\n').slice(0, -1);
  return { journal: new Journal(file), records: lines.map((line) => JSON.parse(line)) };
}

/** A new file survives a power failure only if its folder is synced, too. Windows can't do that. */
async function syncFolder(dir: string): Promise<void> {
  if (process.platform === 'win32') return;
  const folder = await open(dir, 'r');
  await folder.sync();
  await folder.close();
}
