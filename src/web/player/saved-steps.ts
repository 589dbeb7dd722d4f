/** Keeps a reader's steps in an incident across a reload, as the text of `fragmentOf`. */

const keyOf = (figure: string) => `dsc-steps:${figure}`;

/** @param figure its id */
export function savedSteps(figure: string): string | undefined {
  try {
    return localStorage.getItem(keyOf(figure)) ?? undefined;
  } catch {
    return undefined;
  }
}

export function saveSteps(figure: string, fragment: string): void {
  try {
    localStorage.setItem(keyOf(figure), fragment);
  } catch {
    // A browser can forbid storage. The figure works without it.
  }
}
