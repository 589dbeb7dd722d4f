import type { Language } from '../lessons/languages.ts';
import type { Binding, Import } from '../source/declaration.ts';
import { readOutline, usedNames } from '../source/outline.ts';
import { readStatements } from '../source/statements.ts';

/** The formatters' line width, as in `biome.json` and `python/pyproject.toml`. */
export const LINE_WIDTH = 110;

/** Marks a dropped statement. In Python, if a whole group is dropped, so is the blank line before it. */
const DROPPED = '\0';
const DROPPED_GROUP = /(?<=\n)\n\0+(?=\n)/g;

/**
 * Removes unused names from the imports of one of our own files, and formats the rest as the formatters would.
 *
 * @param complete the file with its exercises solved, because a starter keeps the imports that its exercises
 *   need
 */
export function dropUnusedImports(source: string, complete: string, language: Language): string {
  const used = usedNames(complete, language);
  const exported = /^__all__ = (.*)/m.exec(complete)?.[1] ?? '[]';
  for (const name of JSON.parse(exported)) used.add(name);
  let text = source;
  for (const statement of importsAtTop(source, language).toReversed()) {
    const bindings = statement.bindings.filter(({ local }) => used.has(local.split('.')[0]!));
    const isIndented = statement.from > 0 && source[statement.from - 1] !== '\n';
    if (bindings.length === statement.bindings.length || isIndented) continue;
    const kept = bindings.length > 0 ? writeImport({ ...statement, bindings }, language) : DROPPED;
    text = text.slice(0, statement.from) + kept + text.slice(statement.to + '\n'.length);
  }
  return (language === 'python' ? text.replace(DROPPED_GROUP, '') : text).replaceAll(DROPPED, '');
}

/** The imports of one of our own files. Most commands need them for dozens of files, so only the top is parsed. */
export function importsAtTop(source: string, language: Language): Import[] {
  const end = source.indexOf('\n\n', source.lastIndexOf('import '));
  return readOutline(end < 0 ? source : source.slice(0, end), language).imports;
}

/**
 * The imports that a learner's file lacks, because they removed those that their own code doesn't need. A name that
 * they've declared instead isn't imported.
 *
 * @param complete our version of the file
 * @returns whole lines
 */
export function missingImports(source: string, complete: string, language: Language): string {
  const { imports, declarations } = readOutline(source, language);
  const present = new Set([
    ...imports.flatMap(({ bindings }) => bindings.map(({ local }) => local)),
    ...declarations.map(({ name }) => name),
  ]);
  return readOutline(complete, language)
    .imports.map((each) => ({ ...each, bindings: each.bindings.filter(({ local }) => !present.has(local)) }))
    .filter(({ bindings }) => bindings.length > 0)
    .map((each) => writeImport(each, language))
    .join('');
}

/** Adds `missingImports` below what has to come first: `#!`, a docstring, and Python's `from __future__`. */
export function withMissingImports(source: string, complete: string, language: Language): string {
  const missing = missingImports(source, complete, language);
  if (missing === '') return source;
  const mustBeFirst = ({ code }: { code: string }) =>
    code.startsWith('#!') || code.startsWith('from __future__');
  const at = readStatements(source, language).find((statement) => !mustBeFirst(statement))?.offset ?? 0;
  return source.slice(0, at) + missing + source.slice(at);
}

function writeImport(statement: Import, language: Language): string {
  return language === 'python' ? pythonImport(statement) : typeScriptImport(statement);
}

function typeScriptImport({ module, bindings }: Import): string {
  const onlyTypes = bindings.every(({ isType }) => isType);
  const head = onlyTypes ? 'import type' : 'import';
  const [first] = bindings;
  if (first && !first.imported) return `${head} * as ${first.local} from '${module}';\n`;
  const names = bindings.map((each) => (each.isType && !onlyTypes ? `type ${nameOf(each)}` : nameOf(each)));
  const line = `${head} { ${names.join(', ')} } from '${module}';`;
  if (line.length <= LINE_WIDTH) return `${line}\n`;
  return `${head} {\n${names.map((name) => `  ${name},\n`).join('')}} from '${module}';\n`;
}

function pythonImport({ module, bindings }: Import): string {
  const [first] = bindings;
  if (first && !first.imported) return `import ${nameOf({ ...first, imported: module })}\n`;
  const names = bindings.map(nameOf);
  const line = `from ${module} import ${names.join(', ')}`;
  if (line.length <= LINE_WIDTH) return `${line}\n`;
  return `from ${module} import (\n${names.map((name) => `    ${name},\n`).join('')})\n`;
}

function nameOf({ imported, local }: Binding): string {
  return imported === local ? local : `${imported} as ${local}`;
}

/**
 * The file that an import would lead to in a language's folder. For a package, there's no such file.
 * @param importer the path of the file with the import
 */
export function fileOfImport({ module }: Import, importer: string, language: Language): string {
  if (language === 'python') return `${module.replaceAll('.', '/')}.py`;
  return new URL(module, `file:///${importer}`).pathname.slice(1);
}
