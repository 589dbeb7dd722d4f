// One append-only file holds the term, the vote, and the log. Writes block until they're on disk, so
// memory is never ahead of the disk, and nothing else can run in between.
import {
  appendFileSync,
  existsSync,
  fsyncSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { DATA_DIR } from './settings.ts';

export type Entry = { index: number; term: number; key: string | null; value: unknown; deleted: boolean };
type Ballot = { term: number; vote: string | null };

export const log: Entry[] = [];
export const ballot: Ballot = { term: 0, vote: null };
export const termAt = (index: number) => (index === 0 ? 0 : log[index - 1]?.term);

/** An entry replaces everything from its index on, so truncating the log needs no record of its own. */
function replay(record: Entry | Ballot): void {
  if ('index' in record) log.splice(record.index - 1, log.length, record);
  else Object.assign(ballot, record);
}

function recover(): number {
  const path = join(DATA_DIR, 'journal.jsonl');
  mkdirSync(DATA_DIR, { recursive: true });
  const bytes = existsSync(path) ? readFileSync(path) : Buffer.alloc(0);
  const whole = bytes.subarray(0, bytes.lastIndexOf('\n') + 1);
  for (const line of whole.toString().split('\n').filter(Boolean)) replay(JSON.parse(line));
  const fd = openSync(path, 'a');
  ftruncateSync(fd, whole.length);
  fsyncSync(fd);
  fsyncSync(openSync(DATA_DIR, 'r'));
  return fd;
}

const file = recover();

export function persist(...records: (Entry | Ballot)[]): void {
  appendFileSync(file, records.map((record) => `${JSON.stringify(record)}\n`).join(''));
  fsyncSync(file);
  records.forEach(replay);
}
