import {
  type Declaration,
  declare,
  type Import,
  inOneLine,
  type Outline,
  type Parameter,
} from './declaration.ts';
import { blankPythonComments, endOf, logicalLines, partsOfString, type Token } from './python-tokens.ts';

/** A logical line, and the lines that are indented below it. */
interface Block {
  tokens: [Token, ...Token[]];
  body: Block[];
}

const NAME = /^[A-Za-z_]\w*$/;

/** What these statements declare and import belongs to the scope around them. */
const TRANSPARENT = ['if', 'elif', 'else', 'try', 'except', 'finally', 'with'];

export function pythonOutline(source: string): Outline {
  const blocks = inSameScope(blocksOf(source));
  return { declarations: new Reader(source).declarationsIn(blocks), imports: blocks.flatMap(importsOf) };
}

export function pythonNames(source: string): string[] {
  const lines = logicalLines(source).filter(
    ({ tokens: [first] }) => !['import', 'from'].includes(first.text),
  );
  return lines.flatMap(({ tokens }) =>
    tokens.flatMap((token, index) => {
      if (token.isString) return placeholdersIn(token).flatMap(pythonNames);
      return NAME.test(token.text) && tokens[index - 1]?.text !== '.' ? token.text : [];
    }),
  );
}

/** The code inside an f-string. */
function placeholdersIn(string: Token): string[] {
  const { prefix, content } = partsOfString(string);
  return prefix.includes('f') ? (content.match(/\{[^{}]*\}/g) ?? []) : [];
}

function blocksOf(source: string): Block[] {
  const top: Block[] = [];
  let open: { indent: number; body: Block[] }[] = [];
  for (const { tokens, indent } of logicalLines(source)) {
    const block: Block = { tokens, body: [] };
    open = open.filter((head) => head.indent < indent);
    (open.at(-1)?.body ?? top).push(block);
    open.push({ indent, body: block.body });
  }
  return top;
}

function inSameScope(blocks: readonly Block[]): Block[] {
  return blocks.flatMap((block) =>
    TRANSPARENT.includes(block.tokens[0].text) ? inSameScope(block.body) : block,
  );
}

function endOfBlock({ tokens, body }: Block): number {
  const last = body.at(-1);
  return last ? endOfBlock(last) : endOf(tokens);
}

function importsOf({ tokens }: Block): Import[] {
  const [first] = tokens;
  const keyword = tokens.findIndex(({ text }) => text === 'import');
  if (keyword < 0) return [];
  const statement = { from: first.offset, to: endOf(tokens), isTypeOnly: false };
  const listed = tokens.slice(keyword + 1).filter(({ text }) => text !== '(' && text !== ')');
  const names = split(listed, ({ text }) => text === ',').map((item) => {
    const [name = '', alias] = split(item, ({ text }) => text === 'as').map(joined);
    return { local: alias ?? name, imported: name, isType: false };
  });
  if (first.text === 'from')
    return [{ ...statement, module: joined(tokens.slice(1, keyword)), bindings: names }];
  return names.map((name) => ({
    ...statement,
    module: name.imported,
    bindings: [{ ...name, imported: undefined }],
  }));
}

class Reader {
  readonly #source: string;
  /** The same text, with spaces instead of comments. */
  readonly #code: string;

  constructor(source: string) {
    this.#source = source;
    this.#code = blankPythonComments(source);
  }

  declarationsIn(blocks: readonly Block[]): Declaration[] {
    const declarations: Declaration[] = [];
    let decorators: Block[] = [];
    for (const [index, block] of blocks.entries()) {
      if (block.tokens[0].text === '@') {
        decorators.push(block);
        continue;
      }
      const found = this.#definition(block, decorators) ?? this.#variable(block, blocks[index + 1]);
      if (found) declarations.push(found);
      if (found?.name === '__init__') declarations.push(...this.#attributes(block, found));
      decorators = [];
    }
    return declarations;
  }

  /** @returns undefined unless it's a function or a class */
  #definition(block: Block, decorators: readonly Block[]): Declaration | undefined {
    const { tokens, body } = block;
    const isAsync = tokens[0].text === 'async';
    const [keyword, name] = tokens.slice(isAsync ? 1 : 0);
    if (!name || (keyword?.text !== 'def' && keyword?.text !== 'class')) return undefined;
    const head = this.#text(tokens.slice(tokens.indexOf(name))).replace(/ ?:$/, '');
    const common = {
      name: name.text,
      nameAt: name.offset,
      from: (decorators[0] ?? block).tokens[0].offset,
      to: endOfBlock(block),
      doc: docIn(body[0]) ?? '',
    };
    const items = itemsInParentheses(tokens);
    if (keyword.text === 'class') {
      const bases = items.flatMap(([first]) => first?.text ?? []);
      const members = this.declarationsIn(inSameScope(body));
      return declare({ ...common, kind: 'type', signature: `class ${head}`, bases, members });
    }
    const isProperty = decorators.some((each) => joined(each.tokens) === '@property');
    const signature = isProperty ? head.replace('(self) ->', ':') : head.replace(/\(self(, )?/, '(');
    const code = body.filter((each) => docIn(each) === undefined).map((each) => joined(each.tokens));
    return declare({
      ...common,
      kind: code.join() === '...' ? 'signature' : 'function',
      signature: isAsync ? `async ${signature}` : signature,
      parameters: items.flatMap((item) => this.#parameter(item) ?? []),
    });
  }

  /** @returns undefined unless it's `name = value`, `name: Type`, or both */
  #variable({ tokens }: Block, next: Block | undefined): Declaration | undefined {
    const [name, after] = tokens;
    if (!NAME.test(name.text) || (after?.text !== '=' && after?.text !== ':')) return undefined;
    return declare({
      name: name.text,
      nameAt: name.offset,
      kind: 'value',
      from: name.offset,
      to: endOf(tokens),
      signature: this.#text(tokens),
      doc: docIn(next) ?? '',
    });
  }

  /** The attributes that a constructor sets. One that only stores a parameter has that parameter's type. */
  #attributes({ body }: Block, { parameters }: Declaration): Declaration[] {
    return body.flatMap(({ tokens: [self, dot, name, ...rest] }, index) => {
      const equals = rest.findIndex(({ text, nesting }) => text === '=' && nesting === 0);
      const isAssigned = equals === 0 || (equals > 0 && rest[0]?.text === ':');
      if (self.text !== 'self' || dot?.text !== '.' || !name || !isAssigned) return [];
      const value = this.#text(rest.slice(equals + 1));
      const type = this.#text(rest.slice(1, equals)) || parameters.find((each) => each.name === value)?.type;
      return declare({
        name: name.text,
        nameAt: name.offset,
        kind: 'attribute',
        from: self.offset,
        to: endOf(rest),
        signature: type ? `${name.text}: ${type}` : `${name.text} = ${value}`,
        doc: docIn(body[index + 1]) ?? this.#commentAbove(self),
      });
    });
  }

  #parameter([name, ...rest]: readonly Token[]): Parameter | undefined {
    if (!name || !NAME.test(name.text) || name.text === 'self') return undefined;
    const equals = rest.findIndex(({ text, nesting }) => text === '=' && nesting === name.nesting);
    const type = this.#text(rest.slice(1, equals < 0 ? undefined : equals));
    return { name: name.text, type, isOptional: equals >= 0 };
  }

  #commentAbove({ offset }: Token): string {
    const [above = ''] = this.#source.slice(0, offset).split('\n').slice(-2);
    return /^\s*# (.*)/.exec(above)?.[1] ?? '';
  }

  #text(tokens: readonly Token[]): string {
    return inOneLine(this.#code.slice(tokens[0]?.offset ?? 0, endOf(tokens)));
  }
}

/** @returns undefined unless the block is a docstring */
function docIn(block: Block | undefined): string | undefined {
  if (block?.tokens.length !== 1 || !block.tokens[0].isString) return undefined;
  return inOneLine(partsOfString(block.tokens[0]).content);
}

/** The parameters in the head of a function, or the bases in that of a class. */
function itemsInParentheses(tokens: readonly Token[]): Token[][] {
  const indexOf = (bracket: string) =>
    tokens.findIndex(({ text, nesting }) => text === bracket && nesting === 0);
  if (indexOf('(') < 0) return [];
  return split(
    tokens.slice(indexOf('(') + 1, indexOf(')')),
    ({ text, nesting }) => text === ',' && nesting === 1,
  );
}

/** @returns the parts between the separators, except empty ones */
function split(tokens: readonly Token[], isSeparator: (token: Token) => boolean): Token[][] {
  const parts: Token[][] = [[]];
  for (const token of tokens) {
    if (isSeparator(token)) parts.push([]);
    else parts.at(-1)?.push(token);
  }
  return parts.filter((part) => part.length > 0);
}

function joined(tokens: readonly Token[]): string {
  return tokens.map(({ text }) => text).join('');
}
