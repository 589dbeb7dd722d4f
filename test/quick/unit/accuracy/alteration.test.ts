import { expect, test } from 'vitest';
import { alter, byFile, mutantsOf, variantsOf } from '../../../../accuracy/alteration.ts';
import { deriveTree } from '../../../../src/course/derive/derive-tree.ts';
import { LANGUAGES } from '../../../../src/course/lessons/languages.ts';
import { availableSessions } from '../../../../src/course/lessons/sessions.ts';

const sessions = await availableSessions();

test.each(sessions)('all mutants and variants of session %d match its solution', async (session) => {
  const alterations = [...(await mutantsOf(session)), ...(await variantsOf(session))];
  for (const language of LANGUAGES) {
    const tree = await deriveTree(language, { session, kind: 'snapshot' });
    for (const alteration of alterations.filter((each) => each.language === language).flatMap(byFile)) {
      const source = tree.get(alteration.file) ?? '';
      expect(alter(alteration, source)).not.toBe(source);
    }
  }
});
