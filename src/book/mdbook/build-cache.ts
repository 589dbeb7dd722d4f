import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { readCacheFile, writeCacheFile } from '../../machine/files/cache-file.ts';

/**
 * Keeps results that are slow to compute in files, so that the next build can reuse them. There's one file per name, so
 * the folder doesn't grow with each build.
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
    const kept = readCacheFile(this.#fileOf(name), this.#madeFrom(name, from));
    if (kept) return deserialize(kept) as T;
    const result = await make();
    this.#fresh.set(name, { from, result });
    return result;
  }

  /** Writes new results to disk. Call it only after a build without errors. */
  save(): void {
    for (const [name, { from, result }] of this.#fresh)
      writeCacheFile(this.#fileOf(name), this.#madeFrom(name, from), serialize(result));
  }

  #madeFrom(name: string, from: string): string {
    return JSON.stringify([process.version, this.#madeBy, name, from]);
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
