import type { Language } from '../lessons/languages.ts';
import { logicalLines, type Token } from './python-tokens.ts';
import { blankTypeScriptComments } from './typescript-tree.ts';

/**
 * The names, keywords, and numbers in code, and the words in its strings, in order. Comments and docstrings are left out.
 * @param language undefined for any other text, all of whose words count
 */
export function wordsOf(source: string, language: Language | undefined): string[] {
  return codeIn(source, language).match(/\w+/g) ?? [];
}

/** How many lines have something other than comments and docstrings. */
export function countLinesOfCode(source: string, language: Language): number {
  if (language === 'typescript') return blankTypeScriptComments(source).match(/^.*\S/gm)?.length ?? 0;
  return new Set(pythonCode(source).map(({ offset }) => source.lastIndexOf('\n', offset))).size;
}

function codeIn(source: string, language: Language | undefined): string {
  if (language === undefined) return source;
  if (language === 'typescript') return blankTypeScriptComments(source);
  return pythonCode(source)
    .map(({ text }) => text)
    .join(' ');
}

function pythonCode(source: string): Token[] {
  return logicalLines(source).flatMap(({ tokens }) =>
    tokens.every(({ isString }) => isString) ? [] : tokens,
  );
}
