/**
 * Files with a result that can be computed again. Each ends with a checksum of its content and of what that was made
 * from, so an outdated or damaged file counts as missing. For JSON, see `withChecksum`.
 */
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { threadId } from 'node:worker_threads';
import { crc32 } from 'node:zlib';

const CHECKSUM_BYTES = 4;

/**
 * @param madeFrom everything that the content depends on
 * @returns undefined if the file can't be read, is damaged, or was made from something else
 */
export function readCacheFile(file: string, madeFrom: string | Buffer): Buffer | undefined {
  try {
    const bytes = readFileSync(file);
    const content = bytes.subarray(0, -CHECKSUM_BYTES);
    return bytes.readUInt32LE(content.length) === crc32(content, crc32(madeFrom)) ? content : undefined;
  } catch (_missingOrEmpty) {
    return undefined;
  }
}

/** Creates the folder, too. Several processes can write at once. Never throws. */
export function writeCacheFile(file: string, madeFrom: string | Buffer, content: Buffer): void {
  const checksum = Buffer.alloc(CHECKSUM_BYTES);
  checksum.writeUInt32LE(crc32(content, crc32(madeFrom)));
  const aside = `${file}.${process.pid}.${threadId}`;
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(aside, Buffer.concat([content, checksum]));
    renameSync(aside, file);
  } catch (_readOnlyOrFull) {
    // The result will be computed again.
  }
}
