import { expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/derive/derive-tree.ts';
import { findFunction } from '../../../../src/course/derive/our-versions.ts';
import { inLanguage, snakeCase } from '../../../../src/course/derive/stub.ts';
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

test("no hint respells a key that Python's version of the function reads from a dict", async () => {
  for (const session of await availableSessions()) {
    const solution = await solutionOf('python', session);
    const isAlsoField = (name: string) => [...solution.values()].some((text) => text.includes(`.${name}`));
    for (const each of await loadFunctions(session, 'python')) {
      const code = findFunction(solution, each, 'python')?.text ?? '';
      const keys = code.match(/(?<=(\[|\.get\()")[a-z]+[A-Z]\w*/g) ?? [];
      const wrong = keys.map(snakeCase).filter((name) => !isAlsoField(name));
      const hints = [...each.hintTexts.values()].flat().map((text) => inLanguage(text, 'python'));
      expect(hints.filter((hint) => wrong.some((name) => hint.includes(name)))).toEqual([]);
    }
  }
});
