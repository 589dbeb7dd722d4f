import { existsSync } from 'node:fs';
import { appendFile, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { cacheFolder } from '../../../src/machine/files/cache-folder.ts';
import { PROJECT_LABEL } from '../../../src/stack/docker/names.ts';
import { DISKS_LOCK } from '../../../src/stack/process/handover.ts';
import { recordFile } from '../../../src/stack/stack-record.ts';
import { dsc, json } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';
import { courseWithProgram, verifyWith } from '../../support/small-program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { MINE, usedProcesses } from '../../support/used-processes.ts';

describe('on processes', () => {
  test('a start that fails loses nothing, and names --wipe only if there is something to wipe', async () => {
    const { run, stack, code, composeFile, journals, vnodes } = await usedProcesses();
    await run('start --set VNODES=0', 1);
    await run('start');
    expect(await vnodes(), "a setting that the nodes refuse isn't kept").toBe('7,7,7');

    const compose = await readFile(composeFile);
    await appendFile(composeFile, 'services: [');
    await run('start --wipe', 2);
    await writeFile(composeFile, compose);
    expect(await journals()).toEqual(MINE);

    const server = join(code.typescript, 'server.cjs');
    const correct = await readFile(server);
    await appendFile(server, 'mistyped;');
    expect(await run('start', 1), 'a typo').not.toContain('--wipe');
    await writeFile(server, correct);

    await stack.writeData('node1', 'poison', Buffer.from('from a bug'));
    expect(await run('chaos restart node1', 1)).toContain('dsc start --wipe');
    expect(await run('start', 1)).toMatch(/node1 didn't start.*dsc start --wipe/);
    expect(await journals()).toMatchObject(MINE);
    expect(await run('start --wipe --set VNODES=0', 1)).not.toContain('--wipe');
  });

  test("nodes with a client's data stay on processes once Docker responds, unless the learner asks for it", async () => {
    const { home, run, vnodes } = await usedProcesses();
    // Docker wasn't running then, so nobody chose processes.
    await rm(join(home, 'runtime.json'));
    await run('stop');
    await MadeUpEngine.start();
    expect(await run('start')).toMatch(/local processes.*their data is there.*with their earlier data/);
    expect(await vnodes()).toBe('7,7,7');
    expect(await run('start --runtime docker')).toMatch(
      /with empty data.*their data: dsc start --runtime process/,
    );
    expect(await run('start --runtime process')).toContain('with their earlier data');
  });

  test('the nodes that the checks start have the settings, and leave them as they are', async () => {
    const { workspace, run, vnodes } = await usedProcesses();
    await run('stop');
    await verifyWith(workspace, 'fail', async (stack) =>
      expect(stack.settings).toMatchObject({ VNODES: '7' }),
    );
    await run('start');
    expect(await vnodes()).toBe('7,7,7');
  });
});

describe('two machines that share a folder', () => {
  test("a stack's lock lasts until its nodes are dead, which they are soon after their records are removed", async () => {
    const { home, stack, journals } = await usedProcesses();
    const lock = join(home, DISKS_LOCK.name);
    await expect.poll(() => existsSync(lock)).toBe(true);
    // The reaper has seen its nodes once it has registered them.
    const entry = cacheFolder('stacks', `${stack.project}.json`);
    await rm(entry);
    await expect.poll(() => existsSync(entry)).toBe(true);
    await rm(join(home, 'run'), { recursive: true });
    await expect.poll(() => existsSync(lock)).toBe(false);
    for (const node of stack.services) await expect(fetch(stack.url(node))).rejects.toThrow();
    expect(await journals()).toEqual(MINE);
  });
});

describe('in Docker', () => {
  const NODES = ['node1', 'node2', 'node3'];

  /** Runs `dsc start`, and says what the nodes have found. */
  async function startIn({ run, status }: Awaited<ReturnType<typeof madeUpNodes>>, words = '') {
    const { data } = json<{ data: string }>(await run(`start --json ${words}`.trim()));
    return { data, ...(await status()).settings.node1 };
  }

  test('each session has its own data and settings, and our solution has neither', async () => {
    const nodes = await madeUpNodes('3 --set MODE=ap');
    const { run, engine, withData } = nodes;
    expect(await startIn(nodes, '--solution --set VNODES=7')).toEqual({ data: 'empty', VNODES: '7' });
    for (const [name, labels] of engine.volumes) if (name.endsWith('temporary')) labels.content = 'ours';
    expect(await startIn(nodes, '--solution')).toEqual({ data: 'empty' });
    expect((await run('start --solution --wipe')).exitCode).toBe(2);
    expect(await startIn(nodes, '4')).toEqual({ data: 'empty' });
    expect(await startIn(nodes, '--wipe')).toEqual({ data: 'empty' });
    expect(await startIn(nodes, '1')).toEqual({ data: 'empty' });
    await run('stop');
    expect(engine.containers.size).toBe(0);
    expect(await startIn(nodes, '3 --fresh')).toEqual({ data: 'earlier', MODE: 'ap' });
    expect(withData()).toEqual(NODES);
    expect(await startIn(nodes, '--wipe')).toEqual({ data: 'empty' });
    expect(withData()).toEqual([]);
  });

  test("a newer dsc's record is called that, and left alone", async () => {
    const { course, run, engine, withData } = await madeUpNodes('3');
    const file = recordFile(join(course, '.dsc'));
    const newer = JSON.stringify({ format: 3, nodes: [] });
    await writeFile(file, newer);
    for (const command of ['status', 'doctor', 'start', 'stop --wipe']) {
      const { stdout, stderr } = await run(command);
      expect(`${stdout}${stderr}`.replace(/\s+/g, ' '), command).toContain('stack.json is from a newer dsc');
    }
    vi.stubEnv('TMPDIR', await temporaryFolder());
    expect((await run('stop --all')).exitCode).toBe(0);
    expect(engine.containers.size).toBe(0);
    expect(await readFile(file, 'utf8')).toBe(newer);
    expect(withData()).toEqual(NODES);
  });

  test('without its engine, a start says where the data is, and a wipe says that it stays', async () => {
    const target = await courseWithProgram(3);
    await MadeUpEngine.start();
    await target.start('--runtime docker');
    await target.run('stop');
    vi.stubEnv('DOCKER_HOST', `unix://${await temporaryFolder()}/no-engine.sock`);
    expect(await target.run('stop --wipe', 3)).toContain('The data in Docker is still there');
    expect(await target.run('start')).toMatch(/with empty data.*dsc start --runtime docker/);
  });

  test('a wipe removes containers that were left behind while Docker was down', async () => {
    const target = await courseWithProgram(3);
    const engine = await MadeUpEngine.start();
    await target.start('--runtime docker');
    engine.reboot();
    const noEngine = { DOCKER_HOST: `unix://${await temporaryFolder()}/no-engine.sock` };
    expect((await dsc(['start'], target.workspace, noEngine)).exitCode).toBe(0);
    await target.run('stop --wipe');
    expect(engine.volumes.size).toBe(0);
  });

  test('dsc stop --wipe deletes the volumes of all sessions and systems, even if no nodes are running', async () => {
    const { course, run, engine, status } = await madeUpNodes('3');
    const { project } = await status();
    engine.volumes.set(`${project}_node1-data`, { [PROJECT_LABEL]: project });
    await run('start 1');
    await run('stop');
    expect((await run('stop --wipe')).stdout).toContain('No nodes were running. Deleted the data');
    expect(engine.volumes.size).toBe(0);
    expect(await readdir(join(course, '.dsc', 'disks'))).toEqual([]);
  });
});
