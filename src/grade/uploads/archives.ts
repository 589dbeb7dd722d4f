/** Zip and tar files, which are read in memory. */
import { canBeWork, type Entry, type Limits } from './entries.ts';
import { isTar, listTar } from './tar.ts';
import { listZip } from './zip.ts';

/** A browser or an LMS can put a number before the last dot: `work.tar-1.gz`. */
const ARCHIVE = /\.(zip|tgz|tar|tar[^./]{0,9}\.gz)$/i;

/** In MB: for an upload's archives, and for all that's inside its tar files. */
const MAX_MB = 300;

export function isArchive(path: string): boolean {
  return ARCHIVE.test(path);
}

/** @param entries how many files each archive may have */
export function newLimits(entries: number, isWanted = canBeWork): Limits {
  let used = 0;
  const spend = (bytes: number) => {
    used += bytes;
    if (used > MAX_MB * 1_000_000) throw tooLarge(MAX_MB);
  };
  return { entries, isWanted, spend };
}

export function tooLarge(megabytes: number): Error {
  return new Error(
    `It's larger than ${megabytes} MB. Ask for only the code. If it's a whole class, unpack it, and name each learner's work.`,
  );
}

/**
 * Lists a zip or tar file. The content determines the format, because some tools write a tar file under any name.
 * @param name the archive's name, for errors
 * @throws Error if it's damaged, exceeds a limit, or has a path that leads outside
 */
export function listArchive(content: Buffer, name: string, limits: Limits): Promise<Entry[]> {
  return isTar(content) ? listTar(content, name, limits) : listZip(content, name, limits);
}
