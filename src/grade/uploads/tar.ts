/** Lists a tar file, with or without gzip. Nothing is written to disk. */
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { extract } from 'tar-stream';
import { type Entry, type Limits, requireInside, tooManyFiles, withPlainSlashes } from './entries.ts';

/** The first bytes of a gzip file (RFC 1952). */
const GZIP = Buffer.from([0x1f, 0x8b]);

/** A tar file's first header has this word at this offset (POSIX, "ustar Interchange Format"). */
const USTAR = { word: 'ustar', offset: 257 };

export function isTar(content: Buffer): boolean {
  const { word, offset } = USTAR;
  return isGzip(content) || content.toString('latin1', offset, offset + word.length) === word;
}

function isGzip(content: Buffer): boolean {
  return content.subarray(0, GZIP.length).equals(GZIP);
}

/**
 * A tar file has no table of contents, so all of it is unpacked, and all of that counts against the limit.
 * @param name the file's name, for errors
 * @throws Error if it's damaged, is too large, has too many files, or has a path that leads outside
 */
export async function listTar(content: Buffer, name: string, limits: Limits): Promise<Entry[]> {
  const tar = extract();
  /** Set if one of our own rules stopped the streams. Any other error means that the file is damaged. */
  let refusal: unknown;
  const check = (rule: () => void) => {
    try {
      rule();
    } catch (error) {
      refusal = error;
      throw error;
    }
  };
  async function* counted(chunks: AsyncIterable<Buffer>) {
    for await (const chunk of chunks) {
      check(() => limits.spend(chunk.length));
      yield chunk;
    }
  }

  // As when tar extracts them, a later entry replaces an earlier one.
  const entries = new Map<string, Entry>();
  const collect = async () => {
    let count = 0;
    for await (const file of tar) {
      const { type } = file.header;
      const path = withPlainSlashes(file.header.name);
      check(() => {
        requireInside(path, name);
        if (++count > limits.entries) throw tooManyFiles();
      });
      if (type === 'directory' || !limits.isWanted(path)) {
        file.resume();
        continue;
      }
      const data = await buffer(file);
      entries.set(path, { path, bytes: data.length, isRegular: type === 'file', read: async () => data });
    }
  };

  const packed = Readable.from([content]);
  const unpacked = isGzip(content) ? packed.pipe(createGunzip()) : packed;
  await Promise.all([pipeline(unpacked, counted, tar), collect()]).catch((cause) => {
    throw refusal ?? new Error(`${name} is damaged or incomplete. Ask for a new one.`, { cause });
  });
  return [...entries.values()];
}
