/** A part of a file, in characters. `to` is the offset after its last one. */
export interface Span {
  from: number;
  to: number;
}

/** Something that a file or a type gives a name to. Its span includes decorators and `export`, but no comment above it. */
export interface Declaration extends Span {
  name: string;
  /** Where the name is. */
  nameAt: number;
  /**
   * - `function`: also a method, or a variable that's given a function right there.
   * - `signature`: a function without a body, such as an overload, or a method of an interface or a protocol.
   * - `attribute`: what a Python constructor sets.
   */
  kind: 'function' | 'signature' | 'type' | 'value' | 'attribute';
  /** Whether it begins with `export`. */
  isExported: boolean;
  /** On one line, without modifiers, `self`, or a body: `hasMajority(count: number, size: number): boolean`. */
  signature: string;
  /** Its docstring on one line. It can be empty. */
  doc: string;
  /** Without `self`, and without those that collect the rest. */
  parameters: Parameter[];
  /** The names of the types that it extends. */
  bases: string[];
  members: Declaration[];
}

export interface Parameter {
  /** Empty if it's destructured. */
  name: string;
  /** It can be empty. */
  type: string;
  isOptional: boolean;
}

/** An import statement, or one module of Python's `import a, b`. */
export interface Import extends Span {
  /** As it's written, without quotes: `./ring.ts`, `store.ring`. */
  module: string;
  /** Whether it's TypeScript's `import type`. */
  isTypeOnly: boolean;
  bindings: Binding[];
}

/** A name that an import brings into a file. */
export interface Binding {
  /** `a.b` for Python's `import a.b`. */
  local: string;
  /** Its name in the module, which can be `default`. Undefined if it's the whole module. */
  imported: string | undefined;
  isType: boolean;
}

/** What's at the top level of a file, in order. */
export interface Outline {
  declarations: Declaration[];
  imports: Import[];
}

/** A declaration with only the fields that every kind needs. */
export function declare(
  known: Pick<Declaration, 'name' | 'nameAt' | 'kind' | 'from' | 'to' | 'signature'> & Partial<Declaration>,
): Declaration {
  return { isExported: false, doc: '', parameters: [], bases: [], members: [], ...known };
}

/** Joins the lines of some code or text, and drops the commas that only a closing bracket on its own line needed. */
export function inOneLine(text: string): string {
  return text
    .trim()
    .replace(/\s+/g, (space) => (space.includes('\n') ? '\n' : ' '))
    .replace(/([([])\n|,?\n([)\]])/g, '$1$2')
    .replaceAll('\n', ' ');
}
