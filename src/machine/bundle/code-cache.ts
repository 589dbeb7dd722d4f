/**
 * Compiles a script with V8's code cache (https://v8.dev/blog/code-caching-for-devs). Node's own compile cache has only
 * the functions that V8 compiles at once. This one is saved later, so it has all functions that have run by then.
 */
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { Script } from 'node:vm';
import { threadId } from 'node:worker_threads';
import { crc32 } from 'node:zlib';

const CHECKSUM_BYTES = 4;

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
  const checksumOf = (code: Buffer) => crc32(code, crc32(source));
  const cachedData = cacheFile ? readCache(cacheFile, checksumOf) : undefined;
  const script = new Script(source.toString('latin1'), { filename: file, cachedData });
  const isCached = cachedData !== undefined && !script.cachedDataRejected;
  const save = () => {
    if (cacheFile && !isCached) writeCache(cacheFile, script.createCachedData(), checksumOf);
  };
  return { script, save };
}

function readCache(file: string, checksumOf: (code: Buffer) => number): Buffer | undefined {
  try {
    const content = readFileSync(file);
    const code = content.subarray(0, -CHECKSUM_BYTES);
    return content.readUInt32LE(code.length) === checksumOf(code) ? code : undefined;
  } catch (_missingOrEmpty) {
    return undefined;
  }
}

function writeCache(file: string, code: Buffer, checksumOf: (code: Buffer) => number): void {
  const checksum = Buffer.alloc(CHECKSUM_BYTES);
  checksum.writeUInt32LE(checksumOf(code));
  const aside = `${file}.${process.pid}.${threadId}`;
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(aside, Buffer.concat([code, checksum]));
    renameSync(aside, file);
  } catch (_readOnlyOrFull) {
    // The next start is only slower.
  }
}
