/** Our functions stand in for those that a reader of the book hasn't begun, even in a file where they've written another. */
import type { Language } from '../lessons/languages.ts';
import { readStatements } from '../source/statements.ts';
import { missingImports } from './imports.ts';
import { type Definition, findDefinition, type Named, nameIn } from './our-versions.ts';

/** Our version of a function, in a form that doesn't move any of the reader's lines. */
export interface ReferenceFunction {
  /** Takes the place of the stub. It's a single line, because the stub might be one. */
  line: string;
  /** Goes at the end of the file. */
  appendix: string;
}

/** A function in the text of its file. @returns undefined unless it's still as it is in the starter, apart from layout and comments */
export function findStub(
  text: string,
  starter: string,
  named: Named,
  language: Language,
): Definition | undefined {
  const name = nameIn(named.id, language);
  const given = findDefinition(starter, name, language);
  const theirs = findDefinition(text, name, language, given);
  const keyOf = (source: string, { from, to }: Definition) =>
    readStatements(source, language)
      .filter(({ offset }) => from <= offset && offset < to)
      .map(({ key }) => key)
      .join();
  const isUntouched = given && theirs && keyOf(text, theirs) === keyOf(starter, given);
  return isUntouched ? theirs : undefined;
}

/** Replaces a stub from `findStub`. @param starter has the imports that our version needs */
export function withReferenceFunction(
  text: string,
  starter: string,
  stub: Definition,
  { line, appendix }: ReferenceFunction,
  language: Language,
): string {
  const padding = '\n'.repeat(stub.text.split('\n').length - 1);
  const replaced = text.slice(0, stub.from) + line + padding + text.slice(stub.to);
  return `${replaced}\n${missingImports(text, starter, language)}${appendix}`;
}
