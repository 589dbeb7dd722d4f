import { UserError } from '../../machine/user-error.ts';

/** What programs print when the machine runs out of something. */
const REFUSALS = [
  {
    pattern: /\bENOSPC\b|no space left on device/i,
    why: 'The disk is full.',
    fix: 'Free some space, and then run the command again.',
  },
  {
    // Node has no name for this error. Its number is 122 on Linux, and 69 on macOS.
    pattern: /\bEDQUOT\b|dis[ck] quota exceeded|Unknown system error -(122|69)\b/i,
    why: 'Your disk quota is used up.',
    fix: 'Delete something, and then run the command again.',
  },
  {
    pattern: /\bENOMEM\b|Cannot allocate memory|uv_thread_create/,
    why: "This machine has no memory left for the node, or doesn't allow any more threads.",
    fix: 'Close some programs, and then run the command again.',
  },
];

/**
 * The error to show if a node failed because of its machine rather than its code.
 * @param printed the node's last lines of output
 * @returns undefined if these lines don't point to the machine
 */
export function refusedByMachine(node: string, printed: readonly string[]): UserError | undefined {
  const refusal = REFUSALS.find(({ pattern }) => printed.some((line) => pattern.test(line)));
  return refusal && new UserError(`${node} couldn't continue.`, { code: 'node-refused', ...refusal });
}
