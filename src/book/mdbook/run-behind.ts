import { constants, getPriority, setPriority } from 'node:os';
import { execa } from 'execa';
import { AS_GROUP, identify, killOrphans } from '../../machine/processes/processes.ts';

/**
 * Runs a program at low priority, so that it doesn't slow down nodes or the checks that measure them.
 * Afterward, kills any processes that it left behind.
 */
export async function runBehind(command: string, args: string[], signal: AbortSignal | undefined, env = {}) {
  const options = { reject: false, all: true, ...AS_GROUP, env } as const;
  const running = execa(command, args, signal ? { ...options, cancelSignal: signal } : options);
  const { pid } = running;
  const identity = pid === undefined ? undefined : (identify(pid) ?? { pid, startedAt: 'gone' });
  const { PRIORITY_BELOW_NORMAL } = constants.priority;
  if (pid !== undefined && getPriority() < PRIORITY_BELOW_NORMAL) setPriority(pid, PRIORITY_BELOW_NORMAL);
  // On an abort, execa would wait for the program's children, which keep its output open.
  const killAll = () => identity && killOrphans(identity);
  signal?.addEventListener('abort', killAll);
  const ended = await running;
  signal?.removeEventListener('abort', killAll);
  killAll();
  return ended;
}
