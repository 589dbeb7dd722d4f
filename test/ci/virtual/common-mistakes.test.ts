import { readFile } from 'node:fs/promises';
import { afterAll, describe, expect, test } from 'vitest';
import { exerciseFile, LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { parseHints } from '../../../src/verify/functions/hints.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { helpWith } from '../../../src/verify/report/help.ts';
import { COMMON_MISTAKES } from '../../support/common-mistakes.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { repeats } from '../../support/repeats.ts';
import { judgeFunctions, writtenSolution } from '../../support/virtual-time.ts';

const workers = new Workers(1);
afterAll(() => workers.close());

const texts = parseHints(await readFile(packagePath('lessons/shared/common-mistakes.md'), 'utf8'));

describe.each(repeats(LANGUAGES))('a slip in %s', (language) => {
  /** The heading of the common mistake that has this nudge, with its gaps filled. */
  const headingOf = (nudge = '') =>
    [...texts].find(([, hints]) => {
      const parts = helpWith({ hints }, undefined, [language])[0].split(/\$\{\w+\}/);
      return parts.every((part) => nudge.includes(part));
    })?.[0];

  test.each(repeats(COMMON_MISTAKES[language], 3))(
    'session %d, %s: %j as %j has the hint %s',
    async (session, id, text, by, hint) => {
      const check = (await loadFunctions(session, language)).find((each) => each.id === id)!;
      const change = {
        file: exerciseFile(check.file, language),
        by: (source: string) => source.replaceAll(text, by),
      };
      const code = await writtenSolution(session, { languages: [language], change });
      const all = await judgeFunctions(code, [check], workers);
      const failure = outcomeAs('wrong-function', all.results[0]);
      expect(failure.blame.culprit?.id).toBe(id);
      expect(headingOf(failure.hints?.[0])).toBe(hint && `#${hint}`);
    },
  );
});

test("a table of 2,000 rows beside a function doesn't keep its slip from being explained", async () => {
  const [session, id, text, by] = COMMON_MISTAKES.typescript.find(([, , text]) => text.includes('await'))!;
  const check = (await loadFunctions(session, 'typescript')).find((each) => each.id === id)!;
  const table = `export const SAMPLES = [\n${'  Object({ term: 1, index: 2 }),\n'.repeat(2_000)}];\n`;
  const hintsWith = async (rest: string) => {
    const change = { file: `${check.file}.ts`, by: (source: string) => source.replaceAll(text, by) + rest };
    const { results } = await judgeFunctions(await writtenSolution(session, { change }), [check], workers);
    return outcomeAs('wrong-function', results[0]).hints;
  };
  expect(await hintsWith(table)).toEqual(await hintsWith(''));
});
