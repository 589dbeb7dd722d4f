/** The book is written with TypeScript's names. This finds what Python learners should read instead. */
import type { Language } from '../lessons/languages.ts';
import { wordsOf } from '../source/words.ts';
import { solutionFiles } from './derive-tree.ts';
import { loadExerciseTexts } from './exercise-texts.ts';
import { chooseVersions } from './stub.ts';

/** Python's name for each of TypeScript's that differs: `sendWithRetry` -> `send_with_retry`. */
export type PythonNames = ReadonlyMap<string, string>;

const CAMEL_CASE = /\b[a-z][a-z0-9]*(?:[A-Z][a-z0-9]*)+\b/g;

/** A command or a piece of JSON, perhaps in backticks. Its fields are the same in every language. */
const AS_SENT = /^`*((npx )?dsc |curl )|:=|"\w+":|&quot;\w+&quot;:/;

/** In Markdown, a code span or a fenced block. */
const CODE = /(`+)(.+?)\1/gs;

/**
 * Derives the names from the Python solutions. JSON fields are left out, because they're the same in every language,
 * unless a task also uses one as a name in code, such as `commitIndex`.
 */
export async function loadPythonNames(): Promise<PythonNames> {
  const [files, texts] = await Promise.all([solutionFiles('python'), loadExerciseTexts()]);
  const modules = [...files].filter(([path]) => path.endsWith('.py'));
  const words = new Set(modules.flatMap(([, source]) => wordsOf(source, 'python')));
  // Helpers name many fields that the book only shows in JSON.
  const tasks = [...texts.values()]
    .flat()
    .join('\n')
    .replace(/^Helpers: .*/gm, '');
  const inTasks = new Set(tasks.match(CODE)?.join().match(CAMEL_CASE));
  const names = new Map<string, string>();
  for (const word of words) {
    const publicName = word.replace(/^_/, '');
    if (word !== publicName && words.has(publicName)) continue;
    const name = publicName.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
    // Python code has camel case only in its strings.
    const isField = words.has(name);
    if (name !== publicName && (!isField || inTasks.has(name))) names.set(name, word);
  }
  return names;
}

/** A piece of code from the book's text, in one language. Where more than names differ, it has both versions: `{this.#tasks|self._tasks}`. */
export function codeInLanguage(code: string, language: Language, names: PythonNames): string {
  const chosen = chooseVersions(code, language);
  if (language !== 'python' || AS_SENT.test(chosen)) return chosen;
  return chosen.replace(CAMEL_CASE, (name) => names.get(name) ?? name);
}

/** Markdown with its code spans in one language. Fenced blocks stay as they are. */
export function proseInLanguage(markdown: string, language: Language, names: PythonNames): string {
  return markdown.replace(CODE, (whole, marks: string) =>
    marks.length < 3 ? codeInLanguage(whole, language, names) : whole,
  );
}
