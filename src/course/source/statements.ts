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
