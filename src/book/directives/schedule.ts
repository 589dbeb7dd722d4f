import { type Chapter, chapterNumber } from '../../course/lessons/chapter.ts';
import { ACTIVITIES, type ClassActivity } from '../../course/lessons/lesson.ts';
import { withNpx } from '../../observe/model/with-npx.ts';
import type { Sources } from '../pages/sources.ts';
import type { Directive, Use } from './directive.ts';

/** The most that a session can take, in minutes. */
export const SESSION_MINUTES = 95;

/** Nobody has been timed, so a chapter's plan is rounded to this many minutes. */
const PLAN_STEP = 10;

/** The parts of a chapter in which learners do something themselves. */
const OWN_WORK = new Set(['exercise', 'run']);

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

/** `{{#schedule}}`: the sessions, and the minutes that are planned for each. */
export const schedule: Directive = { html: sessionsTable, terminal: sessionsTable };

/** `{{#plan 3}}`: the plan for teaching a session to a class. */
export const plan: Directive = {
  html: (use) => `${planTable(use)}\n\n${readingBars(use)}`,
  terminal: planTable,
};

function sessionsTable({ sources }: Use): string {
  const rows = sources.lessons.map(({ number, title }) => {
    const chapters = sources.chapters.filter(({ session }) => session === number);
    const minutes = chaptersDuring(number, sources).reduce((sum, each) => sum + plannedMinutes(each), 0);
    const links = chapters.map((chapter) => linkTo(chapter, sources)).join(', ');
    return `| ${number} | ${title} | ${links} | ${minutes} |`;
  });
  const header = ['| no. | session | chapters | planned minutes |', '| ---: | --- | --- | ---: |'];
  return [...header, ...rows].join('\n');
}

function linkTo(chapter: Chapter, sources: Sources): string {
  const link = `[${chapterNumber(chapter)}](${chapter.page})`;
  return isReadBeforehand(chapter, sources)
    ? `${link} (${plannedMinutes(chapter)} minutes beforehand)`
    : link;
}

/** For each chapter of the session, a bar that shows where a reader's minutes go. */
function readingBars({ sources, argument }: Use): string {
  const bars = sources.chapters
    .filter(({ session }) => String(session) === argument)
    .map((chapter) => {
      const { minutes } = chapter;
      const parts = ACTIVITIES.filter((activity) => minutes[activity] > 0).map((activity) => {
        const own = OWN_WORK.has(activity) ? ' class="do"' : '';
        return `<li${own} style="--min:${minutes[activity]}">${activity} <b>${minutes[activity]}</b></li>`;
      });
      const title = `The plan for reading chapter ${chapterNumber(chapter)} alone, in minutes:`;
      return `${title}\n\n<ol class="minutes">${parts.join('')}</ol>`;
    });
  return bars.join('\n\n');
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

/** See `Lesson.readBeforehand`. */
export function isReadBeforehand({ page }: Chapter, { lessons }: Sources): boolean {
  return lessons.some(({ readBeforehand }) => readBeforehand === page);
}

/** The chapters that count toward a session's 90 minutes. */
export function chaptersDuring(session: number, sources: Sources): Chapter[] {
  return sources.chapters.filter(
    (chapter) => chapter.session === session && !isReadBeforehand(chapter, sources),
  );
}

/** The estimate for a whole chapter, rounded for its readers. */
export function plannedMinutes({ minutes }: Chapter): number {
  const estimate = Object.values(minutes).reduce((sum, each) => sum + each, 0);
  return Math.round(estimate / PLAN_STEP) * PLAN_STEP;
}
