/** The error that a stub throws: with an exercise's id, or in a project, with the function's name. */
export const NOT_IMPLEMENTED = /not implemented: ([\w-]+)/;

/** The ids and names in any "not implemented" errors in these texts; undefined if there are none. */
export function stubsIn(texts: readonly string[]): string[] | undefined {
  const ids = texts.flatMap((text) => NOT_IMPLEMENTED.exec(text)?.[1] ?? []);
  return ids.length > 0 ? [...new Set(ids)] : undefined;
}
