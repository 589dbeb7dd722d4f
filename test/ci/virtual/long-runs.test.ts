import { afterAll, expect, test } from 'vitest';
import { finishedProjects } from '../../../accuracy/finished-projects.ts';
import { endSimulations, verifySolution } from '../../../accuracy/verify-solution.ts';
import { FROM_SCRATCH, GUIDED, type Track } from '../../../src/course/workspace/track.ts';

afterAll(endSimulations);

test("a stage has its check's long run, and the guided course doesn't", async () => {
  const name = 'workqueue-ts/wrong-09-worker-quits-after-errors';
  const project = (await finishedProjects()).find((each) => each.name === name)!;
  const verify = (track: Track) =>
    verifySolution({
      session: 2,
      languages: ['typescript'],
      project,
      runtime: 'simulated',
      track,
      only: 'broker-dies',
    });

  expect((await verify(GUIDED)).verdict).toBe('pass');
  expect((await verify(FROM_SCRATCH)).results).toMatchObject([
    {
      chapter: 'promises/workqueue.md#repeat',
      property: expect.stringContaining('however long'),
      outcome: { kind: 'broken' },
    },
  ]);
});
