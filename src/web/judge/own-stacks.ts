/** WebKit's stack traces have no lines for code that comes from `eval`. There, the reader's code keeps track of them itself. */
import type { AnyNode } from 'acorn';
import { full } from 'acorn-walk';

/** As many as V8 keeps. */
const MAX_FRAMES = 10;

/** For the top of a program. It gives an error a stack in V8's format, one frame at a time. */
export const ADD_FRAME = `const __frames = new WeakMap(), __addFrame = (path, error, line) => {
  if (!(error instanceof Error)) return error;
  const frames = __frames.get(error) ?? new Set();
  if (frames.size < ${MAX_FRAMES}) __frames.set(error, frames.add('\\n    at ' + path + ':' + line + ':1'));
  Reflect.set(error, 'stack', Error.prototype.toString.call(error) + [...frames].join(''));
  return error;
};`;

/** What goes around the body of a function or a module. */
export const BEFORE_BODY = 'let __line=0;try{';
export const AFTER_BODY = '}catch(__error){throw __frame(__error,__line)}';

/** Only WebKit's errors have a `line`. */
export const NEEDS_OWN_STACKS = 'line' in new Error();

/** Makes each function note its current statement, and pass that to `__frame` with any error. Every line keeps its number. */
export function withOwnStacks(script: string, tree: AnyNode): string {
  /** Where two are at the same place, the one that's earlier in this list comes first. Nodes are visited from the inside out. */
  const inserts: [at: number, text: string][] = [];
  const lineOf = (node: AnyNode) => node.loc?.start.line;
  full(tree, (node) => {
    for (const statement of statementsIn(node))
      inserts.unshift([statement.start, `;__line=${lineOf(statement)};`]);
    if ('params' in node && node.body.type === 'BlockStatement') {
      inserts.unshift([node.body.start + 1, BEFORE_BODY]);
      inserts.push([node.body.end - 1, AFTER_BODY]);
    }
    if (node.type === 'CatchClause' && node.param?.type === 'Identifier') {
      inserts.unshift([node.body.start + 1, `__frame(${node.param.name},__line);`]);
    }
    // An error that only rejects a promise is never thrown.
    if (
      node.type === 'NewExpression' &&
      node.callee.type === 'Identifier' &&
      node.callee.name.endsWith('Error')
    ) {
      inserts.unshift([node.start, '__frame(']);
      inserts.push([node.end, `,${lineOf(node)})`]);
    }
  });
  inserts.sort(([one], [other]) => one - other);
  const parts = inserts.map(([at, text], n) => text + script.slice(at, inserts[n + 1]?.[0]));
  return script.slice(0, inserts[0]?.[0]) + parts.join('');
}

function statementsIn(node: AnyNode): AnyNode[] {
  if (node.type === 'SwitchStatement') return node.cases.flatMap(({ consequent }) => consequent);
  return node.type === 'BlockStatement' || node.type === 'Program' ? node.body : [];
}
