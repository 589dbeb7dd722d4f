/**
 * Which disk has a session's data. In dsc 1.0, all sessions shared the disk `compose`. Volumes can't be renamed, so that
 * disk stays with the session whose data is on it, until it's wiped.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { loadLessons } from '../course/lessons/sessions.ts';
import { readProgress } from '../course/workspace/progress.ts';
import { rethrowIfBug } from '../machine/bugs.ts';
import type { ComposeModel } from './compose/model.ts';
import { readLastStart, writeLastStart } from './last-start.ts';
import { type Disk, diskFolder } from './runtime.ts';
import { readAnyRecord } from './stack-record.ts';

/** @param home a course folder's `stateFolder` */
export async function diskOf(home: string, session: number): Promise<Disk> {
  return (await assignSharedDisk(home)) === session ? 'compose' : `session-${session}`;
}

/**
 * If dsc 1.0 has left data, notes its session and its settings. Call this before the stack's record is removed, and
 * before the folder changes its session.
 * @returns the session; undefined if there's no such data
 * @throws UserError `file-newer`
 */
export async function assignSharedDisk(home: string): Promise<number | undefined> {
  const found = await readAnyRecord(home);
  const assigned = (await readLastStart(home, 'compose').catch(rethrowIfBug))?.session;
  if (assigned !== undefined) return assigned;
  const record = found?.disk === 'compose' ? found : undefined;
  if (!record && !existsSync(join(home, diskFolder('compose')))) return undefined;
  const { runtime = 'process', folder = '', settings = {}, nodeSettings = {} } = record ?? {};
  const session = await sessionOf(dirname(home), record?.model);
  await writeLastStart(home, 'compose', { runtime, folder, settings, nodeSettings, session });
  return session;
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
