import type { ChalkInstance } from 'chalk';
import { type TimeWords, violationWords } from '../../observe/model/violations.ts';
import type { Violation } from '../../systems/display.ts';
import { asTyped } from './as-typed.ts';
import { bookCommand } from './book-command.ts';
import { unbroken, wrap } from './paragraph.ts';

/** A broken rule, and the command that opens its section of the book, on one line. */
export function violationText(violation: Violation): string {
  return wrap(textOf(violation), Infinity);
}

function textOf(violation: Violation, timeWords?: TimeWords): string {
  return `${asTyped(violationWords(violation, timeWords))} ${unbroken(`Read: ${asTyped(bookCommand(violation.chapter))}`)}`;
}

/** Broken rules in lines of at most `width` columns. Nothing else has a red background. */
export function violationLines(
  violations: readonly Violation[],
  { paint, width }: { paint: ChalkInstance; width: number },
  timeWords?: TimeWords,
): string[] {
  const lines = violations.flatMap((violation) =>
    wrap(textOf(violation, timeWords), width, { hard: true }).split('\n'),
  );
  return lines.map((line) => paint.bgRed.whiteBright.bold(line));
}
