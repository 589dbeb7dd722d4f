import type { Problem } from '../../course/lessons/problem.ts';
import { DIRECTIVES } from '../directives/directives.ts';
import { frameOf, type PageFrame } from './opening.ts';
import type { DirectivePiece } from './page.ts';
import type { Sources } from './sources.ts';

/** What replaces a page's directives. */
export interface Replacements {
  /** Markdown for each directive, which can contain HTML. */
  directives: string[];
  /** What surrounds the page's text. */
  frame: PageFrame | undefined;
}

/**
 * Renders a page's directives.
 * @param page its path below `src/`, and its path in this package
 * @param directives the page's directives, in order
 * @param report called for each problem
 */
export async function fillIn(
  page: { path: string; file: string },
  directives: readonly DirectivePiece[],
  sources: Sources,
  report: (problem: Problem) => void,
): Promise<Replacements> {
  const { path, file } = page;
  const chapter = sources.chapters.find((each) => each.page === path);
  const html = ({ line, name, argument }: DirectivePiece) => {
    const use = {
      argument,
      sources,
      chapter,
      report: (message: string, lineOfData?: number) =>
        lineOfData === undefined
          ? report({ file, line, message })
          : report({ file: chapter?.file ?? file, line: lineOfData, message }),
    };
    const directive = DIRECTIVES[name];
    if (directive) return directive.html(use);
    use.report(`there is no directive {{#${name}}}, only ${Object.keys(DIRECTIVES).join(', ')}`);
    return '';
  };
  return { directives: await Promise.all(directives.map(html)), frame: frameOf(path, sources) };
}
