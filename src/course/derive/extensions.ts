/** An extension is a feature that guided learners can add to their finished system. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { lessonsPath } from '../../machine/package-root.ts';
import type { Language } from '../lessons/languages.ts';
import type { Extension, Lesson } from '../lessons/lesson.ts';
import { sessionFolder } from '../lessons/sessions.ts';
import { solutionOf } from './derive-tree.ts';
import type { Sources } from './our-versions.ts';

/** Whether this is the extension's id, or that of one of its stages: `pre-vote-2`. */
export function isOfExtension(name: string, extension: Extension | undefined): extension is Extension {
  return name.replace(/-\d+$/, '') === extension?.id;
}

/** The page and anchor of the task, or of one of its stages. */
export function placeOfExtension({ chapters, extension }: Lesson, id = extension!.id): string {
  return `${chapters.at(-1)}#${id}`;
}

/** Our answer, as a unified diff against the session's solution. */
export function answerPatch(session: number, language: Language): Promise<string> {
  return readFile(join(lessonsPath(), sessionFolder(session), 'extension', `${language}.patch`), 'utf8');
}

/** The session's solution, with our answer in it. @throws Error if the patch doesn't fit */
export async function extendedSolution(language: Language, session: number): Promise<Sources> {
  const { applyPatch, parsePatch } = await import('diff');
  const files = new Map(await solutionOf(language, session));
  for (const patch of parsePatch(await answerPatch(session, language))) {
    const path = patch.newFileName!;
    const text = applyPatch(files.get(path) ?? '', patch);
    if (text === false) throw new Error(`session ${session}'s ${language}.patch doesn't fit ${path}`);
    files.set(path, text);
  }
  return files;
}
