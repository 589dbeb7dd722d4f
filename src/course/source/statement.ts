/**
 * A statement with a body is split up: its head, each statement of the body, and whatever follows, such as `} else {`.
 * If TypeScript leaves out the braces around a body, they're still in `code` and `key`.
 */
export interface Statement {
  /** As it's written. It can have several lines. */
  text: string;
  /** Where `text` begins in the file, in characters. */
  offset: number;
  /** Its first line, from 1. */
  line: number;
  /** How many bodies it's in. */
  depth: number;
  /** On one line, with the usual spaces, and without the text of strings or the final semicolon: `if (a === f(b)) {`. */
  code: string;
  /** The same for two statements that differ only in their formatting. */
  key: string;
  /** The names of the functions and methods that it's part of, outermost first. */
  within: readonly string[];
  kind: 'import' | 'print' | 'other';
}
