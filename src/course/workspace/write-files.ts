import { mkdir, rm } from 'node:fs/promises';
import { dirname, join, posix, relative } from 'node:path';
import * as v from 'valibot';
import { atomicWrite, removeLeftovers } from '../../machine/files/atomic-write.ts';
import { readText } from '../../machine/files/files.ts';
import { readCache } from '../../machine/files/json-file.ts';
import { withSlashes } from '../../machine/system.ts';
import { UNFINISHED } from '../derive/stand-in.ts';
import { type Language, languageOfFile } from '../lessons/languages.ts';
import type { Backup } from './backup.ts';
import { isOnlyReformatted } from './formatting.ts';
import { readProgress, updateProgress } from './progress.ts';
import { install, type Reconciled, type Role, reconcile } from './reconcile.ts';
import { sha256 } from './shipped-hash.ts';
import { stateFolder, workspaceAround } from './workspace.ts';

/** The texts that dsc wrote last, by path. A later version of dsc needs them to merge. */
const ORIGINALS_FILE = 'originals.json';

/** A file that dsc puts into a workspace. */
export interface GivenFile {
  /** Path in the workspace, with `/`. */
  path: string;
  content: string;
  role: Role;
  /** Its content in each session, if that can differ. */
  versions?(): Promise<string[]>;
  /** Permissions, if it's a program. */
  mode?: number;
}

/** Paths in the workspace. */
export interface WrittenFiles {
  created: string[];
  /** Now in another version. The learner hadn't changed them. */
  updated: string[];
  /** Left as they were. */
  kept: string[];
  /** Now with the changes of both the learner and the course. The backup has the learner's version. */
  merged: string[];
  /** Now without the learner's changes. The backup has their version. */
  replaced: string[];
  /** Those of `merged` and `replaced` in which only the formatting had changed. */
  reformatted: string[];
}

/**
 * Writes files, and first copies to the backup whatever the learner has changed in them. Each file is written
 * atomically, and after a crash, a second call writes the rest. The state folder must exist.
 */
export async function writeFiles(
  workspace: string,
  files: readonly GivenFile[],
  backup: Backup,
): Promise<WrittenFiles> {
  const { shipped } = await readProgress(workspace);
  const originalsFile = stateFolder(workspace, ORIGINALS_FILE);
  const originals = await readOriginals(workspace);
  const remembered = Object.values(originals);
  const written: WrittenFiles = {
    created: [],
    updated: [],
    kept: [],
    merged: [],
    replaced: [],
    reformatted: [],
  };
  for (const file of files) {
    const { path } = file;
    const target = join(workspace, path);
    await mkdir(dirname(target), { recursive: true });
    await removeLeftovers(target);
    const present = await readText(target);
    const outcome = await decide(file, present, shipped[path], remembered);
    if (present !== undefined && (outcome.action === 'merged' || outcome.action === 'replaced')) {
      await backup.copy(path);
      const ours = [originals[path] ?? file.content, ...((await file.versions?.()) ?? [])];
      if (ours.some((text) => isOnlyReformatted(present, text, languageIn(file))))
        written.reformatted.push(path);
    }
    if (outcome.action !== 'kept') await atomicWrite(target, outcome.text, file.mode);
    written[outcome.action].push(path);
    if (outcome.base === undefined) continue;
    shipped[path] = sha256(outcome.base);
    originals[path] = outcome.base;
  }
  await removeLeftovers(originalsFile);
  await atomicWrite(originalsFile, JSON.stringify(originals));
  await updateProgress(workspace, (progress) => Object.assign(progress.shipped, shipped));
  return written;
}

/** What dsc last wrote into a file of a course folder, on this machine. Undefined for any other file. */
export async function originalText(file: string): Promise<string | undefined> {
  const workspace = workspaceAround(dirname(file));
  return workspace && (await readOriginals(workspace))[withSlashes(relative(workspace, file))];
}

async function readOriginals(workspace: string): Promise<Record<string, string>> {
  return (await readCache(stateFolder(workspace, ORIGINALS_FILE), v.record(v.string(), v.string()))) ?? {};
}

/**
 * Deletes the files that dsc has written into a folder, unless the learner has changed any of them.
 * @param folder its path in the workspace: `typescript/consensus`
 */
export async function removeIfUntouched(workspace: string, folder: string): Promise<void> {
  const { shipped } = await readProgress(workspace);
  const paths = Object.keys(shipped).filter((path) => posix.normalize(path).startsWith(`${folder}/`));
  for (const path of paths) {
    const text = await readText(join(workspace, path));
    if (text !== undefined && sha256(text) !== shipped[path]) return;
  }
  for (const path of paths) await rm(join(workspace, path), { force: true });
}

/**
 * @param shipped the hash of what dsc wrote last, on any machine
 * @param remembered what it wrote last on this one, into any file, because setting a file aside changes its path
 */
async function decide(
  file: GivenFile,
  present: string | undefined,
  shipped: string | undefined,
  remembered: readonly string[],
): Promise<Reconciled> {
  const wanted = file.content.replaceAll('\r\n', '\n');
  if (present === undefined) return install('created', wanted);
  if (present === wanted) return { action: 'kept', base: wanted };
  if (sha256(present) === shipped) return install('updated', wanted);
  const versions = [wanted, ...((await file.versions?.()) ?? [])];
  const original = [...versions, ...remembered].find((text) => sha256(text) === shipped);
  return reconcile(file.role, { present, wanted, original, versions, language: languageIn(file) });
}

function languageIn({ path }: GivenFile): Language | undefined {
  return languageOfFile(path.replace(UNFINISHED, ''));
}
