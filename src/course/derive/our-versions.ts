/** Finds the course's functions in anybody's code, and puts our versions in their place. */
import { exerciseFile, type Language } from '../lessons/languages.ts';
import type { Declaration, Span } from '../source/declaration.ts';
import { indentAt, lineAt, readOutline, type Scope, scopesOf } from '../source/outline.ts';
import { withMissingImports } from './imports.ts';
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

/** A function in a file. Its span includes its decorators and `export`. */
export interface Definition extends Span {
  /** As it's spelled there. */
  name: string;
  /** The line of its name, from 1. */
  line: number;
  /** With its first line's indentation, and LF line endings. */
  text: string;
  /** The name of its class, if it's a method. */
  owner: string | undefined;
}

/** A function's name in this language. @param id its name in either language */
export function nameIn(id: string, language: Language): string {
  const camelCase = id.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
  return inLanguage(camelCase, language);
}

/** @returns undefined if the file has no such function */
export function findFunction(
  sources: Sources,
  { id, file }: Named,
  language: Language,
): Definition | undefined {
  return findDefinition(sources.get(exerciseFile(file, language)) ?? '', nameIn(id, language), language);
}

/**
 * Finds a function in the text of its file.
 * @param like our version, which tells it apart from a helper of the same name
 */
export function findDefinition(
  source: string,
  name: string,
  language: Language,
  like?: Definition,
): Definition | undefined {
  const found = locate(source, name, language, like);
  if (!found) return undefined;
  const { from, to, nameAt } = found.definition;
  const text = indentAt(source, from) + source.slice(from, to).replaceAll('\r\n', '\n');
  return { name, from, to, line: lineAt(source, nameAt), text, owner: found.scope.owner?.name };
}

/** A sentence that says where a function is defined; undefined unless that's in more than one place. */
export function describeDuplicates(source: string, name: string, language: Language): string | undefined {
  const all = locate(source, name, language, undefined)?.all ?? [];
  const lines = all.filter(({ kind }) => kind === 'function').map(({ nameAt }) => lineAt(source, nameAt));
  if (lines.length < 2) return undefined;
  const times = lines.length === 2 ? 'twice' : `${lines.length} times`;
  return `${name} is defined ${times}, on lines ${lines.join(' and ')}, and only the last one counts. Keep one of them.`;
}

/** @returns all declarations of that name in the likeliest scope, such as overloads, and the one that's called */
function locate(source: string, name: string, language: Language, like: Definition | undefined) {
  const fits = ({ owner }: Scope) => !like || Boolean(owner) === Boolean(like.owner);
  const isSame = ({ owner }: Scope) => like !== undefined && owner?.name === like.owner;
  const scopes = scopesOf(readOutline(source, language)).filter(fits);
  // A variable can get its function from elsewhere: `const receive = logged(handle)`.
  for (const kind of ['function', 'value']) {
    for (const scope of [...scopes.filter(isSame), ...scopes]) {
      const all = scope.declarations.filter((each) => each.name === name && each.kind !== 'attribute');
      const definition = all.findLast((each) => each.kind === kind);
      if (definition) return { scope, all, definition };
    }
  }
  return undefined;
}

/** The changed files, or the first function that isn't in its file. */
export type Swapped = { ok: true; changed: Sources } | { ok: false; missing: Named };

/**
 * The learner's code, with our versions of some functions. Everything else stays, including their helpers and fields,
 * but it can move to other lines. Their own versions only get another name.
 * @param ours a snapshot from `deriveTree`
 */
export function withOurVersions(
  theirs: Sources,
  ours: Sources,
  functions: readonly Named[],
  language: Language,
): Swapped {
  const changed = new Map<string, string>();
  for (const named of functions) {
    const path = exerciseFile(named.file, language);
    const our = findFunction(ours, named, language)!;
    const source = changed.get(path) ?? theirs.get(path) ?? '';
    const their = locate(source, our.name, language, our);
    if (!their) return { ok: false, missing: named };
    changed.set(path, replaced(source, their.all, our));
  }
  for (const [path, text] of changed) changed.set(path, withMissingImports(text, ours.get(path)!, language));
  return { ok: true, changed };
}

/** Renames these declarations, and puts our function before the first one. */
function replaced(source: string, theirs: readonly Declaration[], our: Definition): string {
  let text = source;
  for (const { nameAt } of theirs.toReversed())
    text = `${text.slice(0, nameAt)}replaced_${text.slice(nameAt)}`;
  const { from, isExported } = theirs[0]!;
  // If theirs is exported elsewhere in the file, that statement now exports ours.
  const code = isExported ? our.text : our.text.replace(/^export /, '');
  return text.slice(0, from) + placedAt(source, from, `${code}\n`) + text.slice(from);
}

/** Indents a function's text so that it can begin at this offset of a file. */
function placedAt(source: string, offset: number, text: string): string {
  return dedent(text).replace(/\n(?!\n)/g, `\n${indentAt(source, offset)}`);
}

/** Removes the first line's indentation from every line. */
export function dedent(text: string): string {
  return text.replace(new RegExp(`^ {${text.search(/\S/)}}`, 'gm'), '');
}
