import { cp, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { serveBook } from '../../../../../src/book/server/serve.ts';
import { atUsualAddress } from '../../../../../src/book/server/usual-address.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

interface Served {
  folder: string;
  port: number;
  /** @returns the status */
  get(path: string, host?: string): Promise<number>;
}

async function served(): Promise<Served> {
  const folder = await temporaryFolder();
  await writeFile(join(folder, 'a.html'), '<p>a</p>');
  const server = await serveBook(folder, 0);
  onTestFinished(() => server.close());
  const port = Number(new URL(server.url).port);
  const { pathname: root } = new URL(server.url);
  const get = (path: string, host = `127.0.0.1:${port}`) =>
    new Promise<number>((resolve, reject) => {
      request({ host: '127.0.0.1', port, path: root + path, headers: { host } }, (response) => {
        response.resume();
        resolve(response.statusCode!);
      })
        .on('error', reject)
        .end();
    });
  return { folder, port, get };
}

test('the book is served on loopback, without files outside its folder', async () => {
  const { get } = await served();
  expect(await get('/a.html')).toBe(200);
  expect(await get('/b.html')).toBe(404);
  expect(await get('/../../etc/passwd')).toBe(403);
  expect(await get('/%2e%2e/%2e%2e/etc/passwd')).toBe(403);
  expect(await get('/..%2f..%2fetc/passwd')).toBe(404);
  expect(await get('')).toBe(302);
});

test("an address that's nearly a page's leads to the usual one, from which its relative links work", async () => {
  const { get } = await served();
  for (const path of ['/a', '/a.md', '/a.html/', '//a.html']) expect(await get(path), path).toBe(302);
});

test('it can be opened as localhost, through any port', async () => {
  const { get } = await served();
  expect(await get('/a.html', 'localhost:1')).toBe(200);
});

test('a taken port is reported', async () => {
  const { port } = await served();
  await expect(serveBook('/', port)).rejects.toMatchObject({ code: 'port-taken' });
});

test("a file that can't be opened ends only its own request", async () => {
  const { folder, get } = await served();
  // It exists, but it isn't a file.
  const socket = createServer().listen(join(folder, 'a.css'));
  onTestFinished(() => void socket.close());
  await expect(get('/a.css')).rejects.toThrow();
  expect(await get('/a.html')).toBe(200);
});

test('the address stays the same, even after a second server ran, but a copied folder gets its own', async () => {
  const [home, copy] = [await temporaryFolder(), await temporaryFolder()];
  const serve = (folder: string) =>
    atUsualAddress(folder, undefined, (port, secret) => serveBook(home, port, undefined, undefined, secret));
  const addressIn = async (folder: string) => {
    const server = await serve(folder);
    await server.close();
    return new URL(server.url);
  };
  const first = await serve(home);
  expect((await addressIn(home)).href).not.toBe(first.url);
  await first.close();
  expect((await addressIn(home)).href).toBe(first.url);
  await cp(home, copy, { recursive: true });
  expect(first.url).not.toContain((await addressIn(copy)).pathname);
});
