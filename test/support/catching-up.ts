/** A learner who goes on without finishing a session, and what grading then reads. */
import { existsSync } from 'node:fs';
import { appendFile, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { deriveTree, solutionOf } from '../../src/course/derive/derive-tree.ts';
import type { Language } from '../../src/course/lessons/languages.ts';
import { loadLesson } from '../../src/course/lessons/sessions.ts';
import { sessionProgress, updateProgress } from '../../src/course/workspace/progress.ts';
import { type ScaffoldOptions, scaffold } from '../../src/course/workspace/scaffold.ts';
import { sha256 } from '../../src/course/workspace/shipped-hash.ts';
import { exercisePaths, GUIDED } from '../../src/course/workspace/track.ts';
import { createWorkspace } from '../../src/course/workspace/workspace.ts';
import { loadAssignment } from '../../src/grade/assignment.ts';
import { listOnDisk } from '../../src/grade/uploads/entries.ts';
import { readSubmission } from '../../src/grade/uploads/submission.ts';
import { findUnfinished } from '../../src/session/unfinished-work.ts';
import { solve } from './learner.ts';
import { reformatted } from './restyle.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const FILE = 'consensus/election.ts';
export const ELECTION = `typescript/${FILE}`;
export const ASIDE = `${ELECTION}.unfinished`;
export const STARTER = (await deriveTree('typescript', { session: 8, kind: 'starter' })).get(FILE)!;
export const SOLUTION = (await solutionOf('typescript', 8)).get(FILE)!;

/** A learner in this folder, who accepts our code whenever dsc offers it. */
export function learnerIn(folder: string, languages: Language[] = ['typescript']) {
  const read = (path: string) => readFile(join(folder, path), 'utf8');
  return {
    folder,
    read,
    has: (path: string) => existsSync(join(folder, path)),
    format: async (path: string) =>
      writeFile(join(folder, path), await reformatted(await read(path), 'typescript')),
    /** Leaves a syntax error at the end of a file. @returns its new text */
    async begin(path: string) {
      await appendFile(join(folder, path), 'if (mine\n');
      return read(path);
    },
    async start(session: number, options: ScaffoldOptions = {}) {
      const lesson = await loadLesson(session);
      const setAside = (await findUnfinished(folder, lesson, languages)).map(({ path }) => path);
      return scaffold(folder, lesson, languages, { setAside, ...options });
    },
    async pass(session: number) {
      const lesson = await loadLesson(session);
      await solve(folder, lesson, 'typescript');
      for (const path of exercisePaths(lesson, ['typescript']))
        await appendFile(join(folder, path), '// mine\n');
      await updateProgress(folder, (progress) => {
        const passed = { passedAt: new Date().toISOString(), passedIn: ['ts'] };
        Object.assign(sessionProgress(progress, session), passed);
      });
    },
  };
}

export type Learner = ReturnType<typeof learnerIn>;

export async function learnerInSession(
  session: number,
  languages: Language[] = ['typescript'],
): Promise<Learner> {
  const learner = learnerIn(await createWorkspace(await temporaryFolder(), languages), languages);
  await learner.start(session);
  return learner;
}

/** Makes session 8's file what dsc 1.0.0 wrote for someone who had skipped it. */
export async function removeMark({ folder }: Learner): Promise<void> {
  await writeFile(join(folder, ELECTION), SOLUTION);
  await updateProgress(folder, ({ shipped }) => {
    shipped[ELECTION] = sha256(SOLUTION);
  });
  await rm(join(folder, '.dsc'), { recursive: true });
}

/** The file that grading takes from an upload for session 8, and its notes. */
export async function graded(place: string) {
  const assignment = await loadAssignment(await loadLesson(8), GUIDED);
  const { copies } = await readSubmission({ list: () => listOnDisk(place) }, assignment);
  expect(copies).toMatchObject([{ doubts: [] }]);
  const { program, notes } = copies[0]!;
  return { text: Buffer.from(new Map(program.files).get(FILE)!, 'base64').toString(), notes };
}
