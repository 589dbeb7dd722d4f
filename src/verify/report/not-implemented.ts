/** The error that an exercise throws until it's written, with the exercise's id. */
export const NOT_IMPLEMENTED = /not implemented: ([a-z-]+)/;

/** The exercise ids in any "not implemented" errors in these texts; undefined if there are none. */
export function stubsIn(texts: readonly string[]): string[] | undefined {
  const ids = texts.flatMap((text) => NOT_IMPLEMENTED.exec(text)?.[1] ?? []);
  return ids.length > 0 ? [...new Set(ids)] : undefined;
}
