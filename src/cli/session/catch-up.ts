import type { Language } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { describeUnfinished, findUnfinished, mentionOurs } from '../../session/unfinished-work.ts';
import type { Context } from '../context.ts';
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
  const { setUpFor } = await readProgress(workspace);
  const isSetUp = languages.every((language) => setUpFor[`${language}/${lesson.system}`] === lesson.number);
  if (options.solution || (isSetUp && options.session === undefined)) {
    if (!options.json) context.say(mentionOurs(lesson, unfinished), '');
    return [];
  }
  if (options.json) return paths;
  context.say(describeUnfinished(lesson, unfinished));
  if (options.yes || !context.isTTY) return paths;
  const { default: inquirer } = await import('inquirer');
  const message = 'Use our code for now, and keep yours for later?';
  const { yes } = await inquirer.prompt([{ type: 'confirm', name: 'yes', message, default: true }]);
  return yes ? paths : [];
}
