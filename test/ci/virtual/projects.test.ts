import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { finishedFiles } from '../../../accuracy/finished-projects.ts';
import { shareOf } from '../../../accuracy/shard.ts';
import { readSkeleton } from '../../../src/course/derive/derive-tree.ts';
import { snakeCase } from '../../../src/course/derive/stub.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { loadStages } from '../../../src/verify/load-checks.ts';
import type { ToBuild } from '../../../src/verify/outcome.ts';
import { firstToExplain } from '../../../src/verify/result.ts';
import { testFinishedProjects } from '../../suites/finished-projects.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { PROJECT_SESSIONS, projectFolder } from '../../support/projects.ts';
import { repeats } from '../../support/repeats.ts';

const FIRST_SESSIONS = PROJECT_SESSIONS.filter(({ session, project }) => session === project.sessions[0]);

test.each(repeats(FIRST_SESSIONS, 3))(
  "session $session's skeleton in $language starts, and stops at a method to write",
  async ({ session, language }) => {
    const { course } = await projectFolder(session, language);
    const { results } = json<VerifyOutput>(await dsc(['verify', '--simulated', '--json'], course));
    expect(results.slice(0, 2)).toMatchObject([{ verdict: 'pass' }, { verdict: 'pass' }]);
    const { outcome } = firstToExplain(results) as { outcome: Required<ToBuild> };
    expect(outcome).toMatchObject({ kind: 'to-build', stub: {} });
    const [, file, line] = /^(.*):(\d+)$/.exec(outcome.stub.place!)!;
    const lines = (await readFile(file!, 'utf8')).split('\n');
    expect(lines[Number(line) - 1]).toContain(`not implemented: ${outcome.stub.name}`);
  },
);

test.each(
  repeats([
    ['typescript', 'store/replicated/protocol.ts', '// Not written yet'],
    ['python', 'store/replicated/protocol.py', 'pass  # Not written yet'],
  ] as const),
)(
  'an empty method in %s is the next thing to write, until its placeholder is deleted',
  async (language, file, placeholder) => {
    const { course, program } = await projectFolder(4, language);
    const verify = async () =>
      json<VerifyOutput>(await dsc(['verify', 'wins-an-election', '--simulated', '--json'], course))
        .results[0]!.outcome;
    const path = join(program, file);
    const lines = (await readFile(path, 'utf8')).split('\n');
    const place = `${path}:${lines.findIndex((line) => line.includes(' start(')) + 1}`;
    expect(await verify()).toMatchObject({ kind: 'to-build', stub: { name: 'start', place } });
    await writeFile(path, lines.filter((line) => !line.includes(placeholder)).join('\n'));
    expect(await verify()).toMatchObject({ kind: 'broken' });
  },
);

test.each(FIRST_SESSIONS)(
  "session $session's empty methods in $language exist, as do their stages",
  async ({ language, project }) => {
    const skeletons = await Promise.all(project.files.map((file) => readSkeleton(file, language)));
    const stages = (await Promise.all(project.sessions.map((session) => loadStages(session)))).flat();
    for (const [name, stage] of Object.entries(project.emptyUntil)) {
      expect(skeletons.join()).toContain(` ${language === 'python' ? snakeCase(name) : name}(`);
      expect(stages.map(({ id }) => id)).toContain(stage);
    }
  },
);

// scripts/check-pyright.ts does this for Python.
test.each(repeats(FIRST_SESSIONS.filter(({ language }) => language === 'typescript')))(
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
