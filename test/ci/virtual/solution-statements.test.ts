import { expect, test } from 'vitest';
import { solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { findFunction } from '../../../src/course/derive/our-versions.ts';
import { LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { availableSessions } from '../../../src/course/lessons/sessions.ts';
import { readStatements, writeStatements } from '../../../src/course/source/statements.ts';
import { TwoVersions } from '../../../src/verify/functions/explaining/two-versions.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { reformatted, withNoise } from '../../support/restyle.ts';
import { keysOf } from '../../support/statement-keys.ts';

test.each(LANGUAGES)(
  'our solutions in %s read the same in any style, and after being put together again',
  async (language) => {
    const seen = new Set<string>();
    for (const session of [2, 5, 7, 10]) {
      for (const [path, source] of await solutionOf(language, session)) {
        if (!/\.(ts|py)$/.test(path) || seen.has(source)) continue;
        seen.add(source);
        const keys = keysOf(source, language);
        const restyled = await reformatted(withNoise(source, language), language);
        expect.soft(keysOf(restyled, language), path).toEqual(keys);
        const rewritten = writeStatements(readStatements(restyled, language), language);
        const isPass = (key: string) => key.endsWith(' pass');
        expect
          .soft(
            keysOf(rewritten, language).filter((key) => !isPass(key)),
            path,
          )
          .toEqual(keys.filter((key) => !isPass(key)));
      }
    }
  },
);

test.each(LANGUAGES)('every function in %s is found at its signature', async (language) => {
  for (const session of await availableSessions()) {
    const ours = await solutionOf(language, session);
    const functions = await loadFunctions(session, language);
    const versions = new TwoVersions(ours, ours, functions, language);
    for (const each of functions) {
      expect
        .soft(versions.statementsOf(each, 'theirs')[0]?.line, each.id)
        .toBe(findFunction(ours, each, language)!.line);
    }
  }
});
