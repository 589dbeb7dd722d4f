import { posix } from 'node:path';
import type { Readable } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import type Dockerode from 'dockerode';
import { type Extract, extract } from 'tar-stream';
import { tarOf } from './image-files.ts';

/** A container's data folder: its DATA_DIR, or its first volume. */
export function dataDirectory(container: Dockerode.ContainerInspectInfo): string {
  const set = container.Config.Env.find((variable) => variable.startsWith('DATA_DIR='));
  const volume = container.Mounts.find(({ Type }) => Type === 'volume');
  return set?.slice('DATA_DIR='.length) || volume?.Destination || '/data';
}

/** Whether the container's user can create files in its data folder. True if that user has a name instead of an id. */
export async function isWritable(
  container: Dockerode.Container,
  info: Dockerode.ContainerInspectInfo,
): Promise<boolean> {
  const [user, group = 0] = info.Config.User.split(':').map(Number);
  if (!user) return true;
  let allowed: number | undefined;
  for await (const entry of await openFolder(container, dataDirectory(info))) {
    const { uid, gid, mode = 0 } = entry.header;
    const asNonOwner = gid === group ? 0o020 : 0o002;
    // The first entry is the folder itself.
    allowed ??= mode & (uid === user ? 0o200 : asNonOwner);
    entry.resume();
  }
  return allowed !== 0;
}

async function openFolder(container: Dockerode.Container, folder: string): Promise<Extract> {
  const archive = extract();
  const stream = await container.getArchive({ path: folder });
  stream.on('error', (error) => archive.destroy(error));
  // The engine keeps the container locked until the response has ended.
  archive.on('close', () => (stream as Readable).destroy());
  return stream.pipe(archive);
}

/** All files in a container's folder, by path. The container doesn't have to be running. */
export async function* filesIn(
  container: Dockerode.Container,
  folder: string,
): AsyncIterable<[path: string, content: Buffer]> {
  for await (const entry of await openFolder(container, `${folder}/.`)) {
    const content = await buffer(entry);
    if (entry.header.type === 'file') yield [posix.normalize(entry.header.name), content];
  }
}

/** Writes a file into a container's folder, owned by the container's user. */
export async function writeIntoFolder(
  container: Dockerode.Container,
  info: Dockerode.ContainerInspectInfo,
  folder: string,
  path: string,
  content: Buffer,
): Promise<void> {
  const uid = Number.parseInt(info.Config.User, 10) || 0;
  const parts = posix.normalize(path).split('/');
  const parents = parts.slice(0, -1).map((_, index) => parts.slice(0, index + 1).join('/'));
  const archive = tarOf([
    ...parents.map((parent) => ({ path: parent, directory: true as const, uid })),
    { path: parts.join('/'), text: content, uid },
  ]);
  const response = await container.putArchive(archive, { path: folder });
  await text(response);
}
