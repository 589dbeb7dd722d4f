/** A learner's nodes stay theirs, during the checks and after their folder is copied. */
import { existsSync } from 'node:fs';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findTarget, openStack } from '../../../src/session/session-target.ts';
import { reservedPorts } from '../../../src/stack/registry.ts';
import { recordFile } from '../../../src/stack/stack-record.ts';
import { readTree } from '../../support/course-fixture.ts';
import { dsc } from '../../support/dsc.ts';
import { courseWithProgram, FROM_CLIENT, JOURNAL, verifyWith } from '../../support/small-program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const pathOf = (node: string) => join(node, JOURNAL);

describe('with processes', () => {
  test("during the checks, nothing accepts a client's request at the learner's addresses", async () => {
    const { workspace, home, start } = await courseWithProgram(3);
    const address = (await start()).url('node1');
    await verifyWith(workspace, 'fail', async (stack) => {
      await stack.run(stack.services);
      await expect(fetch(`${address}/key`, { method: 'POST' })).rejects.toThrow();
      const [shown] = await (await openStack(home))!.status();
      expect(shown, 'screens see the node, and show only that address').toMatchObject({
        url: address,
        health: { id: 'node1' },
      });
      const link = stack.placement.links.find(({ to }) => to === 'node1')!;
      expect((await fetch(`${link.url}/health`)).status, 'its peers reach it').toBe(200);
      expect(await reservedPorts()).toContain(Number(new URL(address).port));
    });
    expect((await fetch(`${address}/health`)).status).toBe(200);
  });

  test("a copy of the folder doesn't control the original's nodes, and the checks leave another machine's data alone", async () => {
    const { workspace, home, start } = await courseWithProgram(3);
    const own = await start();
    await own.writeData('node1', JOURNAL, Buffer.from(FROM_CLIENT));
    const copy = await temporaryFolder();
    await cp(workspace, copy, { recursive: true, verbatimSymlinks: true });
    const copied = await findTarget(copy);
    expect(await openStack(copied.home)).toBeUndefined();

    const record = JSON.parse(await readFile(recordFile(home), 'utf8'));
    const fromElsewhere = JSON.stringify({ ...record, folder: 'another-machine' });
    await writeFile(recordFile(copied.home), fromElsewhere);
    await verifyWith(copy, 'pass');
    expect(await readTree(join(copied.home, 'disks/session-3'))).toEqual({ [pathOf('node1')]: FROM_CLIENT });
    expect(await readFile(recordFile(copied.home), 'utf8')).toBe(fromElsewhere);

    await dsc(['stop'], copy);
    expect(await own.state('node1')).toEqual({ status: 'running' });
    expect(existsSync(join(home, 'disks/session-3', pathOf('node1')))).toBe(true);
  });
});
