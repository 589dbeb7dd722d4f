import type { Language } from '../lessons/languages.ts';

/** The formatters' line width, as in `biome.json` and `python/pyproject.toml`. */
export const LINE_WIDTH = 110;

/**
 * Removes unused names from a file's imports, and formats the rest as the formatters would.
 *
 * @param complete the file with its exercises solved, because a starter keeps the imports that its exercises
 *   need
 */
export function dropUnusedImports(source: string, complete: string, language: Language): string {
  const used = usedNames(complete, language);
  const isUsed = (imported: string) => used.has(imported.split(' ').at(-1)!.split('.')[0]!);
  const kept = (names: string) => {
    const all = names.split(',').flatMap((name) => name.trim() || []);
    const some = all.filter(isUsed);
    return { names: some, isChanged: some.length < all.length };
  };
  if (language === 'typescript') {
    return source.replace(TYPESCRIPT_IMPORT, (statement, type: string, list: string, module: string) => {
      const { names, isChanged } = kept(list);
      if (!isChanged) return statement;
      return names.length === 0 ? '' : typescriptImport(type !== undefined, names, module);
    });
  }
  return source
    .replace(PYTHON_MODULE, (statement, module: string) => (isUsed(module) ? statement : DROPPED))
    .replace(PYTHON_IMPORT, (statement, module: string, long?: string, short?: string) => {
      const { names, isChanged } = kept((long ?? short)!);
      if (!isChanged) return statement;
      return names.length === 0 ? DROPPED : pythonImport(module, names);
    })
    .replace(DROPPED_GROUP, '')
    .replaceAll(DROPPED, '');
}

/**
 * The imports that a learner's file lacks, because they removed those that their own code doesn't need.
 *
 * @param complete our version of the file
 */
export function missingImports(source: string, complete: string, language: Language): string {
  const namesIn = (text: string) =>
    new Set(
      text
        .match(ANY_IMPORT)
        ?.join(' ')
        .replace(/\bfrom \S+|\S+ as /g, '')
        .match(/\w+/g),
    );
  const present = namesIn(source);
  const missing = [...namesIn(complete)].filter((name) => !present.has(name));
  const all = complete.match(ANY_IMPORT)?.map((statement) => `${statement}\n`) ?? [];
  return dropUnusedImports(all.join(''), missing.join(' '), language);
}

const ANY_IMPORT = /^(?:import|from) (?:[^\n{(]*[{(][^})]*)?.*/gm;
const TYPESCRIPT_IMPORT = /^import (type )?\{([^}]*)\} from '([^']*)';\n/gm;
/** Marks a dropped statement. If a whole group is dropped, so is the blank line before it. */
const DROPPED = '\0';
const DROPPED_GROUP = /(?<=\n)\n\0+(?=\n)/g;
const PYTHON_MODULE = /^import (\S+)\n/gm;
const PYTHON_IMPORT = /^from (\S+) import (?:\(([^)]*)\)|(.*))\n/gm;

function typescriptImport(type: boolean, names: string[], module: string): string {
  const onlyTypes = type || names.every((name) => name.startsWith('type '));
  const bare = onlyTypes ? names.map((name) => name.replace(/^type /, '')) : names;
  const head = onlyTypes ? 'import type {' : 'import {';
  const line = `${head} ${bare.join(', ')} } from '${module}';`;
  if (line.length <= LINE_WIDTH) return `${line}\n`;
  return `${head}\n${bare.map((name) => `  ${name},\n`).join('')}} from '${module}';\n`;
}

function pythonImport(module: string, names: string[]): string {
  const line = `from ${module} import ${names.join(', ')}`;
  if (line.length <= LINE_WIDTH) return `${line}\n`;
  return `from ${module} import (\n${names.map((name) => `    ${name},\n`).join('')})\n`;
}

/** Every name that the code uses, except members and names in imports, comments, and strings. */
function usedNames(source: string, language: Language): Set<string> {
  const code =
    language === 'typescript'
      ? source.replace(TYPESCRIPT_IMPORT, '').replace(TYPESCRIPT_TEXT, insertedIn('`', /\$\{([^}]*)\}/g))
      : source
          .replace(PYTHON_MODULE, '')
          .replace(PYTHON_IMPORT, '')
          .replace(PYTHON_TEXT, insertedIn('f', /\{([^}]*)\}/g));
  return new Set([...code.matchAll(/(?<![\w#]|(?<!\.)\.)[A-Za-z_]\w*/g)].map(([name]) => name));
}

const TYPESCRIPT_TEXT = /`(?:[^`\\]|\\.)*`|'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|\/\/.*|\/\*[\s\S]*?\*\//g;
const PYTHON_TEXT = /"""[\s\S]*?"""|f?"(?:[^"\\\n]|\\.)*"|f?'(?:[^'\\\n]|\\.)*'|#.*/g;

/** The code in a template string's placeholders. */
function insertedIn(start: string, inserted: RegExp): (text: string) => string {
  return (text) =>
    text.startsWith(start) ? [...text.matchAll(inserted)].map(([, code]) => code).join(' ') : '""';
}
