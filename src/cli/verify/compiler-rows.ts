/** Lays out the type errors in a report. */
import { stripVTControlCharacters } from 'node:util';
import { typeErrorsTitle } from '../../verify/report/wording.ts';
import type { TypeErrors } from '../../verify/result.ts';
import { type Page, unbroken } from '../output/paragraph.ts';
import { heightOf, row, withDots } from '../output/rows.ts';

/**
 * Empty if there are no errors.
 * @param room how many lines they should take. The last errors are shortened first, down to a line each. One that
 * begins with a path keeps two.
 */
export function compilerRows(
  typeErrors: TypeErrors | undefined,
  room: number,
  page: Page & { shownPath(path: string): string },
): string[] {
  if (!typeErrors) return [];
  const title = row('Compiler', `${typeErrorsTitle(typeErrors)}:`, page);
  const errors = typeErrors.first.map(({ file, line, message }, index) => {
    const isSameFile = file === typeErrors.first[index - 1]?.file;
    const place = isSameFile ? `line ${line}` : page.shownPath(`${file}:${line}`);
    // Invisible characters would count when a line is cut.
    const text = stripVTControlCharacters(row('', `${unbroken(place)}: ${message}`, page));
    return { lines: text.split('\n'), least: isSameFile ? 1 : 2 };
  });
  const all = () => [title, ...errors.flatMap(({ lines }) => lines)];
  for (const { lines, least } of errors.toReversed()) {
    const keep = Math.max(least, lines.length - (heightOf(all(), page.width) - room));
    if (keep < lines.length) lines.splice(keep - 1, lines.length, withDots(lines[keep - 1]!, page.width));
  }
  return all();
}
