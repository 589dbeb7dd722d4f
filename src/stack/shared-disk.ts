/**
 * The migration from dsc 1.0, whose sessions shared one disk with `docker compose`: `.dsc/data`, or Compose's volumes.
 * Versions 1.1 and 1.2 left that disk to one session, and said which in a note. Here, the data moves to that session's
 * own disk. Each step can be repeated after an interruption. Nodes must be off the shared disk while it moves.
 */
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import * as v from 'valibot';
import { loadLessons } from '../course/lessons/sessions.ts';
import { readProgress } from '../course/workspace/progress.ts';
import { rethrowIfBug } from '../machine/bugs.ts';
import { atomicWrite } from '../machine/files/atomic-write.ts';
import { move } from '../machine/files/files.ts';
import { readCache } from '../machine/files/json-file.ts';
import type { ComposeModel } from './compose/model.ts';
import { LastStartSchema, lastStartFile, writeLastStart } from './last-start.ts';
import { type Disk, diskFolder } from './runtime.ts';
import { readAnyRecord } from './stack-record.ts';

const SHARED_FOLDER = 'data';

type Note = v.InferOutput<typeof NoteSchema>;

/** It stays until the session is wiped, because Docker can be out of reach, or on another machine. */
const NoteSchema = v.object({
  ...LastStartSchema.entries,
  /** 0 if the data is our solution's. */
  session: v.number(),
  /** The Compose projects whose volumes have moved. Missing until the settings and the folder have. */
  moved: v.optional(v.array(v.string())),
});

/**
 * Moves the settings, and the data of local processes. Call this before the stack's record is removed, and before the
 * folder changes its session.
 * @returns the disk that has them now; undefined if there's no shared disk
 * @throws UserError `file-newer`
 */
export async function moveSharedFolder(home: string): Promise<Disk | undefined> {
  const note = (await readNote(home)) ?? (await createNote(home));
  if (!note) return undefined;
  const { session, moved, ...lastStart } = note;
  const disk: Disk = `session-${session}`;
  if (moved) return disk;
  if (!existsSync(lastStartFile(home, disk))) await writeLastStart(home, disk, lastStart);
  const from = join(home, SHARED_FOLDER);
  const to = join(home, diskFolder(disk));
  if (existsSync(from) && !existsSync(to)) await move(from, to);
  await writeNote(home, { ...note, moved: [] });
  return disk;
}

/** Volumes can't be renamed, so this copies them. Call it before any container starts on the disk. */
export async function moveSharedVolumes(home: string, model: ComposeModel, disk: Disk): Promise<void> {
  const note = await readNote(home);
  if (!note?.moved || disk !== `session-${note.session}` || note.moved.includes(model.project)) return;
  const moved = [...note.moved, model.project];
  const { moveComposeVolumes } = await import('./docker/move-volumes.ts');
  await moveComposeVolumes(home, model, disk, () => writeNote(home, { ...note, moved }));
}

/** What a wipe of the session has to delete. Otherwise, volumes that haven't moved yet would come back. */
export async function disksOfSession(home: string, session: number): Promise<Disk[]> {
  const own: Disk = `session-${session}`;
  return (await readNote(home))?.session === session ? ['compose', own] : [own];
}

function readNote(home: string): Promise<Note | undefined> {
  return readCache(lastStartFile(home, 'compose'), NoteSchema);
}

async function writeNote(home: string, note: Note): Promise<void> {
  const file = lastStartFile(home, 'compose');
  await mkdir(dirname(file), { recursive: true });
  await atomicWrite(file, `${JSON.stringify(note, null, 2)}\n`);
}

/** @returns undefined if dsc 1.0 has left nothing */
async function createNote(home: string): Promise<Note | undefined> {
  const found = await readAnyRecord(home);
  const record = found?.disk === 'compose' ? found : undefined;
  if (!record && !existsSync(join(home, SHARED_FOLDER))) return undefined;
  const { runtime = 'process', folder = '', settings = {}, nodeSettings = {} } = record ?? {};
  const session = await sessionOf(dirname(home), record?.model);
  const note = { runtime, folder, settings, nodeSettings, session };
  await writeNote(home, note);
  return note;
}

/** The current session, unless these nodes are another system's. 0 if they ran our solution. */
async function sessionOf(workspace: string, model: ComposeModel | undefined): Promise<number> {
  if (model?.services.some(({ build }) => build?.context.startsWith('given-nodes'))) return 0;
  const progress = await readProgress(workspace).catch(rethrowIfBug);
  const fitting = (await loadLessons())
    .filter(({ stack }) => !model || stack === basename(dirname(model.file)))
    .map(({ number }) => number);
  if (progress && fitting.includes(progress.session)) return progress.session;
  return fitting.findLast((number) => progress?.sessions[number]) ?? fitting[0] ?? 0;
}
