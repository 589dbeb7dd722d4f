/** The share of letters that can be wrong. */
const TYPOS = 0.5;

/** The minimum length of a partial name. */
const LEAST_PART = 3;

/**
 * The name that a person most likely meant: the only one that contains the word, or the one with the fewest
 * typos.
 * @returns undefined if no name is similar
 */
export function nearest(word: string, names: readonly string[]): string | undefined {
  const typed = word.toLowerCase();
  const parts = names.filter((name) => typed.length >= LEAST_PART && name.includes(typed));
  if (parts.length === 1) return parts[0];
  const similar = names
    .map((name) => ({ name, typos: typosBetween(typed, name) }))
    .filter(({ name, typos }) => typos < TYPOS * Math.max(typed.length, name.length));
  return similar.sort((a, b) => a.typos - b.typos)[0]?.name;
}

/**
 * The Damerau-Levenshtein distance: how many letters to insert, delete, replace, or swap with the next one.
 */
function typosBetween(a: string, b: string): number {
  const table = [Array.from({ length: b.length + 1 }, (_, column) => column)];
  for (let row = 1; row <= a.length; row++) {
    const above = table[row - 1]!;
    const current = [row];
    for (let column = 1; column <= b.length; column++) {
      const same = a[row - 1] === b[column - 1];
      const swapped = a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1];
      current.push(
        Math.min(
          above[column - 1]! + (same ? 0 : 1),
          above[column]! + 1,
          current[column - 1]! + 1,
          swapped ? table[row - 2]![column - 2]! + 1 : Infinity,
        ),
      );
    }
    table.push(current);
  }
  return table.at(-1)!.at(-1)!;
}
