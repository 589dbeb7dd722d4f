/** What programs use for debugging and housekeeping. Our own solutions need none of it, so the book's figures do without. */
import { Console } from 'node:console';
import { constants } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import type { Agent, ClientRequest } from 'node:http';
import { isBuiltin } from 'node:module';
import { join, resolve } from 'node:path';
import { Readable, Writable } from 'node:stream';
import { parseArgs, parseEnv } from 'node:util';
import type { BuiltIns } from '../world/built-ins.ts';
import { FLAGS } from '../world/open-file.ts';
import { notSimulated, type ProgramProcess } from '../world/program-process.ts';
import { membersOf } from './boundary.ts';

type Node = ProgramProcess & { folder: string; block(what: string): never };
type Operation<Result = unknown> = (...args: unknown[]) => Result;
type Operations = Record<string, Operation>;

/** Returns a built-in module as the program sees it. */
export interface ModuleOf {
  (name: 'process'): NodeJS.Process;
  (name: 'console'): Console;
  (name: 'fs'): typeof import('node:fs');
  (name: string): unknown;
}

/**
 * The simulated members of `process`.
 * @param common those that every platform has
 */
export function processOf(node: Node, common: Record<string, unknown>, moduleOf: ModuleOf) {
  const { events } = node;
  const stdout = outputOf(node);
  const listening = membersOf(Object.getPrototypeOf(events)).map((name) => {
    const method = (...args: unknown[]) => {
      const result = (events as unknown as Operations)[name]!(...args);
      return result === events ? moduleOf('process') : result;
    };
    return [name, method];
  });
  return {
    ...common,
    ...(Object.fromEntries(listening) as object),
    // It's deprecated, so packages such as lodash only call it if it exists.
    binding: undefined,
    argv: [process.execPath, join(node.folder, 'main.ts'), ...(common.argv as string[]).slice(2)],
    stdout,
    stderr: stdout,
    exitCode: undefined,
    exit: (code?: number) => node.stop(Number(code ?? moduleOf('process').exitCode ?? 0)),
    abort: () => node.stop(null, 'SIGABRT'),
    kill: (pid: number, signal = 'SIGTERM') => {
      if (pid !== 1) node.leave('process.kill');
      if (!events.emit(signal, signal)) node.end(null, signal);
      return true;
    },
    cwd: () => node.folder,
    loadEnvFile: (path = '.env') => {
      const { env } = moduleOf('process');
      Object.assign(env, { ...parseEnv(moduleOf('fs').readFileSync(path, 'utf8')), ...env });
    },
    emitWarning: (warning: unknown) => node.print(`Warning: ${warning}`),
    getBuiltinModule: (name: string) => (isBuiltin(name) ? moduleOf(name.replace(/^node:/, '')) : undefined),
  };
}

/** How many characters a node can print. They're all kept in memory. */
const MAX_OUTPUT = 200_000_000;

/** How many characters of one event's output are kept. With more, a loop that prints would use up the memory. */
const MAX_OUTPUT_AT_ONCE = 1_000_000;

/** How long a call can block a node, virtual ms. */
const MAX_BLOCKED_MS = 10_000;

/** A stream into the node's log. Each write is a line of its own, so that it can't damage a trace line. */
function outputOf(node: Node): Writable {
  let printed = 0;
  let latest = { event: -1, printedBefore: 0 };
  const keep = (data: string | Uint8Array) => {
    if (latest.event !== node.scheduler.count)
      latest = { event: node.scheduler.count, printedBefore: printed };
    if (printed - latest.printedBefore > MAX_OUTPUT_AT_ONCE) return;
    printed += data.length;
    if (printed > MAX_OUTPUT) node.leave('more output than a simulation can handle');
    node.print(typeof data === 'string' ? data : Buffer.from(data).toString());
  };
  const write = (data: string | Uint8Array, ...rest: unknown[]) => {
    keep(data);
    const done = rest.at(-1);
    if (typeof done === 'function') process.nextTick(done);
    return true;
  };
  return Object.assign(new Writable({ write }), { write, fd: 1 });
}

/** Node's own console, with timers in virtual time. */
export function consoleOf(node: Node, stdout: Writable): object {
  const { scheduler } = node;
  const own = new Console({ stdout, colorMode: false, ignoreErrors: false });
  const began = new Map<string, number>();
  const timeLog = (label = 'default', ...values: unknown[]) => {
    if (!began.has(label)) return own.log(`Warning: No such label '${label}'`);
    own.log('%s: %dms', label, (scheduler.now - began.get(label)!).toFixed(3), ...values);
  };
  const printError = own.error;
  const forDebuggers = ['profile', 'profileEnd', 'timeStamp'];
  return Object.assign(own, Object.fromEntries(forDebuggers.map((name) => [name, () => {}])), {
    Console,
    context: () => own,
    error: (...values: unknown[]) => {
      for (const value of values) if (value instanceof Error) node.onPrintedError?.(value);
      printError(...values);
    },
    createTask: () => ({ run: (task: () => unknown) => task() }),
    time: (label = 'default') => void began.set(label, scheduler.now),
    timeLog,
    timeEnd: (label = 'default') => {
      timeLog(label);
      began.delete(label);
    },
  });
}

interface Entry {
  name: string;
  entryType: string;
  startTime: number;
  duration: number;
  detail: unknown;
}

type Moment = string | number | undefined;

/** The simulated members of `performance`. */
export function performanceOf({ now, timeOrigin }: Performance): object {
  let entries: Entry[] = [];
  const add = (entry: Entry) => entries[entries.push(entry) - 1];
  const matches = (name?: string, type?: string) => (entry: Entry) =>
    (name ?? entry.name) === entry.name && (type ?? entry.entryType) === entry.entryType;
  const clear = (type: string) => (name?: string) => {
    entries = entries.filter((entry) => !matches(name, type)(entry));
  };
  const timeOf = (moment: Moment) => {
    if (typeof moment !== 'string') return moment;
    const mark = entries.findLast(matches(moment, 'mark'));
    if (!mark) throw new DOMException(`The "${moment}" performance mark has not been set`, 'SyntaxError');
    return mark.startTime;
  };
  return {
    now,
    timeOrigin,
    mark: (name: string, { startTime = now(), detail = null } = {}) =>
      add({ name, entryType: 'mark', startTime, duration: 0, detail }),
    measure: (name: string, from?: string | object, to?: Moment) => {
      const {
        start,
        end = to,
        duration,
        detail = null,
      } = typeof from === 'string' ? { start: from } : Object(from);
      const endTime = timeOf(end) ?? (start !== undefined && duration ? timeOf(start) + duration : now());
      const startTime = timeOf(start) ?? (duration ? endTime - duration : 0);
      return add({ name, entryType: 'measure', startTime, duration: endTime - startTime, detail });
    },
    getEntries: () => [...entries],
    getEntriesByName: (name: string, type?: string) => entries.filter(matches(name, type)),
    getEntriesByType: (type: string) => entries.filter(matches(undefined, type)),
    clearMarks: clear('mark'),
    clearMeasures: clear('measure'),
  };
}

/** Programs use `Atomics.wait` to sleep without `await`. No other thread could wake them. */
export function atomicsOf(node: Node): object {
  const wait = (array: Int32Array, index: number, value: number, ms = Number.POSITIVE_INFINITY) => {
    if (Atomics.wait(array, index, value, 0) === 'not-equal') return 'not-equal';
    if (!(ms <= MAX_BLOCKED_MS)) node.block('Atomics.wait');
    node.scheduler.now += Math.max(0, ms);
    return 'timed-out';
  };
  return { wait };
}

/** The members of other modules that would describe dsc's own thread instead of the node. */
export function smallModulesOf(node: Node, moduleOf: ModuleOf): BuiltIns['modules'] {
  const require = (name: string) => moduleOf(name.replace(/^node:/, '')) ?? node.leave(`require('${name}')`);
  require.resolve = notSimulated('require.resolve', node);
  const debuglog = (section: string) => {
    const { env, pid } = moduleOf('process');
    const enabled = `${env.NODE_DEBUG}`.toUpperCase().split(',').includes(section.toUpperCase());
    const log = (text: unknown, ...values: unknown[]) => {
      if (enabled) moduleOf('console').error(`${section.toUpperCase()} ${pid}: ${text}`, ...values);
    };
    return Object.assign(log, { enabled });
  };
  return {
    constants: FLAGS,
    module: { createRequire: () => require, enableCompileCache: () => ({}), flushCompileCache: () => {} },
    path: { resolve: (...parts: string[]) => resolve(node.folder, ...parts) },
    tty: { isatty: () => false },
    util: {
      // It's deprecated, but old packages still call it.
      _extend: Object.assign,
      debuglog,
      debug: debuglog,
      parseArgs: (config: object) => parseArgs({ args: moduleOf('process').argv.slice(2), ...config }),
    },
    worker_threads: { isMainThread: true, parentPort: null, workerData: null, threadId: 0 },
  };
}

/** The simulated `http`. Its requests never wait for a connection, so one that would have to leaves the simulation. */
export function moreHttpOf(node: Node, http: Record<string, Operation<ClientRequest>>): Operations {
  const open = new Set<{ agent: unknown; origin: unknown }>();
  const request = (...args: unknown[]) => {
    const sent = http.request!(...args);
    const agent = (args as { agent?: Agent }[]).find((arg) => arg?.agent)?.agent;
    if (!Number.isFinite(agent?.maxSockets)) return sent;
    const own = { agent, origin: sent.getHeader('host') };
    const before = [...open].filter((other) => other.agent === agent && other.origin === own.origin);
    if (before.length >= agent!.maxSockets) node.leave("more requests at once than an agent's maxSockets");
    open.add(own);
    return sent.prependOnceListener('response', () => open.delete(own)).once('close', () => open.delete(own));
  };
  return { ...http, request, get: (...args) => request(...args).end() };
}

/** The options of `createReadStream` and `createWriteStream`. */
interface StreamOptions {
  flags?: string;
  fd?: number | FileHandle;
  flush?: boolean;
  start?: number;
  end?: number;
  encoding?: BufferEncoding;
}

const OUTPUTS: unknown[] = [1, 2, '/dev/stdout', '/dev/stderr'];
const INPUTS: unknown[] = [0, '/dev/stdin'];

/** Adds streams and the standard files to the simulated `fs`. What its results lack leaves the simulation. */
export function moreFilesOf(
  node: Node,
  modules: BuiltIns['modules'],
  moduleOf: ModuleOf,
): BuiltIns['modules'] {
  const [fs, promises] = [modules.fs, modules['fs/promises']] as [Operations, Operations];
  const leavingIfMissing = (name: string, members: unknown) =>
    new Proxy(members as object, {
      get: (target, key) => {
        const isProbe = typeof key === 'symbol' || key === 'then' || key === 'toJSON';
        return key in target || isProbe ? Reflect.get(target, key) : node.leave(`${name}.${key}`);
      },
    });
  const printing =
    (name: string) =>
    (file: unknown, data: string, ...rest: unknown[]) =>
      OUTPUTS.includes(file)
        ? moduleOf('process').stdout.write(data) && Buffer.byteLength(data)
        : fs[name]!(file, data, ...rest);
  const reading =
    (name: string) =>
    (file: unknown, ...rest: unknown[]) =>
      INPUTS.includes(file) ? node.leave('the standard input') : fs[name]!(file, ...rest);
  const namesOnly =
    (list: Operation) =>
    (path: unknown, ...rest: { withFileTypes?: boolean; recursive?: boolean }[]) =>
      rest[0]?.withFileTypes || rest[0]?.recursive
        ? node.leave('fs.readdir with options')
        : list(path, ...rest);
  // A debug file never gets to the real disk, so learners see its lines with the node's other output.
  const isData = (path: unknown) =>
    typeof (Object(path).fd ?? path) === 'number' ||
    resolve(`${path}`).startsWith(resolve(`${moduleOf('process').env.DATA_DIR}`));
  const show = (path: unknown, data: string | Uint8Array) => {
    if (!isData(path) && !OUTPUTS.includes(path)) moduleOf('process').stdout.write(data);
  };
  const showing =
    (append: (path: unknown, data: string, ...rest: unknown[]) => unknown) =>
    (path: unknown, data: string, ...rest: unknown[]) => {
      show(path, data);
      return append(path, data, ...rest);
    };
  const createWriteStream = (
    path: unknown,
    { flags = 'w', fd, flush, start, encoding }: StreamOptions = {},
  ) => {
    if (start !== undefined) node.leave('fs.createWriteStream with a start');
    const file = (fd as FileHandle)?.fd ?? fd ?? (OUTPUTS.includes(path) ? path : fs.openSync!(path, flags));
    const stream = new Writable({
      defaultEncoding: encoding,
      writev: (pieces, done) => {
        const data = Buffer.concat(pieces.map(({ chunk }) => chunk));
        own.bytesWritten += data.length;
        if (isData(fd ?? path) && !OUTPUTS.includes(file)) return fs.write!(file, data, done);
        show(fd ?? path, data);
        more.writeSync(file, data as never);
        done();
      },
      destroy: (error, done) => (flush ? fs.fsync!(file, () => done(error)) : done(error)),
    });
    const close = (done = () => {}) => void (stream.closed ? done() : stream.end().once('close', done));
    const own = Object.assign(stream, { path, fd: file, bytesWritten: 0, close });
    process.nextTick(() => {
      stream.emit('open', file);
      stream.emit('ready');
    });
    return own;
  };
  const createReadStream = (path: unknown, options: BufferEncoding | StreamOptions = {}) => {
    const {
      encoding,
      fd,
      start,
      end = Number.POSITIVE_INFINITY,
    }: StreamOptions = typeof options === 'string' ? { encoding: options } : options;
    const content = async function* () {
      yield ((await promises.readFile!(fd ?? path)) as Buffer).subarray(start, end + 1);
    };
    return Readable.from(content(), { objectMode: false, encoding });
  };
  const more = {
    writeSync: printing('writeSync'),
    writeFileSync: printing('writeFileSync'),
    appendFile: showing(fs.appendFile!),
    appendFileSync: showing(printing('appendFileSync')),
    readSync: reading('readSync'),
    readFileSync: reading('readFileSync'),
    readdir: namesOnly(fs.readdir!),
    readdirSync: namesOnly(fs.readdirSync!),
    statSync: (path: unknown, { throwIfNoEntry = true } = {}) =>
      throwIfNoEntry || fs.existsSync!(path) ? leavingIfMissing('fs.Stats', fs.statSync!(path)) : undefined,
    fstatSync: (fd: number) => leavingIfMissing('fs.Stats', fs.fstatSync!(fd)),
    constants: { ...constants, ...FLAGS },
    createWriteStream,
    createReadStream,
    get promises() {
      return moduleOf('fs/promises');
    },
  };
  return {
    fs: Object.defineProperties({ ...fs }, Object.getOwnPropertyDescriptors(more)),
    'fs/promises': {
      ...promises,
      appendFile: showing(promises.appendFile!),
      constants: more.constants,
      writeFile: (path: unknown, data: Partial<AsyncIterable<unknown>>, options: unknown) =>
        data?.[Symbol.asyncIterator]
          ? node.leave('writeFile with a stream')
          : promises.writeFile!(path, data, options),
      open: async (...args: unknown[]) => {
        const { fd, ...handle } = (await promises.open!(...args)) as Pick<FileHandle, 'fd' | 'stat'>;
        return leavingIfMissing('FileHandle', {
          ...handle,
          fd,
          stat: async () => leavingIfMissing('fs.Stats', await handle.stat()),
          createWriteStream: (options?: object) => createWriteStream(null, { ...options, fd }),
        });
      },
      stat: async (path: unknown) => leavingIfMissing('fs.Stats', await promises.stat!(path)),
      readdir: namesOnly(promises.readdir!),
    },
  };
}
