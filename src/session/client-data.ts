/**
 * Finds out from the nodes' disks whether a client has written anything. Nodes also write records without any client,
 * such as a vote in an election, and a bug can leave wrong ones behind. After a pass, `SessionRun` may delete disks
 * that hold nothing else. A wrong answer would lose a learner's data, so anything that dsc doesn't recognize counts as
 * a client's.
 */
import { parseBody } from '../machine/parse-body.ts';
import type { DiskFile } from '../stack/runtime.ts';
import type { Fields } from '../systems/message.ts';
import { systemNamed } from '../systems/systems.ts';

/** Our Dockerfiles put this empty file into each new volume. */
const PLACEHOLDER = '.keep';

/** A longer journal isn't parsed, bytes. */
const LONGEST_JOURNAL = 16 * 2 ** 20;

/** What's on a disk. It's `bookkeeping` only if it's certain that none of it came from a client. */
export type DiskContent = 'nothing' | 'bookkeeping' | 'client-data';

/** @param system see `Lesson.system` */
export async function contentOf(files: AsyncIterable<DiskFile>, system: string): Promise<DiskContent> {
  let found: DiskContent = 'nothing';
  for await (const file of files) {
    if (!hasNoClientData(file, system)) return 'client-data';
    if (file.content.length > 0) found = 'bookkeeping';
  }
  return found;
}

/** False for any file or record that dsc doesn't know, as with a program that has its own format. */
function hasNoClientData({ path, content }: DiskFile, system: string): boolean {
  const { journals, isBookkeeping } = systemNamed(system);
  const isKnown = (line: string) => {
    const record = parseBody(line);
    return typeof record === 'object' && record !== null && isBookkeeping(record as Fields);
  };
  if (path === PLACEHOLDER) return content.length === 0;
  if (!journals.includes(path) || content.length > LONGEST_JOURNAL) return false;
  const lines = content.toString('utf8').split('\n').filter(Boolean);
  return lines.every(isKnown);
}
