import { appendFile, mkdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { removeFolder } from '../../machine/files/files.ts';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { MAX_BYTES, newestLines } from '../../machine/files/newest-lines.ts';
import type { StampedLine } from './logs.ts';

/** Saves the output of replaced containers, because the engine deletes it along with the container. */
export class DockerLogArchive {
  readonly #folder: string;

  /** @param home the stack's folder */
  constructor(home: string) {
    this.#folder = join(home, 'logs');
  }

  async add(service: string, lines: readonly StampedLine[]): Promise<void> {
    if (lines.length === 0) return;
    const file = this.#file(service);
    await mkdir(this.#folder, { recursive: true });
    const present = await stat(file).catch(ifMissing(undefined));
    if (present && present.size > MAX_BYTES) await rm(file);
    await appendFile(file, lines.map(({ stamp, text }) => `${stamp} ${text}\n`).join(''));
  }

  /**
   * The lines, oldest first.
   * @param most how many bytes to read, from the end of the file
   */
  async read(service: string, most = 2 * MAX_BYTES): Promise<StampedLine[]> {
    const lines = await newestLines(this.#file(service), 0, most);
    return lines.map((line) => {
      const space = line.indexOf(' ');
      return { stamp: line.slice(0, space), text: line.slice(space + 1) };
    });
  }

  async clear(): Promise<void> {
    await removeFolder(this.#folder);
  }

  #file(service: string): string {
    return join(this.#folder, `${service}.containers.log`);
  }
}
