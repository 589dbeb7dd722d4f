/** Folders and programs of this machine that stand in for those of an image. */
import { existsSync } from 'node:fs';
import { delimiter, isAbsolute, join, posix, resolve } from 'node:path';
import { backgroundPython, environmentOf, inEnvironment, pythonEnvironment } from '../../machine/python.ts';
import { inheritedEnvironment, nameAsProgram, withSlashes } from '../../machine/system.ts';
import { isInside } from '../dockerfile/copies.ts';
import type { Variables } from '../dockerfile/syntax.ts';
import type { Report } from '../runtime.ts';

/** These would make a compiler build for the image's system instead of this one. */
const CROSS_COMPILING = ['GOOS', 'GOARCH'];

/** A program of the base image, or of a virtual environment. */
const INSTALLED_PROGRAM = /(^|^\/usr|^\/usr\/local|venv)\/s?bin\/[^/]+$/;

export class LocalImage {
  /** Stands in for the image's `/`. Undefined if only `folder` exists, because nodes run in the code's own folder. */
  readonly #root: string | undefined;
  readonly #workdir: string;
  /** Stands in for the image's WORKDIR. */
  readonly folder: string;

  private constructor(root: string | undefined, workdir: string, folder: string) {
    this.#root = root;
    this.#workdir = workdir;
    this.folder = folder;
  }

  /** An image whose files were all copied to `root`. */
  static copied(root: string, workdir: string): LocalImage {
    return new LocalImage(root, workdir, resolve(root, `.${workdir}`));
  }

  /** An image that has nothing but the code, as it is. */
  static inPlace(code: string, workdir: string): LocalImage {
    return new LocalImage(undefined, workdir, code);
  }

  /** @returns where the image's file is on this machine, or undefined if the word doesn't name one */
  find(word: string): string | undefined {
    if (!word.startsWith('/') || word === '/') return undefined;
    const isInWorkdir = isInside(word, this.#workdir);
    const path = isInWorkdir
      ? join(this.folder, posix.relative(this.#workdir, word))
      : this.#root && join(this.#root, word);
    // The program might create it later.
    const isCertain = isInWorkdir && this.#workdir !== '/';
    return path && (isCertain || existsSync(path)) ? path : undefined;
  }

  /**
   * The image's variables, with this machine's paths. Its PATH comes before this machine's.
   * @param otherPaths what to do with a value that looks like a path, but isn't in the image's files
   */
  environment(env: Variables, otherPaths: 'keep' | 'drop'): Record<string, string> {
    const inherited = inheritedEnvironment();
    const local: Record<string, string> = {};
    for (const [name, value] of Object.entries(env)) {
      if (CROSS_COMPILING.includes(name)) continue;
      const found = this.#findAll(value);
      if (name === 'PATH' && found.length === 0) continue;
      if (name === 'PATH') found.push(process.env.PATH ?? '');
      if (found.length > 0) local[name] = found.join(delimiter);
      else if (!value.startsWith('/')) local[name] = value;
      // This machine's toolchains aren't where the image has them.
      else if (otherPaths === 'keep') local[name] = inherited[name] ?? value;
    }
    return local;
  }

  /**
   * What to start for the first word of a command.
   * @returns an absolute path, or the name of a program that this machine has to have
   */
  program(word: string, { PATH = '' }: Variables): string {
    const places = word.includes('/') ? [word] : PATH.split(':').map((each) => posix.join(each, word));
    const inImage = places.flatMap((place) => (place.startsWith('/') ? (this.find(place) ?? []) : place));
    const paths = inImage.map((path) => nameAsProgram(withSlashes(path), this.folder));
    const isInstalled = !word.includes('/') || INSTALLED_PROGRAM.test(word);
    return paths.find(existsSync) ?? (isInstalled ? posix.basename(word) : (paths[0] ?? word));
  }

  #findAll(value: string): string[] {
    return value.startsWith('/') ? value.split(':').flatMap((part) => this.find(part) ?? []) : [];
  }
}

/**
 * Uses dsc's own Node and the course's Python in place of those in the images.
 * @param program from `LocalImage.program`
 * @param code the folder with the program's `requirements.txt`
 * @returns what to start, and the Python that it needs, if any
 * @throws what `pythonEnvironment` throws
 */
export async function withInterpreters(
  program: string,
  code: string,
  report: Report,
): Promise<{ executable: string; python?: string }> {
  if (program === 'node') return { executable: process.execPath };
  const isPython = program.startsWith('python');
  const mightBeScript = !isAbsolute(program) && existsSync(join(code, 'requirements.txt'));
  if (!isPython && !mightBeScript) return { executable: program };
  const python = await pythonEnvironment(report, code);
  if (isPython) return { executable: backgroundPython(python), python };
  // Packages bring programs of their own, such as uvicorn.
  const script = inEnvironment(environmentOf(python), program);
  return { executable: existsSync(script) ? script : program, python };
}
