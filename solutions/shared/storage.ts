import { type FileHandle, mkdir, open, truncate } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * A log file of JSON records, one per line.
 *
 * Appended records stay in this process until `sync` writes them and the disk confirms them. A SIGKILL therefore
 * loses exactly what wasn't synced. (Bytes that the operating system already has would survive, so a missing sync
 * would show only when the power fails.)
 */
export class Storage {
  readonly #file: FileHandle;
  #unwritten = '';
  /** Settles once the last write and all earlier ones are on disk. */
  #lastWrite: Promise<void> = Promise.resolve();
  /** The next write, if one is scheduled. It will include `#unwritten`. */
  #plannedWrite: Promise<void> | undefined;

  private constructor(file: FileHandle) {
    this.#file = file;
  }

  /**
   * Opens or creates a log and reads its records. If the last record is torn, it's cut off.
   *
   * @throws Error if a record before the last one can't be read
   */
  static async open(dataDir: string, name: string): Promise<{ storage: Storage; records: unknown[] }> {
    await mkdir(dataDir, { recursive: true });
    const path = join(dataDir, name);
    const file = await open(path, 'a+');
    const bytes = await file.readFile();
    const { records, validBytes } = readRecords(bytes, name);
    if (validBytes < bytes.length) {
      console.error(`${name}: cut off a torn record of ${bytes.length - validBytes} bytes at the end`);
      // By its path, because Windows can't truncate a file through a handle that only appends.
      await truncate(path, validBytes);
    }
    await file.sync();
    await syncDirectory(dataDir);
    return { storage: new Storage(file), records };
  }

  /** Adds a record to the log. It's safe only after the next `sync` has resolved. */
  append(record: unknown): void {
    this.#unwritten += `${JSON.stringify(record)}\n`;
  }

  /**
   * Resolves when everything appended so far is on disk. Calls made during a write share the next one.
   * If a write fails, the process exits.
   */
  sync(): Promise<void> {
    if (this.#unwritten !== '' && this.#plannedWrite === undefined) {
      this.#plannedWrite = this.#lastWrite.then(() => this.#write());
      this.#lastWrite = this.#plannedWrite;
    }
    return this.#lastWrite;
  }

  async close(): Promise<void> {
    await this.sync();
    await this.#file.close();
  }

  async #write(): Promise<void> {
    const bytes = this.#unwritten;
    this.#unwritten = '';
    this.#plannedWrite = undefined;
    try {
      await this.#file.appendFile(bytes);
      await this.#file.datasync();
    } catch (error) {
      // There's no telling what's on disk now, and a second sync could report success for data that's lost.
      console.error(`The log can't be written, so this node exits: ${(error as Error).message}`);
      process.exit(1);
    }
  }
}

/** Reads all complete records. Throws if a broken one is followed by others. */
export function readRecords(bytes: Buffer, name: string): { records: unknown[]; validBytes: number } {
  const records: unknown[] = [];
  let start = 0;
  while (start < bytes.length) {
    const end = bytes.indexOf('\n', start);
    if (end === -1) break;
    const record = parseRecord(bytes.subarray(start, end));
    if (record === undefined) {
      if (end + 1 < bytes.length) throw new Error(`${name} is damaged at byte ${start}`);
      break;
    }
    records.push(record);
    start = end + 1;
  }
  return { records, validBytes: start };
}

function parseRecord(line: Buffer): unknown {
  try {
    return JSON.parse(line.toString());
  } catch {
    return undefined;
  }
}

/** A new file's name is on disk only after its directory has been synced. Windows has no such call. */
async function syncDirectory(path: string): Promise<void> {
  if (process.platform === 'win32') return;
  const directory = await open(path, 'r');
  await directory.sync();
  await directory.close();
}
