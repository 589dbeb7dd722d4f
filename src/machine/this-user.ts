import { homedir, userInfo } from 'node:os';
import { isAbsolute } from 'node:path';
import { orUndefined } from './or-undefined.ts';

/** @returns undefined for a user without a home folder, as in containers that run under an unknown user id */
export function homeFolder(
  { HOME, USERPROFILE }: NodeJS.ProcessEnv | Readonly<Record<string, string | undefined>> = process.env,
): string | undefined {
  const home = HOME || USERPROFILE || orUndefined(homedir);
  return home && isAbsolute(home) ? home : undefined;
}

export function userName(): string {
  // Node throws if the user isn't in the system's list, as is common in a container.
  return orUndefined(() => userInfo().username) ?? `user-${process.getuid?.()}`;
}
