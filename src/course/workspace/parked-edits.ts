/**
 * If a learner's edits to a provided file don't fit another session's version of it, they wait beside it, as
 * `client-api.ts.session-5`, until that session is started again. Like work that's set aside, they have a copy.
 */
import { existsSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { move, readText } from '../../machine/files/files.ts';
import { languageOfFile } from '../lessons/languages.ts';
import type { Backup } from './backup.ts';
import { isOnlyReformatted } from './formatting.ts';
import { readProgress, updateProgress } from './progress.ts';
import { copyOf } from './set-aside.ts';
import { sha256 } from './shipped-hash.ts';
import { type GivenFile, type WrittenFiles, writeFiles } from './write-files.ts';

/** A system's folder, such as `typescript/store`, and the sessions that it's set up for before and after this start. */
export interface Switch {
  folder: string;
  from: number;
  to: number;
}

export interface ParkedEdits {
  /** The names under which edits now wait for their session. */
  parked: string[];
  /** The provided files that have their edits back. */
  resumed: string[];
  /** The names under which edits should have been waiting for this session, but weren't. */
  absent: string[];
}

/** Like `writeFiles`, but the edits to provided files stay with their session. */
export async function switchFiles(
  workspace: string,
  files: readonly GivenFile[],
  switches: readonly Switch[],
  backup: Backup,
): Promise<WrittenFiles & ParkedEdits> {
  const { shipped } = await readProgress(workspace);
  const edits: ParkedEdits = { parked: [], resumed: [], absent: [] };
  const provided = files.filter(({ role }) => role.kind === 'provided');
  const switching = switches.flatMap(({ folder, from, to }) =>
    provided.filter(({ path }) => path.startsWith(`${folder}/`)).map((file) => ({ file, from, to })),
  );
  /** @param saved the backup's copy of the file */
  const park = async (path: string, session: number, saved: string) => {
    const name = parkedName(path, session);
    await backup.move(name);
    await recordBases(workspace, { [name]: shipped[path] ?? sha256('') });
    await cp(saved, copyOf(workspace, name));
    await cp(saved, join(workspace, name));
    edits.parked.push(name);
  };

  for (const { file, from, to } of switching) {
    const { path } = file;
    const name = parkedName(path, to);
    const waiting = join(workspace, name);
    const copy = copyOf(workspace, name);
    if (shipped[name] && !existsSync(waiting) && existsSync(copy)) await cp(copy, waiting);
    if (!existsSync(waiting)) {
      if (shipped[name] && from !== to) edits.absent.push(name);
      continue;
    }
    if (await hasEdits(workspace, file, shipped[path])) {
      // A pull has brought other edits for this same session, so both stay where they are.
      if (from === to) continue;
      await park(path, from, await backup.copy(path));
    }
    await backup.copy(name);
    await move(waiting, join(workspace, path));
    await recordBases(workspace, { [path]: shipped[name] ?? '', [name]: '' });
    edits.resumed.push(path);
  }

  const written = await writeFiles(workspace, files, backup);
  const isLost = (path: string) => written.replaced.includes(path) && !written.reformatted.includes(path);
  for (const { file, from, to } of switching) {
    if (from !== to && isLost(file.path) && !edits.resumed.includes(file.path))
      await park(file.path, from, join(workspace, backup.folder!, file.path));
  }
  // A newer dsc's version of the file might not take them.
  return { ...written, ...edits, resumed: edits.resumed.filter((path) => !isLost(path)) };
}

function parkedName(path: string, session: number): string {
  return `${path}.session-${session}`;
}

/** @param bases by path, the hash of our text that a file is based on; empty once the file is no longer expected */
async function recordBases(workspace: string, bases: Record<string, string>): Promise<void> {
  await updateProgress(workspace, ({ shipped }) => Object.assign(shipped, bases));
}

async function hasEdits(workspace: string, file: GivenFile, shipped: string | undefined): Promise<boolean> {
  const text = await readText(join(workspace, file.path));
  if (text === undefined || sha256(text) === shipped) return false;
  const versions = (await file.versions?.()) ?? [];
  return !versions.some((ours) => isOnlyReformatted(text, ours, languageOfFile(file.path)));
}
