/** Our functions stand in for those that a reader of the book hasn't begun, even in a file where they've written another. */
import { exerciseFile, type Language } from '../lessons/languages.ts';
import { wordsOf } from './edited-file.ts';
import { missingImports } from './imports.ts';
import { type Definition, findFunction, type Named } from './our-versions.ts';

/** Our version of a function, in a form that doesn't move any of the reader's lines. */
export interface StandIn {
  /** Takes the place of the stub, and is no longer than it. */
  lines: string[];
  /** Goes at the end of the file. */
  appendix: string;
}

/** A function in the text of its file. @returns undefined unless it's still as it is in the starter, apart from comments */
export function findStub(
  text: string,
  starter: string,
  named: Named,
  language: Language,
): Definition | undefined {
  const findIn = (source: string) =>
    findFunction(new Map([[exerciseFile(named.file, language), source]]), named, language);
  const theirs = findIn(text);
  const isUntouched = theirs && wordsOf(theirs.text).join() === wordsOf(findIn(starter)?.text ?? '').join();
  return isUntouched ? theirs : undefined;
}

/** Replaces a stub from `findStub`. @param starter has the imports that our version needs */
export function withStandIn(
  text: string,
  starter: string,
  stub: Definition,
  { lines, appendix }: StandIn,
  language: Language,
): string {
  const length = stub.lastLine - stub.line + 1;
  const padded = Array.from({ length }, (_, n) => lines[n] ?? '');
  const replaced = text.split('\n').toSpliced(stub.line - 1, length, ...padded);
  return [...replaced, missingImports(text, starter, language) + appendix].join('\n');
}
