import { closeSync, existsSync, openSync, readSync } from 'node:fs';

/** File names that are certainly code, so a node didn't write them. Other files can be code, too. */
const CODE =
  /(\.([cm]?[jt]s|py|go|rs|java|kt|scala|cs|[ch](pp)?|cc|rb|php|exs?|erl|hs|ml|swift|zig|sh|toml|ya?ml)|Dockerfile|Makefile|program\.json)$/;

/** The name under which a tool writes a source file before it renames it: `retry.ts.new`, `retry.py___jb_tmp___`. */
const TEMPORARY = /\.([cm]?[jt]s|py|go|rs|java)[._][^\\/]+$/;

/**
 * Distinguishes a learner's saves from files that nodes write next to their code, which would trigger runs endlessly. A
 * name such as `config.json` could be either. So every change is a save, unless the file also changed during the latest
 * run and isn't clearly code.
 */
export class Saves {
  readonly #data = new Set<string>();
  #isRunning = false;

  beginRun(): void {
    this.#data.clear();
    this.#isRunning = true;
  }

  /** @returns the files whose changes don't count until the next run. A tool's temporary files are gone by now. */
  endRun(): string[] {
    this.#isRunning = false;
    return [...this.#data].filter((file) => existsSync(file));
  }

  /**
   * Picks the files that the learner saved, rather than those that nodes wrote.
   * @param changed absolute paths of files that have just changed
   */
  among(changed: readonly string[]): string[] {
    const lasting = changed.filter((file) => CODE.test(file) || !TEMPORARY.test(file));
    for (const file of lasting) {
      if (this.#isRunning && !CODE.test(file) && !isScript(file)) this.#data.add(file);
    }
    return lasting.filter((file) => !this.#data.has(file));
  }
}

function isScript(file: string): boolean {
  const start = Buffer.alloc(2);
  try {
    const descriptor = openSync(file, 'r');
    readSync(descriptor, start);
    closeSync(descriptor);
  } catch {
    // It's a folder, it's already gone, or nodes couldn't read it, either.
    return false;
  }
  return start.toString() === '#!';
}
