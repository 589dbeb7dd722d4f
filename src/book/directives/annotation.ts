import { LANGUAGE_NAMES, LANGUAGES, type Language } from '../../course/lessons/languages.ts';
import { inlineHtml } from '../../web/drawing/figure.ts';
import { fence, folded, howToSeeSolution, languageTabs, regionIn } from './code.ts';
import { codeBlock } from './code-block.ts';
import { chapterOf, type Directive, type Use } from './directive.ts';

const COMMENT: Readonly<Record<Language, string>> = { typescript: '//', python: '#' };

/**
 * Questions about individual lines of the solution. Each line is found by its text, so the build fails if
 * that text changes.
 */
export const annotation: Directive = {
  html: (use) => {
    const chapter = chapterOf(use);
    if (!chapter) return '';
    const { intro, notes } = chapter.annotation;
    const questions = notes.map(
      ({ ask, answer }, index) =>
        `<li data-note="${chapter.name}-${index + 1}"><p>${inlineHtml(ask)}</p>\n<details><summary>Our annotation</summary><p>${inlineHtml(answer)}</p></details></li>`,
    );
    const code = languageTabs((language) => {
      const block = codeBlock(language, numberedRegion(use, language), true);
      const { isExercise } = regionIn(use, chapter.annotation.region, language);
      return isExercise ? folded('Our version, with numbered lines', block) : block;
    });
    return [intro, code, `<ol class="annotation">\n${questions.join('\n')}\n</ol>`].join('\n\n');
  },
  markdown: (use) => {
    const chapter = chapterOf(use);
    if (!chapter) return '';
    const { intro, notes } = chapter.annotation;
    const versions = LANGUAGES.map((language) =>
      folded(
        `${LANGUAGE_NAMES[language]}, with numbered lines`,
        fence(language, numberedRegion(use, language)),
      ),
    );
    const questions = notes.map(({ ask }, index) => `${index + 1}. ${ask}`);
    const answers = notes.map(({ answer }, index) => `${index + 1}. ${answer}`);
    return [intro, ...versions, questions.join('\n'), folded('Our annotation', answers.join('\n'))].join(
      '\n\n',
    );
  },
  terminal: (use, { language, withSolution }) => {
    const chapter = chapterOf(use);
    if (!chapter) return '';
    const { intro, notes, region } = chapter.annotation;
    if (regionIn(use, region, language).isExercise && !withSolution) {
      return `Questions about individual lines of our version. ${howToSeeSolution(use)}`;
    }
    const questions = notes.map(({ ask }, index) => `${index + 1}. ${ask}`);
    return [intro, fence(language, numberedRegion(use, language)), questions.join('\n')].join('\n\n');
  },
};

/** The region, with `(1)`, `(2)` after the lines that the questions are about. */
function numberedRegion(use: Use, language: Language): string {
  const { annotation } = use.chapter!;
  const lines = regionIn(use, annotation.region, language).text.trimEnd().split('\n');
  for (const [index, note] of annotation.notes.entries()) {
    const found = lines.flatMap((line, at) => (line.includes(note[language]) ? at : []));
    if (found.length === 1) lines[found[0]!] += `  ${COMMENT[language]} (${index + 1})`;
    else {
      use.report(
        `"${note[language]}" must be on exactly one line of the region "${annotation.region}" in ${language}, but is on ${found.length}`,
        note.line,
      );
    }
  }
  return lines.join('\n');
}
