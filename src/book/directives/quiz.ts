import { type Chapter, chapterNumber, type Option, type Question } from '../../course/lessons/chapter.ts';
import { allQuestions, optionLetter } from '../../course/lessons/quiz.ts';
import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { inlineHtml } from '../../web/drawing/figure.ts';
import { folded } from './code.ts';
import { chapterOf, type Directive, type Use } from './directive.ts';
import { fileOf, type Transcript } from './transcript.ts';

/**
 * The chapter's questions, followed by its optional ones. Without JavaScript, a click shows all answers. With it, each
 * choice is explained right away.
 */
export const quiz: Directive = {
  html: (use) => {
    const chapter = chapterOf(use);
    if (!chapter) return '';
    for (const question of allQuestions(chapter)) checkExperiment(question, use);
    return withGoingFurther(chapter, formHtml);
  },
  markdown: (use) => {
    const chapter = chapterOf(use);
    if (!chapter) return '';
    return withGoingFurther(chapter, (questions, first) =>
      questions.map((question, index) => questionMarkdown(question, first + index)).join('\n\n'),
    );
  },
  terminal: (use) => {
    const chapter = chapterOf(use);
    if (!chapter) return '';
    const more = chapter.goingFurther.length > 0 ? ' (In the browser, there are optional ones, too.)' : '';
    return `This chapter's questions: \`dsc quiz chapter-${chapterNumber(chapter)}\`${more}`;
  },
};

/** @param render called with a list of questions, and the number of its first one */
function withGoingFurther(
  { quiz, goingFurther }: Chapter,
  render: (questions: readonly Question[], first: number) => string,
): string {
  if (goingFurther.length === 0) return render(quiz, 1);
  return [
    render(quiz, 1),
    folded('Going further: more questions', render(goingFurther, quiz.length + 1)),
  ].join('\n\n');
}

/** The recorded run must show what the question's right answer predicts. */
function checkExperiment({ try: experiment, line }: Question, { sources, report }: Use): void {
  if (!experiment) return;
  const recorded = sources.transcripts.get(experiment.transcript);
  if (!recorded) report(`there is no ${fileOf(experiment.transcript)}`, line);
  else if (!recorded.commands.some(({ output }) => output.includes(experiment.shows))) {
    report(`no output in ${fileOf(experiment.transcript)} shows ${experiment.shows}`, line);
  } else if (!commandsOf(recorded).some((command) => command.includes(experiment.command))) {
    report(`${fileOf(experiment.transcript)} does not run "${experiment.command}"`, line);
  } else if (experiment.start && experiment.start !== recorded.start) {
    report(`${fileOf(experiment.transcript)} does not begin with "${experiment.start}"`, line);
  }
}

function commandsOf({ start, commands }: Transcript): string[] {
  return [start, ...commands.map(({ command }) => command)];
}

function formHtml(questions: readonly Question[], first: number): string {
  const fieldsets = questions.map((question, index) => questionHtml(question, first + index));
  return ['<form class="quiz">', ...fieldsets, '</form>'].join('\n');
}

function questionHtml(question: Question, number: number): string {
  const { id, ask, options } = question;
  return [
    `<fieldset data-question="${escapeHtml(id)}">`,
    `<legend>${number}. ${inlineHtml(ask)}</legend>`,
    ...options.map((option, index) => optionHtml(id, option, index)),
    '<details class="answer"><summary>Answer</summary>',
    ...options.map(whyHtml),
    ...(question.try ? [experimentHtml(question.try)] : []),
    '</details>',
    '</fieldset>',
  ].join('\n');
}

function experimentHtml({ start, command }: NonNullable<Question['try']>): string {
  const first = start ? `<code>${escapeHtml(start)}</code>, and then ` : '';
  return `<p>Try it: ${first}<code>${escapeHtml(command)}</code></p>`;
}

function optionHtml(id: string, { text }: Option, index: number): string {
  const letter = optionLetter(index);
  return `<label><input type="radio" name="${escapeHtml(id)}" value="${letter}"> <span>${letter}) ${inlineHtml(text)}</span></label>`;
}

function whyHtml({ right, why }: Option, index: number): string {
  const letter = optionLetter(index);
  return `<p data-option="${letter}" data-right="${right}"><strong>${verdictOf(right, index)}</strong> ${inlineHtml(why)}</p>`;
}

function questionMarkdown({ ask, options }: Question, number: number): string {
  const choices = options.map(({ text }, index) => `- ${optionLetter(index)}) ${text}`);
  const reasons = options.map(({ right, why }, index) => `- **${verdictOf(right, index)}** ${why}`);
  return [`**${number}.** ${ask}`, choices.join('\n'), folded('Answer', reasons.join('\n'))].join('\n\n');
}

/** Says whether the option with this index is the right one, and names it by its letter. */
function verdictOf(isRight: boolean, index: number): string {
  return `${optionLetter(index)}) ${isRight ? 'is the right answer.' : 'is a wrong answer.'}`;
}
