import { expect } from 'vitest';
import type { CheckInfo } from '../../src/verify/check.ts';
import type {
  BrokenProperty,
  Inconclusive,
  NotStarted,
  Outcome,
  Passed,
  WrongFunction,
} from '../../src/verify/outcome.ts';
import type { VerifyResult } from '../../src/verify/result.ts';
import { overallVerdict } from '../../src/verify/result.ts';
import { resultOf } from '../../src/verify/run.ts';

/** The outcome of a job or a check. The test fails unless it's of this kind. */
export function outcomeAs<Kind extends Outcome['kind']>(
  kind: Kind,
  judged: { outcome: Outcome } | undefined,
): Extract<Outcome, { kind: Kind }> {
  expect(judged?.outcome).toMatchObject({ kind });
  return judged?.outcome as Extract<Outcome, { kind: Kind }>;
}

const MISMATCH = { expected: 'one reply', seen: 'two replies' };

export const PASSED: Passed = { kind: 'passed', facts: [] };

export const BROKEN: BrokenProperty = {
  kind: 'broken',
  ...MISMATCH,
  evidence: [],
  history: [],
  settings: '',
  output: [],
  timeline: { began: 0, participants: [], rows: [], earlier: 0 },
};

export const WRONG_FUNCTION: WrongFunction = {
  kind: 'wrong-function',
  title: 'Wrong result',
  ...MISMATCH,
  account: { facts: [], story: [] },
  blame: {
    place: '/course/typescript/messaging/inbox.ts:7',
    culprit: { id: 'receive', chapter: 'fundamentals/02-message-passing.md' },
  },
};

export const NOT_STARTED: NotStarted = {
  kind: 'not-started',
  expected: 'node1 starts',
  seen: 'node1 exited at once.',
  evidence: [],
  nodes: [{ node: 'node1', what: 'exited at once' }],
};

export const TOO_BUSY: Inconclusive = {
  kind: 'inconclusive',
  cause: 'machine',
  why: 'This machine is too busy.',
  next: 'Close some programs.',
};

/** The result of a run in which these checks have these outcomes, and all others pass. */
export function madeUpResult(
  checks: readonly CheckInfo[],
  outcomes: Readonly<Record<string, Outcome>>,
  more: Partial<VerifyResult> = {},
): VerifyResult {
  const results = checks.map((each) => resultOf(each, outcomes[each.id] ?? PASSED, ['typescript']));
  return {
    session: 1,
    title: 'A session',
    runtime: 'simulated',
    languages: ['typescript'],
    seed: 1,
    verdict: overallVerdict(results),
    passed: false,
    ms: 1,
    timeoutScale: 1,
    results,
    phases: [],
    needLive: [],
    ...more,
  };
}
