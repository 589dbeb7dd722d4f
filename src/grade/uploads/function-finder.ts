import type { Language } from '../../course/lessons/languages.ts';
import { functionCode } from '../../course/source/function-code.ts';
import { readOutline, scopesOf } from '../../course/source/outline.ts';

/**
 * In bytes: how much of one file is parsed, and of all files together. Hostile code can make a parser slow, and this
 * runs outside the sandbox. The course's largest file has a third of the first limit.
 */
const LIMITS = { file: 40_000, upload: 400_000 };

/** Finds out which functions are in an upload's files, whatever those are called. */
export class FunctionFinder {
  readonly #language: Language;
  readonly #names = new Map<Buffer, string[]>();
  #parsedBytes = 0;

  constructor(language: Language) {
    this.#language = language;
  }

  /**
   * @param content code, or Markdown with code in it
   * @throws Error with a reason for the instructor, if the upload has too much to parse
   */
  defines(content: Buffer, name: string): boolean {
    if (!content.includes(name) || content.includes(0)) return false;
    const names = this.#names.getOrInsertComputed(content, () =>
      this.#functionsIn(this.#withinLimits(content)),
    );
    return names.includes(name);
  }

  /** See `functionCode`. @throws Error like `defines` */
  codeOf(content: Buffer, names: readonly string[]): string {
    return functionCode(this.#withinLimits(content), names, this.#language);
  }

  #withinLimits(content: Buffer): string {
    const start = content.subarray(0, LIMITS.file);
    this.#parsedBytes += start.length;
    if (this.#parsedBytes > LIMITS.upload)
      throw new Error(
        "It has too many other files that mention the exercises. Ask for only the code. If it's a whole class, name each learner's work.",
      );
    return String(start);
  }

  #functionsIn(text: string): string[] {
    const pieces = text.split('```');
    // A method might have been pasted without its class.
    const inClass = this.#language === 'typescript' ? pieces.map((code) => `class Pasted {${code}}`) : [];
    return [...pieces, ...inClass]
      .flatMap((code) => scopesOf(readOutline(code, this.#language)))
      .flatMap(({ declarations }) => declarations)
      .flatMap(({ kind, name }) => (kind === 'function' ? name : []));
  }
}
