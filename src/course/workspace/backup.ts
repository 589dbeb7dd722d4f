import { existsSync } from 'node:fs';
import { copyFile, mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { dateStamp } from '../../machine/files/date-stamp.ts';
import { move } from '../../machine/files/files.ts';

/** A folder, `backups/<date and time>/`, that keeps files under their paths in the workspace. */
export class Backup {
  readonly #workspace: string;
  /** Its path in the workspace. Undefined until something is in it. */
  folder: string | undefined;

  constructor(workspace: string) {
    this.#workspace = workspace;
  }

  /** Keeps a copy of a file that's about to be overwritten. @returns the copy's absolute path */
  async copy(path: string): Promise<string> {
    const copy = await this.#placeFor(path);
    await copyFile(join(this.#workspace, path), copy);
    return copy;
  }

  /** Moves a file or folder here, if it exists. */
  async move(path: string): Promise<void> {
    const from = join(this.#workspace, path);
    if (existsSync(from)) await move(from, await this.#placeFor(path));
  }

  async #placeFor(path: string): Promise<string> {
    this.folder ??= freeName(this.#workspace);
    const target = join(this.#workspace, this.folder, path);
    await mkdir(dirname(target), { recursive: true });
    return target;
  }
}

/** A name that's unique even if two backups are made in the same second. */
function freeName(workspace: string): string {
  const name = `backups/${dateStamp()}`;
  for (let number = 1; ; number++) {
    const candidate = number === 1 ? name : `${name}-${number}`;
    if (!existsSync(join(workspace, candidate))) return candidate;
  }
}
