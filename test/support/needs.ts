/** The options of a quick test that runs code in this language, so that it's left out on a machine without Python. */
export function needs(language: string): { tags: string[] } {
  return { tags: language.startsWith('py') ? ['python'] : [] };
}
