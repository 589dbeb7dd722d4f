import { readFile } from 'node:fs/promises';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { finishedFiles } from '../../../accuracy/finished-projects.ts';
import { shareOf } from '../../../accuracy/shard.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { firstToExplain } from '../../../src/verify/result.ts';
import { testFinishedProjects } from '../../suites/finished-projects.ts';
import { dsc, json } from '../../support/dsc.ts';
import { PROJECT_SESSIONS, projectFolder } from '../../support/projects.ts';

const FIRST_SESSIONS = PROJECT_SESSIONS.filter(({ session, project }) => session === project.sessions[0]);

test.each(FIRST_SESSIONS)(
  "session $session's skeleton in $language starts, and stops at a method to write",
  async ({ session, language }) => {
    const { course } = await projectFolder(session, language);
    const { results } = json(await dsc(['verify', '--simulated', '--json'], course));
    expect(results.slice(0, 2)).toMatchObject([{ verdict: 'pass' }, { verdict: 'pass' }]);
    const { outcome } = firstToExplain<any>(results);
    expect(outcome).toMatchObject({ kind: 'to-build', stub: {} });
    const [, file, line] = /^(.*):(\d+)$/.exec(outcome.stub.place)!;
    const lines = (await readFile(file!, 'utf8')).split('\n');
    expect(lines[Number(line) - 1]).toContain(`not implemented: ${outcome.stub.name}`);
  },
);

// scripts/check-pyright.ts does this for Python.
test.each(FIRST_SESSIONS.filter(({ language }) => language === 'typescript'))(
  "session $session's project has no type errors, before and after it's written",
  async ({ session, language, project }) => {
    const { course, program } = await projectFolder(session, language);
    const checkTypes = () => execa({ preferLocal: true })`tsc -p ${course}`;
    await checkTypes();
    await writeTree(program, await finishedFiles(language, project));
    await checkTypes();
  },
);

// The commit chooses one, and the matrix has all of them.
testFinishedProjects(shareOf(PROJECT_SESSIONS, PROJECT_SESSIONS.length));
