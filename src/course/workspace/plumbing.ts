/** Looks after a project's plumbing. Those files are the learner's, too, so none that exists is ever changed. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { readText, writeTree } from '../../machine/files/files.ts';
import { withSlashes } from '../../machine/system.ts';
import { projectTree } from '../derive/derive-tree.ts';
import { exerciseFile, type Language } from '../lessons/languages.ts';
import type { Project, SystemName } from '../lessons/lesson.ts';
import { countLinesOfCode } from '../source/words.ts';
import { readProgress, updateProgress } from './progress.ts';
import { sha256 } from './shipped-hash.ts';

/** Packages and the output of builds. Hidden folders are left out anyway. */
const NOT_WRITTEN = ['**/node_modules', '**/venv', 'dist'];

/** Paths in the workspace. */
export interface PlumbingFiles {
  /** They were missing. */
  restored: string[];
  /** This dsc has another version than the one that they began as. */
  outdated: string[];
}

/** Writes the files of the plumbing that are missing, and remembers which are current. The caller holds the lock. */
export async function completePlumbing(
  workspace: string,
  system: SystemName,
  project: Project,
  language: Language,
): Promise<PlumbingFiles> {
  const own = project.files.map((file) => exerciseFile(file, language));
  const { shipped } = await readProgress(workspace);
  const found: PlumbingFiles = { restored: [], outdated: [] };
  for (const [file, ours] of await projectTree(language, project)) {
    if (own.includes(file)) continue;
    const path = `${system}/${file}`;
    const present = await readText(join(workspace, path));
    if (present === undefined) {
      await writeTree(workspace, new Map([[path, ours]]));
      found.restored.push(path);
    }
    if (present === undefined || present === ours) shipped[path] = sha256(ours);
    if (shipped[path] !== sha256(ours)) found.outdated.push(path);
  }
  await updateProgress(workspace, (progress) => Object.assign(progress.shipped, shipped));
  return found;
}

/** A project's files, and those that the learner has added, by their paths (with `/`) in the program's folder. */
export async function ownFiles(folder: string, project: Project, language: Language): Promise<string[]> {
  const ours = new Set((await projectTree(language, project)).keys());
  for (const file of project.files) ours.delete(exerciseFile(file, language));
  return writtenFiles(folder, language).filter((path) => !ours.has(path));
}

/** All source files in a folder, by their paths (with `/`) in it. */
export function writtenFiles(folder: string, language: Language): string[] {
  return globSync(exerciseFile('**/*', language), { cwd: folder, exclude: NOT_WRITTEN }).map(withSlashes);
}

/** The lines of code in `ownFiles`. */
export async function countOwnLines(folder: string, project: Project, language: Language): Promise<number> {
  let lines = 0;
  for (const path of await ownFiles(folder, project, language))
    lines += countLinesOfCode((await readText(join(folder, path))) ?? '', language);
  return lines;
}
