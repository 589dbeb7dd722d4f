/** What a learner sees when a mutant fails. */
import { Chalk } from 'chalk';
import { verifySummary } from '../src/cli/verify/verdict-text.ts';
import { loadLesson } from '../src/course/lessons/sessions.ts';
import type { VerifyResult } from '../src/verify/result.ts';

/** The smallest terminal that dsc is made for. */
export const SCREEN = { width: 80, height: 24 };

/** The lines that `dsc verify` prints after its checklist, in that terminal. */
export async function reportOf(result: VerifyResult): Promise<string[]> {
  const lines = verifySummary(result, await loadLesson(result.session), {
    ...SCREEN,
    paint: new Chalk({ level: 0 }),
    shownPath: (path) => path.replace(/^.*dsc-accuracy-\w+[\\/]/, ''),
    command: 'dsc verify',
    own: true,
    whole: true,
    nodesRun: true,
    next: [],
    run: 'latest',
    book: undefined,
  });
  return lines.flatMap((line) => line.split('\n'));
}
