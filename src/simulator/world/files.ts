import type { Disk } from './disk.ts';
import { systemError } from './network.ts';
import { newFile, OpenFile } from './open-file.ts';
import type { SimulatedProcess } from './process.ts';

/** How long an operation takes if it doesn't wait for the disk, ms. */
const QUICK_MS = 0.02;

/** Files that aren't in the simulated world, such as the program's own. They can only be read. */
export interface OutsideFiles {
  /** @returns undefined if there's no such file */
  read(path: string): Buffer | undefined;
  /** @returns undefined if there's no such folder */
  list(path: string): string[] | undefined;
}

type Data = string | Uint8Array;
type Encoding = BufferEncoding | { encoding?: BufferEncoding | null; flag?: string } | null | undefined;
type Operation = (...args: any[]) => unknown;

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
  const operations = operationsOf(disk, outside, more);
  const waitsForDisk = (name: string) => name.endsWith('sync');
  const later = (name: string, run: Operation) => {
    return (...args: unknown[]) =>
      new Promise<unknown>((resolve, reject) => {
        process.after(waitsForDisk(name) ? disk.syncMs(process.name) : QUICK_MS, () => {
          try {
            resolve(run(...args));
          } catch (error) {
            reject(error);
          }
        });
      });
  };
  const handleOf = (file: OpenFile) => {
    const methods = Object.entries(handleOperations(file)).map(([name, run]) => [name, later(name, run)]);
    return Object.assign(Object.fromEntries(methods), {
      [Symbol.asyncDispose]: async () => {},
    });
  };
  const promises: Record<string, Operation> = {};
  const fs: Record<string, unknown> = { promises };
  for (const [name, run] of Object.entries<Operation>(operations)) {
    promises[name] = later(name, run);
    fs[name] = (...args: unknown[]) => {
      const callback = args.pop() as (error: unknown, result?: unknown) => void;
      later(name, run)(...args).then((result) => callback(null, result), callback);
    };
    fs[`${name}Sync`] = (...args: unknown[]) => {
      // A line for a debug file mustn't change what a function does.
      if (waitsForDisk(name)) process.scheduler.now += disk.syncMs(process.name, true);
      return run(...args);
    };
  }
  const open = promises.open!;
  promises.open = async (...args) => handleOf(operations.fileOf((await open(...args)) as number));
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

/** What a `FileHandle` can do. */
function handleOperations(file: OpenFile): Record<string, Operation> {
  return {
    readFile: (options?: Encoding) => decoded(file.rest(), options),
    appendFile: (data: Data, options?: Encoding) => void file.write(bytesOf(data, options)),
    writeFile: (data: Data, options?: Encoding) => void file.write(bytesOf(data, options)),
    write: (data: Data, ...rest: any[]) => ({ bytesWritten: writeTo(file, data, rest), buffer: data }),
    read: (target: any, ...rest: any[]) => {
      const {
        buffer = Buffer.alloc(16_384),
        offset,
        length,
        position,
      } = ArrayBuffer.isView(target)
        ? { buffer: target as Uint8Array, offset: rest[0], length: rest[1], position: rest[2] }
        : Object(target);
      return { bytesRead: file.read(buffer, offset ?? 0, length ?? buffer.length, position), buffer };
    },
    truncate: (length?: number) => file.truncate(length),
    stat: () => statOf(file.file.content.length, false),
    sync: () => file.sync(),
    datasync: () => file.sync(),
    close: () => {},
  };
}

/** The operations on paths and file descriptors. The last function is for `FileHandle`s. */
function operationsOf({ files }: Disk, outside: OutsideFiles, more?: typeof housekeepingOf) {
  const descriptors = new Map<number, OpenFile>();
  /** Folders that might still be empty. */
  const folders = new Set<string>();
  const isFolder = (path: string) =>
    folders.has(path) ||
    [...files.keys()].some((other) => other.startsWith(`${path}/`)) ||
    outside.list(path) !== undefined;
  const contentOf = (path: string) => files.get(path)?.content ?? outside.read(path);
  const open = (given: unknown, flags = 'r') => {
    const path = pathOf(given);
    let file = files.get(path);
    if (file && flags.includes('x')) throw systemError('EEXIST', 'open', ` ${path}`);
    if (!file && flags.startsWith('r')) {
      const content = outside.read(path);
      // A folder can be opened, too, but only to be synced.
      if (content === undefined && !isFolder(path)) throw missing('open', path);
      file = { ...newFile(), content: content ?? Buffer.alloc(0) };
    } else if (!file) {
      file = newFile();
      files.set(path, file);
    }
    if (flags.startsWith('w')) file.content = Buffer.alloc(0);
    const descriptor = 3 + descriptors.size;
    descriptors.set(descriptor, new OpenFile(file, flags));
    return descriptor;
  };
  const fileOf = (descriptor: number) => {
    const file = descriptors.get(descriptor);
    if (!file) throw systemError('EBADF', 'read');
    return file;
  };
  return {
    ...more?.({ files, outside, folders, isFolder, contentOf }),
    open,
    close: (_descriptor: number) => {},
    read: (descriptor: number, ...rest: any[]) => fileOf(descriptor).read(...(rest as [Uint8Array])),
    write: (descriptor: number, data: Data, ...rest: any[]) => writeTo(fileOf(descriptor), data, rest),
    fsync: (descriptor: number) => fileOf(descriptor).sync(),
    fdatasync: (descriptor: number) => fileOf(descriptor).sync(),
    ftruncate: (descriptor: number, length?: number) => fileOf(descriptor).truncate(length),
    mkdir: (path: unknown) => void folders.add(pathOf(path)),
    readFile: (given: unknown, options?: Encoding) => {
      if (typeof given === 'number') return decoded(fileOf(given).rest(), options);
      const content = contentOf(pathOf(given));
      if (!content) throw missing('open', pathOf(given));
      return decoded(Buffer.from(content), options);
    },
    writeFile: (given: unknown, data: Data, options?: Encoding) => {
      const flags = (typeof options === 'object' && options?.flag) || 'w';
      const file = typeof given === 'number' ? fileOf(given) : fileOf(open(given, flags));
      file.write(bytesOf(data, options));
    },
    appendFile: (given: unknown, data: Data, options?: Encoding) => {
      const file = typeof given === 'number' ? fileOf(given) : fileOf(open(given, 'a'));
      file.write(bytesOf(data, options));
    },
    truncate: (path: unknown, length?: number) => fileOf(open(path, 'r+')).truncate(length),
    access: (given: unknown) => {
      const path = pathOf(given);
      if (!contentOf(path) && !isFolder(path)) throw missing('access', path);
    },
    stat: (given: unknown) => {
      const path = pathOf(given);
      const content = contentOf(path);
      if (!content && !isFolder(path)) throw missing('stat', path);
      return statOf(content?.length ?? 0, !content);
    },
    fileOf,
  };
}

interface Tree extends Pick<Disk, 'files'> {
  outside: OutsideFiles;
  folders: Set<string>;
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
}: Tree): Record<string, Operation> {
  return {
    rename: (from: unknown, to: unknown) => {
      const file = files.get(pathOf(from));
      if (!file) throw missing('rename', pathOf(from));
      files.delete(pathOf(from));
      files.set(pathOf(to), file);
    },
    copyFile: (from: unknown, to: unknown) => {
      const content = contentOf(pathOf(from));
      if (!content) throw missing('copyfile', pathOf(from));
      files.set(pathOf(to), { ...newFile(), content });
    },
    unlink: (path: unknown) => {
      if (!files.delete(pathOf(path))) throw missing('unlink', pathOf(path));
    },
    rm: (given: unknown, options: { force?: boolean; recursive?: boolean } = {}) => {
      const path = pathOf(given);
      const inside = options.recursive
        ? [...files.keys()].filter((other) => other.startsWith(`${path}/`))
        : [];
      const found = [...inside, path].filter((each) => files.delete(each));
      if (found.length === 0 && !folders.delete(path) && !options.force) throw missing('rm', path);
    },
    readdir: (given: unknown) => {
      const path = pathOf(given);
      const inside = [...files.keys()].filter((other) => other.startsWith(`${path}/`));
      const names = inside.map((other) => other.slice(path.length + 1).split('/')[0]!);
      const listed = outside.list(path);
      if (!isFolder(path)) throw missing('scandir', path);
      return [...new Set([...names, ...(listed ?? [])])].sort();
    },
  };
}

function missing(syscall: string, path: string): Error {
  return systemError('ENOENT', syscall, `: no such file or directory '${path}'`);
}

function writeTo(file: OpenFile, data: Data, rest: any[]): number {
  if (typeof data === 'string') return file.write(Buffer.from(data, rest[1]), rest[0]);
  const [offset = 0, length = data.length - offset, position] = rest;
  return file.write(data.subarray(offset, offset + length), position);
}

/**
 * A path with `/`. On Windows, `path.join` turns `/data/node1` into `\data\node1`, and `path.resolve` adds a
 * drive. All of these must name the same file, or a crash would miss it.
 */
function pathOf(given: unknown): string {
  const isUrl = given instanceof URL;
  const written = isUrl
    ? decodeURIComponent((given.host && `//${given.host}`) + given.pathname)
    : String(given);
  return written
    .replaceAll('\\', '/')
    .replace(/^\/(?=[a-z]:)/i, '')
    .replace(/^[a-z]:(?=\/data\/)/i, '')
    .replace(/(?<=.)\/+$/, '');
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
  return typeof data === 'string' ? Buffer.from(data, encodingOf(options)) : data;
}
