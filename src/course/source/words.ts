import type { Language } from '../lessons/languages.ts';
import { logicalLines } from './python-tokens.ts';
import { blankTypeScriptComments } from './typescript-tree.ts';

/**
 * The names, keywords, and numbers in code, and the words in its strings, in order. Comments and docstrings are left out.
 * @param language undefined for any other text, all of whose words count
 */
export function wordsOf(source: string, language: Language | undefined): string[] {
  return codeIn(source, language).match(/\w+/g) ?? [];
}

function codeIn(source: string, language: Language | undefined): string {
  if (language === undefined) return source;
  if (language === 'typescript') return blankTypeScriptComments(source);
  const lines = logicalLines(source).filter(({ tokens }) => !tokens.every(({ isString }) => isString));
  return lines.flatMap(({ tokens }) => tokens.map(({ text }) => text)).join(' ');
}
