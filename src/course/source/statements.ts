/** Reads learners' code as a list of statements, in a form that layout, quotes, and comments don't affect. */
import type { Language } from '../lessons/languages.ts';
import { pythonStatements } from './python-statements.ts';
import { blankPythonComments } from './python-tokens.ts';
import type { Statement } from './statement.ts';
import { typeScriptStatements } from './typescript-statements.ts';
import { blankTypeScriptComments } from './typescript-tree.ts';

/** Code with syntax errors is read as well as possible. */
export function readStatements(source: string, language: Language): Statement[] {
  const statements = language === 'python' ? pythonStatements(source) : typeScriptStatements(source);
  // Docstrings and stray semicolons have no code.
  return statements.filter(({ code }) => code !== '');
}

/** Whether two files differ only in their formatting, their comments and docstrings, and the order of their imports. */
export function hasSameCode(one: string, other: string, language: Language): boolean {
  const normalize = (source: string) => {
    const statements = readStatements(source, language);
    const imported = statements.flatMap(({ kind, key }) => (kind === 'import' ? key.match(/\w+/g) : []));
    const rest = statements.flatMap(({ kind, depth, key }) => (kind === 'import' ? [] : depth + key));
    return JSON.stringify([imported.sort(), rest]);
  };
  return normalize(one) === normalize(other);
}

/** Puts statements together into a file, even if they come from files with different indentation. */
export function writeStatements(statements: readonly Statement[], language: Language): string {
  const lines = statements.map((statement, index) => {
    const text = language === 'python' ? withBody(statement, statements[index + 1]) : withBraces(statement);
    return `${'    '.repeat(statement.depth)}${text}\n`;
  });
  return lines.join('');
}

function withBody({ text, depth, code }: Statement, next: Statement | undefined): string {
  const lacksBody = code.endsWith(':') && (next?.depth ?? 0) <= depth;
  return lacksBody ? `${text} pass` : text;
}

function withBraces({ text, code }: Statement): string {
  const closing = code.startsWith('}') && !text.startsWith('}') ? '} ' : '';
  const opening = code.endsWith('{') && !text.endsWith('{') ? ' {' : '';
  return closing + text + opening;
}

/** Replaces comments with spaces, so that everything else stays in its place. */
export function withoutComments(source: string, language: Language): string {
  return language === 'python' ? blankPythonComments(source) : blankTypeScriptComments(source);
}
