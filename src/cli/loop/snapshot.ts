/** Reads all that the loop needs to know about a course folder before a run. */

import { readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { loadTasks } from '../../course/derive/tasks.ts';
import type { NodeCode } from '../../course/lessons/languages.ts';
import { courseLanguages, exerciseFile, foldersOfNodes } from '../../course/lessons/languages.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { stateFolder } from '../../course/workspace/workspace.ts';
import { rethrowIfBug } from '../../machine/bugs.ts';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { decodeText } from '../../machine/files/files.ts';
import { checksummed, readCache, withChecksum } from '../../machine/files/json-file.ts';
import type { SessionPlan } from '../../session/plan.ts';
import type { SessionTarget } from '../../session/session-target.ts';
import { codeVersion } from '../../stack/code-version.ts';
import type { FunctionCheck } from '../../verify/functions/function-check.ts';
import { loadFunctions } from '../../verify/functions/load-functions.ts';
import { sameName } from '../../verify/functions/names.ts';
import type { VerifyResult } from '../../verify/result.ts';
import type { SavedFile, SavedFiles } from './edits.ts';

export interface Snapshot {
  plan: SessionPlan;
  /** The functions that are written in this session, in the order in which dsc asks for them. */
  ownFunctions: readonly FunctionCheck[];
  files: SavedFiles;
  /** Whether there's no code to start nodes with yet. */
  isEmpty: boolean;
  /** Changes with the code, the Compose file, the session, and dsc itself. Undefined if some file can't be read. */
  version: string | undefined;
  lastRun: LastRun | undefined;
}

/** The loop's latest result, and the version of the code that got it. */
export interface LastRun {
  version: string | undefined;
  result: VerifyResult;
}

export async function takeSnapshot(plan: SessionPlan): Promise<Snapshot> {
  const { workspace, lesson, track } = plan.target;
  return {
    plan,
    ownFunctions: await ownFunctions(plan.target),
    files: readSavedFiles(plan.functions, plan.target),
    isEmpty: track.isEmpty(workspace, lesson),
    version: await versionOf(plan.target).catch(rethrowIfBug),
    lastRun: await readCache(lastRunFile(workspace), checksummed<LastRun>()),
  };
}

/** If this fails, the only cost is one more run the next time the loop is opened. */
export async function saveLastRun(workspace: string, run: LastRun): Promise<void> {
  await atomicWrite(lastRunFile(workspace), withChecksum(run)).catch(() => {});
}

function lastRunFile(workspace: string): string {
  return stateFolder(workspace, 'last-pass.json');
}

/** The names of each session's tasks, cached because loading them is too slow to repeat on every save. */
const taskNames = new Map<number, string[]>();

async function ownFunctions({ lesson, languages, track }: SessionTarget): Promise<FunctionCheck[]> {
  if (!track.hasProvidedCode) return [];
  const all = await loadFunctions(lesson.number, courseLanguages(languages)[0]);
  const names = taskNames.get(lesson.number) ?? (await loadTasks([lesson])).map(({ name }) => name);
  taskNames.set(lesson.number, names);
  return names.flatMap((name) => all.filter(({ id }) => sameName(id, name)));
}

/** Reads the files that have these functions. Missing ones are left out. */
export function readSavedFiles(functions: readonly FunctionCheck[], target: NodeCode): SavedFiles {
  const [language] = courseLanguages(target.languages);
  const files = new Map<string, SavedFile>();
  for (const { file } of functions) {
    const path = join(target.code[language], exerciseFile(file, language));
    const status = statSync(path, { throwIfNoEntry: false });
    if (status) files.set(file, { text: decodeText(readFileSync(path)), language, savedAt: status.mtimeMs });
  }
  return files;
}

async function versionOf(target: SessionTarget): Promise<string> {
  const { workspace, lesson, languages, composeFile } = target;
  const { dsc, sessions } = await readProgress(workspace);
  const folders = [...foldersOfNodes(target), dirname(composeFile)];
  const versions = await Promise.all(folders.map(codeVersion));
  return JSON.stringify([dsc, lesson.number, sessions[lesson.number]?.startedAt, languages, versions]);
}
