import type { Language } from '../../src/course/lessons/languages.ts';
import { readStatements } from '../../src/course/source/statements.ts';

/** The depth and key of each statement, except for prints. Code that differs only in style has the same ones. */
export const keysOf = (source: string, language: Language) =>
  readStatements(source, language).flatMap(({ kind, depth, key }) => (kind === 'print' ? [] : depth + key));
