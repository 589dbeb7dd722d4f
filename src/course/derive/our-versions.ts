/** Finds the course's functions in anybody's code, and puts our versions in their place. */
import { exerciseFile, type Language } from '../lessons/languages.ts';
import { missingImports } from './imports.ts';
import { inLanguage } from './stub.ts';

/** The texts of files, by their path (with `/`) in a language's folder. */
export type Sources = ReadonlyMap<string, string>;

/** A function or a method. */
export interface Named {
  /** Its name in either language. */
  id: string;
  /** Its file, without an extension: `messaging/retry`. */
  file: string;
}

/** A function's text, from its name to its end. */
export interface Definition {
  /** As it's spelled there. */
  name: string;
  /** Its first and last line, from 1. */
  line: number;
  lastLine: number;
  text: string;
}

/** The line on which a function or method begins, from 1. It's 0 if there's no such function. */
export function definitionLine(lines: readonly string[], name: string): number {
  const plain = new RegExp(
    `^(\\s*(async )?def|(export )?((async )?function|const)) +${name}\\b(?!.*\\.\\.\\.$)`,
  );
  // A call can look like the beginning of a method, so that's the second choice.
  const method = new RegExp(
    `^\\s+(public )?(async )?${name}( = (async )?|<.*>| )?\\(.*(?<=[({,])\\s*(//.*)?$`,
  );
  const definition = lines.some((line) => plain.test(line)) ? plain : method;
  return lines.findIndex((line) => definition.test(line)) + 1;
}

/** A function's name in this language. @param id its name in either language */
export function nameIn(id: string, language: Language): string {
  const camelCase = id.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
  return inLanguage(camelCase, language);
}

/** @returns undefined if the file has no such function. Its end is only as reliable as the file's indentation. */
export function findFunction(
  sources: Sources,
  { id, file }: Named,
  language: Language,
): Definition | undefined {
  const name = nameIn(id, language);
  const lines = sources.get(exerciseFile(file, language))?.split(/\r?\n/) ?? [];
  const start = definitionLine(lines, name) - 1;
  if (start < 0) return undefined;
  const depth = lines[start]!.search(/\S/);
  const isOutside = (line: string) => /^\s*(?!\)|#|\/\/|\}.*\{$)\S/.test(line) && line.search(/\S/) <= depth;
  const next = lines.findIndex((line, index) => index > start && isOutside(line));
  const end = next < 0 ? lines.length : next + Number(lines[next]!.trim().startsWith('}'));
  const text = lines.slice(start, end).join('\n').trimEnd();
  return { name, line: start + 1, lastLine: start + text.split('\n').length, text };
}

/**
 * The learner's code, with our versions of some functions. Everything else stays, including their helpers and fields,
 * but it can move to other lines. Their own versions only get another name.
 * @param ours a snapshot from `deriveTree`
 * @returns only the files that change; undefined if the learner has moved or renamed one of the functions
 */
export function withOurVersions(
  theirs: Sources,
  ours: Sources,
  functions: readonly Named[],
  language: Language,
): Sources | undefined {
  const changed = new Map<string, string>();
  for (const named of functions) {
    const path = exerciseFile(named.file, language);
    const sources = changed.has(path) ? changed : theirs;
    const their = findFunction(sources, named, language);
    if (!their) return undefined;
    const source = sources.get(path)!;
    const lines = source.split(/\r?\n/);
    const first = lines[their.line - 1]!;
    const our = dedent(findFunction(ours, named, language)!.text).replace(/^(?=.)/gm, /^\s*/.exec(first)![0]);
    lines[their.line - 1] = `${our}\n${first.replace(new RegExp(`\\b${their.name}\\b`), 'replaced_$&')}`;
    changed.set(path, missingImports(source, ours.get(path)!, language) + lines.join('\n'));
  }
  return changed;
}

/** Removes the first line's indentation from every line. */
export function dedent(text: string): string {
  return text.replace(new RegExp(`^ {${text.search(/\S/)}}`, 'gm'), '');
}
