import { type Chapter, chapterNumber } from '../../course/lessons/chapter.ts';
import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { figureData } from '../../web/drawing/figure.ts';
import type { Directive, Use } from '../directives/directive.ts';

interface Part {
  name: string;
  /** What learners build in it. */
  result: string;
  sessions: string;
  chapters: { number: number; title: string; page: string }[];
}

/**
 * Draws the whole course as a wire with a node for each chapter.
 *
 * ```
 * {{#course
 * Fundamentals | what you build in this part of the book
 * }}
 * ```
 */
export const course: Directive = {
  html(use) {
    const parts = partsOf(use).map(({ name, result, sessions, chapters }) => {
      const nodes = chapters.map(({ number, title, page }) => {
        const href = page.replace(/\.md$/, '.html');
        return `<li><a href="${href}"><span class="stop">${number}</span> ${escapeHtml(title)}</a></li>`;
      });
      const about = `<b>${escapeHtml(name)}</b> ${sessions}: you build ${escapeHtml(result)}.`;
      return `<li><p>${about}</p><ol start="${chapters[0]?.number ?? 1}">${nodes.join('')}</ol></li>`;
    });
    return `<ol class="course">\n${parts.join('\n')}\n</ol>`;
  },
  terminal(use) {
    const rows = partsOf(use).map(
      ({ name, result, sessions }) => `- **${name}**. ${sessions}: you build ${result}.`,
    );
    return rows.join('\n');
  },
};

function partsOf({ argument, sources, report }: Use): Part[] {
  return figureData(argument).rows.map(([name = '', result = '']) => {
    const pages = sources.pages.filter(({ part }) => part === name);
    const chapters = pages.flatMap(({ path, title }) => {
      const chapter = sources.chapters.find(({ page }) => page === path);
      return chapter ? [{ chapter, title, page: path, number: chapterNumber(chapter) }] : [];
    });
    if (chapters.length === 0) report(`SUMMARY.md has no part "${name}" with chapters`);
    return { name, result, chapters, sessions: sessionsOf(chapters.map(({ chapter }) => chapter)) };
  });
}

/** `Sessions 3 to 5` */
function sessionsOf(chapters: readonly Chapter[]): string {
  const numbers = chapters.map(({ session }) => session);
  const first = Math.min(...numbers);
  const last = Math.max(...numbers);
  if (first === last) return `Session ${first}`;
  return `Sessions ${first} ${last - first === 1 ? 'and' : 'to'} ${last}`;
}
