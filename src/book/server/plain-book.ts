import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { dirname } from 'node:path';
import { Marked } from 'marked';
import sirv from 'sirv';
import { packagePath } from '../../machine/package-root.ts';
import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { MERMAID } from '../directives/diagram-syntax.ts';
import { DEFINED_TERM, listDefinitions } from '../pages/common-markdown.ts';
import { fillIn } from '../pages/fill-in.ts';
import { anchorOf, headingsOf } from '../pages/links.ts';
import { listPages } from '../pages/list-pages.ts';
import { namesOn, withPythonNames } from '../pages/names.ts';
import { type DirectivePiece, piecesOf } from '../pages/page.ts';
import { renderPage } from '../pages/render-page.ts';
import { readSources, type Sources } from '../pages/sources.ts';
import { pathToRoot } from './secret.ts';

/**
 * Renders the book without mdBook, from its sources in a checkout. Pages have all of their text, but there's
 * no search or syntax highlighting. It's served until mdBook has built the real book, and on machines without
 * mdBook.
 */
export class PlainBook {
  /** Shown on each page, to explain why it's plain. */
  note = "The full book is being built. This page will reload as soon as it's ready.";

  readonly #folders = {
    look: sirv(packagePath('book', 'look'), { dev: true }),
    assets: sirv(dirname(packagePath(MERMAID)), { dev: true }),
  };
  #sources: Promise<Sources> | undefined;

  /**
   * @param pathname the URL's path: `/fundamentals/01-what-is-ds.html`
   * @returns HTML, or undefined if the book has no such page
   */
  async page(pathname: string): Promise<string | undefined> {
    const pages = await listPages();
    const at = pathname === '/' ? 0 : pages.findIndex(({ path }) => addressOf(path) === pathname);
    const page = pages[at];
    if (!page) return undefined;
    const root = pathToRoot(pathname);
    const link = ({ path, title }: typeof page) =>
      `<a href="${root}${addressOf(path).slice(1)}">${escapeHtml(title)}</a>`;
    const next = pages[at + 1];
    const parts: Record<string, string> = {
      root,
      title: escapeHtml(page.title),
      head: await readFile(packagePath('book', 'theme', 'head.hbs'), 'utf8'),
      note: escapeHtml(this.note),
      chapters: pages.map((each) => `<li>${link(each)}</li>`).join('\n'),
      content: toHtml(await this.#markdown(page.path)),
      next: next ? `Next: ${link(next)}` : '',
    };
    const template = await readFile(packagePath('book', 'look', 'plain.html'), 'utf8');
    return template.replace(/\{\{(\w+)\}\}/g, (_, name: string) => parts[name] ?? '');
  }

  /** Serves the scripts and styles that the pages load. @param notFound called for any other request */
  file(request: IncomingMessage, response: ServerResponse, notFound: () => void): void {
    const [, folder, file] = /^\/(look|assets)(\/[\w.-]+)$/.exec(request.url ?? '') ?? [];
    if (file) {
      request.url = file;
      this.#folders[folder as 'look' | 'assets'](request, response, notFound);
    } else if (request.url === '/toc.html') {
      // The pages poll for mdBook's table of contents, so a missing one isn't an error.
      response.writeHead(204).end();
    } else {
      notFound();
    }
  }

  /** The page with its directives filled in, as mdBook would get it. */
  async #markdown(path: string): Promise<string> {
    this.#sources ??= readSources();
    const sources = await this.#sources;
    const pieces = piecesOf(await readFile(packagePath('book', 'src', path), 'utf8'));
    const directives = pieces.filter((piece): piece is DirectivePiece => piece.kind === 'directive');
    const replacements = await fillIn({ path, file: path }, directives, sources, () => {});
    const common = pieces.map((piece) =>
      piece.kind === 'text' ? { ...piece, text: listDefinitions(withNamedTerms(piece.text)) } : piece,
    );
    return withPythonNames(
      renderPage(common, replacements, () => {}),
      namesOn(path, sources.pythonNames),
    );
  }
}

/** Gives defined terms an id, so that links can point to them. */
function withNamedTerms(text: string): string {
  return text.replace(DEFINED_TERM, (_, term: string) => `<span id="${anchorOf(term)}">${term}</span>\n: `);
}

/** @param path a page's source, below `book/src` @returns the path in its URL */
export function addressOf(path: string): string {
  return `/${path.replace(/\.md$/, '.html')}`;
}

function toHtml(markdown: string): string {
  const anchors = headingsOf(markdown).map(({ anchor }) => anchor);
  const marked = new Marked({
    renderer: {
      heading({ depth, tokens }) {
        const text = this.parser.parseInline(tokens).replace(/ \{ #[\w-]+ \}$/, '');
        return `<h${depth} id="${anchors.shift()}">${text}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const address = href.replace(/^(?!https:)(.*)\.md(?=#|$)/, '$1.html');
        return `<a href="${escapeHtml(address)}">${this.parser.parseInline(tokens)}</a>`;
      },
    },
  });
  return marked.parse(markdown, { async: false });
}
