/** Turns one of the reader's modules into the body of a function. Every line keeps its number. */
import { type AnyNode, parse, tokenizer } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { transform } from 'sucrase';
import { AFTER_BODY, BEFORE_BODY, NEEDS_OWN_STACKS, withOwnStacks } from './own-stacks.ts';
import { throws } from './support.ts';

export interface Translated {
  /** CommonJS, which also needs `__import`, `__meta`, `__watch`, and `__frame` (see `link.ts`). */
  code: string;
  imports: { from: string; names: { name: string; line: number }[] }[];
  /** Undefined if they can't be told from this module alone. */
  exports: string[] | undefined;
  /** Whether it has a top-level `await`. */
  isAsync: boolean;
}

/** Node wouldn't load the code. The message is what it would print, because dsc knows how to explain that. */
export class Refusal extends Error {
  /** @param error `SyntaxError: Unexpected token` @param at an absolute path, a line, and a column */
  constructor(error: string, at = 'node:internal/modules/esm:1:1') {
    super(`${error}\n    at ${at}`);
  }
}

/** Syntax that sucrase accepts, although it's more than a type. */
const NOT_ERASABLE = {
  enum: /(?<!declare (const )?)\benum\s+\w+\s*\{/g,
  'namespace declaration': /(?<!declare )\bnamespace\s+[\w.]+\s*\{[^}]*\b(const|let|function|class)\b/g,
  'parameter property':
    /\b(?=private |protected |public |readonly )(?<=\bconstructor\s*\(([^(){}[\]<]*,)?\s*)/g,
};

const LOOP = /^(DoWhile|While|For(In|Of)?)Statement$/;

const SYNTAX = { ecmaVersion: 'latest', sourceType: 'module', locations: true } as const;

const AS_WRITTEN = { disableESTransforms: true, keepUnusedImports: true };

const withoutTypes = (text: string) => transform(text, { ...AS_WRITTEN, transforms: ['typescript'] }).code;

/**
 * Turns a reader's TypeScript module into JavaScript that a page can run.
 * @param path absolute, for errors
 * @throws Refusal
 */
export function translate(text: string, path: string): Translated {
  const { script, tree } = read(text, path);
  const module: Translated = { code: '', imports: [], exports: [], isAsync: false };
  const edits: [at: number, text: string, removed?: number][] = [];
  let imports = '';
  fullAncestor(tree, (node, _, ancestors) => {
    if (LOOP.test(node.type)) {
      const { body } = node as { body: AnyNode };
      // A label has to stay in front of its loop.
      const parent = ancestors.at(-2);
      const { start, end } = parent?.type === 'LabeledStatement' ? parent : node;
      edits.unshift([start, `{const __round=__watch(${lineOf(node)});`], [body.start, '{__round();']);
      edits.unshift([body.end, '}'], [end, '}']);
    }
    if (node.type === 'ImportDeclaration') {
      // Imports come before all other code, wherever they are. Sucrase would leave them in place.
      const source = script.slice(node.start, node.end);
      imports += `${[...tokenizer(source, SYNTAX)].map(({ start, end }) => source.slice(start, end)).join(' ')};`;
      edits.push([node.start, `;${source.replace(/./g, '')}`, source.length]);
    }
    if (node.type === 'ImportExpression') edits.push([node.start, '__']);
    if (node.type === 'MetaProperty' && node.meta.name === 'import')
      edits.push([node.start, '__meta', node.end - node.start]);
    if (node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await))
      module.isAsync ||= !ancestors.some(({ type }) => type.includes('Function'));
    if (
      node.type === 'CallExpression' &&
      nameOf(node.callee) === 'require' &&
      !/\brequire\s*=|(function|typeof) require/.test(script)
    ) {
      const error = 'ReferenceError: require is not defined in ES module scope, you can use import instead';
      throw new Refusal(error, `${path}:${lineOf(node)}:1`);
    }
    noteLinks(node, module);
  });
  // Where one loop ends and the next begins, the end comes first.
  edits.sort(([one, a], [other, b]) => one - other || Number(b === '}') - Number(a === '}'));
  const edited = edits.reduceRight(
    (code, [at, text, removed = 0]) => code.slice(0, at) + text + code.slice(at + removed),
    script,
  );
  const { code } = transform(imports + edited, { ...AS_WRITTEN, transforms: ['imports'] });
  return { ...module, code: NEEDS_OWN_STACKS ? `${BEFORE_BODY}${code}\n${AFTER_BODY}` : code };
}

function read(text: string, path: string) {
  for (const [syntax, pattern] of Object.entries(NOT_ERASABLE)) {
    const found = [...text.matchAll(pattern)].find(({ index }) => isCode(text, index));
    if (!found) continue;
    const before = text.slice(0, found.index).split('\n');
    const error = `SyntaxError: TypeScript ${syntax} is not supported in strip-only mode`;
    throw new Refusal(error, `${path}:${before.length}:${before.at(-1)!.length + 1}`);
  }
  try {
    const script = withoutTypes(text);
    // Acorn finds what sucrase overlooks, such as a name that's declared twice.
    const tree = parse(script, SYNTAX);
    if (!NEEDS_OWN_STACKS) return { script, tree };
    const tracked = withOwnStacks(script, tree);
    return { script: tracked, tree: parse(tracked, SYNTAX) };
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number; column: number } };
    const unclosed = unclosedBrace(text);
    if (unclosed)
      throw new Refusal(
        'SyntaxError: A closing } is missing. It probably belongs to this {',
        `${path}:${unclosed}`,
      );
    throw new Refusal(
      `SyntaxError: ${message.replace(/ \(\d+:\d+\)$/, '')}`,
      `${path}:${Math.min(loc?.line ?? 1, text.trimEnd().split('\n').length)}:${loc?.column || 1}`,
    );
  }
}

/**
 * A parser notices a missing `}` only much later, but the indentation shows where it belongs.
 * @returns the line and column of its `{`; undefined unless adding it there makes the code valid
 */
function unclosedBrace(text: string): string | undefined {
  const lines = text.split('\n');
  const depthOf = (line: string) => line.search(/\S/);
  for (const [n, line] of lines.entries()) {
    const opensBlock = line.trimEnd().endsWith('{') || line.split('{').length > line.split('}').length;
    if (!opensBlock) continue;
    const after = lines.findIndex(
      (other, m) => m > n && other.trim() !== '' && depthOf(other) <= depthOf(line),
    );
    if (lines[after]?.[depthOf(line)] === '}') continue;
    const closed = lines.toSpliced(after < 0 ? lines.length : after, 0, '}').join('\n');
    if (!throws(() => parse(withoutTypes(closed), SYNTAX))) return `${n + 1}:${line.lastIndexOf('{') + 1}`;
  }
  return undefined;
}

/** Only in a comment or a string can a stray parenthesis go unnoticed. */
function isCode(text: string, at: number): boolean {
  const parses = (code: string) => !throws(() => withoutTypes(code));
  return parses(text) && !parses(`${text.slice(0, at)})${text.slice(at)}`);
}

function noteLinks(node: AnyNode, module: Translated): void {
  if (node.type === 'ImportDeclaration') {
    const names = node.specifiers
      .filter(({ type }) => type !== 'ImportNamespaceSpecifier')
      .map((each) => ({ name: 'imported' in each ? nameOf(each.imported) : 'default', line: lineOf(each) }));
    module.imports.push({ from: String(node.source.value), names });
  }
  if (node.type === 'ExportDefaultDeclaration') module.exports?.push('default');
  if (node.type !== 'ExportNamedDeclaration' && node.type !== 'ExportAllDeclaration') return;
  if (node.source) module.imports.push({ from: String(node.source.value), names: [] });
  const { declaration, specifiers = [] } = node.type === 'ExportNamedDeclaration' ? node : {};
  const declared = declaration && 'id' in declaration ? [declaration] : (declaration?.declarations ?? []);
  const names = [...declared.map(({ id }) => id), ...specifiers.map(({ exported }) => exported)].map(nameOf);
  if (node.type === 'ExportAllDeclaration' || names.includes('')) module.exports = undefined;
  module.exports?.push(...names);
}

const nameOf = (node: AnyNode) => (node.type === 'Identifier' ? node.name : '');
const lineOf = (node: AnyNode) => node.loc!.start.line;
