/** Reads learners' code as a list of statements, in a form that layout, quotes, and comments don't affect. */
import type { Language } from '../../course/lessons/languages.ts';
import { blankPythonComments, pythonStatements } from './python.ts';
import type { Statement } from './statement.ts';
import { blankTypeScriptComments, typeScriptStatements } from './typescript.ts';

/** Code with syntax errors is read as well as possible. */
export function readStatements(source: string, language: Language): Statement[] {
  const statements = language === 'python' ? pythonStatements(source) : typeScriptStatements(source);
  // Docstrings and stray semicolons have no code.
  return statements.filter(({ code }) => code !== '');
}

/** Puts statements together into a file, even if they come from files with different indentation. */
export function writeStatements(statements: readonly Statement[], language: Language): string {
  const lines = statements.map(({ text, depth, code }, index) => {
    const nextDepth = statements[index + 1]?.depth ?? 0;
    const lacksBody = language === 'python' && code.endsWith(':') && nextDepth <= depth;
    return `${'    '.repeat(depth)}${text}${lacksBody ? ' pass' : ''}\n`;
  });
  return lines.join('');
}

/** Replaces comments with spaces, so that everything else stays in its place. */
export function withoutComments(source: string, language: Language): string {
  return language === 'python' ? blankPythonComments(source) : blankTypeScriptComments(source);
}
