import { expect, test } from 'vitest';
import { finishedFiles } from '../../accuracy/finished-projects.ts';
import { writeTree } from '../../src/machine/files/files.ts';
import { dsc } from '../support/dsc.ts';
import { type PROJECT_SESSIONS, projectFolder } from '../support/projects.ts';

/** Verifies the programs in accuracy/projects on the current plumbing, in virtual time. */
export function testFinishedProjects(cases: typeof PROJECT_SESSIONS): void {
  test.each(cases)(
    'a finished project passes session $session in $language',
    async ({ session, language, project }) => {
      const { course, program } = await projectFolder(session, language);
      await writeTree(program, await finishedFiles(language, project));
      const { exitCode, stdout } = await dsc(['verify', '--simulated', '--seed', '1'], course);
      expect(exitCode, stdout).toBe(0);
    },
    600_000,
  );
}
