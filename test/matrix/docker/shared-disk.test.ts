/** The move off the disk that dsc 1.0 shared with Compose, on a real engine. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { projectName } from '../../../src/course/workspace/workspace.ts';
import { dsc, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { laterCourse } from '../../support/stored-by-1.0.0.ts';

test('the data arrives, stays writable, and survives docker compose down --volumes', async () => {
  const { course, run } = await laterCourse('docker');
  onTestFinished(async () => void (await run('stop --wipe')));
  await run('start 3 --yes --runtime process');
  await run('stop');
  // It names an image of the engine that made the fixture.
  const variables = join(course, 'compose/02-store/.env');
  await writeFile(variables, (await readFile(variables, 'utf8')).replace(/^NODE_IMAGE=.*$/m, ''));
  const env = { ...TEST_ENVIRONMENT, COMPOSE_PROJECT_NAME: projectName(course, 'store') };
  const inFolder = execa({ cwd: join(course, 'compose/02-store'), env });
  const put = (key: string) => dsc(['call', 'node1', 'PUT', `/${key}`, 'value=mine'], course);
  // This makes the same volumes as dsc 1.0 did.
  await inFolder`docker compose up --build --detach`;
  await expect.poll(() => put('before'), { timeout: 60_000 }).toMatchObject({ exitCode: 0 });
  await inFolder`docker compose down`;

  expect((await run('start --runtime docker')).stdout).toContain('with their earlier data');
  expect(await put('after')).toMatchObject({ exitCode: 0 });
  await run('stop');
  await inFolder`docker compose up --build --detach`;
  await inFolder`docker compose down --volumes`;
  await run('start --runtime docker');
  for (const key of ['before', 'after'])
    expect((await run(`call node1 GET /${key}`)).stdout).toContain('mine');
});
