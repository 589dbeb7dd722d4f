import { chmod, cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { packagePath } from '../../../src/machine/package-root.ts';
import { writeSubmission } from '../../support/submissions.ts';
import { packedTarball } from '../../support/tarball.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const example = (name: string) => readFile(packagePath('examples', 'grading', name), 'utf8');

async function expectAllPoints(folder: string): Promise<void> {
  const { score, output } = JSON.parse(await readFile(join(folder, 'results.json'), 'utf8'));
  expect(output).toBe(`${score} of ${score} points.\n`);
  expect(score).toBeGreaterThan(0);
}

test("Gradescope's scripts grade a submission", async () => {
  const cwd = await temporaryFolder();
  await chmod(cwd, 0o755);
  await cp(await packedTarball(), join(cwd, 'autograder/source/dsc-1.tgz'));
  await writeSubmission(join(cwd, 'autograder/submission'), { solved: Infinity });
  for (const name of ['setup.sh', 'run_autograder']) {
    const script = (await example(name)).replace(/\/(autograder|opt)\b/g, `${cwd}/$1`);
    await execa('bash', ['-c', script], { cwd });
  }
  await expectAllPoints(join(cwd, 'autograder/results'));
}, 600_000);

test("the workflow's steps grade a submission", async () => {
  const cwd = await temporaryFolder();
  await cp(await packedTarball(), join(cwd, 'dsc-1.tgz'));
  await writeSubmission(join(cwd, 'submissions/ann'), { language: 'python', solved: Infinity });
  const { steps } = parse(await example('grade.yml')).jobs.grade;
  for (const { run } of steps) if (run) await execa('bash', ['-ec', run], { cwd });
  await expectAllPoints(join(cwd, steps.at(-1).with.path));
}, 600_000);
