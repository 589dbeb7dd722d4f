import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Language } from '../../src/course/lessons/languages.ts';
import { loadLesson } from '../../src/course/lessons/sessions.ts';
import { reset, scaffold } from '../../src/course/workspace/scaffold.ts';
import { createWorkspace } from '../../src/course/workspace/workspace.ts';
import { SOURCE, writeTree } from './course-fixture.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** A course folder that gets its files from a small, made-up course. */
export async function course(languages: Language[] = ['typescript']) {
  const source = await temporaryFolder();
  await writeTree(source, SOURCE);
  const workspace = await createWorkspace(join(await temporaryFolder(), 'mine'), languages);
  return {
    source,
    workspace,
    read: (path: string) => readFile(join(workspace, path), 'utf8'),
    write: (path: string, text: string) => writeFile(join(workspace, path), text),
    start: async (session: number, options: { fresh?: boolean } = {}) =>
      scaffold(workspace, await loadLesson(session), languages, { source, ...options }),
    reset: async (session: number) => reset(workspace, await loadLesson(session), { source }),
  };
}
