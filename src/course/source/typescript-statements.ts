/** Splits TypeScript into statements. That takes a parser, because semicolons are optional. */
import type { Statement } from './statement.ts';
import { isComment, parseTypeScript, type SyntaxNode } from './typescript-tree.ts';

/** These patterns match the names of nodes in Lezer's grammar. */
const BODY = /^(Block|ClassBody|SwitchBody)$/;
/** The body of these needs no braces if it's a single statement. */
const CONTROL = /^(If|For|While|Do)Statement$/;
const STRING = /^(Template)?String$/;
const OPERATION = /^(Binary|Unary|Conditional|Await)Expression$/;
/** Formatters add and remove the parentheses of these. */
const OPTIONAL_PARENTHESES = /^(ParenthesizedExpression|ParamList)$/;
/** Their opening bracket follows the token before it without a space. */
const ATTACHED = /^(ArgList|ParamList|TypeArgList|MemberExpression|ArrayType)$/;

const PRINT = /^(console\.\w+|process\.std(out|err)\.write)\(/;

export function typeScriptStatements(source: string): Statement[] {
  const reader = new Reader(source);
  reader.visit(parseTypeScript(source), { depth: 0, within: [] });
  return reader.statements;
}

type Position = Pick<Statement, 'depth' | 'within'>;

/** Whether a node is the body of an `if`, an `else`, or a loop, and isn't a block. */
function lacksBraces(node: SyntaxNode, parent: SyntaxNode): boolean {
  if (!CONTROL.test(parent.name) || !node.type.is('Statement') || /^(Block|;)$/.test(node.name)) return false;
  const isElseIf = node.name === 'IfStatement' && parent.getChild('else') && node.to === parent.to;
  return !isElseIf;
}

/** `owner` is the name of the node that the token is a part of. */
type Token = { text: string; owner: string };

/** Whether formatters add and remove this token. */
function isOptional({ text, owner }: Token): boolean {
  if (/^[()]$/.test(text)) return OPTIONAL_PARENTHESES.test(owner);
  return text === ',' || (text === '|' && owner === 'UnionType');
}

/** Appends a token with the usual spacing. A closing bracket replaces a trailing comma. */
function withToken(code: string, token: Token, previous: Token): string {
  const before = /^[)\]}]$/.test(token.text) ? code.replace(/,$/, '') : code;
  const isAttached = before === '' || attachesToNext(previous) || attachesToPrevious(token);
  return isAttached ? before + token.text : `${before} ${token.text}`;
}

function attachesToPrevious({ text, owner }: Token): boolean {
  if (owner === 'PostfixExpression' && /^\W/.test(text)) return true;
  return /^([,.:)\]]|\?\.)$/.test(text) || (/^[([<>]$/.test(text) && ATTACHED.test(owner));
}

function attachesToNext({ text, owner }: Token): boolean {
  return /^([([.]|\?\.|\.\.\.)$/.test(text) || (text === '!' && owner === 'UnaryExpression');
}

class Reader {
  readonly statements: Statement[] = [];
  readonly #source: string;
  #current: Statement | undefined;
  #previous: Token = { text: '', owner: '' };

  constructor(source: string) {
    this.#source = source;
  }

  visit(node: SyntaxNode, outer: Position): void {
    if (isComment(node) || node.from === node.to) return;
    const name = this.#functionName(node);
    const position = name ? { ...outer, within: [...outer.within, name] } : outer;
    // `export` comes before the function that it belongs to.
    if (name && this.#current) this.#current.within = position.within;
    if (STRING.test(node.name)) this.#addString(node, position);
    else if (node.type.isTop) this.#visitStatements(node, position, position);
    else if (BODY.test(node.name))
      this.#visitStatements(node, position, { ...position, depth: position.depth + 1 });
    else this.#visitParts(node, position);
  }

  #visitStatements(body: SyntaxNode, outside: Position, inside: Position): void {
    for (let child = body.firstChild; child; child = child.nextSibling) {
      const isBracket = child.name === '{' || child.name === '}';
      this.visit(child, isBracket ? outside : inside);
      if (child.name !== '}') this.#current = undefined;
    }
  }

  /** Formatters add and remove these braces, so the statements are the same as with them, except for their `text`. */
  #visitInBraces(body: SyntaxNode, outside: Position): void {
    const head = this.#statementAt(body.from, outside);
    head.key += ' {';
    head.code += ' {';
    this.#current = undefined;
    this.visit(body, { ...outside, depth: outside.depth + 1 });
    this.#current = undefined;
    Object.assign(this.#statementAt(body.to, outside), { key: ' }', code: '}' });
  }

  #visitParts(node: SyntaxNode, position: Position): void {
    // The key has no optional parentheses, so it needs its own marks for the order of operations.
    const isOperation = OPERATION.test(node.name);
    if (isOperation) this.#statementAt(node.from, position).key += '‹';
    let end = node.from;
    for (let child = node.firstChild; child; child = child.nextSibling) {
      // Not every token has a node of its own.
      this.#addToken(end, child.from, node.name, position);
      if (lacksBraces(child, node)) this.#visitInBraces(child, position);
      else this.visit(child, position);
      end = child.to;
    }
    const owner = node.firstChild ? node : node.parent;
    this.#addToken(end, node.to, owner?.name ?? '', position);
    if (isOperation && this.#current) this.#current.key += '›';
  }

  #addToken(from: number, to: number, owner: string, position: Position): void {
    const written = this.#source.slice(from, to);
    const text = written.trim();
    if (text === '') return;
    const start = from + written.indexOf(text);
    const statement = this.#statementAt(start, position);
    if (statement.text === '') Object.assign(statement, { line: this.#lineAt(start), offset: start });
    statement.text = this.#source.slice(statement.offset, start + text.length);
    if (text === ';') return;

    const token = { text, owner };
    if (!isOptional(token)) statement.key += ` ${text}`;
    statement.code = withToken(statement.code, token, this.#previous);
    this.#previous = token;
    if (text === '(' && PRINT.test(statement.code)) statement.kind = 'print';
    if (owner.startsWith('Import')) statement.kind = 'import';
  }

  #addString(node: SyntaxNode, position: Position): void {
    const statement = this.#statementAt(node.from, position);
    const addText = (from: number, to: number) => {
      statement.key += this.#source.slice(from, to).replace(/\\?['"`]/g, '"');
    };
    let end = node.from;
    for (let child = node.firstChild; child; child = child.nextSibling) {
      if (child.name !== 'Interpolation') continue;
      addText(end, child.from);
      this.visit(child, position);
      end = child.to;
    }
    addText(end, node.to);
    // A function inside the string might have begun another statement.
    const last = this.#statementAt(end, position);
    last.text = this.#source.slice(last.offset, node.to);
  }

  /** The statement that's being read. If there's none, one begins here. */
  #statementAt(offset: number, position: Position): Statement {
    if (this.#current) return this.#current;
    const line = this.#lineAt(offset);
    this.#current = { text: '', offset, line, code: '', key: '', kind: 'other', ...position };
    this.statements.push(this.#current);
    return this.#current;
  }

  #lineAt(offset: number): number {
    const before = this.statements.at(-1) ?? { offset: 0, line: 1 };
    return before.line + this.#source.slice(before.offset, offset).split('\n').length - 1;
  }

  /** @returns undefined unless the node defines a function or a method, or gives a name to an anonymous function */
  #functionName(node: SyntaxNode): string | undefined {
    const isDefinition = /^(FunctionDeclaration|MethodDeclaration)$/.test(node.name);
    const isVariable = /^(Variable|Property)Declaration$/.test(node.name);
    const holdsFunction =
      isVariable && (node.getChild('ArrowFunction') ?? node.getChild('FunctionExpression'));
    if (!isDefinition && !holdsFunction) return undefined;
    const kinds = ['VariableDefinition', 'PropertyDefinition', 'PrivatePropertyDefinition'];
    const [name] = kinds.flatMap((kind) => node.getChild(kind) ?? []);
    return name && this.#source.slice(name.from, name.to);
  }
}
