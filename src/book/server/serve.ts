import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, normalize } from 'node:path';
import type { Readable } from 'node:stream';
import sirv from 'sirv';
import { UserError } from '../../machine/user-error.ts';
import type { PanelBackend } from '../../web/panel/backend.ts';
import { forwardedUrl } from './forwarding.ts';
import type { PlainBook } from './plain-book.ts';
import { PanelRoutes } from './routes.ts';
import { isSecret, newSecret, PROOF_PATH, proof } from './secret.ts';

/** Hosts that name this machine. Unless it's forwarded here, any other host is another site's (DNS rebinding). */
const LOOPBACK = /^(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/;

const OTHER_HOST = `Only this machine can open this book.
If you've forwarded its port, set DSC_BOOK_URL to this address, without the path. Then stop dsc, and start it again.
`;

const NO_SECRET = `This isn't the book's full address, or the address has changed.
To open the book, run this in your course folder: npx dsc book
`;

export interface BookServer {
  /** With the secret, and without a trailing slash. */
  url: string;
  close(): Promise<void>;
}

/**
 * Serves the rendered book on loopback, to those who know its secret.
 * @param folder the rendered pages
 * @param port 0 for a free one
 * @param cluster shown next to the text
 * @param plain serves pages that aren't in the folder yet
 * @param secret what every path has to start with
 * @throws UserError `port-taken`
 */
export async function serveBook(
  folder: string,
  port: number,
  cluster?: PanelBackend,
  plain?: PlainBook,
  secret = newSecret(),
): Promise<BookServer> {
  const files = sirv(folder, { dev: true, ...(plain && { onNoMatch: plain.file }) });
  const routes = cluster && new PanelRoutes(cluster);
  const respond = async (request: IncomingMessage, response: ServerResponse) => {
    const say = (status: number, text: string) =>
      void response.writeHead(status, { 'content-type': 'text/plain' }).end(text);
    const { host = '' } = request.headers;
    if (!LOOPBACK.test(host) && host !== forwardedUrl(request.socket.localPort!)?.host)
      return say(403, OTHER_HOST);
    // Prevents clickjacking: no other page can show the book in a frame.
    response.setHeader('content-security-policy', "frame-ancestors 'self'");
    response.setHeader('x-content-type-options', 'nosniff');
    response.setHeader('referrer-policy', 'same-origin');
    const url = new URL(request.url ?? '/', 'http://book');
    if (url.pathname === PROOF_PATH) return say(200, proof(secret, url.searchParams.get('challenge') ?? ''));
    if (!isSecret(url.pathname.split('/')[1] ?? '', secret)) return say(403, NO_SECRET);
    const pathname = url.pathname.slice(`/${secret}`.length);
    if (pathname === '') return void response.writeHead(302, { location: `/${secret}/${url.search}` }).end();
    request.url = pathname + url.search;
    if (routes && (await routes.handle(request, response, pathname))) return;
    const page = (await readPage(folder, pathname)) ?? (await plain?.page(pathname));
    if (page === undefined) return files(request, response);
    response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' });
    response.end(routes ? await routes.addPanel(page, pathname) : page);
  };
  const server = createServer((request, response) => {
    // If the book is being built again, a file can disappear before it's opened.
    response.on('pipe', (file: Readable) => file.on('error', () => response.destroy()));
    respond(request, response).catch((error: Error) => {
      if (!response.headersSent) response.writeHead(500, { 'content-type': 'text/plain' });
      response.end(error.message);
    });
  });
  await listen(server, port);
  const { port: got } = server.address() as AddressInfo;
  return {
    url: bookUrl(got, secret),
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

/** The address of the book's first page, without a trailing slash. */
export function bookUrl(port: number, secret: string): string {
  return `http://127.0.0.1:${port}/${secret}`;
}

/** Undefined if there's no such page. `normalize` keeps `..` from leaving the folder. */
async function readPage(folder: string, pathname: string): Promise<string | undefined> {
  const path = pathname.endsWith('/') ? `${pathname}index.html` : pathname;
  if (!path.endsWith('.html')) return undefined;
  try {
    return await readFile(join(folder, normalize(decodeURIComponent(path))), 'utf8');
  } catch {
    // A request can name anything, even what isn't a valid path.
    return undefined;
  }
}

function listen(server: Server, port: number): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const taken = new UserError(`Port ${port} is taken.`, {
        code: 'port-taken',
        why: 'Another program is already using it.',
        fix: 'Leave out --port, and dsc will choose a free one.',
        cause: error,
      });
      reject(error.code === 'EADDRINUSE' ? taken : error);
    });
    server.listen(port, '127.0.0.1', resolve);
  });
}
