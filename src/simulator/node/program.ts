import { readFileSync, realpathSync, statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Location, Message, Plugin } from 'esbuild';
import { readStatements } from '../../course/source/statements.ts';
import { withoutTypes } from '../../machine/without-types.ts';

/** A learner's program as one piece of JavaScript that any number of processes can run. */
export interface Program {
  /** The body of an async function. Everything that it needs from outside is a parameter. */
  code: string;
  /** The source map from `code` to the learner's files, as JSON. */
  map: string;
  /** The folder of the learner's code. */
  folder: string;
  /** The name of the compiled program in stack traces. */
  file: string;
}

/**
 * Bundles a system's code, with everything that it imports, for the simulated world.
 * @param folder the learner's code in TypeScript
 * @param system the system that the program starts
 * @param options.others more systems that it can start
 * @param options.main the file that it starts with
 * @param options.keepNames whether classes and functions keep their `name` if esbuild renames them
 * @returns if the code can't be bundled, a program that only leaves the simulation
 */
export function buildProgram(
  folder: string,
  system: string,
  { others = [] as readonly string[], main = 'main.ts', keepNames = true } = {},
): Promise<Program> {
  // Like Node, esbuild names modules by their real paths.
  const real = realpathSync(folder);
  const file = join(real, 'program.js');
  const contents = entry(real, [system, ...others], main);
  return bundle(file, contents, { keepNames }).catch((error) => leaving(file, error));
}

/**
 * Bundles modules. The program exports a function that returns a module by its name. A module doesn't run until then,
 * unless it has a top-level `await`.
 * @param modules files without their extension: `messaging/retry`
 * @param texts are used in place of the files with these paths
 * @returns if the code can't be bundled, a program that only leaves the simulation
 */
export async function buildLibrary(
  folder: string,
  modules: readonly string[],
  texts?: ReadonlyMap<string, string>,
): Promise<Program> {
  const real = realpathSync(folder);
  const file = join(real, 'library.js');
  const read = (path: string) => texts?.get(relative(real, path).replaceAll(sep, '/')) ?? readText(path);
  const attempt = (awaited: readonly string[]) => {
    const lines = modules.map((name) => {
      const load = awaited.includes(name)
        ? `await import('./${name}.ts').then((module) => () => module, (error) => () => { throw error; })`
        : `() => require('./${name}.ts')`;
      return `__modules.set('${name}', ${load});`;
    });
    return bundle(file, lines.join('\n'), { footer: 'return require;', read });
  };
  // This fails if a module has a top-level `await`. Any other error comes back in the second attempt.
  const lazy = await attempt([]).catch(() => undefined);
  // esbuild wraps a module in an async function if it, or one that it imports, has a top-level `await`.
  const awaited = modules.filter((name) => !lazy || lazy.code.includes(`async "${name}.ts"()`));
  return lazy && awaited.length === 0 ? lazy : attempt(awaited).catch((error) => leaving(file, error));
}

/** Only Node decides whether code loads (`load-test.ts`), so esbuild's errors are the simulation's problem. */
function leaving(file: string, error: unknown): Program {
  const [first] = errorsIn(error);
  if (!first) throw error;
  const { text, location } = first;
  const place = location && { file: location.file, line: location.line };
  const code = `__leave(...${JSON.stringify([`code that the simulation can't load (${text})`, place])});`;
  const map = JSON.stringify({ version: 3, sources: [], names: [], mappings: '' });
  return { code, map, folder: dirname(file), file };
}

const errorsIn = (error: unknown): Message[] => (error as { errors?: Message[] }).errors ?? [];

const readText = (path: string): string => readFileSync(path, 'utf8');

/** What esbuild says about an assignment to a constant or an import. Node objects only when that line runs. */
const TO_CONSTANT = /^Cannot assign to (import |.* because it is a constant)/;

/** Stands in for such a name: `__constant(attempts).value += 1`. */
const CONSTANT = `const __constant = (value) => Object.defineProperty({}, 'value', {
  get: () => value,
  set() { throw new TypeError('Assignment to constant variable.'); },
});`;

/** @param assigned where this text assigns to constants */
function withConstants(text: string, assigned: readonly Location[]): string {
  if (assigned.length === 0) return text;
  const lines = text.split('\n');
  for (const { line, column, length } of assigned.toSorted((a, b) => b.column - a.column)) {
    const part = (from: number, to?: number) => Buffer.from(lines[line - 1]!).toString('utf8', from, to);
    lines[line - 1] =
      `${part(0, column)}__constant(${part(column, column + length)}).value${part(column + length)}`;
  }
  return lines.join('\n');
}

/** Loads a module for another one, and waits for it, unless it's already waiting for that one. */
const IMPORT =
  'const __awaited = new Map(), __import = (importer, module) => {' +
  ' for (let next = module; next; next = __awaited.get(next)) if (next === importer) return;' +
  ' __awaited.set(importer, module); return module(); };';

/** With a top-level `await`, esbuild lets modules that import each other wait for each other forever. Node doesn't. */
function withCycles(code: string): string {
  let importer: string | undefined;
  const changed = code.replace(
    /^var (init_\S+) = __esm\(|^ {4}await (init_\w+)\(\);$/gm,
    (line, own, other) => {
      importer = own ?? importer;
      return other ? `await __import(${importer}, ${other});` : line;
    },
  );
  return changed === code ? code : IMPORT + changed;
}

/**
 * @param options.footer the last line of the code
 * @param assigned where the code assigns to constants, once that's known
 */
async function bundle(
  file: string,
  contents: string,
  { footer = '', read = readText, keepNames = true } = {},
  assigned: readonly Location[] = [],
): Promise<Program> {
  const { build } = await import('esbuild');
  const folder = dirname(file);
  const building = build({
    stdin: { contents, resolveDir: folder, sourcefile: 'start.ts', loader: 'ts' },
    // Modules are named by their path from here.
    absWorkingDir: folder,
    bundle: true,
    write: false,
    outfile: file,
    format: 'esm',
    platform: 'node',
    // Node runs the code as it's written, and esbuild's shim for `using` rethrows old errors in a loop.
    target: 'esnext',
    // The inspector that looks for endless loops would halt there, and so would an editor's.
    drop: ['debugger'],
    keepNames,
    // `withMeta` declares it in each module.
    define: { 'import.meta': 'import_meta' },
    sourcemap: 'external',
    sourcesContent: false,
    logLevel: 'silent',
    // Like Node, ignore tsconfig.json, and run the modules of unused imports, too.
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    // main.ts finds the system's module by its URL.
    supported: { 'dynamic-import': false },
    plugins: [learnersModules(read, folder, assigned)],
    banner: { js: assigned.length > 0 ? CONSTANT : '' },
    footer: { js: footer },
  });
  try {
    const [map, code] = (await building).outputFiles;
    return { code: withCycles(code!.text), map: map!.text, folder, file };
  } catch (error) {
    const found = errorsIn(error).flatMap(({ text, location }) => (TO_CONSTANT.test(text) && location) || []);
    if (found.length === 0 || assigned.length > 0) throw error;
    return bundle(file, contents, { footer, read, keepNames }, found);
  }
}

/** Code that might have an enum, a namespace, or a parameter property, which Node can't run. */
const NEEDS_COMPILER =
  /\b(enum|namespace) |\bconstructor\s*\([^{]*\b(private|protected|public|readonly)\s+\w+\??\s*[:=,)]|\bimport \w+ = /;

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

/**
 * Adds the systems' modules to the bundle, because the course's `main.ts` imports them by their URLs. A program that's
 * organized in another way doesn't have them.
 */
function entry(folder: string, systems: readonly string[], main: string): string {
  const present = systems.filter((system) => isFile(join(folder, system, 'main.ts')));
  const lines = present.map((system) => {
    const { href } = pathToFileURL(join(folder, system, 'main.ts'));
    // The module can have a top-level `await`. esbuild copies what `require` returns, which a real promise wouldn't survive.
    return `__modules.set(${JSON.stringify(href)}, () => ({ then: (...to) => import('./${system}/main.ts').then(...to) }));`;
  });
  if (main !== 'main.ts') lines.push(`process.argv[1] = ${JSON.stringify(join(folder, main))};`);
  return [...lines, `await import('./${main}');`].join('\n');
}

/** Any import that doesn't end in `.ts`. esbuild resolves the others much faster on its own. */
const NOT_TYPESCRIPT = /([^s]|[^t]s|[^.]ts)$/;

/** Gets Node's modules from the simulated process, and gives each file what Node would. */
const learnersModules = (read: typeof readText, folder: string, assigned: readonly Location[]): Plugin => ({
  name: 'learners-modules',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: NOT_TYPESCRIPT }, ({ path, importer, resolveDir }) => {
      if (isBuiltin(path)) return { path, namespace: 'built-in' };
      // Unlike Node, esbuild would also try other extensions and look in folders.
      const isOwn = path.startsWith('.') && !importer.includes('node_modules');
      return isOwn && !isFile(join(resolveDir, path)) ? { errors: [{ text: `no file ${path}` }] } : undefined;
    });
    onLoad({ filter: /.*/, namespace: 'built-in' }, ({ path }) => ({
      contents: `module.exports = __builtIn(${JSON.stringify(path.replace(/^node:/, ''))})`,
    }));
    onLoad({ filter: /\.m?[jt]s$/ }, ({ path }) => {
      const isTyped = path.endsWith('ts');
      const text = isTyped ? read(path) : readText(path);
      // esbuild would compile such code, but Node refuses to run it.
      if (isTyped && NEEDS_COMPILER.test(text)) withoutTypes(text);
      const here = assigned.filter(({ file }) => resolve(folder, file) === path);
      return {
        contents: withConstants(withMeta(withRequire(text), path), here),
        loader: isTyped ? 'ts' : 'js',
      };
    });
  },
});

/** Gives a module its own `import.meta`, with only the members that it mentions. Every line keeps its number. */
function withMeta(text: string, path: string): string {
  if (!text.includes('import.meta')) return text;
  const members = Object.entries({
    url: JSON.stringify(pathToFileURL(path).href),
    dirname: JSON.stringify(dirname(path)),
    filename: JSON.stringify(path),
    main: `${JSON.stringify(pathToFileURL(path).href)} === __builtIn('url').pathToFileURL(process.argv[1]).href`,
    resolve: `__leave.bind(null, 'import.meta.resolve', undefined)`,
  });
  const [, ...rest] = text.split('import.meta');
  const isMentioned = (name: string) =>
    rest.some((after) => after.startsWith(`.${name}`) || after[0] !== '.');
  const meta = members.flatMap(([name, value]) => (isMentioned(name) ? `${name}: ${value}` : []));
  return `const import_meta = { ${meta} }; ${text.replace(/^#!/, '//')}`;
}

/** These patterns match the `code` of a statement, which has no layout, comments, or strings. */
const OWN_REQUIRE = /^const require = (\w+\.)?createRequire\(import\.meta\.\w+\)$/;
const KNOWS_REQUIRE = /\b(const|let|var|function|typeof) require\b/;

const NO_REQUIRE = `
function require() {
  const error = new ReferenceError('require is not defined in ES module scope, you can use import instead');
  Error.captureStackTrace(error, require);
  throw error;
}`;

/** esbuild bundles whatever `require` names, but in an ES module, Node has no such function unless the code makes one. */
function withRequire(text: string): string {
  // Parsing takes a while, and few modules need it.
  if (!/\brequire\s*[(=]/.test(text) || !/\b(import|export)\b/.test(text)) return text;
  const statements = readStatements(text, 'typescript');
  const has = (pattern: RegExp) => statements.some(({ code }) => pattern.test(code));
  const own = statements.find(({ code }) => OWN_REQUIRE.test(code));
  if (own && !has(/\brequire\.\w/)) {
    const lineBreaks = own.text.replace(/[^\n]/g, '');
    return `${text.slice(0, own.offset)};${lineBreaks}${text.slice(own.offset + own.text.length)}`;
  }
  const isMissing = has(/\brequire\(/) && !has(KNOWS_REQUIRE);
  return isMissing && has(/^(import|export)\b(?! ?\()/) ? text + NO_REQUIRE : text;
}
