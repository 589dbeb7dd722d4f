import type { CodeRegion } from '../../course/derive/derive-tree.ts';
import { chapterNumber } from '../../course/lessons/chapter.ts';
import { LANGUAGE_NAMES, LANGUAGES, type Language } from '../../course/lessons/languages.ts';
import { inlineHtml } from '../../web/drawing/figure.ts';
import { codeBlock } from './code-block.ts';
import type { Directive, Use } from './directive.ts';

/**
 * Regions of the tested solutions in both languages, one per line: `{{#code` `name caption` `name caption`
 * `}}`. Code that learners write themselves is folded, so that they can try it first. So is code whose
 * caption begins with "Provided.".
 */
export const code: Directive = {
  html: (use) => languageTabs((language) => foldedVersion(codeBlock, language, use)),
  markdown: (use) => LANGUAGES.map((language) => foldedVersion(fence, language, use)).join('\n\n'),
  terminal: (use, { language, withSolution }) => {
    const shown = regionsOf(use).map((each) => ({ ...each, ...regionIn(use, each.name, language) }));
    const isLeftOut = ({ isExercise }: CodeRegion) => isExercise && !withSolution;
    const version = versionOf(language, shown, (region) => [
      region.caption,
      isLeftOut(region) ? '*You write this.*' : fence(language, region.text),
    ]);
    return shown.some(isLeftOut) ? `${version}\n\n${howToSeeSolution(use)}` : version;
  },
};

/** @param format turns a region's code into a block */
function foldedVersion(format: typeof fence, language: Language, use: Use): string {
  return versionOf(language, regionsOf(use), ({ name, caption }) => {
    const { text, isExercise } = regionIn(use, name, language);
    const block = format(language, text);
    const summary = caption.replace(/:$/, '');
    if (isExercise) return [folded(`Our version: ${summary}`, block)];
    return isBackground(caption) ? [folded(summary, block)] : [caption, block];
  });
}

/** Whether a region with this caption is provided code that readers can skip. Such code is folded, too. */
export function isBackground(caption: string): boolean {
  return caption.startsWith('Provided. ');
}

interface ShownRegion {
  name: string;
  /** Ends with a colon. */
  caption: string;
}

function regionsOf({ argument, report }: Use): ShownRegion[] {
  if (argument === '') report('name the regions of the solutions to show');
  return regionLines(argument);
}

/** The regions that a `{{#code}}` lists. */
export function regionLines(argument: string): ShownRegion[] {
  const regions = argument.split('\n').map((line) => {
    const [name = '', ...caption] = line.trim().split(' ');
    return { name, caption: caption.join(' ') };
  });
  return regions.filter(({ name }) => name !== '');
}

function versionOf<Region extends ShownRegion>(
  language: Language,
  shown: readonly Region[],
  partsOf: (region: Region) => string[],
): string {
  const heading = `### ${LANGUAGE_NAMES[language]} Version { #${language}-version }`;
  return [heading, ...shown.flatMap(partsOf)].filter((part) => part !== '').join('\n\n');
}

/** A region in one language. Reports it if it's missing or empty. */
export function regionIn({ sources, report }: Use, name: string, language: Language): CodeRegion {
  const region = sources.regions[language].get(name);
  if (region === undefined) {
    const other = LANGUAGES.find((each) => each !== language && sources.regions[each].has(name));
    report(
      other
        ? `the region "${name}" exists in ${LANGUAGE_NAMES[other]} only; its ${LANGUAGE_NAMES[language]} twin is missing`
        : `no solution has a region "ANCHOR: ${name}"`,
    );
  } else if (region.text.trim() === '') {
    report(`the region "${name}" is empty in ${LANGUAGE_NAMES[language]}`);
  }
  return region ?? { text: '', isExercise: false };
}

/** A block that opens when it's clicked. It's also open in print, and when a search finds something in it. */
export function folded(summary: string, block: string): string {
  return `<details class="folded">\n<summary>${inlineHtml(summary)}</summary>\n\n${block}\n\n</details>`;
}

/** Commands and their output, folded below a figure or a table that shows the result. */
export function foldedCommands(block: string): string {
  return folded('The commands and their output', block);
}

/** What readers in the terminal see in place of a solution. */
export function howToSeeSolution({ chapter }: Pick<Use, 'chapter'>, what = 'our version'): string {
  const number = chapter ? ` chapter-${chapterNumber(chapter)}` : '';
  return `Try it first. \`npx dsc book${number} --terminal --with-solution\` shows ${what}.`;
}

export function fence(language: string, text: string): string {
  return `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``;
}

/** Panes that all switch languages together. Without JavaScript, and in print, both languages are shown. */
export function languageTabs(content: (language: Language) => string): string {
  const panes = LANGUAGES.map((language) => languagePane(language, content(language)));
  return ['<div class="languages">', ...panes, '</div>'].join('\n\n');
}

/** Content that's hidden from readers who have chosen the other language. */
export function languagePane(language: Language, content: string): string {
  const data = `data-language="${language}" data-name="${LANGUAGE_NAMES[language]}"`;
  return [`<div class="language-pane" ${data}>`, content, '</div>'].join('\n\n');
}
