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
import { isSecret, newSecret, PROOF_PATH, pathToRoot, proof } from './secret.ts';

/** Hosts that name this machine. Unless it's forwarded here, any other host is another site's (DNS rebinding). */
const LOOPBACK = /^(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/;

const OTHER_HOST = `Only this machine can open this book.
If you've forwarded its port, set DSC_BOOK_URL to this address, without the path. Then stop dsc, and start it again.
`;

const NO_SECRET = `This isn't the book's full address, or the address has changed.
To open the book, run this in your course folder: npx dsc book
`;

const PAGE_HEADERS = { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' };

/** mdBook makes it from `book/src/404.md`. */
const NOT_FOUND_PAGE = '/404.html';

/** Stands in for that page until mdBook has built it. */
const PLAIN_NOT_FOUND = `<!doctype html><html lang="en"><base href="/"><title>Page not found</title>
<p>The book has no page at this address. <a href="./">Go to its first page.</a></p></html>`;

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
  const files = sirv(folder, { dev: true, extensions: [] });
  const routes = cluster && new PanelRoutes(cluster);
  const pageAt = async (path: string) => (await readPage(folder, path)) ?? (await plain?.page(path));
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
    const redirect = (path: string) =>
      void response.writeHead(302, { location: `/${secret}${path}${url.search}` }).end();
    if (pathname === '') return redirect('/');
    request.url = pathname + url.search;
    if (routes && (await routes.handle(request, response, pathname))) return;
    const usual = usualPath(pathname);
    const page = usual === NOT_FOUND_PAGE ? undefined : await pageAt(usual);
    if (page === undefined) {
      const notFound = async () =>
        void response.writeHead(404, PAGE_HEADERS).end(await notFoundPage(folder, pathname));
      if (usual === NOT_FOUND_PAGE) return notFound();
      return files(request, response, plain ? () => plain.file(request, response, notFound) : notFound);
    }
    // From any other address, a page's relative links would lead nowhere.
    if (usual !== pathname) return redirect(usual);
    response.writeHead(200, PAGE_HEADERS).end(routes ? await routes.addPanel(page, pathname) : page);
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

/** The path of the page that a reader might mean: `/a//b/`, `/a/b.md`, and `/a/b.html/` all give `/a/b.html`. */
function usualPath(pathname: string): string {
  const path = pathname.split('/').filter(Boolean).join('/');
  return path === '' ? '/' : `/${path.replace(/\.(html?|md)$/, '')}.html`;
}

/** The page that leads back into the book from this address. */
async function notFoundPage(folder: string, pathname: string): Promise<string> {
  const page = (await readPage(folder, NOT_FOUND_PAGE)) ?? PLAIN_NOT_FOUND;
  return page.replace(/(?<=<base\shref=")[^"]*/, `./${pathToRoot(pathname)}`);
}

/** Undefined if there's no such page. `normalize` keeps `..` from leaving the folder. */
async function readPage(folder: string, pathname: string): Promise<string | undefined> {
  const path = pathname === '/' ? '/index.html' : pathname;
  try {
    return await readFile(join(folder, normalize(decodeURI(path))), 'utf8');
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
