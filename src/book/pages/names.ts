/** The names in a page's text follow the reader's language. */
import { codeInLanguage, type PythonNames } from '../../course/derive/python-names.ts';
import { ON_CALL_PAGE } from '../../course/workspace/track.ts';
import { escapeHtml } from '../../web/drawing/escape-html.ts';

/** Code in a line of text, in Markdown or in HTML. Blocks of code and tags match too, so that they're skipped whole. */
const INLINE_CODE = /<pre\b.*?<\/pre>|```.*?```|`([^`]+)`|<code>([^<]+)<\/code>|<[a-z][^<>]*>/gs;

/**
 * The names that follow the reader's language on a page. The contract and the tickets have none, because they're
 * about what nodes send.
 * @param page its path below `book/src/`
 */
export function namesOn(page: string, names: PythonNames): PythonNames {
  return page.startsWith('promises/') || page === ON_CALL_PAGE ? new Map() : names;
}

/**
 * Gives inline code its Python version in `data-python`, if that differs. `book/look/languages.js` swaps them.
 * @param content Markdown, which can contain HTML
 */
export function withPythonNames(content: string, names: PythonNames): string {
  return content.replace(INLINE_CODE, (whole, markdown?: string, html?: string) => {
    const code = markdown ?? html;
    if (code === undefined) return whole;
    const python = codeInLanguage(code, 'python', names);
    if (python === code) return whole;
    const attribute = html === undefined ? escapeHtml(python) : python;
    return `<span data-python="${attribute}">${codeInLanguage(whole, 'typescript', names)}</span>`;
  });
}
