/** Tells the failures that dsc can go on after, such as a busy engine or a full disk, from mistakes in its own code. */

/**
 * What JavaScript throws at a mistake in a program. A SyntaxError or a RangeError can also come from a node's JSON,
 * if that's invalid, or nested too deeply.
 */
const BUGS = [TypeError, ReferenceError];

export function isBug(error: unknown): boolean {
  return BUGS.some((kind) => error instanceof kind);
}

/**
 * A handler for `catch`, for work that can fail in many expected ways: `await poll().catch(rethrowIfBug)`.
 * @throws the error if it's a bug in dsc
 */
export function rethrowIfBug(error: unknown): undefined {
  if (isBug(error)) throw error;
  return undefined;
}
