import { readFile } from 'node:fs/promises';
import { opensOptionalSection } from '../../src/book/pages/callouts.ts';
import { DEFINED_TERM } from '../../src/book/pages/common-markdown.ts';
import { piecesOf } from '../../src/book/pages/page.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { loadChapters } from '../../src/course/lessons/read-chapters.ts';
import { packagePath } from '../../src/machine/package-root.ts';

const GLOSSARY = 'reference/glossary.md';

/** Terms that need no explanation, because they're also everyday words. */
const EVERYDAY = new Set([
  ...['check', 'client', 'conflict', 'cut', 'fault', 'isolate', 'message', 'presence', 'room'],
  ...['up to date', 'worker'],
]);

interface Paragraph {
  /** Starts at 1. */
  line: number;
  text: string;
  /** Whether it's in a section that readers can skip. */
  isOptional: boolean;
}

/**
 * The first chapter that uses a glossary term has to explain it, with the term in bold or italics, or link to
 * the glossary. An explanation in an optional section doesn't count outside such sections.
 */
export async function checkTerms(): Promise<Problem[]> {
  const read = (page: string) => readFile(packagePath('book', 'src', page), 'utf8');
  const terms = termsOf(await read(GLOSSARY));
  const known = { everyone: new Set<string>(), curious: new Set<string>() };
  const problems: Problem[] = [];
  for (const { page } of await loadChapters()) {
    for (const { line, text, isOptional } of paragraphsOf(await read(page))) {
      for (const [term, pattern] of terms) {
        if (known.everyone.has(term) || (isOptional && known.curious.has(term))) continue;
        const use = pattern.exec(text);
        if (!use) continue;
        known.curious.add(term);
        if (!isOptional) known.everyone.add(term);
        if (isMarked(text, pattern)) continue;
        problems.push({
          file: `book/src/${page}`,
          line: line + text.slice(0, use.index).split('\n').length - 1,
          message: `the first "${term}" in the book: explain it here, with the term in bold, or link to ${GLOSSARY}`,
        });
      }
    }
  }
  return problems;
}

/** The names in the glossary, each with a pattern that finds it in a text. */
function termsOf(glossary: string): Map<string, RegExp> {
  const names = [...glossary.matchAll(DEFINED_TERM)].flatMap(([, title]) =>
    title!.replace(/ \(in .*\)/, '').split(/, | \(|\)/),
  );
  const kept = names.filter((name) => name !== '' && !EVERYDAY.has(name));
  return new Map(
    kept.map((name) => [
      name,
      new RegExp(
        `(?<![\\w-])${name.replace(/[.+*?()]/g, '\\$&').replace(/ /g, '\\s+')}(?:s|ted)?(?![\\w-])`,
        'i',
      ),
    ]),
  );
}

/** Whether a term is in bold, in italics, or linked, somewhere in the paragraph. */
function isMarked(text: string, pattern: RegExp): boolean {
  const marked = text.matchAll(/\*\*([^*]+)\*\*|\*([^*]+)\*|\[([^\]]+)\]\(/g);
  return [...marked].some(([, bold, italic, link]) => pattern.test(bold ?? italic ?? link!));
}

/** The paragraphs of a page, without headings and code. */
function paragraphsOf(markdown: string): Paragraph[] {
  const paragraphs: Paragraph[] = [];
  let isOptional = false;
  let isOpen = false;
  for (const piece of piecesOf(markdown)) {
    isOpen = false;
    if (piece.kind !== 'text') continue;
    for (const [index, line] of piece.text.split('\n').entries()) {
      const isHeading = /^#+ /.test(line);
      if (isHeading) isOptional = opensOptionalSection(line);
      const isText = !isHeading && line.trim() !== '';
      const text = line.replace(/`[^`]*`/g, ' ').replace(/\]\([^)]*\)?/g, '](');
      if (isText && isOpen) paragraphs.at(-1)!.text += `\n${text}`;
      else if (isText) paragraphs.push({ line: piece.line + index, text, isOptional });
      isOpen = isText;
    }
  }
  return paragraphs;
}
