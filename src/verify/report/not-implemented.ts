/** The error that a stub throws: with an exercise's id, or in a project, with the function's name. */
export const NOT_IMPLEMENTED = /not implemented: ([\w-]+)/;

/** What people throw themselves in place of code that they haven't written yet. It has the error's class in front. */
export const PLACEHOLDER =
  /^NotImplementedError\b|^(Error|Exception|RuntimeError): *(todo|fixme|unimplemented|not (yet )?implemented)\b/i;

/** Whether an error comes from a stub, ours or the learner's. @param error `Error: TODO` */
export function isFromStub(error: string): boolean {
  return NOT_IMPLEMENTED.test(error) || PLACEHOLDER.test(error);
}

/** The ids and names in any "not implemented" errors in these texts; undefined if there are none. */
export function stubsIn(texts: readonly string[]): string[] | undefined {
  const ids = texts.flatMap((text) => NOT_IMPLEMENTED.exec(text)?.[1] ?? []);
  return ids.length > 0 ? [...new Set(ids)] : undefined;
}
