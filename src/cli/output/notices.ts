import type { Waiting } from '../../machine/files/lock.ts';
import type { Context } from '../context.ts';
import { paragraph } from './paragraph.ts';

/** Writes a note to stderr, so that it stays out of what a program reads. */
export function warn(text: string, { stderr, paintError, widthOfErrors }: Context): void {
  stderr.write(`${paintError.yellow(paragraph('', text, widthOfErrors))}\n`);
}

/**
 * Makes a command wait for a lock's holder, and say so.
 * @param signal needed only if the command handles Ctrl-C itself
 */
export function waiting(context: Context, signal?: AbortSignal): Waiting {
  return { onWait: (notice) => warn(`${notice} Waiting for that to end ...`, context), signal };
}
