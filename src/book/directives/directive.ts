import type { Chapter } from '../../course/lessons/chapter.ts';
import type { Language } from '../../course/lessons/languages.ts';
import type { Sources } from '../pages/sources.ts';

/** A directive as it's used on a page. */
export interface Use {
  argument: string;
  sources: Sources;
  /** The data of this page's chapter; undefined on pages that aren't chapters. */
  chapter: Chapter | undefined;
  /**
   * Reports a problem, which will fail the build.
   * @param line the problem's line in the chapter's data file; if it's left out, the problem is at the
   * directive
   */
  report(message: string, line?: number): void;
}

/** A reader's choices for a page in the terminal. */
export interface TerminalReader {
  language: Language;
  /** Whether to show the code that learners write in the session. */
  withSolution: boolean;
}

/** `{{#name argument}}` in a page. `Text` is a promise if it takes a while. */
export interface Directive<Text = string> {
  /** Markdown for mdBook, which can contain HTML. */
  html(use: Use): Text;
  /** Markdown for renderers other than HTML, without our styles and scripts. By default, it's the terminal's. */
  markdown?(use: Use): Text;
  /** Markdown for the terminal. */
  terminal(use: Use, reader: TerminalReader): Text;
}

/** The data of the page's chapter. Reports a problem if there isn't any. */
export function chapterOf(use: Use): Chapter | undefined {
  if (!use.chapter) {
    use.report('this page has no data file in lessons/session-NN/chapters/, or that file has an error');
  }
  return use.chapter;
}
