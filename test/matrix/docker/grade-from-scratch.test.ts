import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeWithPackages } from '../../suites/grade-packages.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { COMPILED_FILES, NODE, NODE_FILES } from '../../support/dockerfiles.ts';
import { dsc, json } from '../../support/dsc.ts';
import { filesBelow } from '../../support/files-below.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

gradeWithPackages('fastapi');

test.for([
  ['builds the source', 'RUN npm run build', 'from the source'],
  ['is refused without a build step', '', 'no line builds it'],
] as const)(
  'grading ignores an old dist that works, and %s',
  { timeout: 600_000 },
  async ([, step, feedback]) => {
    const cwd = await temporaryFolder();
    await writeTree(join(cwd, 'ann', 'messaging'), {
      ...COMPILED_FILES,
      'main.ts': "enum Role { Leader }\nthrow new Error('from the source');",
      'dist/main.js': NODE_FILES['main.ts'],
      Dockerfile: `${NODE} AS build\nWORKDIR /app\nCOPY .keep /data/\nCOPY . .\nRUN npm install\n${step}\nENTRYPOINT ["node", "dist/main.js"]`,
    });
    const { submissions } = json(await dsc(['grade', '1', 'ann', '--from-scratch', '--json'], cwd));
    expect(submissions).toMatchObject([{ points: 0 }]);
    const written = (await filesBelow(cwd)).filter((path) => !path.startsWith(join(cwd, 'ann')));
    expect((await Promise.all(written.map((path) => readFile(path, 'utf8')))).join()).toContain(feedback);
  },
);
