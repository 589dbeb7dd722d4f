/** Splits Python into statements. */
import { endOf, logicalLines, partsOfString, type Token } from './python-tokens.ts';
import type { Statement } from './statement.ts';

/** After these, a bracket begins a value, rather than a call or an index. */
const KEYWORD =
  /^(and|or|not|in|is|if|elif|else|while|return|await|import|with|assert|raise|for|except|del|yield|lambda)$/;

/** A whole expression can follow the first of these, and the second can end one. The empty text is the statement's edge. */
const BEGINS_EXPRESSION = /^([-+*/%&|^]*=|[([{,:]|->|return|if|elif|while|with|for|import|assert|del|)$/;
const ENDS_EXPRESSION = /^([)\]},:=]|for|as|)$/;

/** A name, or what can follow one in `a.b(c)[d]`. */
const PRIMARY = /^(\w+|[.([{)\]}])$/;

const PRINT = /^(p?print|(logging|logger)\.\w+|sys\.std(out|err)\.write)\(/;

export function pythonStatements(source: string): Statement[] {
  /** The statements whose bodies are open. Those that define a function have its name. */
  let open: { indent: number; name: string | undefined }[] = [];
  return logicalLines(source).map(({ tokens, indent }) => {
    const [first] = tokens;
    const needed = withoutWrapping(tokens);
    const code = codeOf(needed);
    open = open.filter((head) => head.indent < indent);
    open.push({ indent, name: /^(?:async )?def (\w+)/.exec(code)?.[1] });
    return {
      text: source.slice(first.offset, endOf(tokens)),
      offset: first.offset,
      line: source.slice(0, first.offset).split('\n').length,
      depth: open.length - 1,
      code,
      key: keyOf(needed),
      within: open.flatMap(({ name }) => name ?? []),
      kind: kindOf(code),
    };
  });
}

/** Leaves out the parentheses that change nothing. Formatters add them to break an expression into lines. */
function withoutWrapping(tokens: readonly Token[]): readonly Token[] {
  const optional = new Set<Token | undefined>();
  const open: number[] = [];
  for (const [index, { text }] of tokens.entries()) {
    if (text === '(') open.push(index);
    const opening = text === ')' ? open.pop() : undefined;
    if (opening !== undefined && isWrapping(tokens, opening, index))
      optional.add(tokens[opening]).add(tokens[index]);
  }
  return tokens.filter((token) => !optional.has(token));
}

/** @param opening the index of a `(` @param closing the index of its `)` */
function isWrapping(tokens: readonly Token[], opening: number, closing: number): boolean {
  const { nesting } = tokens[opening]!;
  const before = tokens[opening - 1]?.text ?? '';
  const after = tokens[closing + 1]?.text ?? '';
  const inside = tokens.slice(opening + 1, closing).filter((token) => token.nesting === nesting + 1);
  const isMatchSubject =
    opening === 1 && before === 'match' && closing === tokens.length - 2 && after === ':';
  if (isMatchSubject) return true;
  if (inside.length === 0 || isCalled(before)) return false;
  if (inside.every(({ text, isString }) => isString || (PRIMARY.test(text) && !KEYWORD.test(text))))
    return true;

  const isTuple = inside.some(({ text }) => text === ',');
  if (isTuple && (nesting > 0 || before === ',' || after === ',')) return false;
  const isInLoopHead = nesting === 0 && tokens.slice(0, 2).some(({ text }) => text === 'for');
  const begins = BEGINS_EXPRESSION.test(before) || (isInLoopHead && before === 'in');
  return begins && (ENDS_EXPRESSION.test(after) || (before === 'for' && after === 'in'));
}

/** Whether a bracket after this token is a call or an index. */
function isCalled(previous: string): boolean {
  return /[\w)\]]$/.test(previous) && !KEYWORD.test(previous);
}

/** Formatters change a string's quotes, and join strings that follow each other. */
function keyOf(tokens: readonly Token[]): string {
  const parts = tokens.map((token, index) => {
    if (!token.isString) return token.text === ',' ? '' : ` ${token.text}`;
    const content = partsOfString(token)
      .content.replace(/\\?['"]/g, '"')
      .replaceAll('\r', '');
    return tokens[index - 1]?.isString ? content : ` ${prefixAt(index, tokens)}"${content}`;
  });
  return parts.join('');
}

/** The prefix of the string that begins with this token. If any of its parts is an f-string, it's `f`. */
function prefixAt(index: number, tokens: readonly Token[]): string {
  const prefixes = new Set<string>();
  for (const token of tokens.slice(index)) {
    if (!token.isString) break;
    prefixes.add(partsOfString(token).prefix);
  }
  return [...prefixes].join('');
}

function codeOf(tokens: readonly Token[]): string {
  let code = '';
  let previous = '';
  for (const { text } of tokens.filter(({ isString }) => !isString)) {
    const isCall = /^[([]$/.test(text) && isCalled(previous);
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
