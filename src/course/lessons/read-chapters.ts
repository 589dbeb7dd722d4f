import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { lessonsPath } from '../../machine/package-root.ts';
import type { Chapter, Option, Question } from './chapter.ts';
import { ACTIVITIES, type Activity } from './lesson.ts';
import { readLocatedYaml } from './located-yaml.ts';
import { describeProblem, type Problem } from './problem.ts';
import { allQuestions, shuffledOptions } from './quiz.ts';
import { availableSessions, sessionFolder } from './sessions.ts';

/** Fewer questions wouldn't cover a chapter, and people skip longer quizzes. */
const QUESTIONS = { least: 4, most: 8 };
const OPTIONS = { least: 3, most: 4 };

const QUESTION_LISTS = ['quiz', 'goingFurther'] as const;
type QuestionList = (typeof QUESTION_LISTS)[number];

/**
 * The chapters of every available session, in the book's order.
 * @throws Error that lists every problem with its file and line
 */
export async function loadChapters(): Promise<Chapter[]> {
  const { chapters, problems } = await readChapters();
  if (problems.length > 0) throw new Error(problems.map(describeProblem).join('\n'));
  return chapters;
}

/** Like `loadChapters`, but returns problems instead of throwing. Chapters with problems are left out. */
export async function readChapters(): Promise<{ chapters: Chapter[]; problems: Problem[] }> {
  const chapters: Chapter[] = [];
  const problems: Problem[] = [];
  for (const session of await availableSessions()) {
    const folder = lessonsPath(sessionFolder(session), 'chapters');
    const names = await readdir(folder).catch(ifMissing([]));
    for (const name of names.filter((each) => each.endsWith('.yaml')).sort()) {
      const file = `lessons/${sessionFolder(session)}/chapters/${name}`;
      const read = parseChapter(session, file, await readFile(join(folder, name), 'utf8'));
      problems.push(...read.problems);
      if (read.chapter) chapters.push(read.chapter);
    }
  }
  problems.push(...acrossChapters(chapters));
  return { chapters, problems };
}

/** Parses and checks one data file. @param file its path in this package, for error messages */
export function parseChapter(
  session: number,
  file: string,
  text: string,
): { chapter: Chapter | undefined; problems: Problem[] } {
  const yaml = readLocatedYaml(file, text);
  const problems = [...yaml.problems];
  if (problems.length > 0) return { chapter: undefined, problems };
  const report = (path: readonly (string | number)[], message: string) =>
    void problems.push({ file, line: yaml.lineOf(path), message });
  const reader = new Reader(yaml.value, report);
  const questionsIn = (list: QuestionList) =>
    reader.indexes(list).map((index) => questionOf(reader, [list, index], yaml.lineOf([list, index])));
  const chapter: Chapter = {
    session,
    file,
    name: file.replace(/^.*\/|\.yaml$/g, ''),
    page: reader.text('page'),
    minutes: minutesOf(reader),
    objectives: reader.keys('objectives').map((id) => ({ id, text: reader.text('objectives', id) })),
    annotation: {
      region: reader.text('annotation', 'region'),
      intro: reader.text('annotation', 'intro'),
      notes: reader.indexes('annotation', 'notes').map((index) => {
        const at = ['annotation', 'notes', index] as const;
        return {
          typescript: reader.text(...at, 'typescript'),
          python: reader.text(...at, 'python'),
          ask: reader.text(...at, 'ask'),
          answer: reader.text(...at, 'answer'),
          line: yaml.lineOf(at),
        };
      }),
    },
    quiz: questionsIn('quiz'),
    goingFurther: reader.value('goingFurther') === undefined ? [] : questionsIn('goingFurther'),
  };
  checkQuiz(chapter, report);
  for (const question of allQuestions(chapter)) question.options = shuffledOptions(question);
  return { chapter: problems.length === 0 ? chapter : undefined, problems };
}

function minutesOf(reader: Reader): Record<Activity, number> {
  const known = ACTIVITIES;
  for (const key of reader.keys('minutes')) {
    if (!known.some((activity) => activity === key)) {
      reader.report(['minutes', key], `"${key}" isn't an activity; use one of ${known.join(', ')}`);
    }
  }
  return Object.fromEntries(
    known.map((activity) => [activity, reader.minutes('minutes', activity)]),
  ) as Record<Activity, number>;
}

function questionOf(reader: Reader, at: readonly [QuestionList, number], line: number): Question {
  const options = reader.indexes(...at, 'options').map((option) => ({
    text: reader.text(...at, 'options', option, 'text'),
    right: reader.value(...at, 'options', option, 'right') === true,
    why: reader.text(...at, 'options', option, 'why'),
  }));
  const tried = reader.value(...at, 'try') !== undefined;
  return {
    id: reader.text(...at, 'id'),
    objective: reader.text(...at, 'objective'),
    ask: reader.text(...at, 'ask'),
    options,
    ...(tried && {
      try: {
        command: reader.text(...at, 'try', 'command'),
        transcript: reader.text(...at, 'try', 'transcript'),
        shows: reader.text(...at, 'try', 'shows'),
      },
    }),
    line,
  };
}

type Report = (path: readonly (string | number)[], message: string) => void;

function checkQuiz(chapter: Chapter, report: Report): void {
  const { quiz, objectives } = chapter;
  if (quiz.length < QUESTIONS.least || quiz.length > QUESTIONS.most) {
    report(
      ['quiz'],
      `a quiz needs ${QUESTIONS.least} to ${QUESTIONS.most} questions, and this one has ${quiz.length}`,
    );
  }
  for (const list of QUESTION_LISTS) {
    for (const [index, { options, objective }] of chapter[list].entries()) {
      checkOptions(options, [list, index, 'options'], report);
      if (!objectives.some(({ id }) => id === objective)) {
        report([list, index, 'objective'], `there is no objective "${objective}"`);
      }
    }
  }
  for (const { id } of objectives) {
    if (!allQuestions(chapter).some(({ objective }) => objective === id)) {
      report(['objectives', id], `no question tests the objective "${id}"`);
    }
  }
}

/** @param at the options' path in the file */
function checkOptions(options: readonly Option[], at: readonly (string | number)[], report: Report): void {
  const right = options.filter((option) => option.right).length;
  if (right !== 1) report(at, `exactly one option must have "right: true", not ${right}`);
  if (options.length < OPTIONS.least || options.length > OPTIONS.most) {
    report(
      at,
      `a question needs ${OPTIONS.least} or ${OPTIONS.most} options, and this one has ${options.length}`,
    );
  }
  if (new Set(options.map(({ text }) => text)).size < options.length) report(at, 'two options are the same');
  for (const [option, { text }] of options.entries()) {
    if (/\b(all|none|both) of (the|these)\b/i.test(text)) {
      report([...at, option], 'an option must not refer to other options');
    }
  }
}

/** Checks that ids are unique in the course. */
function acrossChapters(chapters: readonly Chapter[]): Problem[] {
  const problems: Problem[] = [];
  const ids = new Set<string>();
  for (const chapter of chapters) {
    const { file } = chapter;
    for (const { id, line } of allQuestions(chapter)) {
      if (ids.has(id)) problems.push({ file, line, message: `another question also has the id "${id}"` });
      ids.add(id);
    }
  }
  return problems;
}

/** Reads values from a parsed file, and reports those that are missing or have the wrong type. */
class Reader {
  readonly report: Report;
  readonly #root: unknown;

  constructor(root: unknown, report: Report) {
    this.#root = root;
    this.report = report;
  }

  value(...path: (string | number)[]): unknown {
    return path.reduce<unknown>(
      (value, key) => (value as Record<string | number, unknown> | null | undefined)?.[key],
      this.#root,
    );
  }

  text(...path: (string | number)[]): string {
    const value = this.value(...path);
    if (typeof value === 'string' && value.trim() !== '') return value.trim();
    this.report(path, `"${path.at(-1)}" is missing or isn't text`);
    return '';
  }

  /** 0 if there's no such value. */
  minutes(...path: (string | number)[]): number {
    const value = this.value(...path) ?? 0;
    if (typeof value === 'number' && Number.isInteger(value) && value >= 0) return value;
    this.report(path, `"${path.at(-1)}" isn't a whole number of minutes`);
    return 0;
  }

  keys(...path: (string | number)[]): string[] {
    const value = this.value(...path);
    if (value !== null && typeof value === 'object' && !Array.isArray(value)) return Object.keys(value);
    this.report(path, `"${path.at(-1)}" is missing or has no entries`);
    return [];
  }

  indexes(...path: (string | number)[]): number[] {
    const value = this.value(...path);
    if (Array.isArray(value) && value.length > 0) return [...value.keys()];
    this.report(path, `"${path.at(-1)}" is missing or isn't a list`);
    return [];
  }
}
