import { olderVersion } from '../../course/workspace/dsc-origin.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { packagePath } from '../../machine/package-root.ts';
import { shellWord } from '../../machine/shell-word.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { dscVersion } from '../../machine/version.ts';
import type { Context } from '../context.ts';
import { paragraph, unbroken } from '../output/paragraph.ts';

const WHAT_CHANGES = 'An upgrade keeps a copy of every file of yours that it changes.';

/** If the course folder is from an older dsc, says so on stderr. */
export async function mentionOlderVersion(context: Context): Promise<void> {
  const workspace = await currentWorkspace(context);
  const older = workspace && (await olderVersion(workspace));
  if (!older) return;
  // `npx dsc` might be the old one.
  const dsc = `node ${shellWord(packagePath('bin', 'dsc.js'))}`;
  const next = `To upgrade it: ${unbroken(`${dsc} start`)}`;
  context.stderr.write(`${paragraph('', `${describeVersions(older)} ${next}`, context.widthOfErrors)}\n`);
}

/** The course folder that a command was typed in, if any. */
export async function currentWorkspace(context: Context): Promise<string | undefined> {
  try {
    return await findWorkspace(context.cwd);
  } catch {
    // Some commands work even if the current folder has been deleted.
    return undefined;
  }
}

/**
 * Asks for confirmation if the course folder is from an older dsc, because writing a session's files upgrades it.
 * @param yes whether the learner has already agreed
 * @returns false if the learner declined
 * @throws UserError `needs-yes` without a terminal
 */
export async function mayWriteFiles(
  workspace: string,
  yes: boolean | undefined,
  context: Context,
): Promise<boolean> {
  const older = await olderVersion(workspace);
  if (!older || yes) return true;
  if (!context.isTTY) {
    const why = "dsc asks before it upgrades a folder, but it can't ask without a terminal.";
    const fix = `Run dsc start --yes in ${workspace}. ${WHAT_CHANGES}`;
    throw new UserError(describeVersions(older), { code: 'needs-yes', why, fix, exitCode: ExitCode.usage });
  }
  context.say(`${describeVersions(older)} ${WHAT_CHANGES}`);
  const { default: inquirer } = await import('inquirer');
  const { agreed } = await inquirer.prompt([
    { type: 'confirm', name: 'agreed', message: 'Upgrade it?', default: true },
  ]);
  if (!agreed) context.say('Nothing was changed.');
  return agreed;
}

function describeVersions(older: string): string {
  return `This course folder is from dsc ${older}, which is older than this one (${dscVersion()}).`;
}
