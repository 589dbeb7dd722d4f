/** Builds the bundle: dsc's code, its lessons, and its packages, in a few files. `src/machine/bundle/` starts it. */
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { basename } from 'node:path';
import { type BuildOptions, build, type Plugin } from 'esbuild';
import { BUNDLED_SIMULATOR, simulatorForPages } from '../../src/book/clusters/page-scripts.ts';
import { BUNDLED_SOURCES, loadParsedSources } from '../../src/book/pages/parsed-sources.ts';
import { panelFile } from '../../src/book/server/panel-files.ts';
import {
  AUTHORING,
  BUNDLE_FOLDER,
  CHAT_PERSON,
  LARGE_PACKAGES,
  LARGE_PROGRAMS,
  LESSONS_SCRIPT,
  OWN_SCRIPT,
  SCRIPTS,
  SMALL_PROGRAMS,
  scriptFile,
} from '../../src/machine/bundle/programs.ts';
import { atomicWrite } from '../../src/machine/files/atomic-write.ts';
import { readText } from '../../src/machine/files/files.ts';
import { writeInventory } from '../../src/machine/files/inventory.ts';
import { withLock } from '../../src/machine/files/lock.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { licensesOf } from './licenses.ts';
import { describeSources, findPaths, SOURCES_FILE } from './sources.ts';

/** Optional native code that makes ssh2 and ws faster. Both work without it. */
const NATIVE_EXTRAS = ['cpu-features', '*.node', 'bufferutil', 'utf-8-validate'];

const COMMON = {
  absWorkingDir: packagePath(),
  bundle: true,
  platform: 'node',
  target: 'node26',
  // Only a clone needs jsdom, to check the book's diagrams.
  external: ['esbuild', 'jsdom', ...NATIVE_EXTRAS],
  // They're in LICENSES.txt.
  legalComments: 'none',
  metafile: true,
  write: false,
  logLevel: 'error',
} satisfies BuildOptions;

/** Two builds at the same time take turns. */
const WRITING = { name: '.build.lock', waitMs: 60_000 };

/** @throws esbuild's error, which it has already printed */
export async function buildBundle(): Promise<void> {
  // This comes first, so that an edit during the build makes the bundle outdated.
  const sources = describeSources();
  const lessons = findPaths(['lessons/**/*.ts']);
  const [programs, ...scripts] = await Promise.all([
    buildPrograms(),
    buildScript(OWN_SCRIPT, ownEntry(lessons)),
    buildScript(LESSONS_SCRIPT, `module.exports = { ${importersOf(lessons)} };`),
    ...LARGE_PACKAGES.map((name) => buildScript(name, packageEntry(name))),
  ]);
  const inputs = Object.assign({}, ...[programs, ...scripts].map(({ metafile }) => metafile.inputs));
  const files = new Map([
    ...scripts
      .flatMap(({ outputFiles }) => outputFiles)
      .map(({ path, text }) => [basename(path), inAscii(text)] as const),
    ...programs.outputFiles.map(({ path, text }) => [basename(path), text] as const),
    [basename(BUNDLED_SIMULATOR), await simulatorForPages()],
    [basename(BUNDLED_SOURCES), JSON.stringify(await loadParsedSources())],
    [CHAT_PERSON.bundled, await buildModule(CHAT_PERSON.source)],
    ['panel.js', await panelFile('panel.js')],
    ['panel.css', await panelFile('panel.css')],
    ['LICENSES.txt', licensesOf({ inputs })],
    // The `open` package looks for this script next to its own code.
    ['xdg-open', await readFile(packagePath('node_modules/open/xdg-open'), 'utf8')],
  ]);
  await withLock(packagePath('dist'), 'build', () => writeBundle(files, sources), WRITING);
}

/** Replaces the files one by one, so that commands that are running can still start their workers. */
async function writeBundle(files: ReadonlyMap<string, string>, sources: string): Promise<void> {
  await rm(SOURCES_FILE, { force: true });
  await mkdir(packagePath(BUNDLE_FOLDER), { recursive: true });
  for (const [name, text] of files)
    await atomicWrite(packagePath(BUNDLE_FOLDER, name), text, text.startsWith('#!') ? 0o777 : 0o666);
  for (const name of await readdir(packagePath(BUNDLE_FOLDER)))
    if (!files.has(name)) await rm(packagePath(BUNDLE_FOLDER, name), { recursive: true });
  await writeInventory(packagePath(BUNDLE_FOLDER));
  await atomicWrite(SOURCES_FILE, sources);
}

export async function buildBundleIfOutdated(): Promise<void> {
  if ((await readText(SOURCES_FILE)) !== describeSources()) await buildBundle();
}

/** Exports the large programs, and registers the lessons. It includes each `lesson.ts`, which most commands need. */
function ownEntry(lessons: readonly string[]): string {
  const programs = Object.entries(LARGE_PROGRAMS).map(([name, path]) => `${name}: () => import('./${path}')`);
  return `
    import { bundledLessons } from './src/course/lessons/lesson-modules.ts';
    const included = { ${importersOf(lessons.filter((path) => path.endsWith('/lesson.ts')))} };
    for (const path of ${JSON.stringify(lessons)})
      bundledLessons.set(path, included[path] ?? (() => require('${LESSONS_SCRIPT}')[path]()));
    export const programs = { ${programs.join(', ')} };
    export const authoring = () => require('./src/verify/authoring.ts');`;
}

/** An object's entries, with a function for each path. As in the sources, a module runs only once it's imported. */
function importersOf(paths: readonly string[]): string {
  return paths.map((path) => `'${path}': () => import('./${path}')`).join(', ');
}

/** To other scripts, the package looks like one in CommonJS, where the exports are also the default export. */
function packageEntry(name: string): string {
  return `const all = require('${name}'); module.exports = all.__esModule ? (all.default ?? all) : all;`;
}

/** Leaves out what other scripts have. A package keeps all of its dependencies, because it might need other versions. */
function withoutOtherScripts(name: string): Plugin {
  return {
    name: 'without-other-scripts',
    setup({ onResolve }) {
      if (LARGE_PACKAGES.includes(name)) return;
      onResolve({ filter: new RegExp(`^(${SCRIPTS.join('|')})$`) }, ({ path }) => ({ path, external: true }));
      if (name === LESSONS_SCRIPT)
        onResolve({ filter: /\/src\/verify\/authoring\.ts$/ }, () => ({ path: AUTHORING, external: true }));
    },
  };
}

/** V8's code cache needs a script rather than a module. @param entry the text of the module that it begins with */
function buildScript(name: string, entry: string) {
  return build({
    ...COMMON,
    stdin: { contents: entry, resolveDir: packagePath() },
    plugins: [withoutOtherScripts(name)],
    outfile: scriptFile(name),
    minifyWhitespace: true,
    // For an uncaught error, Node prints the whole line.
    lineLimit: 200,
    format: 'cjs',
    banner: { js: "(function (module, require, importMeta, __dirname) { 'use strict';" },
    footer: { js: '})' },
    define: { 'import.meta': 'importMeta' },
    // A script from the code cache can't use `import()`.
    supported: { 'dynamic-import': false },
    sourcemap: 'external',
    sourcesContent: false,
  });
}

function buildPrograms() {
  const starters = Object.keys(LARGE_PROGRAMS).map((name) => [name, 'src/machine/bundle/start.ts']);
  return build({
    ...COMMON,
    entryPoints: { ...Object.fromEntries(starters), ...SMALL_PROGRAMS },
    outdir: BUNDLE_FOLDER,
    format: 'esm',
    // For packages in CommonJS.
    banner: { js: "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);" },
  });
}

async function buildModule(path: string): Promise<string> {
  const { outputFiles } = await build({ ...COMMON, entryPoints: [path], format: 'esm' });
  return outputFiles[0]!.text;
}

/**
 * ASCII is quicker to load. esbuild has already escaped everything but regular expressions and `String.raw`, which dsc
 * uses only for regular expressions.
 */
function inAscii(code: string): string {
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return code.replace(/[\u0080-\uffff]/g, escaped);
}
