import {
  type Binding,
  type Declaration,
  declare,
  type Import,
  inOneLine,
  type Outline,
  type Parameter,
  type Span,
} from './declaration.ts';
import {
  blankTypeScriptComments,
  childrenOf,
  isComment,
  nodesIn,
  parseTypeScript,
  type SyntaxNode,
} from './typescript-tree.ts';

/** What the nodes of Lezer's grammar declare. */
const KINDS: Record<string, Declaration['kind']> = {
  FunctionDeclaration: 'function',
  MethodDeclaration: 'function',
  MethodType: 'signature',
  ClassDeclaration: 'type',
  InterfaceDeclaration: 'type',
  TypeAliasDeclaration: 'type',
  EnumDeclaration: 'type',
  VariableDeclaration: 'value',
  PropertyDeclaration: 'value',
  PropertyType: 'value',
};

const NAMES = ['VariableDefinition', 'TypeDefinition', 'PropertyDefinition', 'PrivatePropertyDefinition'];

/** A signature leaves out all modifiers but these. */
const KEYWORDS = ['async', 'class', 'interface', 'type', 'enum', 'const', 'let', 'var'];

export function typeScriptOutline(source: string): Outline {
  const root = parseTypeScript(source);
  const reader = new Reader(source, blankTypeScriptComments(source, root));
  return {
    declarations: reader.declarationsIn(root),
    imports: root.getChildren('ImportDeclaration').map((node) => reader.importOf(node)),
  };
}

export function typeScriptNames(source: string): string[] {
  const isShorthand = ({ parent, nextSibling }: SyntaxNode) => parent?.name === 'Property' && !nextSibling;
  return childrenOf(parseTypeScript(source))
    .filter(({ name }) => name !== 'ImportDeclaration')
    .flatMap((statement) => nodesIn(statement, 'VariableName', 'TypeName', 'PropertyDefinition'))
    .filter((node) => node.name !== 'PropertyDefinition' || isShorthand(node))
    .map(({ from, to }) => source.slice(from, to));
}

/** Where the code names another module, without the quotes: in `import`, `export ... from`, and `import()`. */
export function moduleSpecifiers(source: string): Span[] {
  return nodesIn(parseTypeScript(source), 'ImportDeclaration', 'ExportDeclaration', 'DynamicImport')
    .flatMap((node) => node.getChild('String') ?? [])
    .map(({ from, to }) => ({ from: from + 1, to: to - 1 }));
}

class Reader {
  readonly #source: string;
  /** The same text, with spaces instead of comments. */
  readonly #code: string;

  constructor(source: string, code: string) {
    this.#source = source;
    this.#code = code;
  }

  /** @param scope a file, or the body of a type */
  declarationsIn(scope: SyntaxNode | null): Declaration[] {
    return childrenOf(scope).flatMap((statement) => {
      const isExported = statement.name === 'ExportDeclaration';
      const node = (isExported ? childrenOf(statement) : [statement]).find(({ name }) => name in KINDS);
      if (!node) return [];
      // One statement can declare several variables.
      const names = childrenOf(node).filter(({ name }) => NAMES.includes(name));
      return names.map((name) => ({ ...this.#declaration(statement, node, name), isExported }));
    });
  }

  importOf(node: SyntaxNode): Import {
    const isTypeOnly = node.getChild('type') !== null;
    const bindings = nodesIn(node, 'VariableDefinition').map((name) => this.#binding(name, isTypeOnly));
    const module = this.#text(node.getChild('String')).slice(1, -1);
    return { from: node.from, to: node.to, module, isTypeOnly, bindings };
  }

  #binding(name: SyntaxNode, isTypeOnly: boolean): Binding {
    const local = this.#text(name);
    const original = before(name)?.name === 'as' ? before(before(name)) : name;
    const isType = isTypeOnly || before(original)?.name === 'type';
    if (name.parent?.name === 'ImportGroup') return { local, imported: this.#text(original), isType };
    return { local, imported: original?.name === 'Star' ? undefined : 'default', isType };
  }

  /** @param statement the node itself, or the `export` around it */
  #declaration(statement: SyntaxNode, node: SyntaxNode, name: SyntaxNode): Declaration {
    const held = functionAfter(name);
    const body = bodyOf(held ?? node);
    const keyword = childrenOf(node).find((child) => KEYWORDS.includes(child.name));
    const written = inOneLine(this.#code.slice(name.from, body?.from ?? node.to)).replace(/ ?;$/, '');
    // A getter is used like a field.
    const head = node.getChild('get') ? written.replace('()', '') : written;
    const bases = childrenOf(node).filter((child) => ['extends', ','].includes(before(child)?.name ?? ''));
    return declare({
      name: this.#text(name),
      nameAt: name.from,
      kind: held ? 'function' : kindOf(node),
      from: statement.from,
      to: statement.to,
      signature: keyword ? `${keyword.name} ${head}` : head,
      doc: this.#docAbove(statement),
      parameters: this.#parameters((held ?? node).getChild('ParamList')),
      bases: kindOf(node) === 'type' ? bases.map((base) => this.#text(base.firstChild ?? base)) : [],
      members: kindOf(node) === 'type' ? this.declarationsIn(body) : [],
    });
  }

  #parameters(list: SyntaxNode | null): Parameter[] {
    const parameters: Parameter[] = [];
    for (const node of childrenOf(list)) {
      const last = parameters.at(-1);
      const name = node.name === 'VariableDefinition' ? this.#text(node) : '';
      if (node.name === 'Spread') break;
      if (name || node.name.endsWith('Pattern')) parameters.push({ name, type: '', isOptional: false });
      if (last && node.name === 'TypeAnnotation') last.type = inOneLine(this.#text(node).slice(':'.length));
      if (last && (node.name === 'Optional' || node.name === 'Equals')) last.isOptional = true;
    }
    return parameters;
  }

  #docAbove({ prevSibling }: SyntaxNode): string {
    if (prevSibling?.name !== 'BlockComment') return '';
    const comment = this.#source.slice(prevSibling.from, prevSibling.to);
    return inOneLine(comment.replace(/^\/\*+|\*\/$|^[ \t]*\*(?!\/)/gm, ''));
  }

  #text(node: SyntaxNode | undefined | null): string {
    return node ? this.#code.slice(node.from, node.to) : '';
  }
}

function kindOf(node: SyntaxNode): Declaration['kind'] {
  const kind = KINDS[node.name]!;
  return kind === 'function' && !bodyOf(node) ? 'signature' : kind;
}

function bodyOf(node: SyntaxNode): SyntaxNode | null {
  if (node.name === 'InterfaceDeclaration') return node.getChild('ObjectType');
  return node.getChild('Block') ?? node.getChild('ClassBody');
}

/** The previous node that isn't a comment. */
function before(node: SyntaxNode | undefined): SyntaxNode | undefined {
  let previous = node?.prevSibling;
  while (previous && isComment(previous)) previous = previous.prevSibling;
  return previous ?? undefined;
}

/** The function in `name = () => {}` or `name: Type = function () {}`, if that's what follows the name. */
function functionAfter(name: SyntaxNode): SyntaxNode | undefined {
  for (let next = name.nextSibling; next && next.name !== ','; next = next.nextSibling) {
    if (next.name === 'ArrowFunction' || next.name === 'FunctionExpression') return next;
  }
  return undefined;
}
