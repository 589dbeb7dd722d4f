/**
 * A stand-in is our version of an earlier session's exercise file, which a later session runs if the learner has none.
 * It carries a mark, so dsc still recognizes it after git, a formatter, an edit, or an upgrade.
 */
import type { Language } from '../lessons/languages.ts';

const MARK = '@dsc-stand-in';

/** Added to the name of the learner's own file while a stand-in has its place. Nodes and tools all ignore such a file. */
export const UNFINISHED = '.unfinished';

/** What a learner can do about a file that has the mark, but not our functions. */
export const WHOSE_CODE = `If you wrote its functions, delete the two lines at ${MARK}, which git can add in a merge. If you only edited ours, move the file away, and start the session again to get your own.`;

/** @param session the one in which learners write this file */
export function asStandIn(solution: string, session: number, language: Language): string {
  const comment = language === 'python' ? '#' : '//';
  return `${comment} ${MARK}: This is our code for session ${session}. It doesn't count as yours, even if you edit it.
${comment} To write or finish your own: npx dsc start session-${session}

${solution}`;
}

/** Whether a file has the mark of a stand-in. */
export function isStandIn(text: string): boolean {
  return text.includes(MARK);
}
