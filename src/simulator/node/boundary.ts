import crypto from 'node:crypto';
import { notSimulated, PARAMETERS, type ProgramProcess } from '../world/program-process.ts';
import { standStill } from './real-work.ts';

/*
 * What a program can reach of the real Node. Node gains modules, members, and globals in every minor release, and any of
 * them could read the real clock, or share state between nodes. So these lists name what's harmless, never what isn't.
 * Whatever is neither listed nor simulated still exists, but a program that calls it leaves the simulation.
 */

type Members = Record<string, unknown>;
type Operation = (...args: unknown[]) => unknown;
type Leaving = Pick<ProgramProcess, 'leave'>;

/** Modules whose whole subject has nothing to do with threads, processes, clocks, files, or networks. */
export const HARMLESS_MODULES =
  /^(assert|async_hooks|buffer|constants|diagnostics_channel|events|path|punycode|querystring|readline|stream|string_decoder|url|util\/types)(\/|$)/;

/** Matches exactly these names. Each can be a pattern. */
function names(list: string): RegExp {
  return new RegExp(`^(${list.trim().split(/\s+/).join('|')})$`);
}

/** The harmless members of all other modules, and of the globals that are only partly harmless. */
const HARMLESS: Record<string, RegExp> = {
  Atomics: names('add and compareExchange exchange isLockFree load notify or pause store sub xor'),
  crypto: names(`
    (argon2|checkPrime|hkdf|pbkdf2|scrypt)(Sync)? (de|en)capsulate (private|public)(De|En)crypt constants create\\w+
    diffieHellman get(CipherInfo|Ciphers|Curves|DiffieHellman|Fips|Hashes|Macs) hash parsePKCS12 secureHeapUsed sign
    timingSafeEqual verify Certificate (Ci|Deci)pher(iv)? DiffieHellman(Group)? ECDH Hash Hmac KeyObject Sign Verify
    X509Certificate`),
  http: names(`
    Agent globalAgent METHODS STATUS_CODES (isValid|validate)Header(Name|Value) websocket(Mask|Unmask)`),
  module: names('builtinModules isBuiltin'),
  net: names('isIP(v4|v6)? BlockList SocketAddress getDefault\\w+'),
  os: names(`
    arch availableParallelism constants cpus endianness freemem getPriority homedir hostname loadavg machine
    networkInterfaces platform release tmpdir totalmem type uptime userInfo version`),
  perf_hooks: names('createHistogram'),
  process: names('nextTick (cpu|memory|resource)Usage \\w+Memory gete?[gu]id allowedNodeEnvironmentFlags'),
  util: names(`
    aborted callbackify convertProcessSignalToExitCode deprecate diff format(WithOptions)? getCallSites?
    getSystemError\\w+ inherits inspect is[A-Z]\\w+ markPromiseAsHandled parseEnv promisify stripVTControlCharacters
    styleText toUSVString transferableAbort\\w+ types MIME(Params|Type) Text(De|En)coder`),
  v8: names('serialize deserialize getHeap\\w*Statistics'),
  zlib: names(`
    ((de|in)flate(Raw)?|gzip|g?unzip|(brotli|zstd)(Compress|Decompress))(Sync)? codes constants crc32c?`),
};

/**
 * The harmless globals. `localStorage` is among them because it only works with an option that nodes don't get, and Node
 * prints a warning if it's read.
 */
const HARMLESS_GLOBALS = names(`
  AbortController Array (Shared)?ArrayBuffer (Big)?(Int|Uint|Float)\\d+(Clamped)?Array atob BigInt Blob Boolean btoa Buffer
  Crypto CryptoKey DataView (de|en)codeURI(Component)? (Async)?DisposableStack DOMException \\w*Error (un)?escape eval
  \\w*Event EventTarget File FinalizationRegistry FormData Function Headers Infinity Intl isFinite isNaN Iterator JSON
  localStorage (Weak)?(Map|Set) MessagePort NaN Navigator Number Object parse(Float|Int) Performance\\w* Promise Proxy
  queueMicrotask \\w+QueuingStrategy (Readable|Writable|Transform)\\w*Stream\\w* Reflect RegExp Request Response Storage
  String structuredClone SubtleCrypto Symbol Text(De|En)coder(Stream)? undefined URL(Pattern|SearchParams)? WeakRef
  WebAssembly`);

/** The other globals of this Node, except those that every simulated process has its own version of. */
export const BOUNDED_GLOBALS: Readonly<Members> = Object.fromEntries(
  Object.getOwnPropertyNames(globalThis)
    .filter((name) => !name.startsWith('_') && !HARMLESS_GLOBALS.test(name) && !PARAMETERS.includes(name))
    .map((name) => [name, Reflect.get(globalThis, name)]),
);

/** Their functions only compute, but do so in a thread if they get a callback. */
const IN_THREADS = ['crypto', 'zlib'];

/**
 * A module or a global as a simulated program sees it.
 * @param name `fs/promises`, `performance`
 * @param simulated takes the place of the genuine members with the same names
 */
export function withinBounds(name: string, genuine: object, simulated: object, process: Leaving): Members {
  const adapt = (key: string) => {
    if (Object.hasOwn(simulated, key)) return (simulated as Members)[key];
    const value = (genuine as Members)[key];
    if (HARMLESS[name]?.test(key)) {
      const isInThread = typeof value === 'function' && IN_THREADS.includes(name) && /^[a-z]/.test(key);
      return isInThread ? withoutTime(value as Operation) : value;
    }
    return unsimulated(`${name}.${key}`, value, process);
  };
  const adapted = typeof genuine === 'function' ? notSimulated(name, process) : {};
  for (const key of new Set([...membersOf(genuine), ...Object.keys(simulated)])) {
    const set = (value: unknown) => Object.defineProperty(adapted, key, { value, writable: true });
    // Node loads some members only when a program reads them, which takes a while.
    const get = () => (set(adapt(key)) as Members)[key];
    Object.defineProperty(adapted, key, { get, set, enumerable: true, configurable: true });
  }
  return adapted;
}

/** What a program sees in place of a value that isn't known to be harmless: the same data, with functions that leave. */
export function unsimulated(name: string, value: unknown, process: Leaving): unknown {
  if (typeof value === 'function') return notSimulated(name, process);
  const isData = typeof value !== 'object' || value === null || Array.isArray(value);
  return isData ? value : withinBounds(name, value, {}, process);
}

/** The names of an object's public members, including the inherited ones. */
export function membersOf(value: object | null): string[] {
  if (value === null || value === Object.prototype || value === Function.prototype) return [];
  const names = typeof value === 'function' ? Object.keys(value) : Object.getOwnPropertyNames(value);
  const own = names.filter((name) => !name.startsWith('_') && name !== 'constructor');
  return [...own, ...membersOf(Object.getPrototypeOf(value))];
}

/** The getters that a simulated class doesn't inherit from Node: its objects have such a field, or can do without. */
const FIELDS = names(`
  (read|writ)able\\w+ (local|remote)(Address|Family|Port) bufferSize bytes(Read|Written) closed destroyed errored
  (head|trail)ers(Distinct)? headersSent listening path pending readyState socket`);

/**
 * Adds the methods and getters that a simulated class lacks. They leave the simulation.
 * @param name `net.Socket`
 */
export function completeClass(name: string, simulated: object, genuine: object, process: Leaving): void {
  for (let from = genuine; from !== Object.prototype; from = Object.getPrototypeOf(from)) {
    for (const [key, property] of Object.entries(Object.getOwnPropertyDescriptors(from))) {
      if (key in simulated || key.startsWith('_')) continue;
      const leave = notSimulated(`${name}.${key}`, process);
      if (typeof property.value === 'function')
        Object.defineProperty(simulated, key, { ...property, value: leave });
      else if (property.get && !FIELDS.test(key))
        Object.defineProperty(simulated, key, { get: leave, set: leave });
    }
  }
}

/** Stops virtual time until the callback has been called. */
function withoutTime(run: Operation): Operation {
  return (...args) => {
    const callback = args.at(-1);
    if (typeof callback !== 'function') return run(...args);
    const ended = new Promise<unknown[]>((resolve) => {
      run(...args.slice(0, -1), (...results: unknown[]) => resolve(results));
    });
    return void standStill(ended).then((results) => callback(...results));
  };
}

const { subtle: genuineSubtle } = crypto.webcrypto;

/** `crypto.subtle`, whose operations take no virtual time. */
export const subtle = new Proxy(genuineSubtle, {
  get: (target, key) => {
    const operation = Reflect.get(target, key);
    if (typeof operation !== 'function') return operation;
    return (...args: unknown[]) => standStill(operation.apply(target, args));
  },
});
