/**
 * Splits Python into statements. A tokenizer is enough for that (Python Language Reference, "Lexical analysis").
 * Lezer's Python grammar won't do, because it misreads valid code, such as `match a, b:`.
 */
import type { Statement } from './statement.ts';

const quoted = (quote: string) => String.raw`${quote}(?:\\\r?.|[^\\])*?${quote}`;
const STRING = `[bfrtu]{0,2}(?:${['"""', "'''", '"', "'"].map(quoted).join('|')})`;
const OPERATOR = String.raw`\.\.\.|->|(?:\*\*|//|<<|>>|[-+*/%&|^<>=!:])=?`;
const TOKEN = new RegExp(
  String.raw`(?<comment>#[^\r\n]*)|(?<string>${STRING})|(?<continued>\\\r?\n)|\n|\w+|${OPERATOR}|\S`,
  'gis',
);

/** A statement that begins with one of these has a body after its colon, even on the same line. */
const COMPOUND = /^(if|elif|else|for|while|try|except|finally|with|def|class|async)$/;

/** After these, a bracket begins a value, rather than a call or an index. */
const KEYWORD = /^(and|or|not|in|is|if|elif|else|while|return|await|import|with|assert|raise|for|except)$/;

const PRINT = /^(p?print|(logging|logger)\.\w+|sys\.std(out|err)\.write)\(/;

interface Token {
  text: string;
  offset: number;
  isString: boolean;
  /** How many brackets are open around it. A bracket doesn't count itself. */
  nesting: number;
}

interface LogicalLine {
  tokens: [Token, ...Token[]];
  /** In characters. A body on the same line as its head counts as indented by one more. */
  indent: number;
}

export function pythonStatements(source: string): Statement[] {
  /** The statements whose bodies are open. Those that define a function have its name. */
  let open: { indent: number; name: string | undefined }[] = [];
  return logicalLines(source).map(({ tokens, indent }) => {
    const [first] = tokens;
    const last = tokens.at(-1) ?? first;
    const needed = withoutWrapping(tokens);
    const code = codeOf(needed);
    open = open.filter((head) => head.indent < indent);
    open.push({ indent, name: /^(?:async )?def (\w+)/.exec(code)?.[1] });
    return {
      text: source.slice(first.offset, last.offset + last.text.length),
      offset: first.offset,
      line: source.slice(0, first.offset).split('\n').length,
      depth: open.length - 1,
      code,
      key: needed.map(keyOf).join(''),
      within: open.flatMap(({ name }) => name ?? []),
      kind: kindOf(code),
    };
  });
}

function logicalLines(source: string): LogicalLine[] {
  const lines: LogicalLine[] = [];
  let current: LogicalLine | undefined;
  let indent: number | undefined;
  let nesting = 0;
  for (const { 0: text, index: offset, groups } of source.matchAll(TOKEN)) {
    if (groups?.comment || groups?.continued || (text === '\n' && nesting > 0)) continue;
    if (text === '\n' || text === ';') {
      current = undefined;
      if (text === '\n') indent = undefined;
      continue;
    }
    if (/^[)\]}]$/.test(text)) nesting--;
    const token = { text, offset, nesting, isString: groups?.string !== undefined };
    if (/^[([{]$/.test(text)) nesting++;
    indent ??= offset - source.lastIndexOf('\n', offset) - 1;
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

/** Leaves out the parentheses that a formatter puts around a whole value or condition to break it into lines. */
function withoutWrapping(tokens: readonly Token[]): readonly Token[] {
  const outer = tokens.filter(({ nesting, text }) => nesting === 0 && text !== ':');
  const [before, opening, closing] = outer.slice(-3);
  const isWrapped =
    /^(=|return|if|elif|while|with|import)$/.test(before?.text ?? '') && opening?.text === '(';
  return isWrapped ? tokens.filter((token) => token !== opening && token !== closing) : tokens;
}

function keyOf({ text }: Token): string {
  return text === ',' ? '' : ` ${text.replace(/\\?['"]/g, '"').replaceAll('\r', '')}`;
}

function codeOf(tokens: readonly Token[]): string {
  let code = '';
  let previous = '';
  for (const { text } of tokens.filter(({ isString }) => !isString)) {
    const isCall = /^[([]$/.test(text) && /[\w)\]]$/.test(previous) && !KEYWORD.test(previous);
    const isAttached = isCall || /^[,.:)\]]$/.test(text) || /^[([.]?$/.test(previous);
    if (/^[)\]}]$/.test(text)) code = code.replace(/,$/, '');
    code += isAttached ? text : ` ${text}`;
    previous = text;
  }
  return code;
}

function kindOf(code: string): Statement['kind'] {
  if (/^(import|from)\b/.test(code)) return 'import';
  return PRINT.test(code) ? 'print' : 'other';
}

/** Replaces comments with spaces, so that everything else stays in its place. */
export function blankPythonComments(source: string): string {
  return source.replace(TOKEN, (token, comment) => (comment ? ' '.repeat(token.length) : token));
}
