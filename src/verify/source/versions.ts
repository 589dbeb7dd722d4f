import type { Named, Sources } from '../../course/derive/our-versions.ts';
import { nameIn, withOurVersions } from '../../course/derive/our-versions.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { exerciseFile } from '../../course/lessons/languages.ts';
import type { Statement } from './statement.ts';
import { readStatements, withoutComments } from './statements.ts';

/** The learner's code and ours in one language, and the session's functions. Each file is parsed when it's first needed. */
export class TwoVersions {
  readonly theirs: Sources;
  readonly ours: Sources;
  readonly functions: readonly Named[];
  readonly language: Language;
  /** By a file's text. */
  readonly #parsed = new Map<string, Statement[]>();

  constructor(theirs: Sources, ours: Sources, functions: readonly Named[], language: Language) {
    this.theirs = theirs;
    this.ours = ours;
    this.functions = functions;
    this.language = language;
  }

  /** The statements of the file that a function is in. */
  fileOf({ file }: Named, whose: 'theirs' | 'ours'): Statement[] {
    const text = this[whose].get(exerciseFile(file, this.language)) ?? '';
    const statements = this.#parsed.get(text) ?? readStatements(text, this.language);
    this.#parsed.set(text, statements);
    return statements;
  }

  /** A function's statements, beginning with its signature. Empty if it isn't in its file. */
  statementsOf(named: Named, whose: 'theirs' | 'ours'): Statement[] {
    const statements = this.fileOf(named, whose).filter((statement) =>
      isPartOf(statement, named, this.language),
    );
    // A protocol in Python can declare a method of the same name, with `...` for its body.
    return statements.slice(statements.findLastIndex(({ code }) => code === '...') + 1);
  }

  /** Whether the learner's function differs from ours in more than formatting and comments. */
  differs(named: Named): boolean {
    const keyOf = (whose: 'theirs' | 'ours') =>
      this.statementsOf(named, whose)
        .map(({ depth, key }) => depth + key)
        .join();
    return keyOf('theirs') !== keyOf('ours');
  }

  /** The files that change if these functions are ours. @returns undefined if the learner has moved or renamed one */
  withOurs(functions: readonly Named[]): Sources | undefined {
    // An old attempt in a comment mustn't be taken for the function.
    const paths = functions.map(({ file }) => exerciseFile(file, this.language));
    const code = new Map(
      paths.map((path) => [path, withoutComments(this.theirs.get(path) ?? '', this.language)]),
    );
    return withOurVersions(code, this.ours, functions, this.language);
  }
}

/** Whether a statement of a function's file belongs to that function. */
export function isPartOf({ within: [outermost] }: Statement, { id }: Named, language: Language): boolean {
  return outermost === nameIn(id, language);
}
