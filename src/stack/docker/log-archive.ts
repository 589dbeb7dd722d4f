import { appendFile, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { removeFolder } from '../../machine/files/files.ts';
import { MAX_BYTES, newestLines } from '../../machine/files/newest-lines.ts';
import { cutLog } from '../cut-log.ts';
import { isLogHeading } from '../runtime.ts';
import type { StampedLine } from './logs.ts';

const ARCHIVE_BYTES = 2 * MAX_BYTES;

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
    await appendFile(file, lines.map(({ stamp, text }) => `${stamp} ${text}\n`).join(''));
    cutLog(file, ARCHIVE_BYTES);
  }

  /**
   * The lines, oldest first.
   * @param most how many bytes to read, from the end of the file
   */
  async read(service: string, most = ARCHIVE_BYTES): Promise<StampedLine[]> {
    const lines = await newestLines(this.#file(service), 0, most);
    return lines.map((line) => {
      // The heading of a cut has no stamp.
      if (isLogHeading(line)) return { stamp: new Date(0).toISOString(), text: line };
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
