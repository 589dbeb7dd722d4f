import { expect, test } from 'vitest';
import { solutionFiles } from '../../../../../src/course/derive/derive-tree.ts';
import { LANGUAGES } from '../../../../../src/course/lessons/languages.ts';
import { printsIn } from '../../../../../src/verify/report/prints.ts';

/** The text that a print begins with. */
const PRINTED = /(?:console\.\w+\(`|\bprint\(f")([^`"]+)/g;

test.for(LANGUAGES)("no sentence that our nodes print in %s is shown as the learner's", async (language) => {
  // A trace has sentences only when dsc isn't running the node.
  const sources = [...(await solutionFiles(language))].filter(([path]) => !path.startsWith('shared/trace.'));
  const sentences = sources.flatMap(([, source]) =>
    [...source.matchAll(PRINTED)].map(([, text]) => text!.replace(/\$?\{[^}]*\}/g, 'x')),
  );
  expect(sentences).toContain('x sent task x');
  expect(printsIn(sentences)).toBeUndefined();
});
