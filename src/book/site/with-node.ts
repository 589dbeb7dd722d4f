import { builtinModules, isBuiltin } from 'node:module';
import type { BuildOptions, Plugin } from 'esbuild';
import { packagePath } from '../../machine/package-root.ts';

/** Modules that are internal, or print a warning when they're loaded. */
const UNUSUAL = /^(_|node:|sys$|punycode$|wasi$|domain$|repl$|trace_events$|constants$)/;

/** The packages that stand in for Node's modules find each other by themselves. */
const SHIM = /node_modules[\\/](?!ws[\\/])/;

const shims: Plugin = {
  name: 'shims',
  setup({ onResolve, onLoad }) {
    const resolveDir = packagePath('src/web/node');
    onResolve({ filter: /^[a-z]/ }, ({ path, importer }) => {
      // For browsers, this package has only an error message.
      if (path === 'ws') return { path: packagePath('node_modules/ws/wrapper.mjs') };
      const isReplaced = path === 'process/' || (isBuiltin(path) && !SHIM.test(importer));
      return isReplaced ? { path: path.replace(/^node:|\/$/, ''), namespace: 'node' } : undefined;
    });
    onLoad({ filter: /./, namespace: 'node' }, ({ path }) => {
      const module = path === 'process' ? 'globalThis.process' : `require('./modules.ts').builtIn('${path}')`;
      return { contents: `module.exports = ${module};`, resolveDir };
    });
  },
};

/** esbuild's options for a worker that runs code written for Node, on the shims in `web/node/`. */
export async function withNode() {
  const names = builtinModules.filter((name) => !UNUSUAL.test(name));
  // An import would open `process.stdout`, after which mdBook's preprocessor can't write a whole book to it at once.
  const exportsOf = (name: string) =>
    Object.keys(process.getBuiltinModule(name)!).filter((key) => !key.startsWith('_'));
  const all = names.map((name) => [name, exportsOf(name)]);
  return {
    absWorkingDir: packagePath(),
    metafile: true,
    bundle: true,
    write: false,
    minify: true,
    // Verdicts name the classes of errors.
    keepNames: true,
    format: 'esm',
    logLevel: 'silent',
    // dsc imports these on first use, and uses them only on a machine.
    external: ['esbuild', 'execa', 'undici', 'bufferutil', 'utf-8-validate'],
    define: {
      NODE_EXPORTS: JSON.stringify(Object.fromEntries(all)),
      'import.meta.dirname': '"/dsc/src/machine"',
      'import.meta.filename': '"/dsc/src/machine/package-root.ts"',
    },
    plugins: [shims],
  } satisfies BuildOptions;
}
