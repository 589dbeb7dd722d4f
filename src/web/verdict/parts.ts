/** The elements that verdicts are made of. */
import { element } from '../widgets/dom.ts';

export type Part = HTMLElement | undefined;

/** `open` is for anything that's neither right nor wrong. */
export function headline(kind: 'pass' | 'fail' | 'open', text: string | Node): HTMLElement {
  return element('p', { class: 'work-title', 'data-kind': kind }, text);
}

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

/** A sentence that names the functions that aren't the reader's. Empty if there are none. */
export function referenceFunctionWords({
  referenceFunctions = [],
}: {
  referenceFunctions?: string[];
}): string {
  if (referenceFunctions.length === 0) return '';
  return `Our code stands in for ${new Intl.ListFormat('en').format(referenceFunctions)}, which you haven't written.`;
}
