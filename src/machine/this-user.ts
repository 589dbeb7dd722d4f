import { homedir, userInfo } from 'node:os';
import { isAbsolute } from 'node:path';

/** @returns undefined for a user without a home folder, as in containers that run under an unknown user id */
export function homeFolder(
  { HOME, USERPROFILE }: NodeJS.ProcessEnv | Readonly<Record<string, string | undefined>> = process.env,
): string | undefined {
  const home = HOME || USERPROFILE || known(homedir);
  return home && isAbsolute(home) ? home : undefined;
}

export function userName(): string {
  return known(() => userInfo().username) ?? `user-${process.getuid?.()}`;
}

/** Node throws if the user isn't in the system's list, as is common in a container. */
function known(ask: () => string): string | undefined {
  try {
    return ask();
  } catch {
    return undefined;
  }
}
