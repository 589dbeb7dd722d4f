import { knownCause } from './known-causes.ts';
import type { CodePlace, OwnCode } from './own-code.ts';
import { findError, type PrintedPlace } from './printed-error.ts';

/** An error in a node's code, described for the author of that code. */
export interface CodeError {
  /** `SyntaxError: Expression expected` */
  message: string;
  /** Missing if the line is unknown. */
  place?: CodePlace;
  /** What to do, for common mistakes. */
  fix?: string;
}

/**
 * Finds the error in a node's code from the node's output.
 * @param lines the output since the node started, oldest first
 * @param code undefined if dsc doesn't know the node's files, so that the error gets no place
 * @returns undefined if there's no error in the output
 */
export async function findCodeError(
  lines: readonly string[],
  code: OwnCode | undefined,
): Promise<CodeError | undefined> {
  const printed = findError(lines, code?.isOwn ?? (() => false));
  if (!printed) return undefined;
  const { name, message, place: where } = printed;
  if (!code) return { message: `${name}: ${message}` };
  const place = where && (await placeIn(code, where));
  const cause = await knownCause(message, code, place);
  const found = cause.place ?? place;
  return {
    message: `${name}: ${cause.message ?? code.shorten(message)}`,
    ...(found && { place: found }),
    ...(cause.fix && { fix: cause.fix }),
  };
}

async function placeIn(
  code: OwnCode,
  { file: printed, line, column, underlined }: PrintedPlace,
): Promise<CodePlace> {
  const file = code.find(printed)!;
  const now = (await code.lines(file))[line - 1] ?? '';
  if (underlined) {
    const { text, from, width } = underlined;
    // The file might have changed since the error was printed.
    const source = now.includes(text) ? now : text;
    return code.place(file, line, { column: source.indexOf(text) + from + 1, width, source });
  }
  if (column !== undefined) return code.place(file, line, { column, width: 1, source: now });
  // The error is about the whole line.
  const text = now.trim();
  return code.place(file, line, {
    column: now.indexOf(text) + 1,
    width: Math.max(1, text.length),
    source: now,
  });
}
