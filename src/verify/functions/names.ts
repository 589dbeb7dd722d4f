import type { Language } from '../../course/lessons/languages.ts';

/** Spells the camelCase names in a text for a language: `votedFor` becomes `voted_for` in Python. */
export function formatName(name: string, language: Language | undefined): string {
  if (language !== 'python') return name;
  // Other words with capitals aren't names from the code, but data, such as the room "R1".
  return name.replace(/\b[a-z][a-z\d]*(?:[A-Z][a-z\d]*)+\b/g, (word) =>
    word.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
  );
}

/** Whether two names are the same, even if they're spelled for different languages. */
export function sameName(one: string, other: string): boolean {
  return formatName(one, 'python') === formatName(other, 'python');
}
