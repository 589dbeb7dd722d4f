import { chooseSession, loadLesson } from '../../course/lessons/sessions.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { requireWorkspace } from '../../course/workspace/workspace.ts';
import { withLock } from '../../machine/files/lock.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { Context } from '../context.ts';
import { unbroken } from '../output/paragraph.ts';
import type { OptionsOf } from '../program/program.ts';
import { mayWriteFiles } from '../session/upgrade.ts';

/** `dsc reset`: moves the learner's code for a session to a dated backup, and restores its starter. */
export async function run(options: OptionsOf<'reset'>, context: Context): Promise<ExitCode> {
  const workspace = await requireWorkspace(context.cwd);
  const { session, languages, fromScratch } = await readProgress(workspace);
  const number = chooseSession(options.session, session);
  const lesson = await loadLesson(number);
  if (!(await mayWriteFiles(workspace, options.yes, context))) return ExitCode.ok;
  const folders = fromScratch
    ? `your whole ${lesson.system} program`
    : [...new Set(languages)].map((language) => `${language}/${lesson.system}`).join(' and ');
  if (
    !options.yes &&
    !(await agreed(`Move ${folders} to a backup and start session ${number} over?`, context))
  ) {
    context.print('Nothing was changed.');
    return ExitCode.ok;
  }
  const { reset } = await import('../../course/workspace/scaffold.ts');
  const { backup } = await withLock(workspace, 'reset', () => reset(workspace, lesson));
  context.say(
    backup ? `Your files are in ${unbroken(`${workspace}/${backup}`)}` : 'You had no files to move.',
    fromScratch
      ? `Your ${lesson.system} program is empty again.`
      : `Session ${number} is back to its starter code.`,
  );
  return ExitCode.ok;
}

async function agreed(question: string, context: Context): Promise<boolean> {
  if (!context.isTTY) {
    throw new UserError("dsc reset asks before it moves files, but it can't ask here.", {
      code: 'needs-yes',
      why: 'This is not a terminal.',
      fix: 'dsc reset --yes',
      exitCode: ExitCode.usage,
    });
  }
  const { default: inquirer } = await import('inquirer');
  const { yes } = await inquirer.prompt([
    { type: 'confirm', name: 'yes', message: question, default: false },
  ]);
  return yes;
}
