import type { Language } from '../lessons/languages.ts';
import { readStatements } from './statements.ts';

/** The code of these functions in a file, as a text to compare. Layout and comments don't affect it. */
export function functionCode(source: string, names: readonly string[], language: Language): string {
  const statements = readStatements(source, language);
  return statements.flatMap(({ within, key }) => (names.includes(within[0] ?? '') ? key : [])).join();
}
