import { readFile } from 'node:fs/promises';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';

test("the example in the simulator's entry prints what its comment says", { timeout: 120_000 }, async () => {
  const comment = (await readFile(packagePath('src/simulator/index.ts'), 'utf8')).replace(/^ \* ?/gm, '');
  const [code, output] = [...comment.matchAll(/^```\w+\n(.*?)\n```$/gms)].map(([, block]) => block!);
  const { stdout } = await execa(process.execPath, ['--input-type=module-typescript'], {
    cwd: packagePath(),
    input: code!,
  });
  expect(stdout).toBe(output);
});
