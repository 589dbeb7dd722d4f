import { readFile } from 'node:fs/promises';
import { isReadBeforehand, SESSION_MINUTES } from '../../src/book/directives/schedule.ts';
import { measureMinutes } from '../../src/book/pages/minutes.ts';
import { readSources, type Sources } from '../../src/book/pages/sources.ts';
import type { Chapter } from '../../src/course/lessons/chapter.ts';
import { ACTIVITIES, type Activity } from '../../src/course/lessons/lesson.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { problemAt } from './problem-at.ts';

/** The maximum number of minutes for a session's core exercises. */
const CORE_EXERCISES = 25;

/** The additional minutes for "deploy it", which a class does during "Run and test". */
const DEPLOYING = 10;

/** Recorded minutes that are off by less than this stay as they are, so that small edits don't change them. */
const CLOSE = 0.75;

const LINE = /^minutes: .*$/m;

interface Measured {
  chapter: Chapter;
  minutes: Record<Activity, number>;
}

/** Returns each chapter's data file, by path, updated with the minutes that its page takes. */
export async function withMeasuredMinutes(): Promise<Map<string, string>> {
  const files = (await measureChapters(await readSources())).map(async ({ chapter, minutes }) => {
    const shown = ACTIVITIES.flatMap((activity) => {
      const known = chapter.minutes[activity];
      const whole = Math.abs(known - minutes[activity]) < CLOSE ? known : Math.round(minutes[activity]);
      return whole > 0 ? `${activity}: ${whole}` : [];
    });
    const data = await readFile(packagePath(chapter.file), 'utf8');
    return [chapter.file, data.replace(LINE, `minutes: { ${shown.join(', ')} }`)] as const;
  });
  return new Map(await Promise.all(files));
}

/** Sessions must fit into their ninety minutes, and core exercises into their share of that time. */
export async function checkMinutes(): Promise<Problem[]> {
  const sources = await readSources();
  const counted = (await measureChapters(sources)).filter(
    ({ chapter }) => !isReadBeforehand(chapter, sources),
  );
  const sessions = Map.groupBy(counted, ({ chapter }) => chapter.session);
  return [...sessions].flatMap(([session, chapters]) => {
    const all = chapters
      .flatMap(({ minutes }) => Object.values(minutes))
      .reduce((sum, each) => sum + each, 0);
    const core = chapters.reduce((sum, { minutes }) => sum + minutes.exercise, 0);
    const problems: string[] = [];
    if (all > SESSION_MINUTES) {
      problems.push(
        `takes ${Math.ceil(all)} minutes, but only ${SESSION_MINUTES} fit: tighten it, or move something to "Going further"`,
      );
    }
    const deploys = sources.lessons.find(({ number }) => number === session)?.deployIt;
    const limit = CORE_EXERCISES + (deploys ? DEPLOYING : 0);
    if (core > limit) {
      problems.push(
        `has core exercises for ${core} minutes, but only ${limit} fit: move one to "If time allows"`,
      );
    }
    const file = `book/src/${chapters[0]!.chapter.page}`;
    return problems.map((message) => problemAt(file, /^# /, `session ${session} ${message}`));
  });
}

async function measureChapters(sources: Sources): Promise<Measured[]> {
  const measure = async (chapter: Chapter) => {
    const page = await readFile(packagePath('book', 'src', chapter.page), 'utf8');
    return { chapter, minutes: measureMinutes(page, chapter, sources) };
  };
  return Promise.all(sources.chapters.map(measure));
}
