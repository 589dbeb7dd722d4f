import { type Chapter, chapterNumber } from '../../course/lessons/chapter.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { type Activity, SESSION_PLAN } from '../../course/lessons/lesson.ts';
import { withNpx } from '../../observe/model/with-npx.ts';
import type { Directive, Use } from './directive.ts';

/**
 * Tables of the ten sessions, and of the minutes that each part of a session takes, added up from its
 * chapters.
 */
export const schedule: Directive = { html: tables, terminal: tables };

function tables({ sources }: Use): string {
  const chaptersOf = (session: number) => sources.chapters.filter((chapter) => chapter.session === session);
  const sessions = sources.lessons.map(({ number, title }) => {
    const where = chaptersOf(number).map(chapterLink).join(', ');
    return `| ${number} | ${title} | ${where} | ${total(chaptersOf(number))} |`;
  });
  const plans = sources.lessons.map((lesson) => planOf(lesson, chaptersOf(lesson.number)));
  return [
    table('| no. | session | chapters | minutes |', '| ---: | --- | --- | ---: |', sessions),
    ...plans,
  ].join('\n\n');
}

function planOf({ number, title, steps }: Lesson, chapters: Chapter[]): string {
  const minutesIn = (activity: Activity) =>
    chapters.map(({ minutes }) => minutes[activity]).filter((minutes) => minutes > 0);
  const quiz = chapters.map((chapter) => `\`npx dsc quiz ${chapterNumber(chapter)}\``).join(', ');
  const rows = SESSION_PLAN.map(({ activity, title }) => {
    const parts = minutesIn(activity);
    const sum = parts.reduce((total, each) => total + each, 0);
    const shares = parts.length > 1 ? ` (${parts.join(' + ')})` : '';
    return `| ${title} | ${sum}${shares} | ${activity === 'quiz' ? quiz : inCell(withNpx(steps[activity]))} |`;
  });
  const heading = `**Session ${number}, ${title}: ${total(chapters)} minutes**`;
  return [heading, table('| part | minutes | what |', '| --- | --- | --- |', rows)].join('\n\n');
}

function total(chapters: readonly Chapter[]): number {
  return chapters.reduce((sum, chapter) => sum + minutesOf(chapter), 0);
}

/** Escapes `|`, which would start the next cell. */
function inCell(text: string): string {
  return text.replaceAll('|', '\\|');
}

function table(head: string, rule: string, rows: readonly string[]): string {
  return [head, rule, ...rows].join('\n');
}

function chapterLink(chapter: Chapter): string {
  return `[chapter ${chapterNumber(chapter)}](${chapter.page})`;
}

/** How many minutes a chapter takes in all. */
export function minutesOf({ minutes }: Chapter): number {
  return Object.values(minutes).reduce((sum, each) => sum + each, 0);
}
