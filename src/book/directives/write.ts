import { inLanguage } from '../../course/derive/stub.ts';
import type { Task } from '../../course/derive/tasks.ts';
import { exerciseFile, type Language } from '../../course/lessons/languages.ts';
import { taskAnchor } from '../../course/lessons/task-place.ts';
import { anchorHtml } from '../pages/links.ts';
import type { Piece } from '../pages/page.ts';
import { folded, languageTabs } from './code.ts';
import type { Directive, Use } from './directive.ts';

/**
 * `{{#write onRequestVote one-vote-a-term}}` asks for a function of the chapter's session, with the task that's
 * also in its stub. The second word is the anchor of the heading where its explanation starts.
 */
export const write: Directive = {
  html: (use) => {
    const task = taskOf(use);
    if (!task) return '';
    return [
      `<div class="task" id="${taskAnchor(task.name)}">`,
      languageTabs((language) =>
        [
          '<div class="task-text">',
          inWords(task, language),
          `<div class="task-place">\n\n${placeOf(task, language, use)}\n\n</div>`,
          `${foldedSteps(task, language)}</div>`,
        ].join('\n\n'),
      ),
      `<a class="task-back" href="#${wordsOf(use.argument).from}">Back to the explanation</a>`,
      '</div>',
    ].join('\n\n');
  },
  markdown: (use) => {
    const task = taskOf(use);
    if (!task) return '';
    const python = folded(
      'The same task in Python',
      `${quoted(task, 'python', use)}\n\n${foldedSteps(task, 'python')}`,
    );
    const typescript = [quoted(task, 'typescript', use), foldedSteps(task, 'typescript')];
    return [anchorHtml(taskAnchor(task.name)), ...typescript, python].join('\n\n');
  },
  terminal: (use, { language }) => {
    const task = taskOf(use);
    return task ? quoted(task, language, use) : '';
  },
};

/** A `{{#write}}` in a page. */
export interface WritePiece {
  name: string;
  /** Its own anchor, and that of the heading where its explanation starts. */
  anchor: string;
  from: string;
  /** From 1. */
  line: number;
}

/** The functions that a page asks for, in order. */
export function writesIn(pieces: readonly Piece[]): WritePiece[] {
  return pieces.flatMap((piece) => {
    if (piece.kind !== 'directive' || piece.name !== 'write') return [];
    const { name, from } = wordsOf(piece.argument);
    return { name, from, anchor: taskAnchor(name), line: piece.line };
  });
}

function wordsOf(argument: string): { name: string; from: string } {
  const [name = '', from = ''] = argument.split(/\s+/);
  return { name, from };
}

function taskOf({ argument, sources, chapter, report }: Use): Task | undefined {
  const { name } = wordsOf(argument);
  const task = sources.tasks.find((each) => each.name === name && each.session === chapter?.session);
  if (!task) report(`learners don't write a function "${name}" in this page's session`);
  return task;
}

function quoted(task: Task, language: Language, use: Use): string {
  return `${inWords(task, language)}\n\n${placeOf(task, language, use)}`.replace(/^/gm, '> ');
}

function foldedSteps({ steps }: Task, language: Language): string {
  return steps ? `${folded('Hint: the steps', inLanguage(steps, language))}\n` : '';
}

function inWords({ name, text }: Task, language: Language): string {
  return `**Now write \`${inLanguage(name, language)}\`**\n\n${inLanguage(text.trimEnd(), language)}`;
}

/** Where the function is on the reader's computer. */
function placeOf(task: Task, language: Language, { sources }: Use): string {
  const { session, file } = task;
  const isFirst = sources.tasks.find((each) => each.session === session) === task;
  const start = isFirst ? ` (\`npx dsc start session-${session}\` puts it there)` : '';
  return `In the guided course, it's in \`${language}/${exerciseFile(file, language)}\`${start}. Keep \`npx dsc\` running. Press \`t\` there for the types, and save the file to check it.`;
}
