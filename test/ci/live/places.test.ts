import { existsSync } from 'node:fs';
import { cp, readFile, rename, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { withLock } from '../../../src/machine/files/lock.ts';
import { until } from '../../../src/machine/wait.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { dsc, json } from '../../support/dsc.ts';
import { filesBelow } from '../../support/files-below.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { processesBelow } from '../../support/processes-below.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const START = ['start', 'session-1', '--runtime', 'process', '--yes'];

/** A file on a node's disk. */
const MINE = '.dsc/disks/session-1/node1/mine';

let environment: Record<string, string>;

beforeEach(async () => {
  environment = { XDG_CACHE_HOME: await temporaryFolder(), DOCKER_HOST: 'unix:///nonexistent' };
});

async function startedCourse(): Promise<{ folder: string; workspace: string }> {
  const folder = await temporaryFolder();
  const workspace = join(folder, 'course');
  expect((await run([...START, '--dir', workspace], folder)).exitCode).toBe(0);
  return { folder, workspace };
}

function run(words: readonly string[], cwd: string) {
  return dsc(words, cwd, environment);
}

test('a renamed course folder keeps its nodes, a copy gets its own, and deleting the folder ends them', async () => {
  const { folder, workspace } = await startedCourse();
  const moved = join(folder, 'moved here');
  await rename(workspace, moved);
  expect((await run(['chaos', 'restart', 'node1'], moved)).exitCode).toBe(0);
  expect((await run(['verify', 'says-it-is-there'], moved)).exitCode).toBe(0);
  const { nodes } = json<StatusOutput>(await run(['status', '--json'], moved));
  expect(nodes.map((node) => node.state.status)).toEqual(['running', 'running', 'running']);

  const original = processesBelow(moved);
  expect(original).toHaveLength(4);
  const copy = join(folder, 'copy');
  await cp(moved, copy, { recursive: true });
  expect((await run(['stop'], copy)).stdout).toMatch(/^No(thing was| nodes were) running/);
  expect((await run(['verify', '--runtime', 'process', 'says-it-is-there'], copy)).exitCode).toBe(0);
  expect(processesBelow(moved)).toEqual(original);
  const env = (course: string) => readFile(join(course, 'compose/00-messages/.env'), 'utf8');
  expect(await env(copy)).not.toBe(await env(moved));

  await rm(moved, { recursive: true });
  await until(() => processesBelow(moved).length === 0, { withinMs: 20_000, what: 'the nodes to end' });
  expect(existsSync(moved)).toBe(false);
});

test("start, status, and stop name the nodes that run in the course's other folders", async () => {
  const { workspace } = await startedCourse();
  const project = join(workspace, 'from-scratch');
  const said = async (words: string[], cwd: string) => {
    const { stdout, stderr } = await run(words, cwd);
    return (stdout + stderr).replace(/\s+/g, ' ');
  };
  const runningIn = (folder: string) => `Nodes are still running in ${folder}. To stop them`;
  expect(await said([...START, '--from-scratch', '--solution'], workspace)).toContain(runningIn(workspace));
  for (const command of ['status', 'stop', 'stop', 'status'])
    expect(await said([command], workspace)).toContain(runningIn(project));
  expect(await said(['stop'], project)).not.toContain('still running');
  expect(await said(['stop'], workspace)).toBe('Nothing was running here.');
});

test('only --wipe deletes data from another machine', async () => {
  const { workspace } = await startedCourse();
  const record = join(workspace, '.dsc', 'stack.json');
  const foreign = JSON.stringify({ ...JSON.parse(await readFile(record, 'utf8')), folder: 'elsewhere-1-0' });
  const files = { '.dsc/stack.json': foreign, [MINE]: 'mine' };
  await run(['stop'], workspace);
  await writeTree(workspace, files);

  const notice = 'last started on another machine';
  for (const words of [['status'], ['chaos', 'restart', 'all']])
    expect((await run(words, workspace)).stderr).toContain(notice);
  const whileLocked = await withLock(workspace, 'verify', () => run(['status'], workspace));
  expect(whileLocked.stderr).toContain(notice);
  await run(['doctor'], workspace);
  expect((await run(['verify', '--live', 'says-it-is-there'], workspace)).exitCode).toBe(0);
  expect(await readTree(workspace)).toMatchObject(files);

  expect((await run(START, workspace)).stdout).toContain('with their earlier data');
  await run(['stop'], workspace);
  await writeFile(record, foreign);
  await run(['stop'], workspace);
  expect(await readFile(join(workspace, MINE), 'utf8')).toBe('mine');
  await run(['stop', '--wipe'], workspace);
  expect(existsSync(join(workspace, MINE))).toBe(false);
});

test("if all of dsc's records are damaged, its commands say so, and can still stop the nodes", async () => {
  const { workspace } = await startedCourse();
  await run(['chaos', 'pause', 'node2'], workspace);
  for (const folder of [join(workspace, '.dsc'), join(environment.XDG_CACHE_HOME!, 'dsc', 'stacks')]) {
    const files = await filesBelow(folder);
    expect(files).not.toEqual([]);
    for (const file of files) await truncate(file, Math.floor((await stat(file)).size / 2));
  }
  expect(await run(['status'], workspace)).toMatchObject({
    exitCode: 3,
    stderr: expect.stringMatching(/stack\.json couldn't be read[\s\S]*dsc start/),
  });
  await writeTree(workspace, { [MINE]: 'mine' });
  const doctor = await run(['doctor'], workspace);
  expect(doctor.stdout).toMatch(/stopped dsc-\w+-messaging, because .* damaged/);
  expect(existsSync(join(workspace, MINE))).toBe(true);
  expect(processesBelow(workspace)).toEqual([]);
});

test("dsc stop ends paused nodes, too, if their stack's record is damaged", async () => {
  const { workspace } = await startedCourse();
  await run(['chaos', 'pause', 'node2'], workspace);
  await writeFile(join(workspace, '.dsc', 'stack.json'), '[{"format":2,"url":7}]');
  expect((await run(['stop'], workspace)).exitCode).toBe(0);
  expect(processesBelow(workspace)).toEqual([]);
});
