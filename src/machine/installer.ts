import { basename, dirname, join } from 'node:path';
import { UserError } from './user-error.ts';

/** How many of a package manager's last lines an error shows. */
const SHOWN_LINES = 6;

interface InstallOptions {
  env?: NodeJS.ProcessEnv;
  signal?: AbortSignal | undefined;
  /** The id of the user and the group to run it as. Only root can choose one. */
  user?: number | undefined;
}

/**
 * Runs a package manager in the folder of its manifest.
 * @param manifest the absolute path of the file that lists the packages
 * @throws UserError `packages-not-installed`; the signal's reason
 */
export async function runInstaller(
  [program = '', ...args]: readonly string[],
  manifest: string,
  { env = {}, signal, user }: InstallOptions,
): Promise<void> {
  const { execa } = await import('execa');
  const cwd = dirname(manifest);
  const { failed, all, shortMessage } = await execa(program, args, {
    cwd,
    env,
    stdin: 'ignore',
    all: true,
    reject: false,
    killDescendants: true,
    ...(signal && { cancelSignal: signal }),
    ...(user !== undefined && { uid: user, gid: user }),
  });
  signal?.throwIfAborted();
  if (!failed) return;
  const lines = (all?.trim() || shortMessage || '').split(/\r?\n/);
  throw new UserError(`The packages in ${join(basename(cwd), basename(manifest))} couldn't be installed.`, {
    code: 'packages-not-installed',
    why: lines.slice(-SHOWN_LINES).join('\n  '),
    fix: 'Check their names and versions, and your network. Each download is needed only once.',
  });
}
