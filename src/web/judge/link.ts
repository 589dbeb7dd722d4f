/** Makes a `Program` from texts. On a machine, esbuild does that, but it's ten times the size of the whole judge. */
import { dirname, join } from 'node:path';
import type { Sources } from '../../course/derive/our-versions.ts';
import type { Program } from '../../simulator/index.ts';
import type { LineMap } from '../node/modules.ts';
import { ADD_FRAME } from './own-stacks.ts';
import { Refusal, type Translated, translate } from './translate.ts';

/** The packages that code can import, each as one CommonJS file, by name. */
export const packages = new Map<string, string>();

/** The latest translation of each file. Between two runs, usually only one file changes. */
const translations = new Map<string, { text: string; module: Translated }>();

/** Runs each module once. A module with a top-level `await` has to be imported before it's required. */
const LOADER = `const __files = {}, __watchLoop = globalThis.dscWatchLoop ?? (() => () => {});
${ADD_FRAME}
const __run = (file) => {
  const module = __files[file], url = 'file://' + __folder + '/' + file;
  const find = (name) => /^(\\.|file:)/.test(name) ? decodeURI(new URL(name, url).pathname).slice(__folder.length + 1) : name;
  const meta = { url, main: module.isMain === true, filename: url.slice(7), dirname: url.slice(7, url.lastIndexOf('/')) };
  module.exports ??= {};
  return module.define(module, module.exports, (name) => __require(find(name)), (name) => __load(find(name)), meta, (line) => __watchLoop(file, line), __addFrame.bind(null, meta.filename))();
};
const __require = (file) => {
  const module = __files[file];
  if (!module) return __builtIn(file);
  try { if (!module.exports) __run(file); } catch (error) { module.error = error; }
  if (module.error) throw module.error;
  return module.exports;
};
const __load = async (file) => {
  const module = __files[file];
  if (!module || module.exports) return __require(file);
  module.exports = {};
  try { for (const other of module.imports) await __load(other); await __run(file); } catch (error) { module.error = error; }
  return __require(file);
};`;

/**
 * A program that starts with the file `main`. If there's a global `dscWatchLoop`, its loops report to that (`loops.ts`).
 * @param folder where the code seems to be
 * @throws Refusal if Node wouldn't load the code
 */
export function linkProgram(folder: string, system: string, texts: Sources, main = 'main.ts'): Program {
  if (!texts.has(main)) throw new Refusal(`Error: Cannot find module '${join(folder, main)}'`);
  const entries = [`${system}/main.ts`, main].filter((file) => texts.has(file));
  const start = `process.argv[1] = __folder + '/${main}'; __files['${main}'].isMain = true; await __load('${main}');`;
  return { ...concatenate(folder, collect(folder, entries, texts), start), file: join(folder, 'program.js') };
}

/** Like `buildLibrary` in `simulator/node/program.ts`. */
export async function linkLibrary(
  folder: string,
  names: readonly string[],
  texts: Sources,
): Promise<Program> {
  const file = join(folder, 'library.js');
  try {
    const entries = names.map((name) => `${name}.ts`);
    const modules = collect(folder, entries, texts);
    // A module that doesn't load throws again if a function needs it.
    const awaited = [...modules].map(([name, { isAsync }]) =>
      isAsync ? `await __load('${name}').catch(() => {});` : '',
    );
    const start = `${awaited.join('')} return (name) => __require(name + '.ts');`;
    return { ...concatenate(folder, modules, start), file };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    // The whole program is refused, too, and that's what gets explained.
    return { code: `__leave("code that can't be loaded");`, map: '[]', folder, file };
  }
}

const targetOf = (importer: string, name: string) =>
  name.startsWith('.') ? join(dirname(importer), name) : name;

/** These files and everything that they import. @throws Refusal */
function collect(folder: string, entries: readonly string[], texts: Sources): Map<string, Translated> {
  const modules = new Map<string, Translated>();
  const exportsOf = (name: string, importer: string): string[] | undefined => {
    const builtIn = NODE_EXPORTS[name.replace(/^node:/, '')];
    if (builtIn) return [...builtIn, 'default'];
    const target = targetOf(importer, name);
    const from = `imported from ${join(folder, importer)}`;
    if (name.startsWith('.')) {
      if (!texts.has(target))
        throw new Refusal(`Error: Cannot find module '${join(folder, target)}' ${from}`);
      return add(target).exports;
    }
    const code = packages.get(name);
    if (code) modules.set(name, { code, imports: [], exports: undefined, isAsync: false });
    else if (!name.startsWith('node:')) throw new Refusal(`Error: Cannot find package '${name}' ${from}`);
    return undefined;
  };
  const add = (file: string): Translated => {
    const linked = modules.get(file);
    if (linked) return linked;
    const path = join(folder, file);
    const text = texts.get(file)!;
    const known = translations.get(file);
    const source = file.endsWith('.json') ? `export default ${text}` : text.replace(/^#!/, '//');
    const module = known?.text === text ? known.module : translate(source, path);
    translations.set(file, { text, module });
    modules.set(file, module);
    for (const { from, names } of module.imports) {
      const exported = exportsOf(from, file);
      const missing = exported && names.find(({ name }) => !exported.includes(name));
      if (!missing) continue;
      const { name, line } = missing;
      const error = `SyntaxError: The requested module '${from}' does not provide an export named '${name}'`;
      throw new Refusal(error, `${path}:${line}:${text.split('\n')[line - 1]!.indexOf(name) + 1 || 1}`);
    }
    return module;
  };
  for (const entry of entries) add(entry);
  return modules;
}

function concatenate(folder: string, modules: Map<string, Translated>, start: string): Omit<Program, 'file'> {
  const lines = [`const __folder = ${JSON.stringify(folder)};`, ...LOADER.split('\n')];
  const map: LineMap = [];
  for (const [file, { code, imports, isAsync }] of modules) {
    const targets = JSON.stringify(imports.map(({ from }) => targetOf(file, from)));
    const define = `(module, exports, require, __import, __meta, __watch, __frame) => ${isAsync ? 'async ' : ''}() => {`;
    lines.push(`__files['${file}'] = { imports: ${targets}, define: ${define}`);
    map.push([packages.has(file) ? `node_modules/${file}/index.js` : file, lines.length]);
    lines.push(...code.split('\n'), '} };');
  }
  map.push(['', lines.length]);
  return { code: [...lines, start].join('\n'), map: JSON.stringify(map), folder };
}
