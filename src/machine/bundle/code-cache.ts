/**
 * Compiles a script with V8's code cache (https://v8.dev/blog/code-caching-for-devs). Node's own compile cache has only
 * the functions that V8 compiles at once. This one is saved later, so it has all functions that have run by then.
 */
import { readFileSync } from 'node:fs';
import { Script } from 'node:vm';
import { readCacheFile, writeCacheFile } from '../files/cache-file.ts';

export interface CachedScript {
  script: Script;
  /** Writes the cache, unless the script was compiled from it. Never throws. */
  save(): void;
}

/**
 * @param file the absolute path of a script in ASCII
 * @param cacheFile can be missing, outdated, damaged, or read-only; undefined if there's no place for a cache
 */
export function compileWithCache(file: string, cacheFile: string | undefined): CachedScript {
  const source = readFileSync(file);
  // V8 checks only the source's length, and can crash on damaged data.
  const cachedData = cacheFile ? readCacheFile(cacheFile, source) : undefined;
  const script = new Script(source.toString('latin1'), { filename: file, cachedData });
  const isCached = cachedData !== undefined && !script.cachedDataRejected;
  const save = () => {
    if (cacheFile && !isCached) writeCacheFile(cacheFile, source, script.createCachedData());
  };
  return { script, save };
}
