/** Finds what a learner has to know to write the function that dsc asks for. */

import { join } from 'node:path';
import { nameIn } from '../../course/derive/our-versions.ts';
import { inLanguage } from '../../course/derive/stub.ts';
import { loadTasks, type Task } from '../../course/derive/tasks.ts';
import { courseLanguages, exerciseFile, type Language } from '../../course/lessons/languages.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import type { SessionTarget } from '../../session/session-target.ts';
import { firstToExplain, type VerifyResult } from '../../verify/result.ts';
import type { Page } from '../output/paragraph.ts';

/** In the learner's language. */
export interface TaskDetails {
  /** Lays out the task's text. */
  text(page: Page): string;
  /** Functions that are begun, but can't be judged until another one is finished. */
  waiting: { name: string; waitsFor: string }[];
}

/** @returns undefined unless the result is about a function to write */
export async function loadTaskDetails(
  { results }: VerifyResult,
  { lesson, languages, code }: SessionTarget,
): Promise<TaskDetails | undefined> {
  const next = firstToExplain(results)?.outcome;
  if (next?.kind !== 'to-write') return undefined;
  const pathOf = ({ file }: Task, language: Language) => join(code[language], exerciseFile(file, language));
  // The stub can be left over from an earlier session.
  const lessons = (await loadLessons()).filter(
    ({ system, number }) => system === lesson.system && number <= lesson.number,
  );
  const tasks = await loadTasks(lessons);
  for (const language of courseLanguages(languages)) {
    const named = (name: string) => (task: Task) => nameIn(task.name, language) === nameIn(name, language);
    const task = tasks.filter(named(next.name)).find((each) => next.place.startsWith(pathOf(each, language)));
    if (!task) continue;
    const waiting = results.flatMap(({ id, outcome }) =>
      outcome.kind === 'to-write' && outcome.isAwaited ? { name: id, waitsFor: outcome.name } : [],
    );
    // Other verdicts shouldn't wait for this module's syntax highlighter to load.
    const { renderMarkdown } = await import('../output/markdown.ts');
    const text = (page: Page) => renderMarkdown(inLanguage(task.text, language), page);
    return { text, waiting };
  }
  return undefined;
}
