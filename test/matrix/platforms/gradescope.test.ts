import { chmod, cp, mkdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { condaPython } from '../../support/conda.ts';
import { sessionPoints } from '../../support/points.ts';
import { writeSubmission } from '../../support/submissions.ts';
import { packedTarball } from '../../support/tarball.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** The version in Ubuntu 22.04, which is Gradescope's base image. */
const OLD_PYTHON = '3.10';

test("Gradescope's scripts get from Python 3.10 to a score", async () => {
  const cwd = await temporaryFolder();
  await chmod(cwd, 0o755);
  const base = await condaPython(OLD_PYTHON);
  await cp(await packedTarball(), join(cwd, 'autograder/source/dsc-1.tgz'));
  const onBase = execa({
    cwd,
    env: { PATH: `${base}/bin:/usr/bin:/bin` },
    reject: false,
    all: true,
  });
  expect((await onBase`python3 --version`).stdout).toMatch(/^Python 3\.10\./);
  const run = async (name: string) => {
    const script = await readFile(packagePath('examples', 'grading', name), 'utf8');
    // If its input is a socket, bash reads ~/.bashrc, which can change PATH.
    return onBase`bash --norc -c ${script.replace(/\/(autograder|opt)\b/g, `${cwd}/$1`)}`;
  };
  const submission = join(cwd, 'autograder/submission');
  const grade = async () => {
    await mkdir(submission, { recursive: true });
    await run('run_autograder');
    const results = JSON.parse(await readFile(join(cwd, 'autograder/results/results.json'), 'utf8'));
    for (const folder of [submission, join(cwd, 'autograder/results')]) await rm(folder, { recursive: true });
    return results;
  };
  const placeholder = (reason: string) => ({ score: 0, output: expect.stringContaining(reason) });

  expect(await grade()).toMatchObject(placeholder('The grader failed'));
  const setup = await run('setup.sh');
  expect(setup.exitCode, setup.all).toBe(0);
  expect((await onBase`opt/tools/bin/node --version`).stdout).toMatch(/^v26\./);
  expect((await onBase`opt/tools/bin/python3 --version`).stdout).toMatch(/^Python 3\.15\./);

  expect(await grade()).toMatchObject(placeholder('found no exercises'));
  const { rubric, total, ofFirst } = await sessionPoints(1);
  await writeSubmission(submission, { solved: Infinity });
  expect(await grade()).toMatchObject({ score: total, output: `${total} of ${total} points.` });
  await writeSubmission(submission, { language: 'python', solved: 2 });
  const tests = rubric.map(({ points }, index) => ({ score: index < 2 ? points : 0, max_score: points }));
  expect(await grade()).toMatchObject({ score: ofFirst(2), tests });
}, 900_000);
