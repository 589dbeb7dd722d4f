import { readFile } from 'node:fs/promises';
import { writesIn } from '../../src/book/directives/write.ts';
import { headingsOf } from '../../src/book/pages/links.ts';
import { piecesOf } from '../../src/book/pages/page.ts';
import { loadTasks } from '../../src/course/derive/tasks.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { loadLesson } from '../../src/course/lessons/sessions.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { loadFunctions } from '../../src/verify/functions/load-functions.ts';

/**
 * The book must ask for each function of a session exactly once, in the order in which dsc does. It must do so below
 * the sections that explain the function, and above our version of it.
 * @param read gets a page's path below `book/src/`
 */
export async function checkTasks(
  session: number,
  read = (page: string) => readFile(packagePath('book', 'src', page), 'utf8'),
): Promise<Problem[]> {
  const lesson = await loadLesson(session);
  const functions = await loadFunctions(session, 'typescript');
  const wanted = (await loadTasks([lesson])).map(({ name }) => name);
  const asked: string[] = [];
  const problems: Problem[] = [];
  for (const page of lesson.chapters) {
    const markdown = await read(page);
    const headings = headingsOf(markdown);
    for (const { name, from, line } of writesIn(piecesOf(markdown))) {
      const report = (message: string) => problems.push({ file: `book/src/${page}`, line, message });
      const above = headings
        .filter((heading) => heading.line < line)
        .map(({ anchor }) => `${page}#${anchor}`);
      for (const section of new Set([`${page}#${from}`, functions.find(({ id }) => id === name)?.chapter])) {
        if (section && !above.includes(section))
          report(`${section} explains ${name}, so it must be above this line`);
      }
      if (above.includes(`${page}#implementation`))
        report(`ask for ${name} before the page shows our version`);
      asked.push(name);
    }
  }
  // A missing stub has its own report.
  const hasStubs = lesson.exercises.every(({ symbol }) => wanted.includes(symbol));
  if (hasStubs && asked.join() !== wanted.join()) {
    const message = `session ${session} needs one {{#write}} each for ${wanted.join(', ')}, in this order, but it has ${asked.join(', ') || 'none'}`;
    problems.push({ file: `book/src/${lesson.chapters[0]}`, line: 1, message });
  }
  return problems;
}
