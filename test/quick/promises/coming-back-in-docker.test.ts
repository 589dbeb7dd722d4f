import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { PROJECT_LABEL } from '../../../src/stack/docker/names.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc } from '../../support/dsc.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

describe('in Docker', () => {
  const NODES = ['node1', 'node2', 'node3'];

  test("after a build has failed, the next session's commands don't use this one's data", async () => {
    const { run, engine, withData } = await madeUpNodes('3');
    engine.buildError = "The command '/bin/sh -c false' returned a non-zero code: 1";
    expect((await run('start 4 --runtime docker')).exitCode).not.toBe(0);
    engine.buildError = undefined;
    expect((await run('chaos restart all --wipe')).stderr).toContain("the nodes are another session's");
    expect(withData()).toEqual(NODES);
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
