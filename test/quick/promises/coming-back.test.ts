import { existsSync } from 'node:fs';
import { appendFile, mkdir, open, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { cacheFolder } from '../../../src/machine/files/cache-folder.ts';
import { inodeIdentity } from '../../../src/machine/files/files.ts';
import { openStack } from '../../../src/session/session-target.ts';
import { PROJECT_LABEL } from '../../../src/stack/docker/names.ts';
import { DISKS_LOCK } from '../../../src/stack/process/handover.ts';
import { recordFile } from '../../../src/stack/stack-record.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc, json } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';
import { courseWithProgram, FROM_CLIENT, JOURNAL, verifyWith } from '../../support/small-program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const MINE = { [join('node1', JOURNAL)]: FROM_CLIENT };

/** Nodes on processes, with a client's data and a setting. */
async function usedProcesses() {
  const course = await courseWithProgram(3);
  const stack = await course.start('--runtime process --set VNODES=7');
  await stack.writeData('node1', JOURNAL, Buffer.from(FROM_CLIENT));
  const vnodes = async () => {
    const running = (await openStack(course.home))!;
    const asking = running.services.map(async (node) => (await running.health(node, 60_000))!.vnodes);
    return (await Promise.all(asking)).join();
  };
  return { ...course, stack, vnodes };
}

describe('on processes', () => {
  test('after dsc stop, a start resumes with the data and the settings, and --wipe begins without them', async () => {
    const { run, journals, vnodes } = await usedProcesses();
    await run('chaos restart node2 --set VNODES=8');
    expect(await run('stop')).toContain('They keep their data and settings.');
    expect(await run('start')).toMatch(/started with their earlier data.*node2: VNODES=8/);
    expect(await vnodes()).toBe('7,8,7');
    await run('start --set VNODES=9');
    expect(await vnodes()).toBe('9,9,9');
    expect(await journals()).toEqual(MINE);

    expect(await run('start --wipe')).toContain('started with empty data');
    expect(await vnodes()).toBe('64,64,64');
    expect(await journals()).toEqual({});
  });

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
    expect(await run('start')).toMatch(/runtime process.*your data is there.*with their earlier data/);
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

  test("a start waits for the other machine's lock, and files that its nodes still have open no longer count", async () => {
    const { home, run, journals } = await usedProcesses();
    await run('stop');
    const lock = join(home, DISKS_LOCK.name);
    const holder = { pid: 1, machine: 'other', host: 'lab-2', processStart: '', command: 'start' };
    await writeFile(lock, JSON.stringify({ ...holder, folder: inodeIdentity(home), since: '' }));
    const records = join(home, 'run', 'other-1-1');
    await mkdir(records, { recursive: true });
    await using journal = await open(join(home, 'disks/session-3/node1', JOURNAL), 'a');

    const starting = run('start');
    await expect.poll(() => existsSync(records)).toBe(false);
    await journal.write(FROM_CLIENT);
    expect(await openStack(home)).toBeUndefined();
    expect(JSON.parse(await readFile(lock, 'utf8'))).toMatchObject(holder);
    await rm(lock);
    await starting;
    await journal.write('too late');
    expect(await journals()).toEqual({ [join('node1', JOURNAL)]: FROM_CLIENT.repeat(2) });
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

  test("after a build has failed, the next session's commands don't use this one's data", async () => {
    const { run, engine, withData } = await madeUpNodes('3');
    engine.buildError = "The command '/bin/sh -c false' returned a non-zero code: 1";
    expect((await run('start 4 --runtime docker')).exitCode).not.toBe(0);
    engine.buildError = undefined;
    expect((await run('chaos restart all --wipe')).stderr).toContain("the nodes are another session's");
    expect(withData()).toEqual(NODES);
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

  test("Compose can't mistake a session's volumes for its own", async () => {
    const { engine } = await madeUpNodes('3');
    for (const labels of engine.volumes.values()) expect(labels).not.toHaveProperty([PROJECT_LABEL]);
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

  test("dsc stop --all --wipe reaches stopped and deleted folders, but not another user's volumes", async () => {
    const deleted = await madeUpNodes('3');
    const { engine } = deleted;
    const { project } = await deleted.status();
    engine.volumes.set(`${project}_node1-data`, { [PROJECT_LABEL]: project });
    const stopped = await madeUpNodes('1', engine);
    await writeTree(stopped.course, { '.dsc/disks/session-2/broker/broker.log': 'mine' });
    for (const { run } of [deleted, stopped]) await run('stop');
    await rm(deleted.course, { recursive: true });
    engine.volumes.set('theirs', {
      'dsc.project': 'dsc-00000000-store',
      'dsc.owner': 'ann@elsewhere:/course',
    });
    engine.volumes.set('shop_data', { [PROJECT_LABEL]: 'shop' });
    // dsc also looks for stacks in the temporary folder, where the user's real ones might be registered.
    vi.stubEnv('TMPDIR', await temporaryFolder());

    expect((await dsc(['stop', '--all', '--wipe'], await temporaryFolder())).exitCode).toBe(0);
    expect([...engine.volumes.keys()]).toEqual(['theirs', 'shop_data']);
    expect(await readdir(join(stopped.course, '.dsc', 'disks'))).toEqual([]);
  });
});
