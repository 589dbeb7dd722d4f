/** The elements that verdicts are made of. */
import { typeErrorsTitle } from '../../verify/report/wording.ts';
import type { TypeErrors } from '../../verify/result.ts';
import { element } from '../widgets/dom.ts';

export type Part = HTMLElement | undefined;

export type Row = [label: string, content: Node | string | false | undefined];

/** Rows without content are left out. */
export function rows(all: Row[]): Part {
  const cells = all.flatMap(([label, content]) =>
    content ? [element('dt', {}, label), element('dd', {}, content)] : [],
  );
  return cells.length > 0 ? element('dl', {}, ...cells) : undefined;
}

export function folded(summary: string, content: Node): HTMLDetailsElement {
  return element('details', {}, element('summary', {}, summary), content);
}

/** Text with `code` in it. It can quote a node, so it's never treated as HTML. */
export function withCode(text: string): HTMLElement {
  const parts = text.split(/`([^`]+)`/);
  return element('span', {}, ...parts.map((part, n) => (n % 2 === 1 ? element('code', {}, part) : part)));
}

/** The address of a page such as `consensus/13-raft.md#terms`. */
export function pageOf(chapter: string): string {
  return `${path_to_root}${chapter.replace(/\.md(?=#|$)/, '.html')}`;
}

/** The end of an absolute path, which is all that the panel has room for: `store/ring.ts:12`. */
export function shortPlace(place: string): string {
  return place.split(/[\\/]/).slice(-2).join('/');
}

export function typeErrorsView(errors: TypeErrors): HTMLElement {
  const lines = errors.first.flatMap(({ file, line, message }) => [
    element('br'),
    element('code', {}, shortPlace(`${file}:${line}`)),
    `: ${message}`,
  ]);
  return element('span', {}, `${typeErrorsTitle(errors)}:`, ...lines);
}
