import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeWithPackages } from '../../suites/grade-packages.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc, json } from '../../support/dsc.ts';
import { filesBelow } from '../../support/files-below.ts';
import type { GradeOutput } from '../../support/outputs.ts';
import { COMPILED_WITH_TSC, NODE_SERVER } from '../../support/programs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

gradeWithPackages('express');
gradeWithPackages('fastapi');

test.for([
  ['builds the source', ['npm', 'run', 'build'], 'from the source'],
  ['is refused without a build command', undefined, '"build" is missing'],
] as const)(
  'grading ignores an old dist that works, and %s',
  { timeout: 600_000 },
  async ([, build, feedback]) => {
    const cwd = await temporaryFolder();
    await writeTree(join(cwd, 'ann', 'messaging'), {
      ...COMPILED_WITH_TSC,
      'main.ts': "enum Role { Leader }\nthrow new Error('from the source');",
      'dist/main.js': NODE_SERVER,
      'program.json': JSON.stringify({ build, start: ['node', 'dist/main.js'] }),
    });
    const { submissions } = json<GradeOutput>(
      await dsc(['grade', '1', 'ann', '--from-scratch', '--json'], cwd),
    );
    expect(submissions).toMatchObject([{ points: 0 }]);
    const written = (await filesBelow(cwd)).filter((path) => !path.startsWith(join(cwd, 'ann')));
    expect((await Promise.all(written.map((path) => readFile(path, 'utf8')))).join()).toContain(feedback);
  },
);
