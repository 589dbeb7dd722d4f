import type { Lesson } from '../../course/lessons/lesson.ts';
import type { Simulation } from '../../verify/virtual/bad-days.ts';
import type { Context } from '../context.ts';
import { seconds, section } from '../output/rows.ts';
import { shownPath } from '../output/shown-path.ts';
import { verifySummary } from './verdict-text.ts';

/**
 * What the learner sees: the first broken promise, as `dsc verify` explains it, or what the nodes went
 * through.
 */
export function simulationReport(
  { result, runs }: Simulation,
  lesson: Lesson,
  { solution, lang }: { solution?: boolean; lang?: string },
  context: Context,
): string[] {
  const { paint, width, cwd, stdout } = context;
  if (result.verdict === 'pass') {
    const days = runs === 1 ? 'a bad day' : `${runs} bad days`;
    const title = `Every promise was kept through ${days}, in ${seconds(result.ms)}.`;
    return [
      paint.green.bold(title),
      ...section(`What happened with seed ${result.seed}`, result.results[0]!.facts, context),
    ];
  }
  const typed = [`dsc simulate ${lesson.number}`, solution && '--solution', lang && `--lang ${lang}`];
  return verifySummary(result, lesson, {
    paint,
    width,
    height: (stdout as NodeJS.WriteStream).rows || Infinity,
    shownPath: (path) => shownPath(cwd, path),
    command: typed.filter(Boolean).join(' '),
    again: `--seed ${result.seed}`,
    own: false,
    whole: true,
    nodesRun: false,
    next: [],
    run: undefined,
    book: undefined,
  });
}
