import type { Waiting } from '../../machine/files/lock.ts';
import type { Context } from '../context.ts';
import { paragraph } from './paragraph.ts';

/** Writes a note for a person to stderr, so that it stays out of a pipe. */
export function warn(text: string, { stderr, paintError, widthOfErrors, json }: Context): void {
  if (!json) stderr.write(`${paintError.yellow(paragraph('', text, widthOfErrors))}\n`);
}

/**
 * Makes a command wait for a lock's holder, and say so.
 * @param signal needed only if the command handles Ctrl-C itself
 */
export function waiting(context: Context, signal?: AbortSignal): Waiting {
  return { onWait: (notice) => warn(`${notice} Waiting for that to end ...`, context), signal };
}
