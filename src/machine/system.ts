import { realpathSync } from 'node:fs';
import { basename } from 'node:path';

/* Which operating system this is. Other folders ask what it can do instead. */
export const isWindows = process.platform === 'win32';
export const isLinux = process.platform === 'linux';

/** Whether Python can copy its process, which simulated Python nodes need. */
export const canFork = !isWindows;

/** Whether this machine's programs can run in a container. */
export const fitsContainers = isLinux;

/** The system's id for the calling thread. Known only on Linux. */
export function threadId(): number | undefined {
  try {
    return Number(basename(realpathSync('/proc/thread-self')));
  } catch {
    return undefined;
  }
}

/** What a program needs from the user's environment. On Windows, Node adds the variables that the system needs. */
export function inheritedEnvironment(): NodeJS.ProcessEnv {
  return { PATH: process.env.PATH, HOME: process.env.HOME };
}

/** A path as the course writes it on every system. */
export function withSlashes(path: string): string {
  return isWindows ? path.replaceAll('\\', '/') : path;
}
