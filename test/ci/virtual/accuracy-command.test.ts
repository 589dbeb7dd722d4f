import { existsSync } from 'node:fs';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';

function accuracy(...words: string[]) {
  return execa(process.execPath, [packagePath('accuracy/run.ts'), ...words], { reject: false });
}

test('without a name, it lists the tests, and each of them has a file', async () => {
  const { stdout, exitCode } = await accuracy();
  const names = [...stdout.matchAll(/^ {2}(\S+) {2,}\w/gm)].map(([, name]) => name);
  expect(exitCode).toBe(0);
  expect(names).toContain('mutants');
  expect(names.filter((name) => !existsSync(packagePath(`accuracy/${name}.ts`)))).toEqual([]);
});

test("a file that isn't a test is refused", async () => {
  expect(await accuracy('shard')).toMatchObject({
    exitCode: 2,
    stdout: '',
    stderr: expect.stringMatching(/^There's no test called "shard"\..*mutants/s),
  });
});

test('a test gets the options after its name', async () => {
  const options = '--session 1 --lang ts --only solution --inputs 1'.split(' ');
  expect(await accuracy('functions', ...options)).toMatchObject({ exitCode: 0, stderr: '' });
  expect((await accuracy('functions', '--nonsense')).stderr).toContain("Unknown option '--nonsense'");
});
