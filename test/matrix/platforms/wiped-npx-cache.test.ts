import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { dsc, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { packedTarball } from '../../support/tarball.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('a course folder from the tarball works after the npx cache is wiped, and after npm ci', async () => {
  const tarball = await packedTarball();
  const folder = await temporaryFolder();
  const course = join(folder, 'my course');
  const cache = join(folder, 'cache');
  const run = (cwd: string) => execa({ cwd, env: { ...TEST_ENVIRONMENT, npm_config_cache: cache } });
  onTestFinished(async () => void (await dsc(['stop'], course)));
  await run(folder)`npx --yes --package ${tarball} dsc start 1 --dir ${course} --runtime process --no-book`;
  await run(course)`npx dsc stop`;
  const manifest = JSON.parse(await readFile(join(course, 'dsc.json'), 'utf8'));
  expect(manifest.dsc).toMatchObject({ from: 'tarball', source: tarball });

  await rm(join(cache, '_npx'), { recursive: true });
  await run(course)`npm install`;
  await run(course)`npm ci`;
  const { stderr } = await run(course)`npx dsc verify says-it-is-there --simulated`;
  expect(stderr).toContain(`again, from ${tarball}`);
  const onCall = await run(course)({ reject: false })`npx dsc oncall 7 --json`;
  expect(JSON.parse(onCall.stdout).incident.text).toContain('Not reproduced yet');
  expect((await run(course)`npx dsc book chapter-2 --terminal`).stdout).toContain('timeout');
}, 600_000);
