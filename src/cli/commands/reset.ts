import { chooseSession, loadLesson } from '../../course/lessons/sessions.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { sessionLanguages } from '../../course/workspace/session-languages.ts';
import { exercisePaths, trackOf } from '../../course/workspace/track.ts';
import { requireWorkspace, stateFolder } from '../../course/workspace/workspace.ts';
import { withLock } from '../../machine/files/lock.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { leaveSharedDisk } from '../../stack/shared-disk-nodes.ts';
import type { Context } from '../context.ts';
import { waiting } from '../output/notices.ts';
import type { OptionsOf } from '../program/program.ts';
import { chooseSetAside } from '../session/catch-up.ts';
import { describeChangedFiles, someOf } from '../session/changed-files.ts';
import { mayWriteFiles } from '../session/upgrade.ts';

/** `dsc reset`: moves the learner's code for a session to a dated backup, and restores its starter. */
export async function run(options: OptionsOf<'reset'>, context: Context): Promise<ExitCode> {
  const workspace = await requireWorkspace(context.cwd);
  const progress = await readProgress(workspace);
  const isWholeProgram = !trackOf(progress).hasProvidedCode;
  const number = chooseSession(options.session, progress.session);
  const lesson = await loadLesson(number);
  if (!(await mayWriteFiles(workspace, options.yes, context))) return ExitCode.ok;
  const languages = await sessionLanguages(workspace, lesson, progress);
  const work = isWholeProgram
    ? `your whole ${lesson.system} program`
    : someOf(exercisePaths(lesson, languages));
  if (
    !options.yes &&
    !(await agreed(`Move ${work} to a backup and start session ${number} over?`, context))
  ) {
    context.print('Nothing was changed.');
    return ExitCode.ok;
  }
  const setAside = await chooseSetAside({ workspace, lesson, languages }, options, context);
  await leaveSharedDisk(stateFolder(workspace));
  const { editedProvidedFiles, reset } = await import('../../course/workspace/scaffold.ts');
  const written = await withLock(
    workspace,
    'reset',
    () => reset(workspace, lesson, { setAside }),
    waiting(context),
  );
  context.say(
    ...describeChangedFiles(written, workspace),
    isWholeProgram
      ? `Your ${lesson.system} program is back to how it began.`
      : `Session ${number} is back to its starter code.`,
  );
  const edited = await editedProvidedFiles(workspace, lesson);
  if (edited.length > 0) {
    context.say(
      `Your changes to ${someOf(edited)} are still there. To get a provided file back, delete it, and run npx dsc start.`,
    );
  }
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
