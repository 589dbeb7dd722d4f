import { chapterPages } from '../../book/pages/list-pages.ts';
import { asTyped } from './as-typed.ts';
import { type Page, paragraph } from './paragraph.ts';

/**
 * Lists chapters, each with its title and the command that opens it or its quiz.
 * @param notes what to say after each chapter's title
 */
export async function chapterLines(
  command: 'book' | 'quiz',
  numbers: readonly number[],
  { width }: Page,
  notes: readonly string[] = [],
): Promise<string[]> {
  return (await chapterPages(numbers)).map(({ number, title }, index) =>
    paragraph(
      asTyped(`  dsc ${command} chapter-${String(number).padEnd(4)}`),
      title + (notes[index] ?? ''),
      width,
    ),
  );
}
