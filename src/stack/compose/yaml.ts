import { type Document, isAlias, isMap, isScalar, isSeq, LineCounter, type Node, parseDocument } from 'yaml';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { type EnvVariable, RUN_BY_HAND } from './env-file.ts';
import { interpolate, type Variables, variablesIn } from './interpolation.ts';

const CHECK_INDENTATION =
  "Check the indentation. A service's name lines up with the other names below `services:`, and its keys are indented further.";

/** Compose's YAML reads `5_000` as 5000, `010` as 8, and `1e6` as 1e+06. Only a plain number means the same to ours. */
const NUMBER_OR_DATE = /^[-+]?(0[xob][\da-f]+|(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?)$|^\d{4}-\d\d?-\d\d?($|T\d)/i;
const PLAIN_NUMBER = /^-?((0|[1-9]\d{0,14})|(0|[1-9]\d{0,5})\.\d{1,4})$/;

/** A value in a Compose file, with its line for error messages. Aliases and merge keys are resolved. */
export type ComposeValue = { line: number; path: string } & (
  | { kind: 'map'; entries: Map<string, ComposeValue> }
  | { kind: 'list'; items: ComposeValue[] }
  | { kind: 'text'; text: string }
  /** A number or a boolean. */
  | { kind: 'literal'; text: string }
  | { kind: 'nothing' }
);

/** The values in a Compose file, and a way to report errors in them. */
export class ComposeFile {
  readonly root: ComposeValue;
  readonly #name: string;
  readonly #document: Document;
  readonly #lines = new LineCounter();
  readonly #variables: Variables;
  readonly #text: string;
  readonly #fromFile: ReadonlyMap<string, EnvVariable>;

  /**
   * @param name the file's name, for errors
   * @param fromFile the variables that come from a `.env` file, so that errors can name that file, too
   * @throws UserError if it isn't valid YAML or a variable can't be filled in
   */
  constructor(
    name: string,
    text: string,
    variables: Variables,
    fromFile: ReadonlyMap<string, EnvVariable> = new Map(),
  ) {
    this.#name = name;
    this.#text = text;
    this.#fromFile = fromFile;
    this.#variables = variables;
    this.#document = parseDocument(text, { lineCounter: this.#lines });
    const [error] = this.#document.errors;
    if (error) {
      const [problem = ''] = error.message.split('\n');
      this.#fail(
        error.linePos?.[0].line ?? 1,
        problem.replace(/:$/, ''),
        `That isn't valid YAML. ${CHECK_INDENTATION}`,
      );
    }
    this.root = this.#read(this.#document.contents, '', 1);
  }

  /** @throws UserError with file, line, and problem */
  fail(value: ComposeValue, problem: string): never {
    this.#fail(value.line, problem);
  }

  /** @throws UserError for a service that isn't directly below `services` */
  failMisplaced(name: string, value: ComposeValue): never {
    this.#fail(value.line, `\`${name}\` looks like a service, but isn't listed as one`, CHECK_INDENTATION);
  }

  #fail(line: number, problem: string, fix = RUN_BY_HAND): never {
    const source = this.#text.split('\n')[line - 1] ?? '';
    const set = variablesIn(source).flatMap((name) => {
      const { value, place } = this.#fromFile.get(name) ?? {};
      return place ? `${place} sets ${name}=${value}.` : [];
    });
    throw new UserError(`${this.#name}:${line}: ${problem}`, {
      code: 'compose-invalid',
      ...(set.length > 0 && { why: set.join(' ') }),
      fix,
      exitCode: ExitCode.usage,
    });
  }

  #read(node: unknown, path: string, parentLine: number): ComposeValue {
    const start = (node as Node | null)?.range?.[0];
    const line = start === undefined ? parentLine : this.#lines.linePos(start).line;
    if (isAlias(node)) {
      const anchor = node.resolve(this.#document);
      if (!anchor) this.#fail(line, `there's no &${node.source} above this line`, 'Check its spelling.');
      return this.#read(anchor, path, parentLine);
    }
    if (isMap(node)) return { kind: 'map', line, path, entries: this.#entries(node, path, line) };
    if (isSeq(node)) {
      return { kind: 'list', line, path, items: node.items.map((item) => this.#read(item, path, line)) };
    }
    if (!isScalar(node) || node.value === null) return { kind: 'nothing', line, path };
    const { type, source = '', value } = node;
    if (
      type === 'PLAIN' &&
      NUMBER_OR_DATE.test(source.replaceAll(/(?!^)_/g, '')) &&
      !PLAIN_NUMBER.test(source)
    )
      this.#fail(
        line,
        `Compose doesn't take ${source} as it's written`,
        'Put it in quotes, or write a plain number.',
      );
    if (typeof value !== 'string') return { kind: 'literal', line, path, text: String(value) };
    try {
      return { kind: 'text', line, path, text: interpolate(value, this.#variables) };
    } catch (error) {
      this.#fail(line, `\`${path}\`: ${(error as Error).message}`);
    }
  }

  #entries(node: { items: { key: unknown; value: unknown }[] }, path: string, line: number) {
    const own = new Map<string, ComposeValue>();
    const merged = new Map<string, ComposeValue>();
    for (const { key, value } of node.items) {
      const name = String(isScalar(key) ? key.value : key);
      const keyStart = (key as Node).range?.[0];
      const keyLine = keyStart === undefined ? line : this.#lines.linePos(keyStart).line;
      if (name === '<<') this.#merge(this.#read(value, path, keyLine), merged);
      // Errors name the line of the key, because that's what a reader looks for.
      else own.set(name, { ...this.#read(value, path ? `${path}.${name}` : name, keyLine), line: keyLine });
    }
    return new Map([...merged, ...own]);
  }

  /** If several merged maps have the same key, the first one wins. */
  #merge(source: ComposeValue, into: Map<string, ComposeValue>): void {
    const maps = source.kind === 'list' ? source.items : [source];
    for (const map of maps) {
      if (map.kind !== 'map') this.fail(map, '`<<` needs a mapping');
      for (const [name, value] of map.entries) if (!into.has(name)) into.set(name, value);
    }
  }
}

/** The service that each line belongs to, by the line's number. Empty if the text isn't a Compose file. */
export function servicesByLine(text: string): Map<number, string> {
  const lineCounter = new LineCounter();
  const services = parseDocument(text, { lineCounter }).get('services');
  const names = new Map<number, string>();
  for (const { key, value } of isMap(services) ? services.items : []) {
    if (!isMap(value) || !value.range) continue;
    const [start, end] = value.range;
    const last = lineCounter.linePos(end - 1).line;
    for (let { line } = lineCounter.linePos(start); line <= last; line++) names.set(line, String(key));
  }
  return names;
}
