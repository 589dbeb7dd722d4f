import { ExitCode, UserError } from '../../machine/user-error.ts';

export type Language = 'typescript' | 'python';

/** These exist only from scratch, and only live nodes can judge them. */
type LiveLanguage = (typeof LIVE_LANGUAGES)[number];

const LIVE_LANGUAGES = ['go', 'java', 'rust', 'other'] as const;

export type AnyLanguage = Language | LiveLanguage;

export const LANGUAGES: readonly Language[] = ['typescript', 'python'];

export const LANGUAGE_NAMES: Readonly<Record<AnyLanguage, string>> = {
  typescript: 'TypeScript',
  python: 'Python',
  go: 'Go',
  java: 'Java',
  rust: 'Rust',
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
 * Parses `--lang` for a command that can't mix languages.
 * @throws UserError `unknown-language`
 */
export function parseOneLanguage(text: string): Language {
  const [language, ...others] = new Set(parseLanguages(text));
  if (others.length === 0) return language!;
  throw new UserError('This command takes one language.', {
    code: 'unknown-language',
    fix: '--lang ts or --lang py',
    exitCode: ExitCode.usage,
  });
}

/**
 * Parses the language of a program that's built from scratch.
 * @throws UserError `unknown-language`
 */
export function parseProgramLanguage(text: string): AnyLanguage {
  const word = text.trim().toLowerCase();
  const live = LIVE_LANGUAGES.find((language) => language === word);
  if (live) return live;
  if (SPELLINGS[word]?.length === 1) return SPELLINGS[word][0]!;
  throw new UserError(`There's no empty program for "${text}".`, {
    code: 'unknown-language',
    why: 'From scratch, each system has one program, in one language.',
    fix: '--lang ts, py, go, java, or rust, or for any other language, --lang other',
    exitCode: ExitCode.usage,
  });
}

/** The code that a stack's nodes run. */
export interface NodeCode {
  /** In the order of the nodes. The last one applies to all remaining nodes. */
  languages: readonly AnyLanguage[];
  /** The absolute path of each language's folder. */
  code: Readonly<Record<Language, string> & Partial<Record<LiveLanguage, string>>>;
}

/** The folder with a node's code. @param index the service's position in the Compose file, from 0 */
export function folderOfNode({ languages, code }: NodeCode, index: number): string {
  const language = languageOf(languages, index);
  const folder = code[language];
  if (folder === undefined) throw new RangeError(`there's no folder for ${language}`);
  return folder;
}

/** Every folder that some node's code is in, once. */
export function foldersOfNodes(nodes: NodeCode): string[] {
  return [...new Set(nodes.languages.map((_, index) => folderOfNode(nodes, index)))];
}

/** Whether the course has its own code in this language. */
export function isCourseLanguage(language: AnyLanguage): language is Language {
  return language === 'typescript' || language === 'python';
}

/** The languages in which dsc shows and runs its own code for this learner. The default is TypeScript. */
export function courseLanguages(languages: readonly AnyLanguage[]): [Language, ...Language[]] {
  const [first = 'typescript', ...others] = languages.filter(isCourseLanguage);
  return [first, ...others];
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
    .map((language) => (isCourseLanguage(language) ? { typescript: 'ts', python: 'py' }[language] : language))
    .join(',');
}

/** `messaging/retry` -> `messaging/retry.ts`, `work-queue/a-b` -> `work_queue/a_b.py`. */
export function exerciseFile(file: string, language: Language): string {
  return language === 'python' ? `${file.replaceAll('-', '_')}.py` : `${file}.ts`;
}

/** @returns undefined unless the file is code in one of the course's languages */
export function languageOfFile(path: string): Language | undefined {
  return LANGUAGES.find((language) => path.endsWith(exerciseFile('', language)));
}
