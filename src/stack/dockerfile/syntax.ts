/** Splits a Dockerfile into instructions, and those into words. See https://docs.docker.com/reference/dockerfile. */

export type Variables = Readonly<Record<string, string>>;

export interface Instruction {
  /** In capitals. */
  keyword: string;
  /** Where it begins, from 1. */
  line: number;
  /** `--from=build` is `['from', 'build']`. */
  flags: [name: string, value: string][];
  /** What follows the flags, joined into one line. */
  text: string;
  documents: HereDocument[];
}

/** The lines between `<<EOF` and `EOF`. */
interface HereDocument {
  name: string;
  text: string;
  /** If its name is in quotes, variables aren't replaced. */
  isLiteral: boolean;
}

/** A pattern for the parts of a word that can contain spaces. */
export const QUOTED = String.raw`\\.|"(?:\\.|[^"\\])*"|'[^']*'|\$\{[^}]*\}`;

const WORD = new RegExp(`(?:${QUOTED}|\\S)+`, 'g');
const VARIABLE = String.raw`\$\w+|\$\{[^}]*\}`;
const BLANK_OR_COMMENT = /^\s*(#|$)/;
const CONTINUED = /\\[ \t]*$/;
const OPENS_DOCUMENT = /^<<(-?)(["']?)(\w+)\2$/;

/** Never throws. A word that isn't one of Docker's keywords begins an instruction, too. */
export function parseInstructions(dockerfile: string): Instruction[] {
  const lines = dockerfile.split(/\r?\n/);
  const instructions: Instruction[] = [];
  let next = 0;

  const readContinued = (): string => {
    let text = lines[next++] ?? '';
    while (CONTINUED.test(text) && next < lines.length) {
      const more = lines[next++] ?? '';
      if (!BLANK_OR_COMMENT.test(more)) text = text.replace(CONTINUED, '') + more;
    }
    return text.trim();
  };
  const readDocument = (word: string): HereDocument[] => {
    const [, stripsTabs, quote, name] = OPENS_DOCUMENT.exec(word) ?? [];
    if (!name) return [];
    let text = '';
    while (next < lines.length) {
      const line = (lines[next++] ?? '').replace(stripsTabs ? /^\t+/ : '', '');
      if (line === name) break;
      text += `${line}\n`;
    }
    return [{ name, text, isLiteral: quote !== '' }];
  };

  while (next < lines.length) {
    if (BLANK_OR_COMMENT.test(lines[next] ?? '')) {
      next++;
      continue;
    }
    const line = next + 1;
    const [, keyword = '', flags = '', text = ''] =
      /^(\S+)\s*((?:--\S+\s+)*)(.*)/.exec(readContinued()) ?? [];
    instructions.push({
      keyword: keyword.toUpperCase(),
      line,
      flags: splitWords(flags).map((flag) => splitAssignment(flag.slice('--'.length))),
      text,
      documents: /^(RUN|COPY|ADD)$/i.test(keyword) ? splitWords(text).flatMap(readDocument) : [],
    });
  }
  return instructions;
}

/** The words as they're written, with their quotes. */
export function splitWords(text: string): string[] {
  return text.match(WORD) ?? [];
}

/** Splits `name=value`. Without `=`, the value is empty. */
export function splitAssignment(word: string): [name: string, value: string] {
  const [name = '', ...rest] = word.split('=');
  return [name, rest.join('=')];
}

/** @returns undefined unless the text is a JSON list of strings, which Docker calls the exec form */
export function parseList(text: string): string[] | undefined {
  try {
    const words: unknown = JSON.parse(text);
    return Array.isArray(words) && words.every((word) => typeof word === 'string') ? words : undefined;
  } catch {
    return undefined;
  }
}

/** Removes a word's quotes, and replaces its variables. Unknown ones are empty. */
export function expandWord(word: string, variables: Variables): string {
  return word.replace(new RegExp(`${QUOTED}|${VARIABLE}`, 'g'), (part) => {
    if (part.startsWith('\\')) return part.slice(1);
    if (part.startsWith("'")) return part.slice(1, -1);
    if (part.startsWith('"')) return expandText(part.slice(1, -1), variables);
    return lookUp(part, variables);
  });
}

/** Replaces the variables in a text whose quotes mean nothing. */
export function expandText(text: string, variables: Variables): string {
  return text.replace(new RegExp(String.raw`\\[$"\\]|${VARIABLE}`, 'g'), (part) =>
    part.startsWith('\\') ? part.slice(1) : lookUp(part, variables),
  );
}

/** @param reference a dollar sign and a name. In braces, `:-default` or `:+replacement` can follow the name. */
function lookUp(reference: string, variables: Variables): string {
  const [, name = '', operator, operand = ''] = /^\$\{?(\w*)(?::?([-+])(.*)\})?/.exec(reference) ?? [];
  const value = Object.hasOwn(variables, name) ? String(variables[name]) : '';
  if (operator === '-') return value || expandWord(operand, variables);
  if (operator === '+') return value && expandWord(operand, variables);
  return value;
}
