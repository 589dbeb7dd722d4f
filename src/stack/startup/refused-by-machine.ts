import { REFUSALS } from '../../machine/system-error.ts';
import { UserError } from '../../machine/user-error.ts';

/** What programs print when the machine runs out of something, by the error's code. */
const PRINTED = {
  ENOSPC: /\bENOSPC\b|no space left on device/i,
  // Node has no name for this error. Its number is 122 on Linux, and 69 on macOS.
  EDQUOT: /\bEDQUOT\b|dis[ck] quota exceeded|Unknown system error -(122|69)\b/i,
  ENOMEM: /\bENOMEM\b|Cannot allocate memory|uv_thread_create/,
};

/**
 * The error to show if a node failed because of its machine rather than its code.
 * @param printed the node's last lines of output
 * @returns undefined if these lines don't point to the machine
 */
export function refusedByMachine(node: string, printed: readonly string[]): UserError | undefined {
  const found = Object.entries(PRINTED).find(([, pattern]) => printed.some((line) => pattern.test(line)));
  if (!found) return undefined;
  const [why, fix] = REFUSALS[found[0]]!;
  return new UserError(`${node} couldn't continue.`, { code: 'node-refused', why, fix });
}
