import { createHash } from 'node:crypto';
import type { Chapter, Option, Question } from './chapter.ts';

/** `0` -> `a` */
export function optionLetter(index: number): string {
  return String.fromCharCode('a'.charCodeAt(0) + index);
}

/** A chapter's quiz, followed by its optional questions. */
export function allQuestions({ quiz, goingFurther }: Chapter): Question[] {
  return [...quiz, ...goingFurther];
}

export function rightLetter({ options }: Question): string {
  return optionLetter(options.findIndex(({ right }) => right));
}

/** The options in an order that's the same for every reader but doesn't reveal the right answer. */
export function shuffledOptions({ options }: Question): Option[] {
  const placeOf = ({ text }: Option) => createHash('sha256').update(text).digest('hex');
  return options.toSorted((a, b) => (placeOf(a) < placeOf(b) ? -1 : 1));
}

export interface Score {
  right: number;
  of: number;
}

/** @param answers a letter for each question; a missing answer is wrong */
export function score({ quiz }: Chapter, answers: readonly (string | undefined)[]): Score {
  const right = quiz.filter((question, index) => answers[index] === rightLetter(question)).length;
  return { right, of: quiz.length };
}
