import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { inLanguage } from '../../course/derive/stub.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { hasLessonModule, importLessonModule } from '../../course/lessons/lesson-modules.ts';
import { sessionFolder } from '../../course/lessons/sessions.ts';
import { lessonsPath } from '../../machine/package-root.ts';
import type { FunctionCheck, FunctionDescription, HintTexts } from './function-check.ts';
import { lookUpHint, parseHints } from './hints.ts';
import { formatName, sameName } from './names.ts';

/**
 * The functions that learners have written by the end of a session, in the order in which dsc judges them.
 * `functions/order.ts` in the session's folder lists them.
 * @param language how to spell names in their ids and texts
 * @throws Error if a function has no hints
 */
export async function loadFunctions(session: number, language: Language): Promise<FunctionCheck[]> {
  const file = join(lessonsPath(), sessionFolder(session), 'functions', 'order.ts');
  if (!hasLessonModule(file)) return [];
  const { functions } = await importLessonModule<{ functions: FunctionDescription[] }>(file);
  const hintTexts = await loadHints(session, functions);
  return functions.map((each) => ({
    ...each,
    id: formatName(each.id, language),
    property: inLanguage(each.property, language),
    hints: lookUpHint(hintTexts, `#${each.id}`).map((text) => inLanguage(text, language)) as [string, string],
    hintTexts,
  }));
}

/** A session's hints, and those of the sessions before it, as far back as its functions come from. */
async function loadHints(session: number, functions: readonly FunctionDescription[]): Promise<HintTexts> {
  const own = parseHints(await readFile(join(lessonsPath(), sessionFolder(session), 'hints.md'), 'utf8'));
  const earlier = functions.filter(({ id }) => !own.has(`#${id}`));
  if (earlier.length === 0 || session === 1) return own;
  return new Map([...(await loadHints(session - 1, earlier)), ...own]);
}

/** Whether this name refers to the function: its own name in either language, or the name of its exercise. */
export function isCalled({ id, exercise }: FunctionCheck, name: string): boolean {
  return [id, exercise].includes(name) || sameName(name, id);
}
