/** Copies of the learner's code, with some of ours in it. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { solutionOf } from '../../course/derive/derive-tree.ts';
import type { Named } from '../../course/derive/our-versions.ts';
import { exerciseFile, languageOf } from '../../course/lessons/languages.ts';
import type { CodePlace } from '../../stack/startup/own-code.ts';
import { TwoVersions } from '../functions/explaining/two-versions.ts';
import type { Code } from '../pool/code.ts';
import type { Copies } from '../pool/copies.ts';
import type { Setup } from '../pool/jobs.ts';

/**
 * A file and a line, as Node and Python print them: `ring.ts:12`, `ring.py", line 12`. It starts only where a word
 * does. Otherwise, a long word in a message would be searched again from each of its letters.
 */
const PLACE = /\b(\w+[\\/][\w-]+\.(?:ts|py))(:|", line )(\d+)/g;

export interface PatchedCopy extends Code {
  /** Where the learner has a function that's replaced here: an absolute path and a line. */
  placeOf(replaced: Named): string;
  /** Turns the copy's paths and lines into the learner's, in all strings of some plain data. */
  asLearners<Data>(data: Data): Data;
}

/**
 * Copies the code in the first of its languages, with our versions of these functions.
 * @returns the copy, or the first of them that the learner has moved or renamed
 */
export async function copyWithOurVersions(
  theirs: Code & Pick<Setup, 'texts'>,
  functions: readonly Named[],
  copies: Pick<Copies, 'of'>,
): Promise<{ ok: true; copy: PatchedCopy } | { ok: false; missing: Named }> {
  const language = languageOf(theirs.languages, 0);
  const sources = theirs.texts[language];
  const ours = await solutionOf(language, theirs.lesson.number);
  const versions = new TwoVersions(sources, ours, functions, language);
  const swapped = versions.withOurs(functions);
  if (!swapped.ok) return swapped;
  const { changed } = swapped;
  const swaps = [...changed].map(([file, text]) => ({ language, file, text }));
  const home = theirs.code[language];
  const copy = (await copies.of(theirs, swaps)).code[language];
  const { diffLines } = await import('diff');
  /** For each line of a changed file, the learner's line. Our lines count as the place where they were put in. */
  const lines = new Map<string, number[]>();
  for (const [file, text] of changed) {
    let line = 0;
    const parts = diffLines(sources.get(file) ?? '', text, {
      stripTrailingCr: true,
    });
    const numbers = parts.flatMap(({ added, removed, count }) => {
      const each = Array.from({ length: count }, () => (added ? Math.max(1, line) : ++line));
      return removed ? [] : each;
    });
    lines.set(file, numbers);
  }
  const learnersLine = (path: string, line: number) => {
    const ending = (each: string) => each.split(/[\\/]/).slice(-2).join('/');
    const [, numbers] = [...lines].find(([file]) => ending(file) === ending(path)) ?? [];
    return numbers?.[line - 1] ?? line;
  };
  const translate = (text: string) =>
    text
      .replaceAll(pathToFileURL(copy).href, () => pathToFileURL(home).href)
      .replaceAll(copy, () => home)
      .replace(PLACE, (_, file, between, line) => file + between + learnersLine(file, line));
  const translateValue = (value: unknown) => {
    if (typeof value === 'string') return translate(value);
    const { name, line } = (value ?? {}) as Partial<CodePlace>;
    if (typeof name !== 'string' || typeof line !== 'number') return value;
    return { ...(value as CodePlace), line: learnersLine(name, line) };
  };
  const patched: PatchedCopy = {
    ...theirs,
    code: { ...theirs.code, [language]: copy },
    placeOf: (named) =>
      `${join(home, exerciseFile(named.file, language))}:${versions.definitionOf(named, 'theirs')?.line ?? 1}`,
    asLearners: (data) => JSON.parse(JSON.stringify(data), (_, value) => translateValue(value)),
  };
  return { ok: true, copy: patched };
}
