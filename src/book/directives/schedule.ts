import { type Chapter, chapterNumber } from '../../course/lessons/chapter.ts';
import type { ClassActivity } from '../../course/lessons/lesson.ts';
import { withNpx } from '../../observe/model/with-npx.ts';
import type { Directive, Use } from './directive.ts';

/** The most that a session can take, in minutes. */
export const SESSION_MINUTES = 95;

/** The minutes of a class, which add up to 90. */
const CLASS: readonly { activity: ClassActivity; title: string; minutes: number }[] = [
  { activity: 'review', title: 'Review', minutes: 5 },
  { activity: 'concept', title: 'New concept', minutes: 20 },
  { activity: 'diagram', title: 'Diagram walkthrough', minutes: 10 },
  { activity: 'demo', title: 'Live code demo', minutes: 15 },
  { activity: 'exercise', title: 'Hands-on exercise', minutes: 25 },
  { activity: 'run', title: 'Run and test', minutes: 10 },
  { activity: 'summary', title: 'Summary and preview', minutes: 5 },
];

/** `{{#schedule}}`: the sessions, and the minutes that each takes a reader. */
export const schedule: Directive = { html: sessionsTable, terminal: sessionsTable };

/** `{{#plan 3}}`: the plan for teaching a session to a class. */
export const plan: Directive = { html: planTable, terminal: planTable };

function sessionsTable({ sources }: Use): string {
  const rows = sources.lessons.map(({ number, title }) => {
    const chapters = sources.chapters.filter(({ session }) => session === number);
    const minutes = chapters.reduce((sum, chapter) => sum + minutesOf(chapter), 0);
    const links = chapters.map((chapter) => `[${chapterNumber(chapter)}](${chapter.page})`).join(', ');
    return `| ${number} | ${title} | ${links} | ${minutes} |`;
  });
  return ['| no. | session | chapters | minutes |', '| ---: | --- | --- | ---: |', ...rows].join('\n');
}

function planTable(use: Use): string {
  const lesson = use.sources.lessons.find(({ number }) => String(number) === use.argument);
  if (!lesson) {
    use.report(`there is no session ${use.argument}`);
    return '';
  }
  const rows = CLASS.map(
    ({ activity, title, minutes }) => `| ${title} | ${minutes} | ${lesson.steps[activity]} |`,
  );
  const homework = `| On call | at home | \`dsc oncall ${lesson.number}\` |`;
  return ['| part | minutes | what |', '| --- | ---: | --- |', ...rows, homework].map(withNpx).join('\n');
}

/** How many minutes a chapter takes in all. */
export function minutesOf({ minutes }: Chapter): number {
  return Object.values(minutes).reduce((sum, each) => sum + each, 0);
}
