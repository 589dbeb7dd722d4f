/** Splits TypeScript into statements. That takes a parser, because semicolons are optional. */
import { parser } from '@lezer/javascript';
import type { Statement } from './statement.ts';

const PARSER = parser.configure({ dialect: 'ts' });

type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

/** These patterns match the names of nodes in Lezer's grammar. */
const BODY = /^(Block|ClassBody|SwitchBody)$/;
const COMMENT = /^(Line|Block)Comment$/;
const STRING = /^(Template)?String$/;
const OPERATION = /^(Binary|Unary|Conditional|Await)Expression$/;
/** Formatters add and remove the parentheses of these. */
const OPTIONAL_PARENTHESES = /^(ParenthesizedExpression|ParamList)$/;
/** Their opening bracket follows the token before it without a space. */
const ATTACHED = /^(ArgList|ParamList|TypeArgList|MemberExpression|ArrayType)$/;

const PRINT = /^(console\.\w+|process\.std(out|err)\.write)\(/;

export function typeScriptStatements(source: string): Statement[] {
  const reader = new Reader(source);
  reader.visit(PARSER.parse(source).topNode, { depth: 0, within: [] });
  return reader.statements;
}

/** Replaces comments with spaces, so that everything else stays in its place. */
export function blankTypeScriptComments(source: string): string {
  let text = '';
  PARSER.parse(source).iterate({
    enter({ name, from, to }) {
      if (!COMMENT.test(name)) return;
      text += source.slice(text.length, from) + source.slice(from, to).replace(/[^\r\n]/g, ' ');
    },
  });
  return text + source.slice(text.length);
}

type Position = Pick<Statement, 'depth' | 'within'>;

class Reader {
  readonly statements: Statement[] = [];
  readonly #source: string;
  #current: Statement | undefined;
  /** Whether the next token follows the last one without a space. */
  #isAttached = false;

  constructor(source: string) {
    this.#source = source;
  }

  visit(node: SyntaxNode, outer: Position): void {
    if (COMMENT.test(node.name) || node.from === node.to) return;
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

  #visitParts(node: SyntaxNode, position: Position): void {
    // The key has no optional parentheses, so it needs its own marks for the order of operations.
    const isOperation = OPERATION.test(node.name);
    if (isOperation) this.#statementAt(node.from, position).key += '‹';
    let end = node.from;
    for (let child = node.firstChild; child; child = child.nextSibling) {
      // Not every token has a node of its own.
      this.#addToken(end, child.from, node.name, position);
      this.visit(child, position);
      end = child.to;
    }
    const owner = node.firstChild ? node : node.parent;
    this.#addToken(end, node.to, owner?.name ?? '', position);
    if (isOperation && this.#current) this.#current.key += '›';
  }

  /** @param owner the name of the node that the token is a part of */
  #addToken(from: number, to: number, owner: string, position: Position): void {
    const written = this.#source.slice(from, to);
    const token = written.trim();
    if (token === '') return;
    const start = from + written.indexOf(token);
    const statement = this.#statementAt(start, position);
    statement.text = this.#source.slice(statement.offset, start + token.length);
    if (token === ';') return;

    const isOptional =
      token === ',' ||
      (/^[()]$/.test(token) && OPTIONAL_PARENTHESES.test(owner)) ||
      (token === '|' && owner === 'UnionType');
    if (!isOptional) statement.key += ` ${token}`;

    if (/^[)\]}]$/.test(token)) statement.code = statement.code.replace(/,$/, '');
    const isAttached =
      this.#isAttached ||
      /^([,.:)\]]|\?\.)$/.test(token) ||
      (/^[([<>]$/.test(token) && ATTACHED.test(owner)) ||
      (owner === 'PostfixExpression' && /^\W/.test(token));
    statement.code += isAttached || statement.code === '' ? token : ` ${token}`;
    this.#isAttached = /^([([.]|\?\.|\.\.\.)$/.test(token) || (token === '!' && owner === 'UnaryExpression');
    if (token === '(' && PRINT.test(statement.code)) statement.kind = 'print';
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
    const before = this.statements.at(-1) ?? { offset: 0, line: 1 };
    const line = before.line + this.#source.slice(before.offset, offset).split('\n').length - 1;
    this.#current = { text: '', offset, line, code: '', key: '', kind: 'other', ...position };
    this.statements.push(this.#current);
    return this.#current;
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
