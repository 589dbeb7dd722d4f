import { otherVersion, type Versions } from '../../course/workspace/dsc-origin.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { packagePath } from '../../machine/package-root.ts';
import { shellWord } from '../../machine/shell-word.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { Context } from '../context.ts';
import { paragraph, unbroken } from '../output/paragraph.ts';

const USE_ITS_OWN = "In the course folder, npx dsc runs the folder's own version.";
const WHAT_CHANGES = 'An upgrade keeps a copy of every file of yours that it changes.';

/** If the course folder is from another version of dsc, says so on stderr. */
export async function mentionOtherVersion(context: Context): Promise<void> {
  const workspace = await currentWorkspace(context);
  const versions = workspace && (await otherVersion(workspace));
  if (!versions) return;
  // `npx dsc` might be the old one.
  const dsc = `node ${shellWord(packagePath('bin', 'dsc.js'))}`;
  const next = versions.folderIsOlder ? `To upgrade it: ${unbroken(`${dsc} start`)}` : USE_ITS_OWN;
  context.stderr.write(`${paragraph('', `${describeVersions(versions)} ${next}`, context.widthOfErrors)}\n`);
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
 * @throws UserError `folder-newer`, or `needs-yes` without a terminal
 */
export async function mayWriteFiles(
  workspace: string,
  yes: boolean | undefined,
  context: Context,
): Promise<boolean> {
  const versions = await otherVersion(workspace);
  if (!versions || (versions.folderIsOlder && yes)) return true;
  const exitCode = ExitCode.usage;
  if (!versions.folderIsOlder) {
    const why = 'This dsc would replace its files with older ones.';
    throw new UserError(describeVersions(versions), {
      code: 'folder-newer',
      why,
      fix: USE_ITS_OWN,
      exitCode,
    });
  }
  if (!context.isTTY) {
    const why = "dsc asks before it upgrades a folder, but it can't ask without a terminal.";
    const fix = `Add --yes. ${WHAT_CHANGES}`;
    throw new UserError(describeVersions(versions), { code: 'needs-yes', why, fix, exitCode });
  }
  context.say(`${describeVersions(versions)} ${WHAT_CHANGES}`);
  const { default: inquirer } = await import('inquirer');
  const { agreed } = await inquirer.prompt([
    { type: 'confirm', name: 'agreed', message: 'Upgrade it?', default: true },
  ]);
  if (!agreed) context.say('Nothing was changed.');
  return agreed;
}

function describeVersions({ folder, running, folderIsOlder }: Versions): string {
  return `This course folder is from dsc ${folder}, which is ${folderIsOlder ? 'older' : 'newer'} than this one (${running}).`;
}
