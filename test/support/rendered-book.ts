import { readdir, readFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import type { Browser, BrowserContext } from 'playwright-core';
import { bookSource, buildBook } from '../../src/book/mdbook/mdbook.ts';
import { launchChromium } from './chromium.ts';
import { madeOnce } from './made-once.ts';

export interface RenderedBook {
  folder: string;
  /** The paths of the book's pages, without those that mdBook generates. */
  pages: string[];
  browser: Browser;
  close(): Promise<void>;
}

/** The book's URL in tests. No network is involved. */
export const BOOK_URL = 'http://book.test';

/** Pages that mdBook generates: the whole book for printing, the contents for readers without JavaScript, and the 404. */
const NOT_PAGES = new Set(['print.html', 'toc.html', '404.html']);

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};

/** @returns the folder with the built book, which all test files of a run share */
export function builtBook(): Promise<string> {
  return madeOnce('book', (target) =>
    buildBook({ source: bookSource(), target, report: () => {}, complain: console.error }),
  );
}

/** Builds the book and starts a browser. */
export async function renderBook(): Promise<RenderedBook> {
  const folder = await builtBook();
  const browser = await launchChromium();
  const names = await readdir(folder, { recursive: true });
  return {
    folder,
    pages: names.filter((name) => name.endsWith('.html') && !NOT_PAGES.has(name)).sort(),
    browser,
    close: () => browser.close(),
  };
}

/**
 * Serves only the book's files to the browser.
 * @param complain called for each request for anything else
 */
export async function serveOffline(
  context: BrowserContext,
  folder: string,
  complain: (text: string) => void,
): Promise<void> {
  await context.route('**', async (route) => {
    const { origin, pathname } = new URL(route.request().url());
    const file = join(folder, decodeURIComponent(pathname));
    const body = origin === BOOK_URL ? await readFile(file).catch(() => undefined) : undefined;
    if (body) return route.fulfill({ body, contentType: TYPES[extname(file)] ?? 'application/octet-stream' });
    complain(`asks for ${route.request().url()}`);
    return route.abort();
  });
}
