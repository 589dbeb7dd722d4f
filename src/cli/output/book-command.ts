/**
 * The command that opens a place in the book.
 * @param place `fundamentals/02-message-passing.md#duplicates`
 * @returns `dsc book chapter-2#duplicates`, or `dsc book store#levels` for a page without a number
 */
export function bookCommand(place: string): string {
  const [, number, name, anchor = ''] = /(?:(\d+)-)?([^/#]*)\.md(#.*)?$/.exec(place) ?? [];
  return `dsc book ${number ? `chapter-${Number(number)}` : name}${anchor}`;
}
