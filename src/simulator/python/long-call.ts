import { relative } from 'node:path';
import type { Leaving } from './program.ts';

/**
 * Where a process was when the system ended it for its CPU time.
 * @param trace what Python's faulthandler wrote, with the innermost call first
 * @param code the learner's folder
 */
export function longCallIn(trace: string, code: string): Leaving {
  const calls = [...trace.matchAll(/File "(.*)", line (\d+)/g)];
  const own = calls.find(([, file]) => file!.startsWith(`${code}/`) && !file!.includes('/site-packages/'));
  const what = 'a call that computes for seconds';
  const details = { runaway: 'computes' } as const;
  return own ? [what, relative(code, own[1]!), Number(own[2]), details] : [what, null, null, details];
}
