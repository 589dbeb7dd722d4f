import { type Chapter, chapterNumber } from '../../course/lessons/chapter.ts';
import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { isReadBeforehand, plannedMinutes } from '../directives/schedule.ts';
import type { PageEntry } from './list-pages.ts';
import type { Sources } from './sources.ts';

/** What surrounds the text of a page, as HTML. */
export interface PageFrame {
  aboveTitle: string;
  end: string;
}

/** Three nodes, one of them cut off. */
const COVER = [
  '<svg class="cover" viewBox="0 0 680 150" aria-hidden="true">',
  '<path d="M100 75H280M352 75c60 0 82 4 96 44M604 75c-64 0-90 2-106 34"/>',
  '<circle class="leader" cx="52" cy="75" r="48"/><text x="52" y="84">1</text>',
  '<circle cx="316" cy="75" r="36"/><text x="316" y="84">2</text>',
  '<circle class="cut" cx="640" cy="75" r="36"/><text x="640" y="84">3</text>',
  '</svg>',
].join('\n');

/**
 * The opening of a page, and the link to the next chapter at its end. A wire runs through the whole book, and
 * each chapter is a node on it.
 * @param path the page's path below `src/`
 * @returns undefined for a page that isn't in the table of contents
 */
export function frameOf(path: string, sources: Sources): PageFrame | undefined {
  const { pages, chapters, lessons } = sources;
  const index = pages.findIndex((page) => page.path === path);
  const page = pages[index];
  const chapter = chapters.find((each) => each.page === path);
  const next = pages[index + 1];
  if (!page) return undefined;
  const leadsTo = chapters.find((each) => each.page === next?.path);
  const isIntroduction = !chapter && leadsTo !== undefined;
  const frame = { aboveTitle: '<header class="opening">', end: '' };
  if (isIntroduction) frame.aboveTitle += `\n${COVER}`;
  if (chapter) frame.aboveTitle += `\n${placeHtml(chapter, page, sources)}`;
  if (next && (chapter || isIntroduction || index === 0)) {
    const session = lessons.find(({ number }) => number === leadsTo?.session);
    const about = chapter ? 'Reference' : "What you'll build, and how a session works";
    const small = session ? `Session ${session.number}, ${session.title}` : about;
    frame.end = onwardHtml(chapter, next, leadsTo, small);
  }
  return frame;
}

function placeHtml(chapter: Chapter, { part }: PageEntry, sources: Sources): string {
  const when = isReadBeforehand(chapter, sources) ? 'Before session' : 'Session';
  const plan = `Plan on ${plannedMinutes(chapter)} minutes for this chapter.`;
  const about = `<b>${escapeHtml(part)}</b><br>${when} ${chapter.session}. ${plan}`;
  return `<p class="where"><span class="number">${chapterNumber(chapter)}</span> <span>${about}</span></p>`;
}

function onwardHtml(
  from: Chapter | undefined,
  next: PageEntry,
  leadsTo: Chapter | undefined,
  small: string,
): string {
  const number = (chapter: Chapter | undefined, attributes: string) =>
    chapter ? `<span ${attributes}>${chapterNumber(chapter)}</span>` : '';
  const words = `<span><strong>${escapeHtml(next.title)}</strong><small>${escapeHtml(small)}</small></span>`;
  const to = `${from ? '../' : ''}${next.path.replace(/\.md$/, '.html')}`;
  return [
    '<nav class="onward" aria-label="Next chapter">',
    `<a rel="next" href="${to}">${number(from, 'class="number from" aria-hidden="true"')}<span class="wire"></span>${number(leadsTo, 'class="number"')}${words}</a>`,
    '</nav>',
  ].join('\n');
}
