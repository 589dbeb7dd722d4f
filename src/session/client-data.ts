/**
 * Finds out from the nodes' disks whether a client has written anything. Nodes also write records without any client,
 * such as a vote in an election, and a bug can leave wrong ones behind. After a pass, `SessionRun` may delete disks
 * that hold nothing else. A wrong answer would lose a learner's data, so anything that dsc doesn't recognize counts as
 * a client's.
 */
import { parseBody } from '../machine/parse-body.ts';
import type { Fields } from '../systems/message.ts';
import { systemNamed } from '../systems/systems.ts';

/** Our Dockerfiles put this empty file into each new volume. */
const PLACEHOLDER = '.keep';

/** A longer journal isn't parsed, bytes. */
const LONGEST_JOURNAL = 16 * 2 ** 20;

/**
 * Whether it's certain that nothing in a node's files came from a client. False if there's any file or record that dsc
 * doesn't know, as with a program that has its own format.
 * @param system see `Lesson.system`
 */
export function hasNoClientData(files: ReadonlyMap<string, Buffer>, system: string): boolean {
  const { journals, isBookkeeping } = systemNamed(system);
  const isKnown = (line: string) => {
    const record = parseBody(line);
    return typeof record === 'object' && record !== null && isBookkeeping(record as Fields);
  };
  return [...files].every(([path, content]) => {
    if (path === PLACEHOLDER) return content.length === 0;
    if (!journals.includes(path) || content.length > LONGEST_JOURNAL) return false;
    const lines = content.toString('utf8').split('\n').filter(Boolean);
    return lines.every(isKnown);
  });
}
