import { expect, test } from 'vitest';
import { helpWith } from '../../../../../src/verify/report/help.ts';

test("hints fit what went wrong, and spell code as in the learner's language", () => {
  const check = { hints: ['Is it there?', 'Look at #forgetOldest in "node#i".'] } as const;
  expect(helpWith(check, undefined, ['python', 'typescript'])).toEqual([
    'Is it there?',
    'Look at _forget_oldest in "node#i".',
  ]);
  const failure = { hints: ['Is it full?', 'Look at isFull.'] } as const;
  expect(helpWith(check, failure, ['typescript'])).toEqual(failure.hints);
});
