/**
 * Splits Python into tokens and logical lines (Python Language Reference, "Lexical analysis").
 * Lezer's Python grammar won't do, because it misreads valid code, such as `match a, b:`.
 */

const long = (quotes: string) => String.raw`${quotes}(?:\\.|[^\\])*?${quotes}`;
const short = (quote: string) => String.raw`${quote}(?:\\\r\n|\\.|[^\\\n${quote}])*${quote}`;
const STRING = `[bfrtu]{0,2}(?:${[long('"""'), long("'''"), short('"'), short("'")].join('|')})`;
const OPERATOR = String.raw`\.\.\.|->|(?:\*\*|//|<<|>>|[-+*/%&|^<>=!:])=?`;
const TOKEN = new RegExp(
  String.raw`(?<comment>#[^\r\n]*)|(?<string>${STRING})|(?<continued>\\\r?\n)|\n|\w+|${OPERATOR}|\S`,
  'gis',
);

/** A statement that begins with one of these has a body after its colon, even on the same line. */
const COMPOUND = /^(if|elif|else|for|while|try|except|finally|with|def|class|async)$/;

export interface Token {
  text: string;
  offset: number;
  isString: boolean;
  /** How many brackets are open around it. A bracket doesn't count itself. */
  nesting: number;
}

export interface LogicalLine {
  tokens: [Token, ...Token[]];
  /** In characters. A body on the same line as its head counts as indented by one more. */
  indent: number;
}

/** Leaves out comments, and splits a line at each semicolon, and after the colon of a compound statement. */
export function logicalLines(source: string): LogicalLine[] {
  const lines: LogicalLine[] = [];
  let current: LogicalLine | undefined;
  let indent: number | undefined;
  let nesting = 0;
  for (const { 0: text, index: offset, groups } of source.matchAll(TOKEN)) {
    if (groups?.comment || groups?.continued || (text === '\n' && nesting > 0)) continue;
    // No expression has these words, so a bracket above was never closed.
    const hasUnclosedBracket = nesting > 0 && (text === 'def' || text === 'class');
    if (hasUnclosedBracket) nesting = 0;
    if (text === '\n' || text === ';' || hasUnclosedBracket) current = undefined;
    if (text === '\n' || hasUnclosedBracket) indent = undefined;
    if (text === '\n' || text === ';') continue;
    if (/^[)\]}]$/.test(text)) nesting = Math.max(0, nesting - 1);
    const token = { text, offset, nesting, isString: groups?.string !== undefined };
    if (/^[([{]$/.test(text)) nesting++;
    // A byte order mark isn't indentation.
    indent ??= source
      .slice(source.lastIndexOf('\n', offset) + 1, offset + 1)
      .replace('\ufeff', '')
      .search(/\S/);
    if (current) {
      current.tokens.push(token);
    } else {
      current = { tokens: [token], indent };
      lines.push(current);
    }
    if (text === ':' && nesting === 0 && COMPOUND.test(current.tokens[0].text)) {
      current = undefined;
      indent++;
    }
  }
  return lines;
}

/** The offset after the last of these tokens. */
export function endOf(tokens: readonly Token[]): number {
  const { offset = 0, text = '' } = tokens.at(-1) ?? {};
  return offset + text.length;
}

/** A string's letters before the quotes, in lowercase, and what's between the quotes, as it's written. */
export function partsOfString({ text }: Token): { prefix: string; content: string } {
  const [opening = '', prefix = '', quotes = ''] = /^(\w*)("""|'''|"|')/.exec(text) ?? [];
  return { prefix: prefix.toLowerCase(), content: text.slice(opening.length, -quotes.length) };
}

/** Replaces comments with spaces, so that everything else stays in its place. */
export function blankPythonComments(source: string): string {
  return source.replace(TOKEN, (token, comment) => (comment ? ' '.repeat(token.length) : token));
}
