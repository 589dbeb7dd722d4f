/** The content of a node's files, by path. */
export type Files = ReadonlyMap<string, Buffer>;

/** What a power failure would have left of one file. */
export interface TornWrite {
  path: string;
  content: Buffer;
}

/**
 * Finds where one request's record went, whatever its format, and cuts it short. Only bytes that were added to the end
 * of a file's data can be torn like that. A file that was created, replaced, or changed in place is protected in some
 * other way, which its content doesn't reveal.
 *
 * @param before the files before the request
 * @param after the files after it
 * @param id a text in the record, which tells a log from an index
 * @param cut whether the write ends in the middle of that text, or just before its last byte
 * @returns one for each file that might have been written first, while all others were still as they were before
 */
export function tornWrites(before: Files, after: Files, id: string, cut: 'middle' | 'end'): TornWrite[] {
  if (before.size !== after.size || [...after.keys()].some((path) => !before.has(path))) return [];
  const changed = [...after].filter(([path, content]) => !content.equals(before.get(path)!));
  const holders = changed.filter(([, content]) => content.includes(id));
  return (holders.length > 0 ? holders : changed).flatMap(([path, content]) => {
    const old = before.get(path)!;
    const [start, end] = [endOfData(old), endOfData(content)];
    if (end <= start || !content.subarray(0, start).equals(old.subarray(0, start))) return [];
    const at = cut === 'middle' ? content.indexOf(id, start) : -1;
    const length = at < 0 ? end - 1 : at + Math.floor(id.length / 2);
    return { path, content: Buffer.concat([content.subarray(0, length), old.subarray(length)]) };
  });
}

/** A preallocated file ends in zeros. */
function endOfData(content: Buffer): number {
  let end = content.length;
  while (end > 0 && content[end - 1] === 0) end--;
  return end;
}
