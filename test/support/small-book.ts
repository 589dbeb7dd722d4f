/** For the tests of what protects the book. */
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { beforeEach, onTestFinished, vi } from 'vitest';
import { PlainBook } from '../../src/book/server/plain-book.ts';
import { serveBook } from '../../src/book/server/serve.ts';
import { atUsualAddress } from '../../src/book/server/usual-address.ts';
import { writeTree } from './course-fixture.ts';
import { MadeUpCluster } from './made-up-cluster.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const BUTTONS = ['/panel/act', '/panel/predict'];

export type Headers = Record<string, string>;

// The book behaves differently if it's forwarded.
beforeEach(() => {
  for (const name of [
    'DSC_BOOK_URL',
    'DSC_BOOK_PORT',
    'CODESPACE_NAME',
    'CODESPACES',
    'REMOTE_CONTAINERS',
    'WSL_DISTRO_NAME',
  ])
    vi.stubEnv(name, undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
});

/** Serves a small book, with a panel. @param home where its address is kept */
export async function serve(home?: string) {
  const folder = await temporaryFolder();
  await writeTree(folder, {
    'book/a.html': '<html><head></head></html>',
    'book/a.css': '',
    'private.html': '',
    'private.ts': '',
  });
  const cluster = new MadeUpCluster();
  const { url, close } = await atUsualAddress(home ?? folder, undefined, (port, secret) =>
    serveBook(join(folder, 'book'), port, cluster, new PlainBook(), secret),
  );
  onTestFinished(close);
  const { port, pathname: root } = new URL(url);
  /** Sends what a button sends, to this exact path. */
  const send = async (method: string, path: string, more: Headers = {}) => {
    const headers = { 'content-type': 'application/json', ...more };
    const outgoing = request({ host: '127.0.0.1', port, method, path, headers, agent: false });
    outgoing.end(
      method === 'POST' ? JSON.stringify({ do: 'kill', args: ['node2'], measure: true }) : undefined,
    );
    const [response]: IncomingMessage[] = await once(outgoing, 'response');
    response!.destroy();
    return { status: response!.statusCode, headers: response!.headers };
  };
  /** The statuses of these paths below the secret, each with its own method. */
  const statuses = async (paths: string[], headers: Headers) => {
    const sending = paths.map((path) => send(BUTTONS.includes(path) ? 'POST' : 'GET', root + path, headers));
    return [...new Set((await Promise.all(sending)).map(({ status }) => status))];
  };
  return { url, port, root, secret: root.slice(1), cluster, send, statuses, close };
}
