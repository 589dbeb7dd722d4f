import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { PROJECT_LABEL } from '../../../src/stack/docker/names.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc, json } from '../../support/dsc.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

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

  test("Compose can't mistake a session's volumes for its own", async () => {
    const { engine } = await madeUpNodes('3');
    for (const labels of engine.volumes.values()) expect(labels).not.toHaveProperty([PROJECT_LABEL]);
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
