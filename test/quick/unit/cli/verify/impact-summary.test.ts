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

test('without a written impact, the sentence is Expected and Seen, with its JSON in words', () => {
  const seen = `200 ${JSON.stringify({ key: 'a_*b*', value: '{"x":"\\"}', more: {}, list: [1, null] })}`;
  expect(linesOf({ expected: 'a read is refused', seen }).join(' ')).toBe(
    'In a cluster with your function, a check fails. Expected: a read is refused. ' +
      String.raw`Seen: 200 (key "a_*b*", value "{\"x\":\"\\\"}", more {}, list [1, null]).`,
  );
});

test("a long sentence doesn't push the function's failure off a small screen", () => {
  const lines = linesOf({ expected: 'many words '.repeat(40), seen: 'others' }, 3);
  expect(lines).toHaveLength(3);
  expect(lines[2]).toMatch(/\.\.\.$/);
});
