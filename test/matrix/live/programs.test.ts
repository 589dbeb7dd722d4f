import { chmod, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { FROM_SCRATCH } from '../../../src/course/workspace/track.ts';
import { loadStages } from '../../../src/verify/load-checks.ts';
import { programs } from '../../suites/programs.ts';
import { replaceIn } from '../../support/checkout.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { GradeOutput } from '../../support/outputs.ts';
import { sessionPoints } from '../../support/points.ts';
import { COMPILED_WITH_TSC, NODE_SERVER, programWith } from '../../support/programs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

programs('process');

const FIRST_STAGE_POINTS = (await sessionPoints(1, FROM_SCRATCH)).of('listens');

/** Grades only the first stage, without Docker. */
async function grade(upload: string) {
  const cwd = await temporaryFolder();
  const later = (await loadStages(1)).slice(1);
  await writeFile(join(cwd, 'weights'), later.map(({ id }) => `${id}: 0\n`).join(''));
  const flags = ['--from-scratch', '--no-container', '--weights=weights', '--json'];
  return json<GradeOutput>(await dsc(['grade', '1', upload, ...flags], cwd)).submissions;
}

test("nothing that was written for a container runs outside one, and dsc says that it wasn't used", async () => {
  const canaries = await temporaryFolder();
  // Grading can run as another user.
  await chmod(canaries, 0o777);
  const { run, course, code } = await programWith(
    {
      'main.ts': NODE_SERVER,
      'canary.sh': `echo > ${canaries}/$1`,
      'program.json': '{ "build": ["sh", "canary.sh", "build"], "start": ["node", "main.ts"] }',
      Dockerfile: `FROM node AS build
WORKDIR /app
COPY . .
RUN sh canary.sh shell-form
RUN ["sh", "canary.sh", "exec-form"]
ENTRYPOINT ["sh", "canary.sh", "entrypoint"]`,
    },
    'process',
  );
  const composeFile = join(course, 'compose/00-messages/docker-compose.yml');
  await replaceIn(composeFile, '  node2:\n', '$&    entrypoint: ["sh", "canary.sh", "compose"]\n');
  /** The build's own canary shows that the others could have been written. The edit makes the next command build again. */
  const expectOnlyTheBuild = async (command: string) => {
    expect(await readdir(canaries), command).toEqual(['build']);
    await rm(join(canaries, 'build'));
    await writeFile(join(code, 'edit.txt'), command);
  };
  const unused = "Your Dockerfile isn't used";

  for (const command of ['start', 'verify listens']) {
    expect(await run(...command.split(' '))).toMatchObject({
      exitCode: 0,
      stderr: expect.stringContaining(unused),
    });
    await expectOnlyTheBuild(command);
  }
  const loop = dscInTerminal([], course);
  await loop.shown(unused);
  await loop.shown('stage 2 of');
  loop.type('q');
  await loop.ended;
  await expectOnlyTheBuild('the loop');
  expect(await grade(course)).toMatchObject([
    { points: FIRST_STAGE_POINTS, notes: [expect.stringContaining('Dockerfile')] },
  ]);
  await expectOnlyTheBuild('grade');
});

test('the instructor is told if an invalid program.json is why an upload has no points', async () => {
  const upload = await temporaryFolder();
  await writeTree(upload, { 'main.ts': NODE_SERVER, 'program.json': '{ "start": "node main.ts" }' });
  const notes = [expect.stringContaining('"start" has to be a list')];
  expect(await grade(upload)).toMatchObject([{ points: 0, notes }]);
});

test.for<[string, Record<string, string>, number | null]>([
  ['only its code', { 'main.ts': NODE_SERVER }, FIRST_STAGE_POINTS],
  [
    'a build with tsc',
    { ...COMPILED_WITH_TSC, 'program.json': '{ "build": ["tsc"], "start": ["node", "dist/main.js"] }' },
    FIRST_STAGE_POINTS,
  ],
  ['commands that only its Dockerfile has', { 'main.ts': '', Dockerfile: 'ENTRYPOINT ["./a"]', a: '' }, null],
])('an upload with %s is graded fairly', async ([, files, points]) => {
  const upload = await temporaryFolder();
  await writeTree(upload, files);
  expect(await grade(upload)).toMatchObject([{ points }]);
});

test("pnpm's packages are used as they are, and npm never installs over them", async () => {
  const { run, code } = await programWith({ 'main.ts': `import 'debug';\n${NODE_SERVER}` }, 'process');
  await execa({ cwd: code })`npx --yes pnpm@10 add debug@4`;
  const { exitCode, stderr } = await run('verify', 'listens');
  expect(exitCode, stderr).toBe(0);
  expect(stderr).not.toContain('installing');
  await execa({ cwd: code })`npm pkg set dependencies.debug=3`;
  expect(await run('start')).toMatchObject({ exitCode: 3, stderr: expect.stringContaining('pnpm install') });
});
