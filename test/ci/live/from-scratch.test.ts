import { existsSync } from 'node:fs';
import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { chosenRuntime } from '../../../src/session/chosen-runtime.ts';
import { readTree } from '../../support/course-fixture.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { StartOutput, VerifyOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const start = (cwd: string, ...words: string[]) =>
  dsc(['start', ...words, '--yes', '--runtime', 'process', '--json'], cwd);

test('from scratch has its own folder and progress, and judges only the program that is there', async () => {
  const guided = await temporaryFolder();
  const own = join(guided, 'from-scratch');
  onTestFinished(async () => void (await dsc(['stop'], guided)));
  await start(guided, '1');
  const guidedFiles = async () => [
    await readTree(join(guided, 'typescript')),
    await readFile(join(guided, 'dsc-progress.jsonl'), 'utf8'),
  ];
  const before = await guidedFiles();

  const started = json<StartOutput>(await dsc(['start', '1', '--from-scratch', '--json'], guided));
  expect(await chosenRuntime(own)).toBe('process');
  expect(started).toMatchObject({ workspace: own, fromScratch: true, nodes: {} });
  expect(json<VerifyOutput>(await dsc(['verify', '--json'], own)).results[0]).toMatchObject({
    id: 'listens',
    verdict: 'unwritten',
  });

  // The program has its own package.json, and npx looks no further than that.
  await execa({ cwd: join(own, 'messaging') })`npx --offline dsc --version`;

  await cp(packagePath('accuracy', 'controls', 'messaging'), join(own, 'messaging'), { recursive: true });
  const verified = json<VerifyOutput>(
    await dsc(['verify', 'listens,health', '--simulated', '--json'], join(own, 'messaging')),
  );
  expect(verified.verdict).toBe('pass');
  expect(await guidedFiles()).toEqual(before);
});

test('a program goes with the learner, and only --fresh replaces it, with a backup', async () => {
  const own = await temporaryFolder();
  await start(own, '8', '--from-scratch', '--lang', 'go');
  expect(json<StartOutput>(await start(own, '9')).languages).toEqual(['go']);
  await writeFile(join(own, 'consensus', 'main.go'), 'mine');
  const program = await readTree(join(own, 'consensus'));

  expect((await start(own, '10', '--lang', 'other')).exitCode).toBe(2);
  expect(json<StartOutput>(await start(own, '6', '--empty', '--lang', 'ts')).languages).toEqual([
    'typescript',
  ]);
  expect(await readTree(join(own, 'consensus'))).toEqual(program);

  // Without its dsc.json, the folder must not become a guided one.
  await rm(join(own, 'dsc.json'));
  const again = json<StartOutput>(await start(own, '10', '--lang', 'other', '--fresh'));
  expect(again).toMatchObject({ fromScratch: true, languages: ['other'] });
  expect(Object.values(await readTree(join(own, 'backups')))).toContain('mine');
});

test('a project names its files, runs, and is replaced only on request', async () => {
  const course = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop'], course)));
  const startHere = (...words: string[]) => dsc(['start', ...words, '--yes', '--runtime', 'process'], course);
  const core = join(course, 'consensus', 'consensus', 'core.ts');

  expect((await startHere('8', '--from-scratch')).stdout).toMatch(
    /node3 .*You write.*core.ts.*state-machine.ts/s,
  );
  expect(existsSync(join(core, '..', 'election.ts'))).toBe(false);
  const { stdout } = await dsc(['verify'], course);
  expect(stdout).toMatch(/▸ Stage 4 of.*Write +step\n +Where .*core.ts:\d+/s);
  expect(stdout).not.toMatch(/✖|Error|live nodes/);
  expect((await dsc(['list'], course)).stdout).toMatch(/session-6 --from-scratch\n.*Raft +3 of \d+ stages/);

  await writeFile(core, 'mine');
  expect((await startHere('--empty')).exitCode).toBe(2);
  await dsc(['reset', '--yes'], course);
  expect(await readFile(core, 'utf8')).toContain('not implemented: step');
  expect(json<StartOutput>(await startHere('--empty', '--fresh', '--json')).projectFiles).toEqual([]);
  await dsc(['reset', '--yes'], course);
  expect(existsSync(core)).toBe(false);
});
