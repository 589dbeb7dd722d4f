/** Lezer's syntax tree. Its parser goes on after a syntax error. */
import { parser } from '@lezer/javascript';

const PARSER = parser.configure({ dialect: 'ts' });

export type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

/** The grammar takes `async <T>(a: T) => a` for a comparison. Without that word, it has the same structure. */
const BEFORE_TYPE_PARAMETERS = /\basync(?=\s*<)/g;

/** Explaining one failure looks at the same few files dozens of times, so the latest trees are kept, by their text. */
const trees = new Map<string, SyntaxNode>();
const MAX_TREES = 200;

/** @returns the root, whose offsets are those in `source` */
export function parseTypeScript(source: string): SyntaxNode {
  const root = trees.get(source) ?? PARSER.parse(source.replace(BEFORE_TYPE_PARAMETERS, '     ')).topNode;
  trees.set(source, root);
  const [oldest] = trees.keys();
  if (trees.size > MAX_TREES) trees.delete(oldest!);
  return root;
}

export function isComment({ name }: { name: string }): boolean {
  return name === 'LineComment' || name === 'BlockComment';
}

export function childrenOf(node: SyntaxNode | null | undefined): SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node?.firstChild; child; child = child.nextSibling) children.push(child);
  return children;
}

/** The nodes of these kinds, at any depth, in order. */
export function nodesIn(root: SyntaxNode, ...kinds: string[]): SyntaxNode[] {
  const found: SyntaxNode[] = [];
  root.cursor().iterate((each) => {
    if (kinds.includes(each.name)) found.push(each.node);
  });
  return found;
}

/** Replaces comments with spaces, so that everything else stays in its place. */
export function blankTypeScriptComments(source: string, root = parseTypeScript(source)): string {
  let text = '';
  for (const { from, to } of nodesIn(root, 'LineComment', 'BlockComment'))
    text += source.slice(text.length, from) + source.slice(from, to).replace(/[^\r\n]/g, ' ');
  return text + source.slice(text.length);
}
