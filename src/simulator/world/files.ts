import type { Disk } from './disk.ts';
import { nodeError, systemError } from './network.ts';
import { lettersOf, newFile, OpenFile } from './open-file.ts';
import type { SimulatedProcess } from './process.ts';

/** How long an operation takes if it doesn't wait for the disk, ms. */
const QUICK_MS = 0.02;

const MAX_NAME_BYTES = 255;
const COPYFILE_EXCL = 1;

/** Files that aren't in the simulated world, such as the program's own. They can only be read. */
export interface OutsideFiles {
  /** Makes a path absolute, and removes any `..`. Programs in pages have only such paths anyway. */
  resolve?(path: string): string;
  /** @returns undefined if there's no such file */
  read(path: string): Buffer | undefined;
  /** @returns undefined if there's no such folder */
  list(path: string): string[] | undefined;
}

type Data = string | Uint8Array;
type Options = { encoding?: BufferEncoding | null; flag?: string | number; flush?: boolean };
type Encoding = BufferEncoding | Options | null | undefined;
type Operation = (...args: unknown[]) => unknown;
/** Only a `FileHandle` has this field. */
type Handle = { fd?: number };
/** Where to read or write: in the buffer, and in the file. */
type Range = Partial<Record<'offset' | 'length' | 'position', number | null | undefined>>;

/**
 * The files of a process, as its program sees them: the `node:fs` module, with callback, promise, and
 * synchronous functions.
 */
export function filesOf(
  process: SimulatedProcess,
  disk: Disk,
  outside: OutsideFiles,
  more?: typeof housekeepingOf,
) {
  const { operations, descriptors } = operationsOf(disk, outside, more);
  const waitsForDisk = (name: string, [file, , options]: unknown[]) =>
    name.endsWith('sync') ||
    (/^(write|append)/.test(name) &&
      ((options as Options)?.flush ||
        lettersOf((options as Options)?.flag ?? 'w').includes('s') ||
        descriptors.get((file as Handle)?.fd ?? (file as number))?.syncs));
  const closed = new Set<unknown>();
  /** Checks a call when it's made. An operation that has begun isn't affected by a later `close`. */
  const begin = (name: string, [file]: unknown[]) => {
    const descriptor = (file as Handle)?.fd ?? file;
    if (closed.has(descriptor)) throw systemError('EBADF', name);
    if (name === 'close') closed.add(descriptor);
  };
  let running = 0;
  /** Node gives each operation a thread of its own, so one that begins later can end first. */
  const quickMs = () => (process.isErratic ? QUICK_MS / running : QUICK_MS);
  const later = (name: string, run: Operation) => {
    return (...args: unknown[]) =>
      new Promise<unknown>((resolve, reject) => {
        begin(name, args);
        running++;
        process.after(waitsForDisk(name, args) ? disk.syncMs(process.name) : quickMs(), () => {
          running--;
          try {
            resolve(run(...args));
          } catch (error) {
            reject(error);
          }
        });
      });
  };
  const handleOf = (fd: number) => {
    const methods = ['readFile', 'appendFile', 'writeFile', 'truncate', 'stat', 'sync', 'datasync'].map(
      (name) => [name, (promises[`f${name}`] ?? promises[name])!.bind(null, fd)],
    );
    const close = async () => void (closed.has(fd) || (await promises.close!(fd)));
    return {
      ...Object.fromEntries(methods),
      fd,
      close,
      write: async (buffer: Data, ...rest: unknown[]) => ({
        bytesWritten: await promises.write!(fd, buffer, ...rest),
        buffer,
      }),
      writev: async (buffers: Data[], at?: number) => ({
        bytesWritten: await promises.writev!(fd, buffers, at),
        buffers,
      }),
      read: async (target: Uint8Array, ...rest: unknown[]) => {
        const [buffer = Buffer.alloc(16_384), ...range] =
          target?.length >= 0 ? [target, ...rest] : [target?.buffer, target];
        return { bytesRead: await promises.read!(fd, buffer, ...range), buffer };
      },
      [Symbol.asyncDispose]: close,
    };
  };
  const promises: Record<string, Operation> = {};
  const fs: Record<string, unknown> = { promises };
  for (const [name, operation] of Object.entries(operations) as [string, Operation][]) {
    const run: Operation = (...args) => {
      if (disk.failing.has(process.name) && waitsForDisk(name, args)) throw systemError('EIO', name);
      return operation(...args);
    };
    promises[name] = later(name, run);
    fs[name] = (...args: unknown[]) => {
      const callback = name === 'close' && args.length === 1 ? () => {} : (args.pop() as Operation);
      if (typeof callback !== 'function') throw wrongType('cb', 'a function');
      later(name, run)(...args).then((result) => callback(null, result, args[1]), callback);
    };
    fs[`${name}Sync`] = (...args: unknown[]) => {
      if (/^(write|append)File$/.test(name) && typeof args[1] !== 'string' && !ArrayBuffer.isView(args[1]))
        throw wrongType('data', 'a string or a Buffer');
      begin(name, args);
      // A line for a debug file mustn't change what a function does.
      if (waitsForDisk(name, args)) process.scheduler.now += disk.syncMs(process.name, true);
      return run(...args);
    };
  }
  const open = promises.open!;
  promises.open = async (...args) => handleOf((await open(...args)) as number);
  const { access } = operations;
  fs.existsSync = (path: unknown) => {
    try {
      access(path);
      return true;
    } catch {
      return false;
    }
  };
  return { fs, promises };
}

/** The operations on paths and file descriptors. */
function operationsOf({ files, folders }: Disk, outside: OutsideFiles, more?: typeof housekeepingOf) {
  const descriptors = new Map<number, OpenFile>();
  const pathOf = (given: unknown) => normalPath(given, outside);
  const isFolder = (path: string) =>
    path === '' ||
    folders.has(path) ||
    [...files.keys(), ...folders].some((other) => other.startsWith(`${path}/`)) ||
    outside.list(path) !== undefined;
  const contentOf = (path: string) => files.get(path)?.content ?? outside.read(path);
  /** @throws Error unless a file can have this path */
  const requireRoom = (syscall: string, path: string) => {
    const parent = parentOf(path);
    if (!isFolder(parent)) throw refused(contentOf(parent) ? 'ENOTDIR' : 'ENOENT', syscall, path);
    if (Buffer.byteLength(path.split('/').at(-1)!) > MAX_NAME_BYTES)
      throw refused('ENAMETOOLONG', syscall, path);
    if (isFolder(path)) throw refused('EISDIR', syscall, path);
  };
  const mkdir = (path: string, isRecursive: boolean) => {
    if (contentOf(path) || (!isRecursive && isFolder(path))) throw refused('EEXIST', 'mkdir', path);
    if (isRecursive && !isFolder(parentOf(path))) mkdir(parentOf(path), true);
    if (!isFolder(path)) requireRoom('mkdir', path);
    folders.add(path);
  };
  const open = (given: unknown, mode: string | number = 'r') => {
    const flags = lettersOf(mode);
    const path = pathOf(given);
    let file = files.get(path);
    if (file && flags.includes('x')) throw refused('EEXIST', 'open', path);
    if (!file && flags.includes('r')) {
      const content = outside.read(path);
      // A folder can be opened, too, but only to be synced.
      if (content === undefined && !isFolder(path)) throw refused('ENOENT', 'open', path);
      file = { ...newFile(), content: content ?? Buffer.alloc(0) };
    } else if (!file) {
      requireRoom('open', path);
      file = newFile();
      files.set(path, file);
    }
    if (flags.includes('w')) file.content = Buffer.alloc(0);
    const descriptor = 3 + descriptors.size;
    descriptors.set(descriptor, new OpenFile(file, flags));
    return descriptor;
  };
  const fileOf = (descriptor: number) => {
    const file = descriptors.get(descriptor);
    if (!file) throw systemError('EBADF', 'read');
    return file;
  };
  /** @param given a path, a descriptor, or a `FileHandle` */
  const opened = (given: unknown, flag: string | number) =>
    fileOf(typeof given === 'number' ? given : ((given as Handle)?.fd ?? open(given, flag)));
  const writing = (flag: string) => (given: unknown, data: Data, options?: Encoding) => {
    const file = opened(given, (options as Options)?.flag ?? flag);
    file.write(bytesOf(data, options));
    if ((options as Options)?.flush) file.sync();
  };
  const operations = {
    ...more?.({ files, outside, folders, isFolder, contentOf, pathOf, requireRoom }),
    open,
    close: (_descriptor: number) => {},
    read: (descriptor: number, target: Uint8Array, ...rest: unknown[]) =>
      fileOf(descriptor).read(target, ...rangeOf(target, rest)),
    write: (descriptor: number, data: Data, ...rest: unknown[]) => writeTo(fileOf(descriptor), data, rest),
    writev: (descriptor: number, pieces: Uint8Array[], at?: number) =>
      fileOf(descriptor).write(Buffer.concat(pieces), at),
    fsync: (descriptor: number) => fileOf(descriptor).sync(),
    fdatasync: (descriptor: number) => fileOf(descriptor).sync(),
    fstat: (descriptor: number) => statOf(fileOf(descriptor).file.content.length, false),
    ftruncate: (descriptor: number, length?: number) => fileOf(descriptor).truncate(length),
    mkdir: (path: unknown, options?: { recursive?: boolean }) => mkdir(pathOf(path), !!options?.recursive),
    readFile: (given: unknown, options?: Encoding) => {
      if (typeof given === 'string' && !files.has(given) && isFolder(pathOf(given)))
        throw refused('EISDIR', 'read', given);
      return decoded(opened(given, (options as Options)?.flag ?? 'r').rest(), options);
    },
    writeFile: writing('w'),
    appendFile: writing('a'),
    truncate: (path: unknown, length?: number) => fileOf(open(path, 'r+')).truncate(length),
    access: (given: unknown) => {
      const path = pathOf(given);
      if (!contentOf(path) && !isFolder(path)) throw refused('ENOENT', 'access', path);
    },
    stat: (given: unknown) => {
      const path = pathOf(given);
      const content = contentOf(path);
      if (!content && !isFolder(path)) throw refused('ENOENT', 'stat', path);
      return statOf(content?.length ?? 0, !content);
    },
  };
  return { operations, descriptors };
}

interface Tree extends Pick<Disk, 'files' | 'folders'> {
  outside: OutsideFiles;
  pathOf(given: unknown): string;
  requireRoom(syscall: string, path: string): void;
  isFolder(path: string): boolean;
  contentOf(path: string): Buffer | undefined;
}

/** Moving, removing, and listing files. Our solutions do none of that, so pages do without it. */
export function housekeepingOf({
  files,
  outside,
  folders,
  isFolder,
  contentOf,
  pathOf,
  requireRoom,
}: Tree): Record<string, (...args: never[]) => unknown> {
  /** The files and folders at or below a path. */
  const treeAt = (path: string) =>
    [...files.keys(), ...folders].filter((other) => `${other}/`.startsWith(`${path}/`));
  const readdir = (given: unknown) => {
    const path = pathOf(given);
    if (!isFolder(path)) throw refused(contentOf(path) ? 'ENOTDIR' : 'ENOENT', 'scandir', path);
    const names = treeAt(path).flatMap((other) => other.slice(path.length + 1).split('/')[0] || []);
    return [...new Set([...names, ...(outside.list(path) ?? [])])].sort();
  };
  return {
    readdir,
    rename: (from: unknown, to: unknown) => {
      const old = pathOf(from);
      const path = pathOf(to);
      const moved = treeAt(old);
      if (moved.length === 0) throw refused('ENOENT', 'rename', old);
      if (files.has(old) || !isFolder(path)) requireRoom('rename', path);
      else if (readdir(path).length > 0) throw refused('ENOTEMPTY', 'rename', path);
      for (const other of moved) {
        const file = files.get(other);
        files.delete(other);
        folders.delete(other);
        if (file) files.set(path + other.slice(old.length), file);
        else folders.add(path + other.slice(old.length));
      }
    },
    copyFile: (from: unknown, to: unknown, mode = 0) => {
      const content = contentOf(pathOf(from));
      const path = pathOf(to);
      if (!content) throw refused('ENOENT', 'copyfile', pathOf(from));
      if (mode & COPYFILE_EXCL && contentOf(path)) throw refused('EEXIST', 'copyfile', path);
      requireRoom('copyfile', path);
      files.set(path, { ...newFile(), content: Buffer.from(content) });
    },
    unlink: (given: unknown) => {
      const path = pathOf(given);
      if (!files.delete(path)) throw refused(isFolder(path) ? 'EISDIR' : 'ENOENT', 'unlink', path);
    },
    rm: (given: unknown, options: { force?: boolean; recursive?: boolean } = {}) => {
      const path = pathOf(given);
      const found = treeAt(path);
      if (!options.recursive && isFolder(path)) throw refused('ERR_FS_EISDIR', 'rm', path);
      if (found.length === 0 && !options.force) throw refused('ENOENT', 'rm', path);
      for (const each of found) if (!files.delete(each)) folders.delete(each);
    },
  };
}

function refused(code: string, syscall: string, path: string): Error {
  return systemError(code, syscall, `${code === 'ENOENT' ? ': no such file or directory' : ''} '${path}'`);
}

function wrongType(argument: string, type: string): Error {
  return nodeError('ERR_INVALID_ARG_TYPE', `The "${argument}" argument must be ${type}.`);
}

/** The root is the empty text. */
function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

/** Reads the arguments `(offset, length, position)`, which can also be one object. Each can be null. */
function rangeOf(bytes: Uint8Array, [first, ...rest]: unknown[]): [number, number, number | null] {
  const { offset, length, position } = (
    first && typeof first === 'object' ? first : { offset: first, length: rest[0], position: rest[1] }
  ) as Range;
  return [
    offset ?? 0,
    length ?? bytes.length - (offset ?? 0),
    (position ?? -1) < 0 ? null : Number(position),
  ];
}

function writeTo(file: OpenFile, data: Data, rest: unknown[]): number {
  if (typeof data === 'string')
    return file.write(Buffer.from(data, rest[1] as BufferEncoding), rest[0] as number);
  const [offset, length, position] = rangeOf(data, rest);
  return file.write(data.subarray(offset, offset + length), position);
}

/**
 * A path with `/`. On Windows, `path.join` turns `/data/node1` into `\data\node1`, and `path.resolve` adds a
 * drive. All of these must name the same file, or a crash would miss it.
 */
function normalPath(given: unknown, { resolve = (path) => path }: OutsideFiles): string {
  const isUrl = given instanceof URL;
  if (!isUrl && typeof given !== 'string' && !ArrayBuffer.isView(given)) throw wrongType('path', 'a string');
  const written = isUrl
    ? decodeURIComponent((given.host && `//${given.host}`) + given.pathname)
    : String(given);
  if (written.includes('\0')) throw nodeError('ERR_INVALID_ARG_VALUE', "A path can't have null bytes");
  return resolve(written.replaceAll('\\', '/').replace(/^\/(?=[a-z]:)/i, ''))
    .replaceAll('\\', '/')
    .replace(/^[a-z]:(?=\/data\/)/i, '')
    .replace(/(?<=.)\/\.?(?=\/|$)/g, '');
}

function statOf(size: number, isFolder: boolean) {
  return { size, isFile: () => !isFolder, isDirectory: () => isFolder };
}

function encodingOf(options: Encoding): BufferEncoding | undefined {
  return (typeof options === 'string' ? options : options?.encoding) ?? undefined;
}

function decoded(content: Buffer, options: Encoding): Buffer | string {
  const encoding = encodingOf(options);
  return encoding ? content.toString(encoding) : content;
}

function bytesOf(data: Data, options: Encoding): Uint8Array {
  if (typeof data === 'string') return Buffer.from(data, encodingOf(options));
  if (data.buffer) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  return Buffer.concat([...(data as Iterable<unknown>)].map((piece) => bytesOf(piece as Data, options)));
}
