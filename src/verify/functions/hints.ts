/** The hints for functions. The code that judges a function only names them, and doesn't need their texts. */
import type { Hints } from '../check.ts';
import type { Hint, HintTexts } from './function-check.ts';

/**
 * Reads a `hints.md`. A hint is a heading, and a numbered list of two items: the nudge, and where to look. A heading
 * without a list only groups the ones below it.
 * @throws Error if a list has another length, or if two hints have the same heading
 */
export function parseHints(markdown: string): HintTexts {
  const texts = new Map<string, Hints>();
  for (const section of markdown.split(/^#{2,3} /m).slice(1)) {
    const [heading] = section.split(/\s/);
    const [, ...items] = section.split(/^\d\. /m).map((item) => item.trim().replace(/\s+/g, ' '));
    if (items.length === 0) continue;
    if (items.length !== 2) throw new Error(`the hint "${heading}" needs two items, not ${items.length}`);
    if (texts.has(`#${heading}`)) throw new Error(`two hints are called "${heading}"`);
    texts.set(`#${heading}`, items as [string, string]);
  }
  return texts;
}

/** A hint's two texts, with their placeholders filled in. @throws Error if there's no such hint */
export function lookUpHint(texts: HintTexts, hint: Hint): Hints {
  const { key, values } = typeof hint === 'string' ? { key: hint, values: {} } : hint;
  const found = texts.get(key);
  if (!found) throw new Error(`hints.md has no hint "${key.slice(1)}"`);
  const fill = (text: string) => text.replace(/\$\{(\w+)\}/g, (_, name) => String(Reflect.get(values, name)));
  return [fill(found[0]), fill(found[1])];
}
