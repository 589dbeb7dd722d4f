import { expect, test } from 'vitest';
import { availableSessions } from '../../../../src/course/lessons/sessions.ts';
import { loadFunctions } from '../../../../src/verify/functions/load-functions.ts';

/**
 * "How many does your code count?" takes for granted that it counts. dsc only sees what a function returns, changes,
 * and calls, so it can't know. "Does your code ...?" asks instead.
 */
const PRESUPPOSES =
  /\b(where|when|how many( \w+)?|which( \w+)?) (does|did) your code\b|\bmakes your code think\b/i;

test("no hint takes for granted how the learner's code works inside", async () => {
  const all = await Promise.all(
    (await availableSessions()).map((session) => loadFunctions(session, 'typescript')),
  );
  const texts = all.flatMap(([first]) => [...first!.hintTexts.values()].flat());
  expect(texts.filter((text) => PRESUPPOSES.test(text))).toEqual([]);
});
