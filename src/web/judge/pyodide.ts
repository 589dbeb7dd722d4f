/** Python in a Web Worker. `book/site/python-files.ts` builds what it loads. */
import type { loadPyodide, PyodideAPI } from 'pyodide';
import type { PythonFiles, PythonHost, PythonProgram } from '../../simulator/python/program.ts';
import { type Driver, TogetherProgram } from '../../simulator/python/together.ts';

/** Beyond this, Python raises a MemoryError, before the browser ends the whole tab. */
const MAX_BYTES = 768 * 2 ** 20;

/** How often Python's supervisor looks at the running code, ms. */
const POLL_EVERY_MS = 100;

/** Python asks for a signal every few µs, and reading the clock each time would slow it down. */
const ASKS_PER_READING = 8;

const SIGINT = 2;

/** Saved before a simulation replaces it. */
const realNow = performance.now.bind(performance);

/**
 * Downloads and starts Python. Call it before this thread enters a simulated world.
 * @param onProgress gets the share that has been downloaded, 0 to 1
 * @param onExtension called again and again while code gets more time because the device is slow
 * @throws if a file can't be loaded, or the browser can't run it
 */
export async function loadPython(
  folder: URL,
  onProgress: (share: number) => void,
  onExtension: () => void,
): Promise<PythonHost> {
  const [files, loader] = await Promise.all([
    download(folder, onProgress),
    import(new URL('pyodide.js', folder).href) as Promise<{ loadPyodide: typeof loadPyodide }>,
  ]);
  const bytesOf = (name: string) => files.get(new URL(name, folder).href)!.arrayBuffer();
  // If this fails in Pyodide, it waits forever.
  await WebAssembly.compile(await bytesOf('pyodide.asm.wasm'));
  // Pyodide has no other way to take files that are already here.
  const realFetch = fetch;
  globalThis.fetch = async (url, options) =>
    files.has(String(url)) ? new Response(files.get(String(url))) : realFetch(url, options);
  try {
    const pyodide = await loader.loadPyodide({
      indexURL: folder.href,
      createPyodideModule: (await import(new URL('pyodide.asm.js', folder).href)).default,
      env: { PYTHONHASHSEED: '0', PYTHONDONTWRITEBYTECODE: '1' },
      jsglobals: {},
      stdin: () => null,
    });
    return new Pyodide(pyodide, new Uint8Array(await bytesOf('packages.zip')), onExtension);
  } finally {
    globalThis.fetch = realFetch;
  }
}

/** @returns the large files, by URL */
async function download(folder: URL, onProgress: (share: number) => void): Promise<Map<string, Blob>> {
  const get = async (name: string) => {
    const response = await fetch(new URL(name, folder));
    if (!response.ok) throw new Error(`${response.url} couldn't be loaded (status ${response.status}).`);
    return response;
  };
  // A server that compresses files doesn't say how large they really are.
  const sizes: Record<string, number> = await (await get('sizes.json')).json();
  const total = Object.values(sizes).reduce((sum, size) => sum + size);
  let loaded = 0;
  const downloads = Object.keys(sizes).map(async (name) => {
    const counting = new TransformStream<Uint8Array>({
      transform(chunk, next) {
        loaded += chunk.length;
        onProgress(Math.min(1, loaded / total));
        next.enqueue(chunk);
      },
    });
    const bytes = await new Response((await get(name)).body!.pipeThrough(counting)).arrayBuffer();
    const type = name.endsWith('.wasm') ? 'application/wasm' : '';
    return [new URL(name, folder).href, new Blob([bytes], { type })] as const;
  });
  return new Map(await Promise.all(downloads));
}

/** The parts of the C library that manage memory. */
interface Allocator {
  HEAPU32: Uint32Array;
  _malloc(bytes: number): number;
  _mallinfo(result: number): void;
  _malloc_set_footprint_limit(bytes: number): void;
}

class Pyodide implements PythonHost, Driver {
  readonly files: PythonFiles;
  isBroken = false;
  readonly #handle: (request: string) => string;
  #folder: string | undefined;

  constructor(pyodide: PyodideAPI, packages: Uint8Array, onExtension: () => void) {
    this.files = filesOf(pyodide.FS);
    this.files.write('/lib/site-packages', packages);
    pyodide.runPython('import sys; sys.path.append("/lib/site-packages")');
    const allocator = (pyodide as unknown as { _module: Allocator })._module;
    allocator._malloc_set_footprint_limit(MAX_BYTES);
    const { start } = pyodide.pyimport('simulation.together.browser');
    this.#handle = start(() => realNow() / 1_000, memoryGauge(allocator), onExtension);
    pyodide.setInterruptBuffer(ticker());
  }

  load(folder: string, system: string, texts: ReadonlyMap<string, string>): PythonProgram {
    if (this.#folder) this.files.removeFolder(this.#folder);
    this.#folder = folder;
    for (const [path, text] of texts) this.files.write(`${folder}/${path}`, new TextEncoder().encode(text));
    return new TogetherProgram(this, folder, texts.has(`${system}/main.py`) ? [`${system}.main`] : []);
  }

  ask(request: unknown[]): unknown {
    if (this.isBroken) return undefined;
    const text = JSON.stringify(request);
    try {
      return JSON.parse(this.#handle(text));
    } catch (error) {
      console.warn('Python has crashed.', error);
      this.isBroken = true;
      return undefined;
    }
  }
}

/** @returns a function that measures how many bytes Python is using */
function memoryGauge(allocator: Allocator): () => number {
  // C's `struct mallinfo` has ten fields of four bytes. The eighth is `uordblks`.
  const info = allocator._malloc(10 * 4);
  return () => {
    allocator._mallinfo(info);
    return allocator.HEAPU32[info / 4 + 7]!;
  };
}

/**
 * A timer that fires while Python computes. Pyodide keeps looking for signals in an array that another thread
 * is meant to write to. Sharing memory takes headers that a static server doesn't send, so this one has a getter.
 */
function ticker(): Int32Array {
  let asks = 0;
  let due = 0;
  const get = () => {
    if (++asks % ASKS_PER_READING !== 0 || realNow() < due) return 0;
    due = realNow() + POLL_EVERY_MS;
    return SIGINT;
  };
  return Object.defineProperty({}, 0, { get, set() {} }) as Int32Array;
}

function filesOf(fs: PyodideAPI['FS']): PythonFiles {
  let folders = 0;
  const files: PythonFiles = {
    createFolder() {
      fs.mkdir(`/tmp/data-${++folders}`);
      return `/tmp/data-${folders}`;
    },
    removeFolder(folder) {
      for (const path of files.list(folder).map((name) => `${folder}/${name}`)) {
        if (fs.isDir(fs.lstat(path).mode)) files.removeFolder(path);
        else fs.unlink(path);
      }
      fs.rmdir(folder);
    },
    list: (folder) => fs.readdir(folder).filter((name: string) => name !== '.' && name !== '..'),
    inodeOf(path) {
      const { mode, ino } = fs.stat(path);
      return fs.isDir(mode) ? undefined : String(ino);
    },
    read: (path) => Buffer.from(fs.readFile(path)),
    write(path, content) {
      fs.mkdirTree(path.slice(0, path.lastIndexOf('/')));
      // Pyodide would copy it with `slice`, which doesn't copy a Buffer.
      fs.writeFile(path, new Uint8Array(content));
    },
    // This file system never reuses an inode.
    reserveInode() {},
  };
  return files;
}
