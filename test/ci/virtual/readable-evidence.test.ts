/** What decides a failure can be read in a terminal with 80 columns. */

import { afterAll, expect, test } from 'vitest';
import { mutantsOf } from '../../../accuracy/alteration.ts';
import { finishedProjects } from '../../../accuracy/finished-projects.ts';
import { reportOf, SCREEN } from '../../../accuracy/screen.ts';
import { endSimulations, verifySolution } from '../../../accuracy/verify-solution.ts';
import { FROM_SCRATCH } from '../../../src/course/workspace/track.ts';
import { decisiveStep, stepsOf } from '../../../src/observe/model/replay.ts';
import { loadProjectStages } from '../../../src/verify/load-checks.ts';
import { repeats } from '../../support/repeats.ts';

afterAll(endSimulations);

async function report(session: number, mutant: string, only: string, seed = 1): Promise<string> {
  const alteration = (await mutantsOf(session)).find(({ id }) => id === mutant)!;
  const result = await verifySolution({
    session,
    languages: ['typescript'],
    alteration,
    only,
    runtime: 'simulated',
    explains: true,
    seed,
  });
  expect(result.verdict).toBe('fail');
  const lines = await reportOf(result);
  expect(lines.filter((line) => line.length > SCREEN.width)).toEqual([]);
  return lines.join('\n');
}

test('a stale read is told in a sentence, with a bar and a row in the timeline for each operation', async () => {
  const text = await report(5, 'strong-believes-in-itself', 'one-copy', 2);
  const sentence = /wrote ([A-Z]\d*) to (\S+), and then .*read the older ([A-Z]\d*) from node\d/;
  expect(text).toMatch(sentence);
  const [, newer, key, older] = sentence.exec(text)!;
  for (const value of [older, newer]) {
    expect(text).toMatch(new RegExp(`put ${key}=${value} +\\|-+\\|`));
    expect(text).toContain(`PUT /${key} value=${value}`);
  }
  expect(text).toMatch(new RegExp(`get ${key} -> ${older} +\\|=+\\|`));
});

test('a write that the minority accepts is where it broke, after a partition that names its cuts', async () => {
  const { results } = await verifySolution({
    session: 3,
    languages: ['typescript'],
    alteration: {
      id: 'one-of-three',
      session: 3,
      language: 'typescript',
      file: 'store/partitioned/coordinator.ts',
      replace: [['reachable > owners / 2', 'reachable > 0']],
    },
    only: 'minority-refuses',
    runtime: 'simulated',
    seed: 1,
  });
  const steps = stepsOf(results[0]!);
  expect(steps[decisiveStep(steps)!]!.event).toMatchObject({ method: 'PUT', to: 'node1' });
  const cuts = expect.arrayContaining([['node1', 'node3']]);
  expect(steps.find(({ kind }) => kind === 'fault')!.event).toMatchObject({ fault: { cuts } });
});

test('peers that dsc plays are labeled, and not shown as stopped', async () => {
  const text = await report(8, 'responds-before-disk', 'one-vote-a-term');
  expect(text).toContain('dsc plays node2 and node3');
  expect(text).toContain('node1 killed');
  expect(text).not.toMatch(/node[23] (killed|stopped)/);
});

test('nodes that a check kills to take their place count as played, too', async () => {
  const text = await report(10, 'leader-does-not-ask', 'read-asks-a-majority');
  expect(text).toContain('dsc plays node2, node3, node4, and node5');
});

test("a follower's 421 isn't what a client has seen of a write that the leader never acknowledges", async () => {
  expect(await report(9, 'waits-for-everybody', 'majority-is-enough')).toMatch(
    /Seen +node\d responded with (?!421)/,
  );
});

test.for([
  [
    'cuts-behind-the-message',
    'old-messages-cut-nothing',
    /entries=\[5 items\].*entries=\[2 items\].*item 3 is missing/s,
  ],
  ['tells-all-is-committed', 'entries-of-earlier-terms', /leaderCommit=2/],
] as const)("the deciding field isn't cut off: %s", async ([mutant, check, field]) => {
  expect(await report(9, mutant, check)).toMatch(field);
});

test.for(
  repeats([
    ['store-ts/wrong-11', 'random-runs', /a write of (\d+) arrives.*adds the write of \1 /s],
    ['consensus-py/wrong-08', 'random-runs', /entries=\[/],
    ['workqueue-ts/wrong-02', 'bad-day', /"status":"failed"/],
  ] as const),
)('the report on %s has its evidence', async ([name, only, evidence]) => {
  const project = (await finishedProjects()).find((each) => each.name.startsWith(name))!;
  const session = project.lesson.number;
  const result = await verifySolution({
    session,
    languages: [project.language],
    project,
    track: FROM_SCRATCH,
    checks: await loadProjectStages(session),
    only,
    runtime: 'simulated',
    explains: true,
    seed: 1,
  });
  expect((await reportOf(result)).join('\n')).toMatch(evidence);
});

test.for(['old-responses-count-for-nothing', 'deposed-leader-says-maybe'])(
  "a leader with an empty log doesn't crash %s",
  async (only) => {
    const alteration = (await mutantsOf(9)).find(({ id }) => id === 'no-entry-of-its-own')!;
    const { results } = await verifySolution({
      session: 9,
      languages: ['typescript'],
      alteration,
      only,
      runtime: 'simulated',
      seed: 1,
    });
    expect(results).toMatchObject([{ id: only }]);
  },
);
