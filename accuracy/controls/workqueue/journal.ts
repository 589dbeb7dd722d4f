// One JSON event per line. All calls are synchronous, so no request can ever see an event that isn't on disk.

import {
  appendFileSync,
  closeSync,
  fsyncSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readFileSync,
} from 'node:fs';
import { join } from 'node:path';

/** A new file survives a power failure only once its folder has been synced. */
function syncFolder(folder: string): void {
  const fd = openSync(folder, 'r');
  fsyncSync(fd);
  closeSync(fd);
}

function append(fd: number, event: unknown): void {
  const line = `${JSON.stringify(event)}\n`;
  try {
    appendFileSync(fd, line);
    fsyncSync(fd);
  } catch (error) {
    // There's no telling what's on disk now. The next start finds out.
    console.error(`Can't write the journal: ${error}`);
    process.exit(1);
  }
}

export function openJournal<T>(folder: string): { history: T[]; record: (event: T) => void } {
  mkdirSync(folder, { recursive: true });
  const path = join(folder, 'events.jsonl');
  const fd = openSync(path, 'a');
  const bytes = readFileSync(path);
  // Whatever follows the last newline is half a record, which nobody was promised.
  const intact = bytes.lastIndexOf('\n') + 1;
  ftruncateSync(fd, intact);
  fsyncSync(fd);
  syncFolder(folder);
  const lines = bytes.toString('utf8', 0, intact).split('\n').slice(0, -1);
  return { history: lines.map((line) => JSON.parse(line) as T), record: (event) => append(fd, event) };
}
