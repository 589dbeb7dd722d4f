import { ExitCode } from '../../machine/user-error.ts';
import type { Context } from '../context.ts';
import { courseEntries, nextStep } from '../menu/course-entries.ts';
import { describeSituation, findSituation } from '../menu/situation.ts';
import { renderEntries } from './list.ts';

/**
 * `dsc` without a command: a menu in a terminal. Elsewhere, shows what's running, the sessions, and what to
 * type next.
 */
export async function run(context: Context): Promise<ExitCode> {
  if (context.isTTY) return (await import('../menu/menu.ts')).showMenu(context);
  const situation = await findSituation(context.cwd);
  if (situation) context.print(...describeSituation(situation, context), '');
  const entries = await courseEntries(context.cwd);
  context.print(...renderEntries(entries, context), '', ...(await nextStep(entries, context)));
  return ExitCode.ok;
}
