import { expect, test } from 'vitest';
import { solutionFiles } from '../../../../src/course/derive/derive-tree.ts';
import { LANGUAGES } from '../../../../src/course/lessons/languages.ts';

/** A line with only a marker. `ANCHOR` lines, which mark the code that a chapter shows, don't count. */
const MARKER = /^\s*(\/\/|#) (~|@(exercise|since|end)\b)/;

test.each(LANGUAGES)(
  'at most 10 percent of the lines of any solution in %s are markers',
  async (language) => {
    const crowded = [...(await solutionFiles(language))].filter(([, text]) => {
      const lines = text.trimEnd().split('\n');
      return lines.filter((line) => MARKER.test(line)).length > lines.length / 10;
    });
    expect(crowded.map(([path]) => path)).toEqual([]);
  },
);
