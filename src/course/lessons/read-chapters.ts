import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { describeIssue } from '../../machine/json.ts';
import { lessonsPath } from '../../machine/package-root.ts';
import { type Chapter, ChapterFileSchema, type Option } from './chapter.ts';
import { ACTIVITIES } from './lesson.ts';
import { readLocatedYaml } from './located-yaml.ts';
import { describeProblem, type Problem } from './problem.ts';
import { allQuestions, shuffledOptions } from './quiz.ts';
import { availableSessions, sessionFolder } from './sessions.ts';

/** Fewer questions wouldn't cover a chapter, and people skip longer quizzes. */
const QUESTIONS = { least: 4, most: 8 };
const OPTIONS = { least: 3, most: 4 };

const QUESTION_LISTS = ['quiz', 'goingFurther'] as const;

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
  const parsed = v.safeParse(ChapterFileSchema, yaml.value, { message: describeIssue });
  for (const issue of parsed.issues ?? []) {
    const path = issue.path?.map(({ key }) => key as string | number) ?? [];
    report(path, `"${path.at(-1) ?? file}" ${issue.message}`);
  }
  if (!parsed.success) return { chapter: undefined, problems };
  const { page, minutes, objectives, annotation, quiz, goingFurther } = parsed.output;
  const withLines = <Item>(items: readonly Item[], ...path: string[]) =>
    items.map((item, index) => ({ ...item, line: yaml.lineOf([...path, index]) }));
  const chapter: Chapter = {
    session,
    file,
    name: file.replace(/^.*\/|\.yaml$/g, ''),
    page,
    minutes: Object.fromEntries(ACTIVITIES.map((each) => [each, minutes[each] ?? 0])) as Chapter['minutes'],
    objectives: Object.entries(objectives).map(([id, text]) => ({ id, text })),
    annotation: { ...annotation, notes: withLines(annotation.notes, 'annotation', 'notes') },
    quiz: withLines(quiz, 'quiz'),
    goingFurther: withLines(goingFurther, 'goingFurther'),
  };
  checkQuiz(chapter, report);
  for (const question of allQuestions(chapter)) question.options = shuffledOptions(question);
  return { chapter: problems.length === 0 ? chapter : undefined, problems };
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
