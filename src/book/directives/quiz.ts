import { chapterNumber, type Option, type Question } from '../../course/lessons/chapter.ts';
import { optionLetter } from '../../course/lessons/quiz.ts';
import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { inlineHtml } from '../../web/drawing/figure.ts';
import { chapterOf, type Directive, type Use } from './directive.ts';
import { fileOf } from './transcript.ts';

/**
 * The chapter's questions. Without JavaScript, a click shows all answers. With it, each choice is explained
 * right away.
 */
export const quiz: Directive = {
  html: (use) => {
    const chapter = chapterOf(use);
    if (!chapter) return '';
    for (const question of chapter.quiz) checkExperiment(question, use);
    const questions = chapter.quiz.map((question, index) => questionHtml(question, index + 1));
    return [`<form class="quiz" data-quiz="${chapter.name}">`, ...questions, '</form>'].join('\n');
  },
  terminal: (use) => {
    const chapter = chapterOf(use);
    return chapter ? `This chapter's questions: \`dsc quiz ${chapterNumber(chapter)}\`` : '';
  },
};

/** The recorded run must show what the question's right answer predicts. */
function checkExperiment({ try: experiment, line }: Question, { sources, report }: Use): void {
  if (!experiment) return;
  const recorded = sources.transcripts.get(experiment.transcript);
  if (!recorded) report(`there is no ${fileOf(experiment.transcript)}`, line);
  else if (!recorded.steps.some(({ output }) => output.includes(experiment.shows))) {
    report(`no output in ${fileOf(experiment.transcript)} shows ${experiment.shows}`, line);
  } else if (!recorded.steps.some(({ command }) => command.includes(experiment.command))) {
    report(`${fileOf(experiment.transcript)} does not run "${experiment.command}"`, line);
  }
}

function questionHtml(question: Question, number: number): string {
  const { id, ask, options } = question;
  return [
    `<fieldset data-question="${escapeHtml(id)}">`,
    `<legend>${number}. ${inlineHtml(ask)}</legend>`,
    ...options.map((option, index) => optionHtml(id, option, index)),
    '<details class="answer"><summary>Answer</summary>',
    ...options.map(whyHtml),
    ...(question.try ? [`<p>Try it: <code>${escapeHtml(question.try.command)}</code></p>`] : []),
    '</details>',
    '</fieldset>',
  ].join('\n');
}

function optionHtml(id: string, { text }: Option, index: number): string {
  const letter = optionLetter(index);
  return `<label><input type="radio" name="${escapeHtml(id)}" value="${letter}"> <span>${letter}) ${inlineHtml(text)}</span></label>`;
}

function whyHtml({ right, why }: Option, index: number): string {
  const letter = optionLetter(index);
  const word = right ? 'is right.' : 'is not.';
  return `<p data-option="${letter}" data-right="${right}"><strong>${letter}) ${word}</strong> ${inlineHtml(why)}</p>`;
}
