import type { Language } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { findUnfinished } from '../../session/unfinished-work.ts';
import { listWords } from '../../systems/display.ts';
import type { Context } from '../context.ts';
import { unbroken } from '../output/paragraph.ts';
import type { OptionsOf } from '../program/program.ts';

/**
 * Offers our code in place of the unfinished sessions that this one builds on. If dsc can't ask, the answer is yes.
 * Resuming the current session, or looking at our solution, only mentions the offer.
 * @returns the paths of the files to set aside
 */
export async function chooseSetAside(
  { workspace, lesson, languages }: { workspace: string; lesson: Lesson; languages: readonly Language[] },
  options: Pick<OptionsOf<'start'>, 'session' | 'yes' | 'json' | 'solution'>,
  context: Context,
): Promise<string[]> {
  const unfinished = await findUnfinished(workspace, lesson, languages);
  if (unfinished.length === 0) return [];
  const paths = unfinished.map(({ path }) => path);
  const earlier = listWords([...new Set(unfinished.map(({ session }) => `session ${session}`))]);
  const situation = `Session ${lesson.number} builds on your code for ${earlier}, which hasn't passed.`;
  const { setUpFor } = await readProgress(workspace);
  const isSetUp = languages.every((language) => setUpFor[`${language}/${lesson.system}`] === lesson.number);
  if (options.solution || (isSetUp && options.session === undefined)) {
    const command = unbroken(`dsc start session-${lesson.number}`);
    if (!options.json) context.say(`${situation} To use ours for now: ${command}`, '');
    return [];
  }
  if (options.json) return paths;
  context.say(situation);
  if (options.yes || !context.isTTY) return paths;
  const { default: inquirer } = await import('inquirer');
  const message = 'Use our code for now, and keep yours for later?';
  const { yes } = await inquirer.prompt([{ type: 'confirm', name: 'yes', message, default: true }]);
  return yes ? paths : [];
}
