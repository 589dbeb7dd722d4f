import { readFile } from 'node:fs/promises';
import { placeOfExtension } from '../../course/derive/extensions.ts';
import { chapterNumber, parseChapterNumber } from '../../course/lessons/chapter.ts';
import {
  availableSessions,
  chapterNumbers,
  loadLesson,
  loadLessons,
  sessionNumber,
} from '../../course/lessons/sessions.ts';
import { packagePath } from '../../machine/package-root.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';

export interface PageEntry {
  title: string;
  /** Below `book/src/`: `fundamentals/01-what-is-ds.md`. */
  path: string;
  /** The part of the book that the page is in, such as `Consensus`; empty if it isn't in any. */
  part: string;
}

/** Every page of the book, in order. */
export async function listPages(): Promise<PageEntry[]> {
  const summary = await readFile(packagePath('book', 'src', 'SUMMARY.md'), 'utf8');
  let part = '';
  return summary.split('\n').flatMap((line) => {
    part = line === '---' ? '' : (/^# (.*)$/.exec(line)?.[1] ?? part);
    const [, title, path] = /\[([^\]]+)\]\(([^)]+\.md)\)/.exec(line) ?? [];
    return title && path ? { title, path, part } : [];
  });
}

/** The pages of these chapters. */
export async function chapterPages(numbers: readonly number[]): Promise<(PageEntry & { number: number })[]> {
  const pages = await listPages();
  return numbers.map((number) => ({ number, ...pages.find((page) => numberOf(page) === number)! }));
}

/**
 * @param text as a reader types it: `chapter-3`, `ch03`, `glossary`, `03-queue-system`, or its path, optionally with a
 * `#heading`. A session, such as `3` or `session-3`, stands for its first chapter, and an extension's id for its task.
 * @returns the page, and the heading's anchor
 * @throws UserError `no-such-page`
 */
export async function findPage(text: string): Promise<PageEntry & { anchor: string | undefined }> {
  const pages = await listPages();
  const extended = (await loadLessons()).find(({ extension }) => extension?.id === text);
  const [name = '', anchor] = (extended ? placeOfExtension(extended) : text).split('#');
  const wanted = name.toLowerCase().replace(/\.(md|html)$/, '');
  const number = parseChapterNumber(wanted) ?? (await firstChapterOfSession(wanted));
  const found = pages.find((page) =>
    number === undefined
      ? nameOf(page) === wanted || page.path === `${wanted}.md`
      : numberOf(page) === number,
  );
  if (found) return { ...found, anchor };
  throw new UserError(`The book has no page "${text}".`, {
    code: 'no-such-page',
    why: `It has ${pages.map(nameOf).join(', ')}.`,
    fix: 'dsc book opens it where you are. Or name a session, a chapter, or a page: dsc book session-1, dsc book chapter-2, dsc book glossary',
    exitCode: ExitCode.usage,
  });
}

/** Undefined unless the text names one of the course's sessions. */
async function firstChapterOfSession(text: string): Promise<number | undefined> {
  const session = sessionNumber(text);
  if (session === undefined || !(await availableSessions()).includes(session)) return undefined;
  return chapterNumbers(await loadLesson(session))[0];
}

function nameOf({ path }: PageEntry): string {
  return path.replace(/^.*\/|\.md$/g, '');
}

function numberOf(page: PageEntry): number {
  return chapterNumber({ name: nameOf(page) });
}
