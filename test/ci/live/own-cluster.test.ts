import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stateFolder } from '../../../src/course/workspace/workspace.ts';
import { ProcessRuntime } from '../../../src/stack/process/runtime.ts';
import { ownCluster, solvedCourse } from '../../suites/own-cluster.ts';
import { dsc } from '../../support/dsc.ts';
import { repeats } from '../../support/repeats.ts';

ownCluster('process');

const SYSTEMS = [
  {
    session: 1,
    set: 'BACKOFF_MAX_MS=1234',
    write: 'call node1 POST /send to=node2 type=echo data=mine',
    read: 'call node2 GET /inbox',
  },
  {
    session: 2,
    set: 'LEASE_MS=1234',
    write: 'call broker POST /task id=a data=mine',
    read: 'call broker GET /task/a',
  },
  {
    session: 5,
    set: 'SESSION_WAIT_MS=1234',
    write: 'call node1 PUT /a value=mine',
    read: 'call node2 GET /a',
  },
  {
    session: 7,
    set: 'CLOCK_SKEW_MS=1234',
    write: 'chat --user ann --room a',
    read: 'call chat1 GET /rooms/a/messages',
  },
  {
    session: 10,
    set: 'REQUEST_TIMEOUT_MS=4321',
    write: 'call node1 PUT /kv/a value=mine',
    read: 'call node2 GET /kv/a',
  },
];

test.each(repeats(SYSTEMS))(
  'in session $session, data and settings survive the loop and a save, and other commands wait for its run',
  async ({ session, set, write, read }) => {
    const { course, run, spawn } = await solvedCourse(session, `--runtime process --set ${set}`);
    const data = async () => (await run(read)).stdout;
    const written = async () => {
      const client = spawn(write);
      client.stdin.end('mine\n');
      await client;
      return data();
    };
    await expect.poll(written).toContain('mine');

    const loop = spawn('verify --watch --live --only stops-politely');
    const notes = async () => (await run(read)).stderr;
    await expect.poll(notes).toContain('In another terminal, dsc is checking your code. Waiting');
    await expect.poll(data).toContain('mine');
    await appendFile(join(course, 'typescript/main.ts'), '// An edit.\n');
    await expect.poll(notes).toContain('Waiting');
    loop.kill('SIGINT');
    await loop;

    await expect.poll(data).toContain('mine');
    const { stdout } = await run('status');
    expect(stdout).toContain(set);
    // Session 1's nodes would forget their data, so they aren't restarted.
    expect(stdout.includes("don't have your last edit")).toBe(session === 1);
    const marks = /dsc: the checks begin.*dsc: the checks have ended.*new code from here on/s;
    expect(marks.test((await run('logs --verbose')).stdout)).toBe(session !== 1);
    expect((await run('logs')).stdout.includes('dsc: the checks ran here')).toBe(session !== 1);
  },
);

test("the logs have a task's deliveries in order, although each worker prints them without a time", async () => {
  const { run } = await solvedCourse(2, '--runtime process');
  await run('call broker POST /task id=poison data.op=fail data.times:=99');
  const retries = async () => [...(await run('logs')).stdout.matchAll(/starts task poison .* retries (\d)/g)];
  await expect.poll(retries).toHaveLength(4);
  expect((await retries()).map(([, count]) => count)).toEqual(['0', '1', '2', '3']);
});

test('a chat that has outlived a dsc start holds its messages until the checks end', async () => {
  const { course, run, spawn, status } = await solvedCourse(7, '--runtime process');
  const chat = spawn('chat --user ann --room a');
  let notes = '';
  chat.stderr.on('data', (chunk) => (notes += chunk));
  await expect.poll(() => notes).toContain('you are in');
  const { port } = new URL((await status()).nodes[0]!.url);
  await dsc(['start', '7', '--runtime', 'process'], course, { CHAT1_PORT: port });
  const checks = run('verify --live --only stops-politely');
  await expect.poll(() => notes).toContain('the checks are using your nodes');
  chat.stdin.end('mine\n');
  await Promise.all([checks, chat]);
  expect((await run('call chat1 GET /rooms/a/messages')).stdout).toContain('mine');
});

test('after a reboot, a verify brings the nodes back with their data', async () => {
  const { course, run } = await solvedCourse(3, '--runtime process');
  await expect.poll(async () => (await run('call node1 PUT /a value=mine')).stderr).toContain('-> 200');
  for (const name of ['node1', 'node2', 'node3', 'dsc-proxy'])
    await new ProcessRuntime(stateFolder(course)).kill(name);
  expect(await run('verify --live --only written-anywhere')).toMatchObject({ exitCode: 0 });
  await expect.poll(async () => (await run('call node2 GET /a')).stdout).toContain('mine');
});
