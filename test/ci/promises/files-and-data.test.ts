import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { notesOnNodes } from '../../../src/cli/verify/present.ts';
import { commit, git } from '../../support/learner.ts';
import { madeUpTerminal } from '../../support/made-up-terminal.ts';
import { courseWithProgram, FROM_CLIENT, JOURNAL, reboot, verifyWith } from '../../support/small-program.ts';

const BOOKKEEPING = '{"term":7,"votedFor":"node1"}\n';

const pathOf = (node: string) => join(node, JOURNAL);

describe('with processes', () => {
  test("the checks get scratch disks and default settings, and then the learner's nodes are back", async () => {
    const { workspace, start, journals } = await courseWithProgram(3);
    const own = await start('--runtime process --set VNODES=7');
    await own.writeData('node2', JOURNAL, Buffer.from(FROM_CLIENT));
    await commit(workspace);
    const expectRestored = async () => {
      expect(await journals()).toEqual({ [pathOf('node2')]: FROM_CLIENT });
      expect(await own.health('node2', 60_000)).toMatchObject({ vnodes: '7' });
    };

    await verifyWith(workspace, 'fail', async (stack) => {
      await stack.start('node2');
      expect(await stack.readData('node2')).toEqual(new Map());
      expect((await stack.health('node2', 60_000))!.vnodes).not.toBe('7');
    });
    await expectRestored();
    expect(await git(workspace, 'status', '--porcelain'), 'a failure changes nothing that git tracks').toBe(
      '',
    );

    const interrupted = verifyWith(workspace, 'pass', () => Promise.reject(new Error('Ctrl-C')));
    await expect(interrupted).rejects.toThrow('Ctrl-C');
    await expectRestored();
  });

  test("a pass empties the disks only if none of them has a client's data, and otherwise says so", async () => {
    const { workspace, run, start, journals } = await courseWithProgram(3);
    const { context } = madeUpTerminal(workspace);
    const notes = async (verdict: 'pass' | 'fail') =>
      notesOnNodes(await verifyWith(workspace, verdict), context).join('');
    const own = await start();
    await own.writeData('node1', JOURNAL, Buffer.from(BOOKKEEPING));
    await own.writeData('node3', JOURNAL, Buffer.from(BOOKKEEPING + FROM_CLIENT));
    const before = await journals();
    expect(await notes('pass')).toMatch(/keep their earlier data.*--wipe$/);
    await run('stop');
    expect(await notes('pass'), 'after dsc stop').toMatch(/keep their earlier data/);
    expect(await journals()).toEqual(before);

    await own.writeData('node3', JOURNAL, Buffer.from(BOOKKEEPING));
    await notes('fail');
    expect(await journals()).not.toEqual({});
    expect(await notes('pass')).toBe('');
    expect(await journals()).toEqual({});
  });

  test('the data survives a reboot, an edit of the Compose file, and a restart without --wipe', async () => {
    const { workspace, composeFile, run, start, journals } = await courseWithProgram(3);
    const own = await start();
    for (const node of ['node1', 'node2']) await own.writeData(node, JOURNAL, Buffer.from(FROM_CLIENT));
    const before = await journals();

    await reboot(own);
    await run('chaos restart');
    expect(await journals(), 'after a reboot and a restart').toEqual(before);

    await reboot(own);
    await verifyWith(workspace, 'fail');
    expect(await journals(), 'after a reboot and the checks').toEqual(before);

    await appendFile(composeFile, '# edited\n');
    await verifyWith(workspace, 'fail');
    expect(await journals(), 'after an edit and the checks').toEqual(before);

    await run('chaos restart node1');
    await run('chaos restart node2 --wipe');
    expect(await journals()).toEqual({ [pathOf('node1')]: FROM_CLIENT });
  });

  test('in session 1, the checks use separate nodes once one of yours has a message in its memory', async () => {
    const { workspace, start } = await courseWithProgram(1);
    const node = (await start()).url('node3');
    await fetch(`${node}/message`, { method: 'POST' });
    await verifyWith(workspace, 'fail');
    expect(await (await fetch(`${node}/inbox`)).json()).toEqual(['/message']);
  });

  test("so they do if one of yours doesn't say in time whether it has any", async () => {
    const { workspace, start } = await courseWithProgram(1);
    const own = await start();
    await fetch(`${own.url('node3')}/hang`, { method: 'POST' });
    await verifyWith(workspace, 'fail', async (checked) => expect(checked.project).not.toBe(own.project));
  });
});
