import { createHash } from 'node:crypto';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { unzipSync, zipSync } from 'fflate';
import { loadPyodide, version } from 'pyodide';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { cacheFolder } from '../../machine/files/cache-folder.ts';
import { markUsed } from '../../machine/files/prune-cache.ts';
import { packagePath } from '../../machine/package-root.ts';
import { pythonEnvironment } from '../../machine/python.ts';
import { withSlashes } from '../../machine/system.ts';

type Files = Record<string, Uint8Array>;

/** What a virtual environment has besides the course's packages. */
const TOOLS = /^(pip|setuptools|pkg_resources|_distutils_hack)\b/;

const NOTICE = `Pyodide ${version} is under the Mozilla Public License 2.0: https://mozilla.org/MPL/2.0/
Its source code is at https://github.com/pyodide/pyodide/tree/${version}
It includes Python, Copyright (c) 2001 Python Software Foundation: https://docs.python.org/3/license.html
Some modules were compiled in advance. Nothing else was changed.`;

/** Starts the driver, and returns a function that compiles a module if that has loaded it. */
const COMPILER = `
import importlib.util, marshal, sys
sys.path.append("/lib/site-packages")
from simulation.together.browser import start
start(float, int, int)
import encodings.idna, netrc
loaded = {getattr(module, "__file__", None) for module in list(sys.modules.values())}
# This header says that there's no source to compare with (PEP 552).
header = importlib.util.MAGIC_NUMBER + bytes([1]) + bytes(11)
lambda path, text: header + marshal.dumps(compile(text.to_bytes(), path, "exec")) if path in loaded else None
`;

/**
 * What `loadPython` (`web/judge/pyodide.ts`) loads from its folder, by name. The packages are those that the CLI
 * uses, without their optional parts in C.
 * @throws UserError if there's no Python, or the packages can't be installed
 */
export async function pythonFiles(): Promise<Map<string, Uint8Array>> {
  const python = await pythonEnvironment(() => {});
  const findPackages = 'import sysconfig; print(sysconfig.get_path("purelib"))';
  const installed = (await execa(python, ['-I', '-X', 'utf8', '-c', findPackages])).stdout;
  const packages = { ...read(installed, '**/*.py'), ...read(packagePath('python'), 'simulation/**/*.py') };
  const large = { 'pyodide.asm.wasm': ofPyodide('pyodide.asm.wasm'), ...(await cachedArchives(packages)) };
  const sizes = Object.entries(large).map(([name, { length }]) => [name, length]);
  const licenses = Object.entries(read(installed, '*.dist-info/**/{LICENSE,NOTICE}{,.*}')).flat();
  const { info } = JSON.parse(ofPyodide('pyodide-lock.json').toString());
  return new Map(
    Object.entries({
      ...large,
      // Not every server knows that .mjs is JavaScript.
      'pyodide.js': ofPyodide('pyodide.mjs'),
      'pyodide.asm.js': ofPyodide('pyodide.asm.mjs'),
      'pyodide-lock.json': Buffer.from(JSON.stringify({ info, packages: {} })),
      'sizes.json': Buffer.from(JSON.stringify(Object.fromEntries(sizes))),
      'LICENSES.txt': Buffer.from([NOTICE, ...licenses].join('\n\n')),
    }),
  );
}

async function cachedArchives(packages: Files): Promise<Files> {
  const hash = createHash('sha256')
    .update(version)
    .update(readFileSync(import.meta.filename));
  const file = cacheFolder('pyodide', `${hash.update(zip(packages, 0)).digest('hex').slice(0, 16)}.zip`);
  if (!existsSync(file)) {
    await mkdir(dirname(file), { recursive: true });
    await atomicWrite(file, zip(await compiledArchives(packages), 0));
  }
  await markUsed(dirname(file));
  return unzipSync(readFileSync(file));
}

/** Compiles the modules that every node loads, which saves each page several seconds. The others stay as they are. */
async function compiledArchives(packages: Files): Promise<Files> {
  const pyodide = await loadPyodide({ env: { PYTHONHASHSEED: '0' } });
  pyodide.FS.writeFile('/lib/site-packages', zip(packages, 0));
  const standard = pyodide.runPython('import sys; sys.path[1]');
  const compile = pyodide.runPython(COMPILER);
  const pack = (root: string, files: Files) => {
    const entries = Object.entries(files).map(([name, text]) => {
      const code = compile(`${root}/${name}`, new Uint8Array(text));
      return code ? [`${name}c`, code.toJs()] : [name, text];
    });
    return zip(Object.fromEntries(entries), 9);
  };
  return {
    'python_stdlib.zip': pack(standard, unzipSync(ofPyodide('python_stdlib.zip'))),
    'packages.zip': pack('/lib/site-packages', packages),
  };
}

/** The same files always give the same bytes. */
function zip(files: Files, level: 0 | 9): Uint8Array {
  return zipSync(files, { level, mtime: new Date(2000, 0) });
}

function ofPyodide(name: string): Buffer {
  return readFileSync(new URL(name, import.meta.resolve('pyodide')));
}

function read(folder: string, pattern: string): Files {
  const names = globSync(pattern, { cwd: folder }).map(withSlashes).sort();
  const wanted = names.filter((name) => !TOOLS.test(name));
  return Object.fromEntries(wanted.map((name) => [name, readFileSync(join(folder, name))]));
}
