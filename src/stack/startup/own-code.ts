import { readdir, readFile, realpath } from 'node:fs/promises';
import { basename, join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { languageOfFile } from '../../course/lessons/languages.ts';
import type { Span } from '../../course/source/declaration.ts';
import { withoutComments } from '../../course/source/statements.ts';
import { decodeText } from '../../machine/files/files.ts';
import { withSlashes } from '../../machine/system.ts';
import { readStages } from '../docker/dockerfile.ts';

/** A place in a node's code, as its author would refer to it. */
export interface CodePlace {
  /** Absolute path. */
  file: string;
  /** The path, including the code's folder: `typescript/messaging/inbox.ts`. */
  name: string;
  /** From 1. */
  line: number;
  /** From 1. */
  column: number;
  /** How many characters are wrong, starting at `column`. */
  width: number;
  /** The whole line. */
  source: string;
}

/** Installed packages are someone else's code. */
const INSTALLED = /(^|[\\/])(node_modules|site-packages|\.venv)[\\/]/;

/** A path or URL in the copy of the code that `buildCode` has made. */
const IN_BUILD = /(file:\/\/)?(?:\w:)?[\\/][^'"\n]*?[\\/]build[\\/]\w+[\\/][0-9a-f]{12}([\\/][^\s'"]*)/g;

/** Stands for the folder of that copy, whichever version it is. */
const BUILD = '/<build>';

function withoutBuildFolder(text: string): string {
  return text.replace(IN_BUILD, (_, scheme = '', path) => scheme + BUILD + withSlashes(path));
}

/** For `OwnCode.search`: finds a pattern anywhere but in comments. */
export function firstMatchOf(pattern: RegExp): (text: string, file: string) => Span | undefined {
  return (text, file) => {
    if (!pattern.test(text)) return undefined;
    const found = pattern.exec(withoutComments(text, languageOfFile(file) ?? 'typescript'));
    return found ? { from: found.index, to: found.index + found[0].length } : undefined;
  };
}

/** The folder with a node's code, and the paths under which the node sees it. */
export class OwnCode {
  readonly folder: string;
  /** How paths and URLs in the folder begin: on this machine, without symbolic links, in a container, and in a build. */
  readonly #prefixes: readonly string[];

  private constructor(folder: string, prefixes: readonly string[]) {
    this.folder = folder;
    this.#prefixes = prefixes;
  }

  /** The code in a build context. In a container, it's in the Dockerfile's WORKDIR. */
  static async of({ context, dockerfile }: { context: string; dockerfile: string }): Promise<OwnCode> {
    // Local processes need no Dockerfile.
    const stages = await readStages({ context, dockerfile, args: {} }).catch(() => []);
    const copies = [stages.at(-1)?.workdir ?? '/', BUILD];
    const here = [context, await realpath(context).catch(() => context)];
    const urls = [...here.map((path) => pathToFileURL(path).href), ...copies.map((path) => `file://${path}`)];
    const paths = [...here.map((path) => path + sep), ...copies.map((path) => `${path}/`)];
    return new OwnCode(context, [...urls.map((url) => `${url}/`), ...paths]);
  }

  /**
   * @param printed a path or a file URL, as Node or Python prints it
   * @returns the file's path on this machine, or undefined if it isn't part of this code
   */
  find(printed: string): string | undefined {
    const path = withoutBuildFolder(printed);
    const prefix = this.#prefixes.find((each) => path.startsWith(each));
    if (prefix === undefined) return undefined;
    const rest = path.slice(prefix.length);
    const within = prefix.startsWith('file:') ? decodeURIComponent(rest) : rest;
    return INSTALLED.test(within) ? undefined : join(this.folder, within);
  }

  /** Shortens the paths in a message to what the author would write. */
  shorten(message: string): string {
    return this.#prefixes.reduce((text, prefix) => text.replaceAll(prefix, ''), withoutBuildFolder(message));
  }

  readonly isOwn = (path: string): boolean => this.find(path) !== undefined;

  /** A file's path in the folder: `messaging/inbox.ts`. */
  within(file: string): string {
    return withSlashes(relative(this.folder, file));
  }

  place(file: string, line: number, part: Pick<CodePlace, 'column' | 'width' | 'source'>): CodePlace {
    return { file, name: `${basename(this.folder)}/${this.within(file)}`, line, ...part };
  }

  /** A file's lines. Empty if it can't be read. */
  async lines(file: string): Promise<string[]> {
    const text = await readFile(file).then(decodeText, () => '');
    return text.split('\n');
  }

  /**
   * All files with this extension, sorted. Those in `shared/` come last, because we provide them, so a mistake is
   * rarely there. Empty if the folder can't be read.
   */
  async files(ending: string): Promise<string[]> {
    const paths = await readdir(this.folder, { recursive: true }).catch(() => []);
    const own = paths.filter((path) => path.endsWith(ending) && !INSTALLED.test(path));
    const isShared = (path: string) => path.startsWith(`shared${sep}`);
    const sharedLast = own.sort().sort((a, b) => Number(isShared(a)) - Number(isShared(b)));
    return sharedLast.map((path) => join(this.folder, path));
  }

  /**
   * Finds the first match in these files.
   * @param findIn returns the matching part of a file's text, or undefined
   */
  async search(
    files: readonly string[],
    findIn: (text: string, file: string) => Span | undefined,
  ): Promise<CodePlace | undefined> {
    for (const file of files) {
      const lines = await this.lines(file);
      const text = lines.join('\n');
      const found = findIn(text, file);
      if (!found) continue;
      const before = text.slice(0, found.from).split('\n');
      const part = { column: before.at(-1)!.length + 1, width: found.to - found.from };
      return this.place(file, before.length, { ...part, source: lines[before.length - 1]! });
    }
    return undefined;
  }
}
