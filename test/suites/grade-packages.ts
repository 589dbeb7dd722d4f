import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { total } from '../../src/grade/rubric.ts';
import { dsc, json } from '../support/dsc.ts';
import { listPackages, writeProgram } from '../support/frameworks.ts';
import type { GradeOutput } from '../support/outputs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** Tests that a program from scratch, on a framework, gets all points in Docker. */
export function gradeWithPackages(name: 'express' | 'fastapi'): void {
  test(`grading installs the packages for ${name}`, async () => {
    const cwd = await temporaryFolder();
    const course = join(cwd, 'ann');
    await mkdir(course);
    await writeProgram(name, course);
    await listPackages(name, course);
    const { submissions, rubric } = json<GradeOutput>(
      await dsc(['grade', '1', 'ann', '--from-scratch', '--json'], cwd),
    );
    expect(submissions).toMatchObject([{ points: total(rubric), notes: [] }]);
  }, 600_000);
}
