import { readFileSync, realpathSync, statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Message, Plugin } from 'esbuild';
import { withoutTypes } from '../../machine/without-types.ts';

/** How long a broken program gets to report its error, ms. */
const WITHIN_MS = 10_000;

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

/** The code can't be run. The message is what Node would print. */
export class BrokenProgram extends Error {}

/**
 * Bundles a system's code, with everything that it imports, for the simulated world.
 * @param folder the learner's code in TypeScript, with `main.ts`
 * @param system the system that `main.ts` starts
 * @param others more systems that it can start
 * @throws BrokenProgram if the code can't be read
 */
export async function buildProgram(
  folder: string,
  system: string,
  others: readonly string[] = [],
): Promise<Program> {
  // Like Node, esbuild names modules by their real paths.
  const real = realpathSync(folder);
  try {
    return await bundle(real, 'program.js', entry(real, [system, ...others]));
  } catch (error) {
    const [first] = (error as { errors?: Message[] }).errors ?? [];
    if (!first) throw error;
    throw new BrokenProgram(await whatNodeSays(folder, system), { cause: error });
  }
}

/**
 * Bundles modules without running anything. The program exports a function that returns a module by its name.
 * @param modules files without their extension: `messaging/retry`
 * @param read returns a file's text
 */
export function buildLibrary(folder: string, modules: readonly string[], read = readText): Promise<Program> {
  const lines = modules.map((name) => `__modules.set('${name}', () => require('./${name}.ts'));`);
  return bundle(realpathSync(folder), 'library.js', lines.join('\n'), { footer: 'return require;', read });
}

const readText = (path: string): string => readFileSync(path, 'utf8');

/** @param options.footer the last line of the code */
async function bundle(
  folder: string,
  name: string,
  contents: string,
  { footer = '', read = readText } = {},
): Promise<Program> {
  const { build } = await import('esbuild');
  const file = join(folder, name);
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: folder, sourcefile: 'start.ts', loader: 'ts' },
    // Modules are named by their path from here.
    absWorkingDir: folder,
    bundle: true,
    write: false,
    outfile: file,
    format: 'esm',
    platform: 'node',
    target: 'node22',
    sourcemap: 'external',
    sourcesContent: false,
    logLevel: 'silent',
    // Node refuses to run a program that imports what a module doesn't export.
    logOverride: { 'import-is-undefined': 'error' },
    // main.ts finds the system's module by its URL.
    supported: { 'dynamic-import': false },
    plugins: [learnersModules(read)],
    footer: { js: footer },
  });
  const [map, code] = outputFiles;
  return { code: code!.text, map: map!.text, folder, file };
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
function entry(folder: string, systems: readonly string[]): string {
  const present = systems.filter((system) => isFile(join(folder, system, 'main.ts')));
  const lines = present.map((system) => {
    const { href } = pathToFileURL(join(folder, system, 'main.ts'));
    return `__modules.set('${href}', () => require('./${system}/main.ts'));`;
  });
  return [...lines, `await import('./main.ts');`].join('\n');
}

/** Any import that doesn't end in `.ts`. esbuild resolves the others much faster on its own. */
const NOT_TYPESCRIPT = /([^s]|[^t]s|[^.]ts)$/;

/** Gets Node's modules from the simulated process, and tells each file its own URL. */
const learnersModules = (read: typeof readText): Plugin => ({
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
    onLoad({ filter: /\.[mc]?ts$/ }, ({ path }) => {
      const text = read(path);
      // esbuild would compile such code, but Node refuses to run it.
      if (NEEDS_COMPILER.test(text)) withoutTypes(text);
      const url = JSON.stringify(pathToFileURL(path).href);
      return { contents: text.replaceAll('import.meta.url', url), loader: 'ts' };
    });
  },
});

/** Starts the program like a live node, just to see which error it exits with. */
async function whatNodeSays(folder: string, system: string): Promise<string> {
  const { execa } = await import('execa');
  const run = execa(process.execPath, ['main.ts', system], {
    cwd: folder,
    env: { PATH: process.env.PATH },
    extendEnv: false,
    reject: false,
    all: true,
    timeout: WITHIN_MS,
  });
  return (await run).all;
}
