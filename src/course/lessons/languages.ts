import { ExitCode, UserError } from '../../machine/user-error.ts';

export type Language = 'typescript' | 'python';

/** These exist only from scratch, and only live nodes can judge them. */
export type LiveLanguage = 'go' | 'other';

export type AnyLanguage = Language | LiveLanguage;

export const LANGUAGES: readonly Language[] = ['typescript', 'python'];

export const LANGUAGE_NAMES: Readonly<Record<AnyLanguage, string>> = {
  typescript: 'TypeScript',
  python: 'Python',
  go: 'Go',
  other: 'another language',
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
      why: 'The guided sessions are in TypeScript and Python. For any other language: dsc start --from-scratch',
      fix: '--lang ts, --lang py, --lang mixed, or one for each node: --lang ts,ts,py',
      exitCode: ExitCode.usage,
    });
  });
}

/**
 * Parses the language of a program that's built from scratch.
 * @throws UserError `unknown-language`
 */
export function parseProgramLanguage(text: string): AnyLanguage {
  const word = text.trim().toLowerCase();
  if (word === 'go' || word === 'other') return word;
  if (SPELLINGS[word]?.length === 1) return SPELLINGS[word][0]!;
  throw new UserError(`There's no empty program for "${text}".`, {
    code: 'unknown-language',
    why: 'From scratch, each system has one program, in one language.',
    fix: '--lang ts, --lang py, --lang go, or for any other language, --lang other',
    exitCode: ExitCode.usage,
  });
}

/** The languages of some nodes. */
export interface Languages {
  /** In order. The last one applies to all remaining nodes. With `liveLanguage`, it's only the language of our code. */
  languages: readonly Language[];
  /** The language of a program from scratch, if the course has no code in it. */
  liveLanguage?: LiveLanguage | undefined;
}

/** What the nodes are written in, to show it. */
export function nodeLanguages({ languages, liveLanguage }: Languages): readonly AnyLanguage[] {
  return liveLanguage ? [liveLanguage] : languages;
}

/** The opposite of `nodeLanguages`. */
export function splitLanguages(all: readonly AnyLanguage[]): Languages & { languages: Language[] } {
  const liveLanguage = all.find((each) => each === 'go' || each === 'other');
  const languages = all.map((each) => (each === 'python' ? each : 'typescript'));
  return { languages, ...(liveLanguage && { liveLanguage }) };
}

/**
 * @param pattern the result of `parseLanguages`
 * @param index the service's position in the Compose file, from 0
 */
export function languageOf<Each extends AnyLanguage>(pattern: readonly Each[], index: number): Each {
  const language = pattern[Math.min(index, pattern.length - 1)];
  if (language) return language;
  throw new RangeError('a pattern needs at least one language');
}

/** The pattern as a learner would type it: `ts,py`. */
export function formatLanguages(pattern: readonly AnyLanguage[]): string {
  return pattern
    .map((language) => ({ typescript: 'ts', python: 'py', go: 'go', other: 'other' })[language])
    .join(',');
}

/** For a heading: `ts,py`, or `go from scratch`. */
export function formatTrack(nodes: Languages & { fromScratch?: boolean }): string {
  return formatLanguages(nodeLanguages(nodes)) + (nodes.fromScratch ? ' from scratch' : '');
}

/** `messaging/retry` -> `messaging/retry.ts`, `work-queue/a-b` -> `work_queue/a_b.py`. */
export function exerciseFile(file: string, language: Language): string {
  return language === 'python' ? `${file.replaceAll('-', '_')}.py` : `${file}.ts`;
}
