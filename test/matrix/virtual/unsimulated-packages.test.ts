import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import type { VerifyResult } from '../../../src/verify/result.ts';
import { dsc } from '../../support/dsc.ts';
import { courseWith, listPackages, verify } from '../../support/frameworks.ts';

function expectToName(name: string, { results }: VerifyResult): void {
  expect(results[0]?.outcome).toMatchObject({
    kind: 'not-judged',
    why: expect.stringContaining(`uses the package ${name} (it needs `),
    next: expect.stringContaining("That's fine"),
  });
}

test("in TypeScript, the reason is the learner's package, rather than one that it depends on", async () => {
  const course = await courseWith('hono');
  const cwd = join(course, 'messaging');
  await execa({ cwd })`npm install --package-lock-only --save-exact got@14.6.6`;
  await writeFile(join(cwd, 'main.ts'), "import got from 'got'; console.log(got);");
  expectToName('got', await verify(course, 'listens', '--simulated'));
});

test('in Python, too, and the program then passes on live nodes', async () => {
  const course = await courseWith('flask');
  await listPackages('flask', course);
  expectToName('flask', await verify(course, 'listens', '--simulated'));
  const { exitCode, stdout } = await dsc(['verify', 'listens'], course);
  expect([exitCode, stdout]).toEqual([0, expect.stringContaining("That's fine")]);

  // Here, only Werkzeug is on the call stack.
  const program = `import asyncio, flask
async def main():
    asyncio.get_running_loop().call_soon(__import__("werkzeug").run_simple, "127.0.0.1", 1, None)
    await asyncio.sleep(10)
asyncio.run(main())`;
  await writeFile(join(course, 'messaging/main.py'), program);
  expectToName('flask', await verify(course, 'listens', '--simulated'));
});
