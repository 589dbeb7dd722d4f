/** Shims for Node's modules, with what the judge and ordinary exercises need. The simulator adds clocks, sockets, and disks. */
import './globals.ts';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import assert from 'assert/build/assert.js';
import { isDeepStrictEqual } from 'assert/build/internal/util/comparisons.js';
import events from 'events/events.js';
import { format, inspect, stripVTControlCharacters } from 'node-inspect-extracted';
import path from 'path-browserify';
import stream from 'readable-stream';
import util from 'util/util.js';
import { fs } from './files.ts';
import { http } from './http.ts';
import { process, setImmediate } from './process.ts';

let lackListener = (_what: string) => {};

function lack(what: string): never {
  lackListener(what);
  throw new Error(`${what} isn't available in a browser.`);
}

/** @param listener called if code uses a part of Node that has no shim, such as `util.parseArgs` */
export function onLack(listener: typeof lackListener): void {
  lackListener = listener;
}

function createHash(algorithm: string) {
  const kind = { md5, sha1, sha256, sha512 }[algorithm.toLowerCase().replace('-', '')];
  const state = (kind ?? lack(`the hash ${algorithm}`)).create();
  return {
    update(data: string, encoding?: BufferEncoding) {
      state.update(Buffer.from(data, encoding));
      return this;
    },
    digest(encoding: BufferEncoding | 'buffer' = 'buffer') {
      const bytes = Buffer.from(state.digest());
      return encoding === 'buffer' ? bytes : bytes.toString(encoding);
    },
  };
}

/** Tables, groups, and counters print only their arguments. */
class Console {
  constructor({ stdout }: { stdout: NodeJS.WritableStream }) {
    const log = (...values: unknown[]) => void stdout.write(`${format(...values)}\n`);
    for (const name of NODE_EXPORTS.console!)
      Reflect.set(this, name, /End|Reset|clear/.test(name) ? () => {} : log);
    Reflect.set(
      this,
      'assert',
      (holds: unknown, ...values: unknown[]) => holds || log('Assertion failed:', ...values),
    );
  }
}

class Script {
  readonly runInThisContext: () => unknown;

  /** As with a `lineOffset` of -1, the first line doesn't count. */
  constructor(code: string, { filename }: { filename: string }) {
    // biome-ignore lint/security/noGlobalEval: running the reader's code is what this is for
    this.runInThisContext = () => globalThis.eval(`${code.replace('\n', ' ')}\n//# sourceURL=${filename}`);
  }
}

/** For code whose lines have stayed in order: each file, and how many lines come before it. */
export type LineMap = [file: string, offset: number][];

class SourceMap {
  readonly #files: LineMap;

  constructor(files: LineMap) {
    this.#files = files;
  }

  findOrigin(line: number) {
    const [fileName, offset = 0] = this.#files.findLast(([, offset]) => offset < line) ?? [];
    return fileName ? { fileName, lineNumber: line - offset, columnNumber: 1 } : {};
  }
}

function orElse<T>(attempt: () => T, fallback: T): T {
  try {
    return attempt();
  } catch {
    return fallback;
  }
}

const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');

/** The package has a symbol of its own, which the simulator's timers don't know. */
const promisify = Object.assign((original: any) => original?.[PROMISIFIED] ?? util.promisify(original), {
  custom: PROMISIFIED,
});

const randomFillSync = crypto.getRandomValues.bind(crypto);
const strictDecoder = new TextDecoder('utf-8', { fatal: true });

const MODULES: Record<string, any> = {
  assert,
  'assert/strict': assert.strict,
  buffer: { Buffer, isUtf8: (bytes: Buffer) => orElse(() => strictDecoder.decode(bytes), null) !== null },
  console: { Console },
  crypto: {
    createHash,
    hash: (algorithm: string, data: string, encoding: BufferEncoding = 'hex') =>
      createHash(algorithm).update(data).digest(encoding),
    randomBytes: (size: number) => randomFillSync(Buffer.alloc(size)),
    randomFillSync,
    timingSafeEqual: (one: Buffer, other: Buffer) => one.equals(other),
    webcrypto: crypto,
  },
  // Simulated nodes are found by their ports.
  'dns/promises': { Resolver: class {} },
  events,
  fs,
  'fs/promises': fs.promises,
  http,
  module: {
    createRequire: () => builtIn,
    flushCompileCache() {},
    isBuiltin: (name: string) => Object.hasOwn(NODE_EXPORTS, name.replace(/^node:/, '')),
    SourceMap,
    syncBuiltinESMExports() {},
  },
  os: { EOL: '\n', constants: { signals: { SIGINT: 2, SIGABRT: 6, SIGKILL: 9, SIGTERM: 15 } } },
  path,
  // In virtual time, nothing is ever late.
  perf_hooks: { createHistogram: () => ({ record() {}, percentile: () => 0 }) },
  process,
  querystring: { unescape: (text: string) => orElse(() => decodeURIComponent(text), text) },
  stream,
  'timers/promises': { setImmediate: () => new Promise(setImmediate) },
  url: {
    URL,
    URLSearchParams,
    fileURLToPath: (url: string) => decodeURIComponent(new URL(url).pathname),
    pathToFileURL: (file: string) => new URL(file, 'file:///'),
  },
  util: {
    ...util,
    promisify,
    format,
    inspect,
    isDeepStrictEqual,
    stripVTControlCharacters,
    TextDecoder,
    TextEncoder,
  },
  vm: { Script },
};

// The simulator replaces members of modules, so they have to exist by the time they're imported.
for (const [name, members] of Object.entries(NODE_EXPORTS)) {
  MODULES[name] ??= {};
  // Libraries look at `process` to find out where they're running.
  for (const member of name === 'process' ? members.filter((each) => /Usage$/.test(each)) : members) {
    MODULES[name][member] ??= function lacking() {
      lack(`${name}.${member}`);
    };
  }
}

/**
 * The page's shim for one of Node's modules.
 * @param name with or without `node:`
 * @returns undefined if Node has no such module
 */
export function builtIn(name: string): any {
  return MODULES[name.replace(/^node:/, '')];
}
