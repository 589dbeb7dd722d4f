import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { decisiveStep, stepsOf } from '../../../src/observe/model/replay.ts';
import { clusterAtStep } from '../../../src/observe/model/replayed-cluster.ts';
import { chosenCheck, newestFailed } from '../../../src/observe/recording/runs.ts';
import type { RaftView } from '../../../src/systems/consensus/status.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('if one log stays different, it broke at that node, and each step shows the logs as they were', async () => {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await writeSolution(workspace, 9);
  const file = join(workspace, 'typescript', 'consensus', 'replication.ts');
  const code = await readFile(file, 'utf8');
  await writeFile(
    file,
    code.replace('termAt(node.log, entry.index) === entry.term', 'entry.index <= node.log.length'),
  );
  const command = 'verify 9 wrong-entries-are-replaced --seed 837048 --simulated';
  expect((await dsc(command.split(' '), workspace)).stdout).toContain('entry 2 differs. node1: ');

  const { events } = (await newestFailed(workspace))!;
  const steps = stepsOf(chosenCheck(events)!);
  const broke = decisiveStep(steps)!;
  expect(steps.slice(broke - 3).map(({ from, label }) => `${from} ${label}`)).toEqual([
    expect.stringMatching(/^node1 has entry 2: .*term 1$/),
    expect.stringMatching(/^node2 has entry 2: .*term 2$/),
    expect.stringMatching(/^node3 has entry 2: .*term 2$/),
    'client stops waiting: entry 2 still differs',
  ]);
  const termsOfEntry2 = (step: number) => {
    const { nodes } = clusterAtStep(events, steps, step).model.view as RaftView;
    return nodes.map(({ entries }) => entries?.[1]?.term);
  };
  expect(termsOfEntry2(0)).toEqual([undefined, undefined, undefined]);
  expect(termsOfEntry2(broke)).toEqual([1, 2, 2]);
});
