import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';

/** Length of a SHA-256. */
const CHECKSUM_BYTES = 32;

/**
 * Keeps results that are slow to compute in files, so that the next build can reuse them. Each file starts
 * with a checksum of the result and of everything it was made from. If the file is outdated, truncated, or
 * not ours, the checksum doesn't match, and the result is computed again. So two builds can safely write at
 * the same time. There's one file per name, so the folder doesn't grow with each build.
 */
export class BuildCache {
  readonly #folder: string;
  readonly #madeBy: string;
  readonly #fresh = new Map<string, { from: string; result: unknown }>();

  /**
   * @param folder absolute path; doesn't have to exist or be writable
   * @param madeBy a hash of the code that computes the results
   */
  constructor(folder: string, madeBy: string) {
    this.#folder = folder;
    this.#madeBy = madeBy;
  }

  /**
   * Returns the cached result, or computes it.
   * @param name the result's name: `page introduction.md`
   * @param from everything that the result depends on
   * @param make computes a result that `structuredClone` can copy
   */
  async get<T>(name: string, from: string, make: () => Promise<T>): Promise<T> {
    const kept = this.#read(name, from);
    if (kept) return deserialize(kept) as T;
    const result = await make();
    this.#fresh.set(name, { from, result });
    return result;
  }

  /** Writes new results to disk. Call it only after a build without errors. */
  save(): void {
    if (this.#fresh.size === 0) return;
    try {
      mkdirSync(this.#folder, { recursive: true });
      for (const [name, { from, result }] of this.#fresh) {
        const bytes = serialize(result);
        writeFileSync(this.#fileOf(name), Buffer.concat([this.#checksum(name, from, bytes), bytes]));
      }
    } catch {
      // Then the next build will compute them again.
    }
  }

  #read(name: string, from: string): Buffer | undefined {
    try {
      const file = readFileSync(this.#fileOf(name));
      const bytes = file.subarray(CHECKSUM_BYTES);
      return this.#checksum(name, from, bytes).equals(file.subarray(0, CHECKSUM_BYTES)) ? bytes : undefined;
    } catch {
      // Whatever can't be read is computed again.
      return undefined;
    }
  }

  #checksum(name: string, from: string, bytes: Uint8Array): Buffer {
    const parts = [process.version, this.#madeBy, name, from];
    return createHash('sha256').update(JSON.stringify(parts)).update(bytes).digest();
  }

  #fileOf(name: string): string {
    return join(this.#folder, encodeURIComponent(name));
  }
}

/**
 * @param paths absolute paths of files and folders
 * @returns a hash of the names and contents of all files in them
 */
export function hashOf(paths: readonly string[]): string {
  const hash = createHash('sha256');
  const add = (path: string, isFolder: boolean) => {
    if (isFolder) {
      for (const entry of readdirSync(path, { withFileTypes: true })) {
        if (entry.name !== '__pycache__') add(join(path, entry.name), entry.isDirectory());
      }
    } else {
      const bytes = readFileSync(path);
      hash.update(`${path}\n${bytes.length}\n`).update(bytes);
    }
  };
  for (const path of paths) add(path, statSync(path).isDirectory());
  return hash.digest('hex');
}
