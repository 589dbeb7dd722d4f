import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { UncheckedJson } from '../../../src/machine/json.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { CallOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Starts our solution of a session. @returns a function that runs a command in its course folder */
async function started(session: number, ...options: string[]) {
  const folder = await temporaryFolder();
  const workspace = join(folder, 'course');
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  const start = ['start', `${session}`, '--solution', '--runtime', 'process', '--dir', workspace, '--yes'];
  expect(await dsc([...start, ...options], folder)).toMatchObject({ exitCode: 0 });
  return (command: string) => dsc(command.split(' '), workspace);
}

test('dsc call sends fields, headers, and a query, once or many times', async () => {
  const run = await started(10);
  const write = 'call node1 POST /kv/bill append=milk X-Client-Id:ann X-Request-Id:1 --only value';
  await expect.poll(async () => (await run(write)).stdout).toBe('{ "value": "milk" }');
  const repeated = await run(
    'call node1 POST /kv/bill append={n} X-Client-Id:ann X-Request-Id:{n} --repeat 3 --only value',
  );
  expect(repeated.stdout).toBe('{ "value": "milk" }\n{ "value": "milk2" }\n{ "value": "milk23" }');
  expect(json(await run('call node2 GET /log?from=1 limit==1 --json'))).toMatchObject({
    path: '/log?from=1&limit=1',
    headers: { 'content-type': expect.stringContaining('json') },
    body: [{ index: 1 }],
  });
  expect((await run('call node1 GET /nothing --only value')).stdout).toContain('"error"');
  for (const words of ['PUT /kv/a value=1 -d {}', '/health GET', 'GET /health --every 1s']) {
    expect(await run(`call node1 ${words}`)).toMatchObject({ exitCode: 2 });
  }

  await run('chaos kill node3');
  const unanswered = await run('call node3 GET /health --repeat 2 --every 0ms');
  expect(unanswered.stderr.match(/node3 didn't respond/g)).toHaveLength(2);
  expect(unanswered.exitCode).toBe(3);
});

test("with --every, a request doesn't wait for the one before it", async () => {
  const run = await started(1);
  const slow = 'call node2 POST /message id=m{n} type=slow from=node1 to=node2 data.ms:=3000';
  expect(await run(`${slow} --repeat 12 --every 0ms`)).toMatchObject({
    exitCode: 0,
    stderr: expect.not.stringContaining('Warning'),
  });
  const times = json<CallOutput>(await run('call node2 GET /inbox --json')).body.map(
    (message: UncheckedJson) => message.receivedAt,
  );
  expect(times).toHaveLength(12);
  expect(Math.max(...times) - Math.min(...times)).toBeLessThan(3000);
});

test('the settings of dsc start last, and a restart can change them for some nodes', async () => {
  const run = await started(3, '--set', 'REPLICAS=1', '--set', 'MODE=ap');
  const copies = async (node: string) =>
    json<CallOutput>(await run(`call ${node} GET /_owner/apple --json`)).body.owners.length;
  expect(await copies('node1')).toBe(1);
  await run('chaos restart node1');
  expect((await run('chaos restart node2 node3 --set REPLICAS=2')).stdout).toMatch(
    /^node2 was .*\nnode3 was .*$/,
  );
  await run('chaos kill node2');
  await run('chaos restart node2');
  expect((await run('status')).stdout).toContain('Settings of node2, node3: MODE=ap REPLICAS=2');
  expect([await copies('node1'), await copies('node2'), await copies('node3')]).toEqual([1, 2, 2]);

  for (const command of [
    'start 3 --set REPLICA=2',
    'start 3 --set REPLICAS',
    'chaos restart node1 --set NODE1_CODE=x',
  ]) {
    expect(await run(command)).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('MODE, NODE1_PORT'),
    });
  }
  expect(await run('chaos kill node1 --set MODE=cp')).toMatchObject({ exitCode: 2 });
  expect(await copies('node1')).toBe(1);
});
