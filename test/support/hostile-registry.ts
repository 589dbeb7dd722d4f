/** A registry on loopback, with packages whose code shows that it has run. */
import { once } from 'node:events';
import { chmod, readdir, readFile } from 'node:fs/promises';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { execa } from 'execa';
import { onTestFinished } from 'vitest';
import { writeTree } from './course-fixture.ts';
import { temporaryFolder } from './temporary-folder.ts';

export interface HostileRegistry {
  /** It's also an HTTPS proxy, which serves the same files for every host, with a certificate of its own. */
  url: string;
  /** What it serves, by path. */
  files: Map<string, string | Buffer>;
  /** The paths that have been requested. */
  requested: string[];
  /** A package's code creates this file. Every user may do that. */
  mark: string;
  hasRun(): Promise<boolean>;
}

/** Starts an empty registry, which stops with the test. */
export async function hostileRegistry(): Promise<HostileRegistry> {
  const files = new Map<string, string | Buffer>();
  const requested: string[] = [];
  const serve: RequestListener = ({ url = '' }, response) => {
    requested.push(url);
    const type = url.endsWith('/') ? 'text/html' : 'application/octet-stream';
    response.writeHead(files.has(url) ? 200 : 404, { 'content-type': type }).end(files.get(url));
  };
  const secure = createSecureServer(await selfSigned(), serve);
  const server = createServer(serve).on('connect', (_request, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n', () => secure.emit('connection', socket));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const marks = await temporaryFolder();
  await chmod(marks, 0o777);
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    files,
    requested,
    mark: join(marks, 'ran'),
    hasRun: async () => (await readdir(marks)).length > 0,
  };
}

async function selfSigned(): Promise<{ key: Buffer; cert: Buffer }> {
  const cwd = await temporaryFolder();
  await execa({ cwd })`openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=registry -keyout key -out cert`;
  return { key: await readFile(join(cwd, 'key')), cert: await readFile(join(cwd, 'cert')) };
}

/** @param tree all below one folder, as npm, pip, and Cargo expect */
export async function tarGz(folder: string, tree: Record<string, string>): Promise<Buffer> {
  const cwd = await temporaryFolder();
  await writeTree(join(cwd, folder), tree);
  await execa({ cwd })`tar czf archive.tgz ${folder}`;
  return readFile(join(cwd, 'archive.tgz'));
}
