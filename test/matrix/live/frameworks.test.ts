import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { firstToExplain } from '../../../src/verify/result.ts';
import { dsc } from '../../support/dsc.ts';
import { courseWith, FIRST_STAGES, listPackages, runtimesOf, verify } from '../../support/frameworks.ts';

test('Express passes session 1, and never leaves the simulation', async () => {
  const course = await courseWith('express');
  await listPackages('express', course);
  const result = await verify(course);
  expect(firstToExplain(result.results)).toBeUndefined();
  expect([result.passed, result.notSimulated]).toEqual([true, undefined]);
});

test.for([
  ['fastapi', 'simulated'],
  ['flask', 'process'],
] as const)('%s passes its first stages (%s)', async ([name, runtime]) => {
  const course = await courseWith(name);
  await listPackages(name, course);
  const result = await verify(course, FIRST_STAGES);
  expect([result.verdict, ...runtimesOf(result)]).toEqual(['pass', runtime]);
});

/** A program that passes the first two checks, unless this condition holds. */
async function wrongIf(condition: string): Promise<string> {
  const course = await courseWith('hono');
  const program = `import { createServer } from 'node:http';
    const { HOST, PORT, NODE_ID } = process.env;
    createServer((request, response) => {
      if (${condition}) throw new Error('not like that');
      response.end(JSON.stringify({ id: NODE_ID, status: 'ok' }));
    }).listen(Number(PORT), HOST);`;
  await writeFile(join(course, 'messaging/main.ts'), program);
  return course;
}

test("a gap in the simulation isn't the learner's, but a bug is", async () => {
  const gap = await wrongIf('!request.socket._handle');
  expect(await verify(gap, 'listens,health', '--simulated')).toMatchObject({
    verdict: 'fail',
    unconfirmed: 'listens',
  });
  expect(await verify(gap, 'listens,health')).toMatchObject({
    verdict: 'pass',
    notSimulated: expect.stringContaining('passes on live nodes'),
  });
  const bug = await verify(await wrongIf('true'), 'listens,health');
  expect([bug.verdict, ...runtimesOf(bug)]).toEqual(['fail', 'simulated', 'process']);
});

test('a failure in virtual time stays if the machine keeps live nodes from confirming it', async () => {
  const course = await wrongIf("(request.socket._handle && console.log('ENOSPC'), true)");
  expect(await verify(course, 'listens')).toMatchObject({ verdict: 'fail', unconfirmed: 'listens' });
});

test("a package that can't be installed is no verdict on the code", async () => {
  const course = await courseWith('flask');
  await appendFile(join(course, 'messaging/requirements.txt'), 'flask==999');
  const { exitCode, stderr } = await dsc(['verify'], course);
  expect([exitCode, stderr]).toEqual([3, expect.stringContaining("requirements.txt couldn't be installed")]);
});

test.for([
  ['hono', 'main.ts', "import fs from 'node:fs'; fs.writeFileSync(FILE, Object.keys(process.env).join());"],
  ['flask', 'main.py', "import os, pathlib; pathlib.Path(FILE).write_text(','.join(os.environ))"],
] as const)('nodes get no variables from dsc but those in the contract: $1', async ([name, main, code]) => {
  const course = await courseWith(name);
  const file = join(course, 'variables');
  await writeFile(join(course, 'messaging', main), code.replace('FILE', JSON.stringify(file)));
  await verify(course, 'listens', '--live');
  const pages = ['every-node', 'messaging'].map((page) =>
    readFile(packagePath(`book/src/promises/${page}.md`), 'utf8'),
  );
  const contract = (await Promise.all(pages)).join();
  const added = (await readFile(file, 'utf8')).split(',').filter((variable) => !(variable in process.env));
  expect(added).toContain('NODE_ID');
  // Python sets this one itself.
  expect(added.filter((variable) => !contract.includes(`\`${variable}`) && variable !== 'LC_CTYPE')).toEqual(
    [],
  );
});

test('a changed list needs no network if its packages are already here', async () => {
  const course = await courseWith('flask');
  await listPackages('flask', course);
  await verify(course, 'listens', '--simulated');
  // No earlier run of this test has had the same list.
  await writeFile(join(course, 'messaging/requirements.txt'), `flask<${Date.now()}`);
  expect(await dsc(['verify', 'listens'], course, { PIP_NO_INDEX: '1' })).toMatchObject({ exitCode: 0 });
});
