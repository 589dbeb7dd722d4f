/** Where COPY puts files. All paths have forward slashes. */
import { posix } from 'node:path';
import { mountsOf, type PlacedInstruction } from './stages.ts';
import { expandWord, parseList, splitWords } from './syntax.ts';

export interface FileCopy {
  /** A stage or an image. Undefined for the code's folder. */
  from: string | undefined;
  /** A file, a folder, or a pattern, as an absolute path. The code's folder counts as `/`. */
  source: string;
  /** An absolute path. It ends with a slash if it has to be a folder. */
  target: string;
  /** From `--chmod`. */
  mode: number | undefined;
}

/** One for each source of a COPY or an ADD, or for each bind mount of a RUN. A here-document's source is `/<<EOF`. */
export function copiesOf(instruction: PlacedInstruction): FileCopy[] {
  const { keyword, text, flags, workdir, variables } = instruction;
  const expand = (word: string) => expandWord(word, variables);
  const copy = (from: string | undefined, source: string, target: string, chmod = ''): FileCopy => ({
    from: from && expand(from),
    source: posix.resolve('/', expand(source)),
    target: posix.resolve(workdir, expand(target)) + (/(^|\/)\.?$/.test(expand(target)) ? '/' : ''),
    mode: chmod ? Number.parseInt(chmod, 8) || 0o755 : undefined,
  });
  if (keyword === 'RUN') {
    const bound = mountsOf(instruction).filter(({ type = 'bind' }) => type === 'bind');
    return bound.map(({ from, src = '.', source = src, dst = '.', target = dst }) =>
      copy(from, source, target),
    );
  }
  const { from, chmod } = Object.fromEntries(flags);
  const words = parseList(text) ?? splitWords(text);
  return words.slice(0, -1).map((source) => copy(from, source, words.at(-1) ?? '', chmod));
}

/**
 * @param files the absolute paths of all files that there are to copy from
 * @returns those that are copied, each with its new path
 */
export function placeFiles(
  files: Iterable<string>,
  { source, target }: FileCopy,
): [from: string, to: string][] {
  const wildcards = source
    .replace(/[.+^${}()|\\]/g, '\\$&')
    .replace(/\[(?![^\]]+\])/g, '\\[')
    .replaceAll('*', '[^/]*')
    .replaceAll('?', '[^/]');
  // On Windows, compilers add `.exe` to a program's name.
  const pattern = new RegExp(`^${source === '/' ? '' : wildcards}(?:\\.exe)?(/.*)?$`);
  return [...files].flatMap((file) => {
    const [isCopied, insideFolder] = pattern.exec(file) ?? [];
    if (!isCopied) return [];
    const name = target.endsWith('/') ? posix.basename(file) : '';
    return [[file, posix.join(target, insideFolder ?? name)]];
  });
}

/** Whether an absolute path is that folder, or is below it. */
export function isInside(path: string, folder: string): boolean {
  return posix.relative(folder, path).split('/')[0] !== '..';
}
