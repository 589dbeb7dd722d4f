import { createHash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { mkdir, readdir, readFile, realpath } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { decodeText, folderIdentity } from '../../machine/files/files.ts';
import { readCache, refuseNewer } from '../../machine/files/json-file.ts';
import { shellWord } from '../../machine/shell-word.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { Language } from '../lessons/languages.ts';
import { writeAssistantFiles } from './assistant-files.ts';
import {
  FORMAT,
  inferIncident,
  MANIFEST_FILE,
  ManifestSchema,
  readProgress,
  updateProgress,
} from './progress.ts';
import { LOG_FILE } from './progress-log.ts';

/** The folder that `dsc start` creates in the current folder. */
export const DEFAULT_FOLDER = 'dsc-course';

/** The course folder for building from scratch. Its usual place is inside the guided one. */
export const FROM_SCRATCH_FOLDER = 'from-scratch';

/** The folder that has a course folder for each incident. */
export const ON_CALL_FOLDER = 'on-call';

/** Notes, and what a new repository, an editor, or a file manager puts in a folder that has no project yet. */
const NOT_A_PROJECT = /^(\..*|.*\.(md|txt|pdf)|README|LICENSE|Thumbs\.db|desktop\.ini|lost\+found)$/i;

/** What dsc itself can have put in a folder before that becomes a workspace. */
const OWN_NAMES = [FROM_SCRATCH_FOLDER, ON_CALL_FOLDER];

/**
 * The workspace that contains `from`, or else the one in its default subfolder.
 * @returns its absolute path without symbolic links, or undefined
 */
export async function findWorkspace(from: string): Promise<string | undefined> {
  const around = workspaceAround(resolve(from));
  if (around) return realpath(around);
  const below = join(resolve(from), DEFAULT_FOLDER);
  return isWorkspace(below) ? realpath(below) : undefined;
}

/** The nearest workspace that is this folder, or contains it. */
export function workspaceAround(directory: string): string | undefined {
  if (isWorkspace(directory)) return directory;
  return directory === dirname(directory) ? undefined : workspaceAround(dirname(directory));
}

/** The from-scratch workspace that contains `from`, or else the one in its usual place. Undefined if there's none. */
export async function findFromScratch(from: string): Promise<string | undefined> {
  const found = await findWorkspace(from);
  const parents = found ? [found] : [from, join(from, DEFAULT_FOLDER)];
  for (const folder of [found, ...parents.map((parent) => join(parent, FROM_SCRATCH_FOLDER))]) {
    if (folder && isWorkspace(folder) && (await readProgress(folder)).fromScratch) return realpath(folder);
  }
  return undefined;
}

/** The id of the incident whose folder contains `from`, if there is one. */
export async function findIncident(from: string): Promise<string | undefined> {
  const workspace = await findWorkspace(from);
  if (!workspace) return undefined;
  const manifest = await readCache(join(workspace, MANIFEST_FILE), ManifestSchema);
  return manifest ? manifest.incident : inferIncident(workspace);
}

/** A folder that has lost its `dsc.json` can still be a workspace, and its nodes might be running. */
export function isWorkspace(directory: string): boolean {
  const has = (name: string) => existsSync(join(directory, name));
  return has(MANIFEST_FILE) || has(LOG_FILE) || (has('.dsc') && has('compose'));
}

/** @throws UserError `no-workspace`, or `file-newer` if a newer dsc has set it up, and might store things differently */
export async function requireWorkspace(from: string): Promise<string> {
  const found = await findWorkspace(from);
  if (found) {
    const manifest = join(found, MANIFEST_FILE);
    // Some commands work without this file, and the others say what's wrong with it.
    refuseNewer(manifest, await readFile(manifest).then(decodeText, () => ''), FORMAT);
    return found;
  }
  const own = await findFromScratch(from);
  throw new UserError("There's no course folder here.", {
    code: 'no-workspace',
    why: `Neither ${resolve(from)} nor any folder above it has a ${MANIFEST_FILE}.`,
    fix: own ? `cd ${shellWord(relative(from, own))}` : `dsc start session-1 makes one: ./${DEFAULT_FOLDER}`,
    exitCode: ExitCode.usage,
  });
}

/** @throws UserError `other-user` if this is root, and another user has created the workspace */
export function refuseRoot(workspace: string): void {
  if (process.getuid?.() !== 0) return;
  const owner = statSync(join(workspace, MANIFEST_FILE), { throwIfNoEntry: false })?.uid ?? 0;
  if (owner === 0) return;
  throw new UserError("dsc is running as root, but this course folder is another user's.", {
    code: 'other-user',
    why: "That user couldn't edit the files that root creates, or stop its nodes.",
    fix: `Run the command without sudo, as the owner of ${MANIFEST_FILE}. If Docker needs root, use --runtime process.`,
    exitCode: ExitCode.usage,
  });
}

/**
 * Creates a workspace that has no files of any session yet, unless there already is one.
 * @returns its absolute path without symbolic links
 * @throws UserError `folder-in-use` if the folder contains another project; what `refuseRoot` throws
 */
export async function createWorkspace(
  directory: string,
  languages: readonly Language[],
  { fromScratch = false, incident = '' } = {},
): Promise<string> {
  const isNew = !isWorkspace(directory);
  await mkdir(directory, { recursive: true });
  if (isNew) await refuseOtherProject(directory);
  refuseRoot(directory);
  const workspace = await realpath(directory);
  if (isNew) await writeAssistantFiles(workspace, workspaceAround(dirname(workspace)));
  await updateProgress(workspace, (progress) => {
    if (isNew) progress.languages = [...languages];
    if (isNew && fromScratch) progress.fromScratch = true;
    if (incident) progress.incident = incident;
  });
  return workspace;
}

/**
 * The folder with all of a learner's work: the workspace itself, unless it's in the usual place for building from
 * scratch, or for an incident. The guided course doesn't have to be there yet.
 */
export function courseFolderOf(workspace: string): string {
  const parent = dirname(workspace);
  if (basename(parent) === ON_CALL_FOLDER && isWorkspace(dirname(parent)))
    return courseFolderOf(dirname(parent));
  const isInCourse = isWorkspace(parent) || basename(parent) === DEFAULT_FOLDER;
  return basename(workspace) === FROM_SCRATCH_FOLDER && isInCourse ? parent : workspace;
}

/** The folder with the learner's code in one language. */
export function codeFolder(workspace: string, language: Language): string {
  return join(workspace, language);
}

/** The folder for state, logs, and the nodes' data. Git ignores it. */
export function stateFolder(workspace: string, ...parts: string[]): string {
  return join(workspace, '.dsc', ...parts);
}

/**
 * The Compose project of a system in this workspace. It stays the same when the workspace is moved, and is unique even if
 * several machines share a Docker engine.
 */
export function projectName(workspace: string, system: string): string {
  const key = folderIdentity(workspace) ?? workspace;
  return `dsc-${createHash('sha256').update(key).digest('hex').slice(0, 8)}-${system}`;
}

/** @throws UserError `folder-in-use` if the folder has anything that might be another project's */
async function refuseOtherProject(directory: string): Promise<void> {
  const names = await readdir(directory);
  const [first, ...others] = names.filter((name) => !NOT_A_PROJECT.test(name) && !OWN_NAMES.includes(name));
  // Another dsc might have made it a workspace just now.
  if (first === undefined || isWorkspace(directory)) return;
  const found = others.length > 0 ? `${first} and ${others.length} more` : first;
  throw new UserError(`${resolve(directory)} belongs to another project.`, {
    code: 'folder-in-use',
    why: `It has ${found}, but no ${MANIFEST_FILE}.`,
    fix: `Give the course a folder of its own: --dir ${shellWord(join(directory, DEFAULT_FOLDER))}`,
    exitCode: ExitCode.usage,
  });
}
