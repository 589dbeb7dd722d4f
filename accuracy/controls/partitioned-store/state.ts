import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { open, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { isCount, isFields } from '../store-shared/http.ts';
import { EVERYONE, isNewer, type Ring } from './ring.ts';
import { DATA_DIR, MODE } from './settings.ts';

export type Entry = {
  key: string;
  value: unknown;
  deleted: boolean;
  version: number;
  timestamp: number;
  writer: string;
  seen: Record<string, number>;
};
type Conflict = { key: string; kept: Entry; lost: Entry; reason: string };
/** A ring change that this node has promised not to disturb with writes. */
type Pause = { id: string; by: string; until: number };
type State = { ring: Ring; pause: Pause | null; conflicts: Conflict[] };

const FILE = join(DATA_DIR, 'snapshot.json');
mkdirSync(DATA_DIR, { recursive: true });
const snapshot: { state: State; entries: [string, Entry][] } = existsSync(FILE)
  ? JSON.parse(readFileSync(FILE, 'utf8'))
  : { state: { ring: { epoch: 0, nodes: EVERYONE }, pause: null, conflicts: [] }, entries: [] };

export const state = snapshot.state;
export const entries = new Map(snapshot.entries);
let dirty = false;
let saving = Promise.resolve();

async function sync(path: string, content?: string): Promise<void> {
  const file = await open(path, content ? 'w' : 'r');
  if (content) await file.writeFile(content);
  await file.sync();
  await file.close();
}

async function writeSnapshot(): Promise<void> {
  dirty = false;
  await sync(`${FILE}.new`, JSON.stringify({ state, entries: [...entries] }));
  await rename(`${FILE}.new`, FILE);
  await sync(DATA_DIR);
}

/** Schedules a snapshot. All changes that come in before it starts share it. */
export function changed(): void {
  if (!dirty) saving = saving.then(writeSnapshot);
  dirty = true;
}

/** Resolves once every change so far is on disk. */
export const saved = () => saving;

export function setPause(pause: Pause | null): void {
  state.pause = pause;
  changed();
}

export function adopt(ring: Ring): void {
  if (!isNewer(ring, state.ring)) return;
  state.ring = ring;
  setPause(null);
}

export function isEntry(x: unknown): x is Entry {
  if (!isFields(x) || !isFields(x.seen) || !isCount(x.version)) return false;
  return typeof x.key === 'string' && typeof x.writer === 'string' && typeof x.timestamp === 'number';
}

// A merge can raise `version`, but `seen` still has the number that the writer chose.
const firstVersion = (entry: Entry) => entry.seen[entry.writer] ?? 0;
const writeId = (entry: Entry) => `${firstVersion(entry)} ${entry.timestamp} ${entry.writer}`;
export const stamp = (entry: Entry) => `${entry.version} ${writeId(entry)}`;

function beats(a: Entry, b: Entry): boolean {
  const lead = MODE === 'cp' ? a.version - b.version : a.timestamp - b.timestamp;
  if (lead !== 0) return lead > 0;
  if (a.writer !== b.writer) return a.writer > b.writer;
  return (a.timestamp - b.timestamp || firstVersion(a) - firstVersion(b)) > 0;
}

export function merge(a: Entry, b: Entry): Entry {
  return { ...(beats(b, a) ? b : a), version: Math.max(a.version, b.version) };
}

function noteConflict(kept: Entry, lost: Entry): void {
  if ((kept.seen[lost.writer] ?? 0) >= firstVersion(lost)) return;
  if (state.conflicts.some((old) => old.key === lost.key && writeId(old.lost) === writeId(lost))) return;
  state.conflicts.push({ key: lost.key, kept, lost, reason: `${kept.writer} didn't know about this write.` });
  changed();
}

export function absorb(entry: Entry): void {
  const mine = entries.get(entry.key);
  const kept = merge(mine ?? entry, entry);
  if (mine) noteConflict(kept, beats(entry, mine) ? mine : entry);
  if (mine && stamp(mine) === stamp(kept)) return;
  entries.set(entry.key, kept);
  changed();
}
