import { expect, test } from 'vitest';
import { loadLesson } from '../../../../src/course/lessons/sessions.ts';
import type { ProgramKind } from '../../../../src/course/workspace/programs.ts';
import { reachedMilestone } from '../../../../src/session/milestone.ts';
import { keepResults } from '../../../../src/session/saved-results.ts';
import { sessionTarget } from '../../../../src/session/session-target.ts';
import { NOT_REACHED } from '../../../../src/verify/outcome.ts';
import type { VerifyResult } from '../../../../src/verify/result.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

/** A run of twelve stages, of which the first few have passed. The store's milestone is stage 7. */
function runWith(passed: number, program: ProgramKind = 'project'): VerifyResult {
  const results = Array.from({ length: 12 }, (_, index) => ({
    id: `stage-${index + 1}`,
    stage: { number: index + 1, program },
    hints: [],
    outcome: index < passed ? { kind: 'passed', facts: [] } : NOT_REACHED,
  }));
  return { verdict: 'fail', results } as unknown as VerifyResult;
}

async function isAnnounced(run: VerifyResult, last = runWith(0), session = 4): Promise<boolean> {
  const target = sessionTarget(await temporaryFolder(), await loadLesson(session), ['typescript']);
  await keepResults(target.workspace, session, last.results, true);
  return (await reachedMilestone(run, target)) !== undefined;
}

test.each([
  { before: 5, now: 6, announced: false },
  { before: 6, now: 7, announced: true },
  { before: 7, now: 7, announced: true },
  { before: 3, now: 10, announced: true },
  { before: 8, now: 10, announced: false },
])('from $before passed stages to $now, the milestone is announced: $announced', async (each) => {
  expect(await isAnnounced(runWith(each.now), runWith(each.before))).toBe(each.announced);
});

test("a whole program, a project's later session, and a run that skips a stage have no milestone", async () => {
  const run = runWith(9);
  expect(await isAnnounced(runWith(7, 'empty'))).toBe(false);
  expect(await isAnnounced(run, runWith(0), 5)).toBe(false);
  expect(await isAnnounced({ ...run, results: run.results.slice(1) })).toBe(false);
});
