import { deriveTree } from '../derive/derive-tree.ts';
import { inLanguage } from '../derive/stub.ts';
import { loadTasks } from '../derive/tasks.ts';
import { exerciseFile, type Language } from '../lessons/languages.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { loadLessons } from '../lessons/sessions.ts';
import type { Role } from './reconcile.ts';
import type { GivenFile } from './write-files.ts';

/**
 * A session's starter code in one language, as dsc writes it into a workspace.
 * @param source this package's root
 * @param furthest the highest session that is set up there. The code that all systems share comes from that
 * one, so that going back to one system doesn't break another.
 */
export async function codeFiles(
  source: string,
  lesson: Lesson,
  language: Language,
  furthest: number,
): Promise<GivenFile[]> {
  const lessons = await loadLessons();
  const related = lessons.filter(({ system }) => system === lesson.system);
  const tasks = await loadTasks(related);
  const treeOf = (session: number) => deriveTree(language, { session, kind: 'starter' }, source);
  const roleOf = async (path: string): Promise<Role> => {
    const own = tasks.filter(({ file }) => exerciseFile(file, language) === path);
    const starter = own[0] && (await treeOf(own[0].session)).get(path);
    if (starter === undefined) return { kind: 'provided' };
    return { kind: 'exercise', starter, functions: own.map(({ name }) => inLanguage(name, language)) };
  };

  const files: GivenFile[] = [];
  for (const [path, text] of await treeOf(lesson.number)) {
    const isShared = !path.startsWith(`${lesson.system}/`);
    const shared = isShared ? (await treeOf(furthest)).get(path) : undefined;
    const versions = async () => {
      const all = await Promise.all((isShared ? lessons : related).map(({ number }) => treeOf(number)));
      // dsc 1.0.0 wrote its stand-ins without a mark.
      all.push(await deriveTree(language, { session: lesson.number, kind: 'snapshot' }, source));
      return [...new Set(all.flatMap((tree) => tree.get(path) ?? []))];
    };
    files.push({ path: `${language}/${path}`, content: shared ?? text, role: await roleOf(path), versions });
  }
  return files;
}
