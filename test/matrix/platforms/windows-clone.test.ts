/** The README's setup in a clone of the last commit, with Windows' Node and npm under Wine. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { installWine, type Wine, workAroundWine } from '../../support/wine.ts';

const WITHIN_MS = 900_000;

let wine: Wine;

beforeAll(async () => {
  wine = await installWine();
  return wine.remove;
}, WITHIN_MS);

test('on Windows, the setup can run again while nodes have loaded one of its packages', {
  timeout: WITHIN_MS,
}, async () => {
  const clone = join(wine.drive, 'my clone');
  await execa`git clone --quiet ${packagePath()} ${clone}`;
  const npm = async (...words: string[]) => {
    const result = await wine.npm(words, clone);
    expect(result.exitCode, result.stdout + result.stderr).toBe(0);
    return result;
  };
  await npm('run', 'install-packages');
  await workAroundWine(clone);
  // npx would link the clone into its cache, and Wine has no links.
  await writeFile(join(clone, 'npx.cmd'), '@node bin\\dsc.js %2 %3\r\n');
  const dsc = (...words: string[]) => wine.node(['bin/dsc.js', ...words], clone);
  await npm('run', 'setup');
  await npm('run', 'setup');
  const { nodes } = json<StatusOutput>(await dsc('status', '--json'));
  expect(nodes.filter(({ health }) => health)).toHaveLength(3);
  expect((await execa({ cwd: clone })`git diff --name-only -- package-lock.json`).stdout).toBe('');
  expect(await dsc('stop')).toMatchObject({ exitCode: 0 });
  await expect.poll(wine.programs).not.toContain('node.exe');
});
