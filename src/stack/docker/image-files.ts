import { createReadStream } from 'node:fs';
import { lstat, readdir, realpath, stat } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { type Pack, pack } from 'tar-stream';
import { isExecutable } from '../../machine/system.ts';

/** An entry in an image or a build context. By default, root owns it. */
export type ImageFile = { path: string; uid?: number } & (
  | { from: string }
  | { text: string | Buffer; mode?: number }
  | { directory: true; mode?: number }
);

/** A tar archive of these files, in this order. If a file can't be read, the stream fails. */
export function tarOf(files: readonly ImageFile[]): Readable {
  const archive = pack();
  void fill(archive, files).catch((error: Error) => archive.destroy(error));
  return Readable.from(archive as unknown as AsyncIterable<Buffer>, { objectMode: false });
}

async function fill(archive: Pack, files: readonly ImageFile[]): Promise<void> {
  for (const file of withParents(files)) {
    const owner = { name: file.path, uid: file.uid ?? 0, gid: file.uid ?? 0 };
    if ('from' in file) await addFile(archive, file.from, owner);
    else if ('text' in file) archive.entry({ ...owner, mode: file.mode ?? 0o644 }, file.text);
    else archive.entry({ ...owner, type: 'directory', mode: file.mode ?? 0o755 });
  }
  archive.finalize();
}

/** Adds the folders that aren't listed. Otherwise, each engine would make up its own permissions for them. */
function* withParents(files: readonly ImageFile[], listed = new Set(['.'])): Generator<ImageFile> {
  for (const file of files) {
    const parent = posix.dirname(file.path);
    if (!listed.has(parent)) yield* withParents([{ path: parent, directory: true }], listed);
    listed.add(file.path);
    yield file;
  }
}

async function addFile(archive: Pack, from: string, owner: { name: string; uid: number; gid: number }) {
  const path = await realpath(from);
  const { size, mtime, mode } = await stat(path);
  // Nodes run as another user, who has to read the file whatever this user's umask is.
  const entry = archive.entry({ ...owner, size, mtime, mode: isExecutable(mode) ? 0o755 : 0o644 });
  // The header has the size, so don't read more even if the file is growing.
  const content = size === 0 ? Readable.from([]) : createReadStream(path, { end: size - 1 });
  await pipeline(content, entry as unknown as NodeJS.WritableStream);
}

/**
 * Lists all files in a directory and its subdirectories, in a stable order. Follows symbolic links.
 * @param into the path in the image
 * @param leaveOut called with each entry's name and its path in the directory
 * @param options.directories include directories, so that empty ones are kept
 */
export async function filesBelow(
  directory: string,
  into: string,
  leaveOut: (name: string, path: string) => boolean,
  options: { directories?: boolean } = {},
): Promise<ImageFile[]> {
  const files: ImageFile[] = [];
  const walk = async (relative: string): Promise<void> => {
    for (const name of (await readdir(join(directory, relative))).sort()) {
      const path = relative ? `${relative}/${name}` : name;
      if (leaveOut(name, path)) continue;
      const from = join(directory, path);
      // `stat` fails for a link that leads nowhere.
      const found = await stat(from).catch(() => lstat(from));
      if (found.isFile()) files.push({ path: into + path, from });
      if (!found.isDirectory()) continue;
      if (options.directories) files.push({ path: into + path, directory: true });
      await walk(path);
    }
  };
  await walk('');
  return files;
}
