/** Copies of the learner's code, with some of ours in it. */
import { lstatSync } from 'node:fs';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deriveTree } from '../../course/derive/derive-tree.ts';
import { findFunction, type Named, withOurVersions } from '../../course/derive/our-versions.ts';
import { exerciseFile } from '../../course/lessons/languages.ts';
import { installNodePackages } from '../../course/workspace/node-packages.ts';
import type { Code } from '../pool/prepare.ts';
import type { Swap } from '../report/blame.ts';

/** Folders that can be huge, such as a virtual environment. */
const NOT_CODE = /^(\..+|node_modules|venv|__pycache__)$/;

/** A file and a line, as Node and Python print them: `ring.ts:12`, `ring.py", line 12`. */
const PLACE = /(\w+[\\/][\w-]+\.(?:ts|py))(:|", line )(\d+)/g;

/** Copies the code into a folder, ready to run, with other texts in place of some files. */
export async function copyCode(theirs: Code, swaps: readonly Swap[], folder: string): Promise<void> {
  const filter = (path: string) => !NOT_CODE.test(basename(path)) || lstatSync(path).isFile();
  for (const each of new Set(theirs.languages))
    await cp(theirs.code[each], join(folder, each), { recursive: true, dereference: true, filter });
  for (const { language, file, text } of swaps) await writeFile(join(folder, language, file), text);
  await installNodePackages(folder);
}

export interface PatchedCopy extends Code {
  /** Where the learner has a function that's replaced here: an absolute path and a line. */
  placeOf(replaced: Named): string;
  /** Turns the copy's paths and lines into the learner's, in all strings of some plain data. */
  asLearners<Data>(data: Data): Data;
}

/**
 * Copies the code in the first of its languages, with our versions of these functions.
 * @returns undefined if the learner has moved or renamed one of them
 */
export async function copyWithOurVersions(
  theirs: Code,
  functions: readonly Named[],
  folder: string,
): Promise<PatchedCopy | undefined> {
  const language = theirs.languages[0]!;
  const [home, copy] = [theirs.code[language], join(folder, language)];
  const sources = new Map<string, string>();
  for (const path of functions.map(({ file }) => exerciseFile(file, language)))
    sources.set(path, await readFile(join(home, path), 'utf8').catch(() => ''));
  const ours = await deriveTree(language, { session: theirs.lesson.number, kind: 'snapshot' });
  const changed = withOurVersions(sources, ours, functions, language);
  if (!changed) return undefined;
  await copyCode(
    theirs,
    [...changed].map(([file, text]) => ({ language, file, text })),
    folder,
  );
  const { diffLines } = await import('diff');
  /** For each line of a changed file, the learner's line. Our lines count as the place where they were put in. */
  const lines = new Map<string, number[]>();
  for (const [file, text] of changed) {
    let line = 0;
    const parts = diffLines(sources.get(file)!, text, { stripTrailingCr: true });
    const numbers = parts.flatMap(({ added, removed, count }) => {
      const each = Array.from({ length: count }, () => (added ? Math.max(1, line) : ++line));
      return removed ? [] : each;
    });
    lines.set(file, numbers);
  }
  const translate = (text: string) =>
    text
      .replaceAll(pathToFileURL(copy).href, () => pathToFileURL(home).href)
      .replaceAll(copy, () => home)
      .replace(
        PLACE,
        (_, file, between, line) => file + between + (lines.get(file.replace('\\', '/'))?.[line - 1] ?? line),
      );
  return {
    ...theirs,
    code: { ...theirs.code, [language]: copy },
    placeOf: (named) =>
      `${join(home, exerciseFile(named.file, language))}:${findFunction(sources, named, language)!.line}`,
    asLearners: (data) =>
      JSON.parse(JSON.stringify(data), (_, value) => (typeof value === 'string' ? translate(value) : value)),
  };
}
