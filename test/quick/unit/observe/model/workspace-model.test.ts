import { expect, test } from 'vitest';
import type { ClusterEvent } from '../../../../../src/observe/model/events.ts';
import { progressWords, WorkspaceModel } from '../../../../../src/observe/model/workspace-model.ts';
import { NOT_REACHED } from '../../../../../src/verify/outcome.ts';
import type { VerifyResult } from '../../../../../src/verify/result.ts';
import { BROKEN, madeUpResult, WRONG_FUNCTION } from '../../../../support/outcomes.ts';

const CHECKS = ['one', 'two', 'three'].map((id) => ({
  id,
  property: id,
  chapter: '',
  hints: ['', ''] as const,
}));

/** The model, and its news about the run, after a run of session 1 beside the nodes of this session. */
function after(result: VerifyResult, session: number) {
  const news: string[] = [];
  const model = new WorkspaceModel((text, _at, subject) => subject === 'verify' && news.push(text));
  const events = [
    { type: 'cluster', cluster: { session, services: [] } },
    { type: 'verify', event: { type: 'started', session: 1, checks: CHECKS } },
    { type: 'verify', event: { type: 'finished', result } },
  ];
  for (const event of events) model.handle({ ...event, at: 0, run: 'id' } as unknown as ClusterEvent);
  return { model, news };
}

test("another session's run is neither shown nor announced", () => {
  const passed = madeUpResult(CHECKS, {});
  expect(after(passed, 1)).toMatchObject({ model: { run: { verdict: 'pass' } }, news: { length: 2 } });
  const { model, news } = after(passed, 3);
  expect([model.run, news]).toEqual([undefined, []]);
});

test('a check that only shows the impact of a wrong function counts as not run, as in the terminal', () => {
  const result = madeUpResult(CHECKS, { one: WRONG_FUNCTION, two: NOT_REACHED, three: BROKEN });
  result.results[2]!.impactOf = 'one';
  expect(progressWords(after(result, 1).model.run!, '1 failed')).toBe('1 failed · 2 not run this time');
});
