/** Reads what a file declares, imports, and uses. Layout doesn't matter, and code with syntax errors is read as well as possible. */
import type { Language } from '../lessons/languages.ts';
import type { Declaration, Outline } from './declaration.ts';
import { pythonNames, pythonOutline } from './python-outline.ts';
import { typeScriptNames, typeScriptOutline } from './typescript-outline.ts';

export function readOutline(source: string, language: Language): Outline {
  return language === 'python' ? pythonOutline(source) : typeScriptOutline(source);
}

/** Every name that the code uses, except members, and names in imports, comments, and strings. */
export function usedNames(source: string, language: Language): Set<string> {
  return new Set(language === 'python' ? pythonNames(source) : typeScriptNames(source));
}

/** The file itself, or a type in it. */
export interface Scope {
  /** Undefined for the file. */
  owner: Declaration | undefined;
  declarations: Declaration[];
}

/** @returns the file's scope first */
export function scopesOf({ declarations }: Outline): Scope[] {
  const types = declarations.filter(({ members }) => members.length > 0);
  return [
    { owner: undefined, declarations },
    ...types.map((owner) => ({ owner, declarations: owner.members })),
  ];
}

/** The line that an offset is in, from 1. */
export function lineAt(source: string, offset: number): number {
  return source.slice(0, offset).split('\n').length;
}

/** The spaces and tabs at the beginning of the line that an offset is in. */
export function indentAt(source: string, offset: number): string {
  const line = source.slice(source.lastIndexOf('\n', offset) + 1, offset);
  return line.slice(0, line.search(/[^ \t]|$/));
}
