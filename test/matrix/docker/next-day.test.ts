import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { solvedCourse } from '../../suites/own-cluster.ts';
import { reboot } from '../../suites/reboot.ts';
import { leftoversOf, requireEngine } from '../../support/docker-stack.ts';
import { TEST_ENVIRONMENT } from '../../support/dsc.ts';

reboot('docker');

test("the volumes of docker compose are separate from the session's, and only stop --wipe deletes them", async () => {
  const { course, run, status } = await solvedCourse(3, '--runtime docker');
  const { project } = await status();
  const compose = (command: string) =>
    execa('docker', ['compose', ...command.split(' ')], {
      cwd: join(course, 'compose', '02-store'),
      env: { ...TEST_ENVIRONMENT, NODE1_PORT: '0', NODE2_PORT: '0', NODE3_PORT: '0' },
    });
  const call = (request: string) => async () => (await run(`call node1 ${request}`)).stderr;
  await expect.poll(call('PUT /b value=mine')).toContain('-> 200');
  await run('stop');
  await compose('up --build --detach');
  await expect.poll(call('PUT /a value=mine')).toContain('-> 200');
  await expect.poll(call('GET /b')).toContain('-> 404');
  await compose('down --timeout 0');

  expect(await run('verify --live --only written-anywhere')).toMatchObject({ exitCode: 0 });
  expect(await run('start 3')).toMatchObject({ exitCode: 0 });
  await expect.poll(call('GET /a')).toContain('-> 404');
  await expect.poll(call('GET /b')).toContain('-> 200');
  expect(await run('start 3 --wipe')).toMatchObject({ exitCode: 0 });
  await expect.poll(call('GET /b')).toContain('-> 404');

  await run('stop');
  await compose('up --build --detach');
  await expect.poll(call('GET /a')).toContain('-> 200');
  expect((await run('stop --wipe')).stdout).toContain('Deleted the data');
  expect(await leftoversOf(await requireEngine(), project)).toEqual([]);
});
