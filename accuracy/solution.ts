import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { solutionOf } from '../src/course/derive/derive-tree.ts';
import { extendedSolution } from '../src/course/derive/extensions.ts';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import type { Language } from '../src/course/lessons/languages.ts';
import { loadLesson } from '../src/course/lessons/sessions.ts';
import { composeFile } from '../src/course/workspace/compose-folder.ts';
import { packagePath } from '../src/machine/package-root.ts';
import type { Code } from '../src/verify/pool/code.ts';
import { type Alteration, alter, byFile, type Of } from './alteration.ts';
import { type FinishedProject, writeProject } from './finished-projects.ts';

/** A session's complete solution, or something in its place. */
export interface Solution {
  session: number;
  /** The nodes' languages, in order. The last one applies to all remaining nodes. */
  languages: readonly Language[];
  /** Whether it has our answer to the session's extension. */
  isExtended?: boolean;
  /** Default: none. */
  alteration?: Of<Alteration> | undefined;
  /** The folder of another system to use instead of the solution. */
  code?: string;
  /** A finished project to use instead of the solution. */
  project?: FinishedProject;
}

/**
 * Writes a solution to a temporary folder, which is removed once `work` has ended.
 * @throws Error if the alteration doesn't fit the solution
 */
export async function withCode<T>(
  { session, languages, isExtended, alteration, code: given, project }: Solution,
  work: (code: Code, home: string) => Promise<T>,
): Promise<T> {
  const home = await mkdtemp(join(tmpdir(), 'dsc-accuracy-'));
  try {
    const code = project ? await writeProject(project, home) : given;
    if (!code) await writeSolution(home, session, isExtended ? extendedSolution : solutionOf);
    for (const part of alteration ? byFile(alteration) : []) {
      const path = join(home, alteration!.language, part.file);
      await writeFile(path, alter(part, await readFile(path, 'utf8')));
    }
    const lesson = await loadLesson(session);
    const folders = { typescript: code ?? join(home, 'typescript'), python: code ?? join(home, 'python') };
    return await work(
      { lesson, languages, code: folders, composeFile: composeFile(packagePath(), lesson) },
      home,
    );
  } finally {
    await rm(home, { recursive: true, force: true });
  }
}
