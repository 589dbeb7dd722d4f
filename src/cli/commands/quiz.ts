import { loadPythonNames, proseInLanguage } from '../../course/derive/python-names.ts';
import {
  type Chapter,
  chapterNumber,
  parseChapterNumber,
  type Question,
} from '../../course/lessons/chapter.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { optionLetter, rightLetter, type Score, score } from '../../course/lessons/quiz.ts';
import { loadChapters } from '../../course/lessons/read-chapters.ts';
import { sessionNumber } from '../../course/lessons/sessions.ts';
import { readProgress, updateProgress } from '../../course/workspace/progress.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { type Context, hasKeyboard } from '../context.ts';
import { chapterLines } from '../output/chapter-lines.ts';
import { besideMarks, choose } from '../output/choose.ts';
import { inline } from '../output/inline.ts';
import { type Page, paragraph } from '../output/paragraph.ts';
import type { OptionsOf } from '../program/program.ts';

/**
 * `dsc quiz`: asks a chapter's questions, or grades the answers in --answers. Without a chapter, it takes those of
 * a session (by default, the current one) that haven't been answered: in a terminal all in turn, and elsewhere
 * the first.
 */
export async function run(options: OptionsOf<'quiz'>, context: Context): Promise<ExitCode> {
  const workspace = await findWorkspace(context.cwd);
  const {
    session = 0,
    quizzes = {},
    languages = [],
  } = workspace === undefined ? {} : await readProgress(workspace);
  const all = await chaptersIn(languages[0] ?? 'typescript');
  const { topic } = options;
  const namedSession = all.find((chapter) => chapter.session === sessionNumber(topic ?? ''))?.session;
  const own = all.filter((chapter) => chapter.session === (namedSession ?? (session || 1)));
  const isWholeSession = topic === undefined || namedSession !== undefined;
  const due = isWholeSession ? own.filter(({ name }) => !quizzes[name]) : [findChapter(topic, all)];
  const chapter = due[0] ?? own[0]!;
  if (isWholeSession && !options.json) {
    const notes = own.map(({ name, quiz }) =>
      quizzes[name]
        ? ` (${quizzes[name].right} of ${quizzes[name].of} right)`
        : ` (${quiz.length} questions)`,
    );
    const state = due.length > 0 ? 'Quizzes' : "You've answered every quiz";
    context.say(context.paint.bold(`${state} in session ${chapter.session}:`));
    context.print(...(await chapterLines('quiz', own.map(chapterNumber), context, notes)));
  }
  const announce = (each: Chapter) => {
    if (!options.json) context.print('', context.paint.bold(`Chapter ${chapterNumber(each)}`));
  };
  if (options.answers !== undefined) {
    const answers = lettersOf(options.answers, chapter);
    announce(chapter);
    await finish(chapter, answers, workspace, options, context);
  } else if (options.json) {
    const questions = chapter.quiz.map(({ id, ask, options }) => ({
      id,
      ask,
      options: options.map(({ text }) => text),
    }));
    const chapters = own.map(({ name }) => ({ name, best: quizzes[name] ?? null }));
    context.print(JSON.stringify({ chapter: chapter.name, questions, chapters }, null, 2));
  } else {
    for (const each of hasKeyboard(context) ? due : due.slice(0, 1)) {
      announce(each);
      if (hasKeyboard(context)) await finish(each, await ask(each, context), workspace, options, context);
      else show(each, context);
    }
  }
  return ExitCode.ok;
}

/** All chapters, with the names in their questions in the learner's language. */
async function chaptersIn(language: Language): Promise<Chapter[]> {
  const names = language === 'python' ? await loadPythonNames() : new Map();
  const adapt = (text: string) => proseInLanguage(text, language, names);
  const adaptQuestion = (question: Question) => ({
    ...question,
    ask: adapt(question.ask),
    options: question.options.map(({ text, right, why }) => ({ text: adapt(text), right, why: adapt(why) })),
  });
  return (await loadChapters()).map((chapter) => ({ ...chapter, quiz: chapter.quiz.map(adaptQuestion) }));
}

/** Finds the chapter that the learner has named. */
function findChapter(text: string, all: readonly Chapter[]): Chapter {
  const number = parseChapterNumber(text);
  const found = all.find((chapter) => chapter.name === text || chapterNumber(chapter) === number);
  if (found) return found;
  throw new UserError(`There's no quiz for "${text}".`, {
    code: 'no-such-chapter',
    why: `There are quizzes for session-1 to session-${all.at(-1)!.session}, and for chapter-1 to chapter-${all.length}. A number alone means a session.`,
    fix: 'dsc quiz',
    exitCode: ExitCode.usage,
  });
}

function lettersOf(text: string, { name, quiz }: Chapter): string[] {
  const letters = [...text.toLowerCase().replace(/[^a-z]/g, '')];
  if (letters.length === quiz.length) return letters;
  throw new UserError(`The quiz has ${quiz.length} questions, but --answers has ${letters.length} letters.`, {
    code: 'wrong-answers',
    why: '--answers takes one letter for each question, in order.',
    fix: `dsc quiz chapter-${chapterNumber({ name })} shows the questions. Then, for example: --answers ${'abcab'.padEnd(quiz.length, 'c').slice(0, quiz.length)}`,
    exitCode: ExitCode.usage,
  });
}

/** Prints just the questions, for output that isn't a terminal. */
function show(chapter: Chapter, context: Context): void {
  for (const [index, question] of chapter.quiz.entries()) {
    context.print(questionText(`${index + 1}. `, question, context));
    for (const [option, { text }] of question.options.entries()) {
      context.print(item(`   ${optionLetter(option)}) `, text, context));
    }
  }
  context.say('', `Answer with: dsc quiz chapter-${chapterNumber(chapter)} --answers <letters>`);
}

/** Asks one question after another, and explains each answer right away. */
async function ask(chapter: Chapter, context: Context): Promise<string[]> {
  const answers: string[] = [];
  const page = besideMarks(context);
  for (const [index, question] of chapter.quiz.entries()) {
    const message = questionText(`${index + 1}/${chapter.quiz.length} `, question, page);
    const options = question.options.map(({ text }, option) => item(`${optionLetter(option)}) `, text, page));
    const answer = optionLetter(await choose(message, options, page));
    answers.push(answer);
    context.print(...explain(question, answer, context));
  }
  return answers;
}

async function finish(
  chapter: Chapter,
  answers: string[],
  workspace: string | undefined,
  options: OptionsOf<'quiz'>,
  context: Context,
): Promise<void> {
  const result = score(chapter, answers);
  mark(chapter, answers, result, options, context);
  // Save last, so that learners see their result even if saving fails.
  if (workspace !== undefined) await remember(workspace, chapter, result);
}

function mark(
  chapter: Chapter,
  answers: readonly string[],
  result: Score,
  { json, answers: given }: OptionsOf<'quiz'>,
  context: Context,
): void {
  if (json) {
    const marks = chapter.quiz.map((question, index) => ({
      id: question.id,
      answer: answers[index],
      right: rightLetter(question),
    }));
    context.print(JSON.stringify({ chapter: chapter.name, ...result, questions: marks }, null, 2));
    return;
  }
  if (given !== undefined) {
    for (const [index, question] of chapter.quiz.entries()) {
      context.print(questionText(`${index + 1}. `, question, context));
      context.print(...explain(question, answers[index]!, context));
    }
  }
  context.print(context.paint.bold(`${result.right} of ${result.of} right.`));
}

function explain(question: Question, answer: string, context: Context): string[] {
  const { paint } = context;
  const right = rightLetter(question);
  const optionOf = (letter: string) => question.options.find((_, index) => optionLetter(index) === letter);
  const { text, why } = optionOf(right)!;
  const lines =
    answer === right
      ? [item(`   ${paint.green('✔')} `, why, context)]
      : [
          item(`   ${paint.red('✖')} ${answer}) `, optionOf(answer)?.why ?? 'is not an option.', context),
          // The prompt has removed the options from the screen.
          item(`   ${paint.green('✔')} ${right}) `, `**${text}** ${why}`, context),
        ];
  const { start, command } = question.try ?? {};
  const dimmed = (text: string) => paint.dim(paragraph('     ', text, context.width));
  if (command) lines.push(dimmed(`Try it: ${start ?? command}`));
  if (start) lines.push(dimmed(`Then: ${command}`));
  return [...lines, ''];
}

function questionText(lead: string, { ask }: Question, page: Page): string {
  return page.paint.bold(item(lead, ask, page));
}

function item(lead: string, markdown: string, { paint, width }: Page): string {
  return paragraph(lead, inline(markdown, paint), width);
}

/** Keeps the best result. */
async function remember(workspace: string, { name }: Chapter, { right, of }: Score): Promise<void> {
  await updateProgress(workspace, (progress) => {
    if ((progress.quizzes[name]?.right ?? -1) < right) progress.quizzes[name] = { right, of };
  });
}
