import { existsSync } from 'node:fs';
import { solutionOf } from '../src/course/derive/derive-tree.ts';
import { LANGUAGES, type Language } from '../src/course/lessons/languages.ts';
import { loadLesson, loadLessons, sessionFolder } from '../src/course/lessons/sessions.ts';
import { packagePath } from '../src/machine/package-root.ts';

/** Text to replace in a session's complete solution. */
export interface Alteration {
  /** Kebab case, unique within its session and language. */
  id: string;
  /** File under the language's code folder: `messaging/retry.ts`. */
  file: string;
  /** Replacements: a text that occurs exactly once in the file, and the text to put in its place. */
  replace: readonly (readonly [text: string, by: string])[];
  /** Replacements in other files, by file. */
  elsewhere?: Readonly<Record<string, Alteration['replace']>>;
}

/** A plausible wrong solution. At least one check must catch it. */
export interface Mutant extends Alteration {
  /** The mistake in a learner's words: "creates a new id for every attempt". */
  mistake: string;
  /** The sentence of the session's `exercises.md` that it ignores, word for word. */
  ignores?: string;
  /**
   * Where the book explains what's wrong, if the mistake isn't in a function that learners write:
   * `fundamentals/02-message-passing.md#bad-input`. If only a node from scratch is checked for it, that's its section
   * of the contract.
   */
  chapter?: string;
}

/** A correct solution in another style. Every check must pass it. */
export interface Variant extends Alteration {
  /** What it does differently: "compares term and length as a pair". */
  style: string;
}

/** An answer to an extension, as changes to ours. */
export type Answer = (Mutant | Variant) & {
  /** Set if it changes the session's plain solution instead. */
  isOnSolution?: true;
};

/** An alteration, with the session and language of the solution that it changes. */
export type Of<Kind extends Alteration> = Kind & { session: number; language: Language };

/** `1 typescript no-retry` */
export function nameOf({ session, language, id }: Of<Alteration>): string {
  return `${session} ${language} ${id}`;
}

/** A session's mutants, with TypeScript first. */
export function mutantsOf(session: number): Promise<Of<Mutant>[]> {
  return alterationsOf<Mutant>('mutants', session);
}

/** A session's variants, with TypeScript first. There may be none. */
export function variantsOf(session: number): Promise<Of<Variant>[]> {
  return alterationsOf<Variant>('variants', session);
}

/** The other answers to a session's extension, with TypeScript first. */
export function answersOf(session: number): Promise<Of<Answer>[]> {
  return alterationsOf<Answer>('extensions', session);
}

async function alterationsOf<Kind extends Alteration>(folder: string, session: number): Promise<Of<Kind>[]> {
  const path = packagePath('accuracy', folder, `${sessionFolder(session)}.ts`);
  if (!existsSync(path)) return [];
  const lists = (await import(path)) as Record<Language, Kind[]>;
  return LANGUAGES.flatMap((language) => lists[language].map((each) => ({ ...each, session, language })));
}

/** The same alteration in its system's later sessions, unless their solution lacks the text that it replaces. */
export async function inLaterSessions<Kind extends Alteration>(alteration: Of<Kind>): Promise<Of<Kind>[]> {
  const { system } = await loadLesson(alteration.session);
  const later: Of<Kind>[] = [];
  for (const lesson of await loadLessons()) {
    if (lesson.system !== system || lesson.number <= alteration.session) continue;
    const files = await solutionOf(alteration.language, lesson.number);
    const fits = ({ file, replace }: Alteration) =>
      replace.every(([text]) => files.get(file)?.split(text).length === 2);
    if (byFile(alteration).every(fits)) later.push({ ...alteration, session: lesson.number });
  }
  return later;
}

/** An alteration for each file that this one changes. */
export function byFile({ id, file, replace, elsewhere }: Alteration): Alteration[] {
  return Object.entries({ [file]: replace, ...elsewhere }).map(([file, replace]) => ({ id, file, replace }));
}

/** @returns the altered source. @throws Error if the alteration doesn't fit the source */
export function alter({ id, file, replace }: Alteration, source: string): string {
  let text = source;
  for (const [from, by] of replace) {
    const occurrences = text.split(from).length - 1;
    if (occurrences !== 1) throw new Error(`${id}: its text occurs ${occurrences} times in ${file}: ${from}`);
    text = text.replace(from, () => by);
  }
  return text;
}
