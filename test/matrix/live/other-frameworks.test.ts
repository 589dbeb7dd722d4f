import { globSync } from 'node:fs';
import { appendFile, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { firstToExplain } from '../../../src/verify/result.ts';
import { dsc, json } from '../../support/dsc.ts';
import { courseWith, FIRST_STAGES, listPackages, runtimesOf, verify } from '../../support/frameworks.ts';
import type { GradeOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('FastAPI passes session 1, and never leaves the simulation', async () => {
  const course = await courseWith('fastapi');
  await listPackages('fastapi', course);
  const result = await verify(course);
  expect(firstToExplain(result.results)).toBeUndefined();
  expect([result.passed, result.notSimulated]).toEqual([true, undefined]);
});

test.for(['fastify', 'hono'] as const)('%s passes its first stages in virtual time', async (name) => {
  const course = await courseWith(name);
  await listPackages(name, course);
  const result = await verify(course, FIRST_STAGES);
  expect([result.verdict, ...runtimesOf(result)]).toEqual(['pass', 'simulated']);
});

test('a JVM passes its first stages, even if it takes its time after it has opened its port', async () => {
  const course = await courseWith('java');
  await listPackages('java', course);
  expect(await verify(course, FIRST_STAGES)).toMatchObject({ verdict: 'pass' });
  const main = join(course, 'messaging/src/main/java/Main.java');
  const code = await readFile(main, 'utf8');
  expect(code).toContain('server.start();');
  await writeFile(main, code.replace('server.start();', 'Thread.sleep(3500); $&'));
  expect(await verify(course, 'health')).toMatchObject({ verdict: 'pass' });
});

test('grading builds a program in Java, with packages that it can only read', async () => {
  const course = await courseWith('java');
  await listPackages('java', course);
  const words = ['grade', '1', course, '--from-scratch', '--no-container', '--json'];
  const { submissions } = json<GradeOutput>(await dsc(words, await temporaryFolder()));
  expect(submissions[0]?.points).toBeGreaterThanOrEqual(FIRST_STAGES.split(',').length);
}, 600_000);

test("Rust passes its first stages, and an edit doesn't compile its packages again", async () => {
  const course = await courseWith('rust');
  await listPackages('rust', course);
  expect(await verify(course, FIRST_STAGES)).toMatchObject({ verdict: 'pass' });
  const [library = ''] = globSync(join(course, '.dsc/build/*/.work/target/debug/**/libtokio-*.rlib'));
  const { mtimeMs } = await stat(library);
  await appendFile(join(course, 'messaging/src/main.rs'), 'fn typo() { missing }');
  expect((await dsc(['verify', 'health'], course)).stdout).toContain('cannot find value `missing`');
  expect((await stat(library)).mtimeMs).toBe(mtimeMs);
});
