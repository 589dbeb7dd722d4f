import { ExitCode, UserError } from '../../machine/user-error.ts';

export type Language = 'typescript' | 'python';

export const LANGUAGES: readonly Language[] = ['typescript', 'python'];

export const LANGUAGE_NAMES: Readonly<Record<Language, string>> = {
  typescript: 'TypeScript',
  python: 'Python',
};

/** The languages that each spelling refers to. */
const SPELLINGS: Readonly<Record<string, readonly Language[]>> = {
  ts: ['typescript'],
  typescript: ['typescript'],
  py: ['python'],
  python: ['python'],
  mixed: ['typescript', 'python'],
};

/**
 * Parses the languages of a stack's services. The last one repeats: with `ts,ts,py`, the first two nodes run TypeScript
 * and all others run Python.
 * @param text `ts`, `py`, `mixed` (the same as `ts,py`), or a list
 * @returns at least one language
 * @throws UserError `unknown-language`
 */
export function parseLanguages(text: string): Language[] {
  return text.split(',').flatMap((word) => {
    const found = SPELLINGS[word.trim().toLowerCase()];
    if (found) return found;
    throw new UserError(`There's no language called "${word.trim()}" in this course.`, {
      code: 'unknown-language',
      why: 'Nodes are written in TypeScript or Python.',
      fix: '--lang ts, --lang py, --lang mixed, or one for each node: --lang ts,ts,py',
      exitCode: ExitCode.usage,
    });
  });
}

/**
 * @param pattern the result of `parseLanguages`
 * @param index the service's position in the Compose file, from 0
 */
export function languageOf(pattern: readonly Language[], index: number): Language {
  const language = pattern[Math.min(index, pattern.length - 1)];
  if (language) return language;
  throw new RangeError('a pattern needs at least one language');
}

/** The pattern as a learner would type it: `ts,py`. */
export function spellLanguages(pattern: readonly Language[]): string {
  return pattern.map((language) => (language === 'python' ? 'py' : 'ts')).join(',');
}

/** `messaging/retry` -> `messaging/retry.ts`, `work-queue/a-b` -> `work_queue/a_b.py`. */
export function exerciseFile(file: string, language: Language): string {
  return language === 'python' ? `${file.replaceAll('-', '_')}.py` : `${file}.ts`;
}
