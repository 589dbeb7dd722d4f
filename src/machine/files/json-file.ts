/** Reads stored JSON. A cache can be made again, or done without. A record is someone's work, and can't. */
import { crc32 } from 'node:zlib';
import * as v from 'valibot';
import { parseJson } from '../json.ts';
import { UserError, type UserErrorOptions } from '../user-error.ts';
import { compareWithOurs, dscVersion } from '../version.ts';
import { readText } from './files.ts';

/** @returns undefined if the file is missing, unreadable, or damaged, so that it can't stop a command */
export async function readCache<T>(
  file: string,
  schema: v.GenericSchema<unknown, T>,
): Promise<T | undefined> {
  const text = (await readText(file).catch(() => '')) ?? '';
  return parseJson(text, schema).value;
}

/**
 * @param ifDamaged the error's code and advice
 * @returns undefined only if there's no such file
 * @throws UserError that names the file and the field; the system's error if the file can't be opened
 */
export async function readRecord<T>(
  file: string,
  schema: v.GenericSchema<unknown, T>,
  ifDamaged: Omit<UserErrorOptions, 'why'>,
): Promise<T | undefined> {
  const text = await readText(file);
  if (text === undefined) return undefined;
  const { value, problem } = parseJson(text, schema);
  if (problem) throw new UserError(`${file} couldn't be read.`, { ...ifDamaged, why: problem });
  return value;
}

/** The fields in which stored JSON can say which dsc wrote it. Every later version has to keep them. */
const WriterSchema = v.object({
  format: v.fallback(v.number(), 0),
  version: v.fallback(v.string(), '0'),
  dsc: v.fallback(v.optional(v.object({ version: v.string() })), undefined),
});

/**
 * Call this before calling a file damaged, or replacing it.
 * @param text the file's JSON, or one line of it
 * @param format the highest `format` of such a file that this dsc knows
 * @throws UserError `file-newer` if the JSON has a higher one, or names a later version of dsc
 */
export function refuseNewer(file: string, text: string, format = 0): void {
  const writer = parseJson(text, WriterSchema).value;
  if (!writer) return;
  const { version } = writer.dsc ?? writer;
  const isLater = compareWithOurs(version) > 0;
  if (!isLater && writer.format <= format) return;
  const evidence = isLater ? `It's from dsc ${version}` : `It has format ${writer.format}`;
  throw new UserError(`${file} is from a newer dsc.`, {
    code: 'file-newer',
    why: `${evidence}, which dsc ${dscVersion()} doesn't know. Nothing in it was changed.`,
    fix: "Use the newer dsc. In a course folder, npx dsc runs the folder's own version.",
  });
}

/** Part of every checksum. Raise it when the fields of such a cache change, so that older files count as missing. */
const CACHE_FORMAT = 1;

/** The JSON of an object with one more field, `checksum`, for `checksummed`. */
export function withChecksum(value: object): string {
  return JSON.stringify({ ...value, checksum: crc32(JSON.stringify(value), CACHE_FORMAT) });
}

/** A schema for caches with hundreds of fields, such as recordings. It accepts only what `withChecksum` wrote. */
export function checksummed<T>(): v.GenericSchema<unknown, T> {
  return v.pipe(
    v.looseObject({ checksum: v.number() }),
    v.check(({ checksum, ...value }) => checksum === crc32(JSON.stringify(value), CACHE_FORMAT)),
    v.transform(({ checksum: _, ...value }) => value as T),
  );
}
