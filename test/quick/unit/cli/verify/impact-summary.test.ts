import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { type BrokenRun, impactLines } from '../../../../../src/cli/verify/impact-summary.ts';
import type { BrokenProperty } from '../../../../../src/verify/outcome.ts';
import { impactWords } from '../../../../../src/verify/report/wording.ts';

const page = { paint: new Chalk({ level: 0 }), width: 80 };

function linesOf(failure: Partial<BrokenProperty>, room = 14): string[] {
  const timeline = { began: 0, participants: [], rows: [], earlier: 0 };
  const outcome = { kind: 'broken', timeline, ...failure } as BrokenProperty;
  const run = { sentence: impactWords(outcome), check: { outcome } } as BrokenRun;
  return impactLines(run, false, room, page);
}

test('without words of its own, the sentence says only that a check fails', () => {
  expect(linesOf({ expected: 'two owners', seen: '["node3"]' })).toEqual([
    'In a cluster with your function, a check fails.',
  ]);
});

test("a long sentence doesn't push the function's failure off a small screen", () => {
  const lines = linesOf({ impact: 'many words '.repeat(40) }, 3);
  expect(lines).toHaveLength(3);
  expect(lines[2]).toMatch(/\.\.\.$/);
});
