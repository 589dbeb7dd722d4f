import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { readSkeleton } from '../../course/derive/derive-tree.ts';
import { SETTINGS_FILE } from '../../course/incidents/deployment.ts';
import { moduleSpecifiers, typeScriptOutline } from '../../course/source/typescript-outline.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { originalText } from '../../course/workspace/write-files.ts';
import { decodeText } from '../../machine/files/files.ts';
import { withSlashes } from '../../machine/system.ts';
import { type CodePlace, firstMatchOf, type OwnCode } from './own-code.ts';

/** What dsc knows about an error beyond what the runtime prints. */
export interface Cause {
  /** A clearer message than the runtime's. */
  message?: string;
  /** Set if the runtime doesn't print one. */
  place?: CodePlace | undefined;
  /** What to do. */
  fix?: string | undefined;
}

interface Found {
  /** The pattern's capture groups. */
  groups: string[];
  code: OwnCode;
  /** The place that the runtime printed. */
  place: CodePlace | undefined;
}

type Explain = (found: Found) => Cause | Promise<Cause>;

/** What Node and Python say if code in a container writes a file where it can't, such as a log for debugging. */
export const READ_ONLY = {
  pattern: /read-only file system/i,
  fix: 'In Docker, nodes can only write to DATA_DIR and /tmp. Put the file there, or print instead.',
};

/** What Node and Python say if they can't listen on a port. Node names the port. */
export const PORT_IN_USE =
  /(?:address already in use|only one usage of each socket address)\D*(?:[\d.]*:)?(\d+)?/i;

/** What the usual parsers of command lines say about an argument that they don't know. */
export const EXTRA_ARGUMENT = /(unexpected( extra)?|unrecognized) argument|too many arguments/i;

/** Error messages from Node.js, Python, and the course's code that reads settings. */
const CAUSES: readonly [RegExp, Explain][] = [
  [/^Cannot find module '(.+)' imported from (.+)$/, missingFile],
  [/^Directory import '(.+)' is not supported .*imported from (.+)$/, importedFolder],
  [
    /^Cannot find package '.+[\\/]node_modules[\\/]((?:@.+?[\\/])?.+?)[\\/].*' imported from (.+)$/,
    packageWithoutCode,
  ],
  [/^Cannot find package '(.+)' imported from (.+)$/, missingPackage],
  [
    /^Package subpath .+[\\/]node_modules[\\/](.+)[\\/]package\.json imported from (.+)$/,
    missingPartOfPackage,
  ],
  [/^Module "(file:.+\.json)" needs an import attribute/, importedJson],
  [/^The requested module '(.+)' does not provide an export named '(.+)'$/, missingExport],
  [/^TypeScript (.+) is not supported in strip-only mode$/, notOnlyTypes],
  [
    /^Named export '(.+)' not found. The requested module '(.+)' is a CommonJS/,
    ({ groups: [name = '', module = ''] }) => notImportedByName(name, module),
  ],
  [/^Invalid or unexpected token$/, unexpectedToken],
  [/^f-string/, badFString],
  [
    /^(Expected |Expression expected|Unexpected (token|eof)|Unterminated |'import', and 'export' )(?!.*\bJSON\b)/s,
    unfinished,
  ],
  [/^not implemented: /, reachedWhileLoading],
  [PORT_IN_USE, portInUse],
  [READ_ONLY.pattern, () => ({ fix: READ_ONLY.fix })],
  [
    EXTRA_ARGUMENT,
    () => ({ fix: "Nodes get their system's name as an argument, so start a file that accepts it." }),
  ],
  [/^No module named '([^']+)'(?:$|\.)/, missingModule],
  [/^source code (string )?cannot contain null bytes$/, (found) => notUtf8(found, '.py')],
  [/^Unexpected character '(\ufffd|\0|\\0)'/, (found) => notUtf8(found, '.ts')],
  [/^cannot import name '(.+?)' from '(.+?)'/, missingName],
  [/^'?([A-Z][A-Z0-9_]{2,})'?(?: is missing| is not .*| has an entry .*| names .*)?$/, wrongSetting],
];

/** @returns an empty object if there's nothing to add to the error's message */
export async function knownCause(
  message: string,
  code: OwnCode,
  place: CodePlace | undefined,
): Promise<Cause> {
  for (const [pattern, explain] of CAUSES) {
    const found = pattern.exec(message);
    if (found) return explain({ groups: found.slice(1), code, place });
  }
  return {};
}

/**
 * Finds the import that failed.
 * @param target a file on this machine, or a package
 * @param importer the importing file as the runtime names it; without it, all files are searched
 */
async function importOf(target: string, code: OwnCode, importer?: string): Promise<CodePlace | undefined> {
  const files = importer === undefined ? await code.files('.ts') : [code.find(importer) ?? []].flat();
  return code.search(files, (source, file) =>
    moduleSpecifiers(source).find(({ from, to }) => {
      const specifier = source.slice(from, to);
      const wanted = specifier.startsWith('.') ? resolve(dirname(file), specifier) : specifier;
      return wanted === target || wanted.startsWith(`${target}/`);
    }),
  );
}

function specifierAt({ source, column, width }: CodePlace): string {
  return source.slice(column - 1, column - 1 + width);
}

async function missingFile({ groups: [target = '', importer], code }: Found): Promise<Cause> {
  const wanted = code.find(target);
  const place = wanted && (await importOf(wanted, code, importer));
  if (!place) return {};
  const specifier = specifierAt(place);
  const message = `Cannot find module '${specifier}'`;
  const stem = wanted.replace(/\.m?js$/, '');
  if (!existsSync(`${stem}.ts`)) {
    const fix = (await howToRestore(wanted, code)) ?? (await whatIsThere(dirname(wanted), '.ts', code));
    return { message, place, fix };
  }
  return { message, place, fix: `Write the whole file name: '${specifier.replace(/\.m?js$/, '')}.ts'` };
}

async function importedFolder({ groups: [target = '', importer], code }: Found): Promise<Cause> {
  const folder = code.find(target);
  const place = folder && (await importOf(folder, code, importer));
  if (!place) return {};
  const message = `'${specifierAt(place)}' is a folder`;
  return { message, place, fix: await whatIsThere(folder, '.ts', code) };
}

async function missingPackage({ groups: [name = '', importer], code }: Found): Promise<Cause> {
  const place = await importOf(name, code, importer);
  const message = `Cannot find package '${name}'`;
  if (existsSync(join(code.folder, name)) || (await findOwnModule(name, '.ts', code))) {
    return { message, place, fix: "The path to your own file must start with './' or '../'." };
  }
  const folder = basename(code.folder);
  const fix = `If the name is right, install it: npm install --prefix ${folder} ${name}`;
  return { message, place, fix: fix + (await dockerfileNote(code, 'package.json')) };
}

/** Editors suggest imports from packages that have only types, such as `undici-types`. */
async function packageWithoutCode({ groups: [folder = '', importer], code }: Found): Promise<Cause> {
  const name = withSlashes(folder);
  return {
    message: `The package '${name}' has no code to import`,
    place: await importOf(name, code, importer),
    fix: 'Remove this import. If you need a type from it, write: import type { ... }',
  };
}

async function missingPartOfPackage({ groups: [name = '', importer], code }: Found): Promise<Cause> {
  return { place: await importOf(name, code, importer) };
}

async function importedJson({ groups: [target = ''], code }: Found): Promise<Cause> {
  const file = code.find(target);
  const place = file && (await importOf(file, code));
  return { ...(place && { place }), fix: "Add this after the file's name: with { type: 'json' }" };
}

async function missingExport({ groups: [module = '', name = ''], code, place }: Found): Promise<Cause> {
  if (!place || module.startsWith('node:')) return {};
  if (!module.startsWith('.') || module.endsWith('.cjs')) return notImportedByName(name, module);
  const empty = await emptyFile(join(dirname(place.file), module), code);
  if (empty) return empty;
  const declared = await code.search([join(dirname(place.file), module)], (source) =>
    typeScriptOutline(source).declarations.find(
      (each) => each.name === name && each.kind === 'type' && !each.signature.startsWith('class'),
    ),
  );
  return declared
    ? { fix: `${name} is a type, and Node.js removes types. Write: import { type ${name} }` }
    : {};
}

function notOnlyTypes({ groups: [syntax = ''] }: Found): Cause {
  const instead = {
    enum: 'Use an object instead: const Color = { red: 1 } as const',
    'namespace declaration': 'Use a separate file instead, and import it.',
    'parameter property': 'Declare the field in the class, and assign it in the constructor.',
  }[syntax];
  return {
    fix: `Node.js only removes types, but this syntax is more than a type. ${instead ?? ''}`.trim(),
  };
}

function notImportedByName(name: string, module: string): Cause {
  const whole = `import pkg from '${module}'; const { ${name} } = pkg;`;
  return {
    fix: `If the name is right, it's a type, or the package is CommonJS. For CommonJS, write: ${whole}`,
  };
}

function unexpectedToken({ place }: Found): Cause {
  if (place?.source[place.column - 1] !== '@') return {};
  return { fix: "Node.js can't run decorators. Remove this one, and call a function instead." };
}

function badFString(): Cause {
  return { fix: 'Close every brace. To show a brace itself, write it twice.' };
}

/** The parser notices an unfinished line only in the next one, and an open brace even later. */
async function unfinished({ code, place }: Found): Promise<Cause> {
  const fix = 'Look for an unfinished line, or a missing brace, bracket, or quote, here or above.';
  if (!place) return { fix };
  const skeleton = () =>
    readSkeleton(code.within(place.file).replace(/\.ts$/, ''), 'typescript').catch(() => undefined);
  const given = ((await originalText(place.file)) ?? (await skeleton()))?.split('\n');
  if (!given) return { fix };
  const { diffArrays } = await import('diff');
  let line = 0;
  let lastAdded = 0;
  for (const { added, removed, value } of diffArrays(
    given,
    (await code.lines(place.file)).slice(0, place.line),
  )) {
    for (const text of removed ? [] : value) {
      line += 1;
      if (added && text.trim() !== '') lastAdded = line;
    }
  }
  if (lastAdded === 0 || lastAdded === place.line) return { fix };
  return { fix: `${fix} Begin at line ${lastAdded}, which you wrote.` };
}

function reachedWhileLoading(): Cause {
  return {
    fix: 'Your code reaches this line while it loads. Delete the line, or the call that leads to it.',
  };
}

/** Node.js prints the port, but not the line. */
async function portInUse({ groups: [port], code, place }: Found): Promise<Cause> {
  const files = place ? [] : await code.files('.ts');
  const named = port && (await code.search(files, firstMatchOf(new RegExp(`\\b${port}\\b`))));
  const listens = named || (await code.search(files, firstMatchOf(/\.listen\(/)));
  const once = 'Listen only once, on the port in the environment variable PORT. Each node has its own.';
  // Node.js sets that option by itself.
  const reuse = " Set SO_REUSEADDR, too, or the port can't be used for a minute after a restart.";
  return {
    ...(listens && { place: listens }),
    fix: port ? once : once + reuse,
  };
}

async function missingModule({ groups: [name = ''], code }: Found): Promise<Cause> {
  const [first = '', ...rest] = name.split('.');
  const restore = await howToRestore(join(code.folder, first, ...rest), code);
  if (restore) return { fix: restore };
  if (rest.length > 0 && existsSync(join(code.folder, first))) {
    return { fix: await whatIsThere(join(code.folder, first, ...rest.slice(0, -1)), '.py', code) };
  }
  if (first === basename(code.folder))
    return { fix: `Imports start inside the folder ${first}, so remove "${first}." from this one.` };
  const own = await findOwnModule(first, '.py', code);
  if (own)
    return {
      fix: `Imports start inside the folder ${basename(code.folder)}, so write "${own}" instead of "${first}".`,
    };
  const requirements = `${basename(code.folder)}/requirements.txt`;
  const fix = `If the name is right, add its package to ${requirements}, and dsc will install it.`;
  return { fix: fix + (await dockerfileNote(code, 'requirements.txt')) };
}

/**
 * Finds a file or a folder of code with this name. A package of the same name would be a stranger's.
 * @returns its path, with dots: `workqueue.helpers`
 */
async function findOwnModule(name: string, ending: string, code: OwnCode): Promise<string | undefined> {
  const plain = (part: string) =>
    part
      .replace(/\.\w+$/, '')
      .replaceAll('-', '_')
      .toLowerCase();
  for (const file of await code.files(ending)) {
    const parts = code.within(file).slice(0, -ending.length).split('/');
    const index = parts.map(plain).indexOf(plain(name));
    if (index >= 0) return parts.slice(0, index + 1).join('.');
  }
  return undefined;
}

/** In `from messaging import retry`, the name can be a module. */
async function missingName({ groups: [name = '', from = ''], code }: Found): Promise<Cause> {
  const module = join(code.folder, ...from.split('.'));
  return (await emptyFile(`${module}.py`, code)) ?? { fix: await howToRestore(join(module, name), code) };
}

/** If an imported file is empty, the mistake isn't where it's imported. @returns undefined for any other file */
async function emptyFile(file: string, code: OwnCode): Promise<Cause | undefined> {
  if (!existsSync(file) || (await code.lines(file)).join('').trim() !== '') return undefined;
  return {
    place: startOf(file, code),
    fix: `${code.within(file)} is empty. Undo your last edit, or save the file again.`,
  };
}

/** Python names the file that has the import, rather than the one that it couldn't read. */
async function notUtf8({ code }: Found, extension: string): Promise<Cause> {
  for (const file of await code.files(extension)) {
    if (!(await readFile(file)).includes(0)) continue;
    const fix = `Save ${code.within(file)} as UTF-8. It has null bytes, as a file in UTF-16 does.`;
    return { place: startOf(file, code), fix };
  }
  return {};
}

function startOf(file: string, code: OwnCode): CodePlace {
  return code.place(file, 1, { column: 1, width: 1, source: '' });
}

/**
 * @param path a file or a folder that's missing. A Python file's extension can be left out.
 * @returns undefined unless dsc had put it there
 */
async function howToRestore(path: string, code: OwnCode): Promise<string | undefined> {
  const workspace = await findWorkspace(code.folder);
  if (!workspace) return undefined;
  const { shipped } = await readProgress(workspace);
  const wanted = withSlashes(relative(workspace, path));
  const isWanted = (file: string) =>
    file === wanted || file === `${wanted}.py` || file.startsWith(`${wanted}/`);
  const missing = Object.keys(shipped).find((file) => isWanted(file) && !existsSync(join(workspace, file)));
  return missing && `${missing} is missing. If you have no copy, dsc start brings back the course's version.`;
}

/** A Dockerfile of the learner's own might never read the list of packages. There's no note if it's unreadable. */
async function dockerfileNote(code: OwnCode, manifest: string): Promise<string> {
  const dockerfile = await readFile(join(code.folder, 'Dockerfile')).then(decodeText, () => manifest);
  const isRead = dockerfile.replaceAll('*', '').includes(manifest);
  return isRead ? '' : ` (For Docker, your Dockerfile also has to install what ${manifest} lists.)`;
}

/** Matches errors from the course's own code, and the bare name that Python's `os.environ` reports. */
function wrongSetting({ groups: [name = ''], code, place }: Found): Cause {
  if (place && !/\benv(iron)?\b/.test(place.source)) return {};
  if (existsSync(join(dirname(code.folder), SETTINGS_FILE)))
    return { fix: `Correct ${name} in ${SETTINGS_FILE}.` };
  const value = process.env[name];
  return {
    fix:
      value === undefined
        ? `Nodes get ${name} from their environment: set it in the Compose file.`
        : `Your shell has ${name}=${value}: correct it, or unset ${name}.`,
  };
}

/** Lists a folder's files of this kind, because the right one is probably among them. Never throws. */
async function whatIsThere(folder: string, ending: string, code: OwnCode): Promise<string | undefined> {
  const names = await readdir(folder).catch(() => []);
  const files = names.filter((name) => name.endsWith(ending)).sort();
  const where = code.within(folder) || basename(code.folder);
  return files.length > 0 ? `${where} has ${files.join(', ')}` : undefined;
}
