/** Tells what a formatter did to a file from what a person did. */
import type { Language } from '../lessons/languages.ts';
import { hasSameCode } from '../source/statements.ts';

/** Words and operators, in code and in comments. Formatters add and remove quotes, brackets, and separators. */
const TOKEN = /\w+|[^\s\w'"`(){},;|\\]/g;

/** Our own files, up to the empty line after their last import. */
const THROUGH_IMPORTS = /(?<![\s\S])[\s\S]*^(import|from) [\s\S]*?\n\n/m;

/**
 * Whether a text is one of ours in another layout. Its imports can be in another order, but a new comment is an edit.
 * @param ours a file as dsc writes it
 * @param language without it, the text isn't parsed, so a change to only its brackets or its indentation goes unnoticed
 */
export function isOnlyReformatted(text: string, ours: string, language: Language | undefined): boolean {
  if (text === ours) return true;
  const headLength = tokensOf(THROUGH_IMPORTS.exec(ours)?.[0] ?? '').length;
  const normalize = (source: string) => {
    const tokens = tokensOf(source);
    return [...tokens.slice(0, headLength).sort(), ...tokens.slice(headLength)].join(' ');
  };
  if (normalize(text) !== normalize(ours)) return false;
  return language === undefined || hasSameCode(text, ours, language);
}

function tokensOf(source: string): string[] {
  return source.match(TOKEN) ?? [];
}
