import { join } from 'node:path';
import { writeSolution } from '../../course/derive/write-solution.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { createCodeFolder } from '../../machine/files/cache-folder.ts';
import { removeFolder } from '../../machine/files/files.ts';
import type { Job } from '../pool/jobs.ts';
import { prepare } from '../pool/prepare.ts';
import { Workers } from '../pool/workers.ts';

/**
 * The course's own solution. If it fails a check, too, then the check is wrong, or its world is too harsh,
 * and the failure says nothing about the learner's code.
 */
export class Reference {
  #workers: Workers | undefined;
  #session: number | undefined;
  #folder: string | undefined;

  /** @param composeFile the course's own Compose file for this session */
  async passes(job: Job, lesson: Lesson, composeFile: string): Promise<boolean> {
    this.#workers ??= new Workers(1);
    if (this.#session !== lesson.number) await this.#setUp(this.#workers, lesson, composeFile);
    return (await this.#workers.judge(job)).verdict === 'pass';
  }

  async close(): Promise<void> {
    await this.#workers?.close();
    if (this.#folder) await removeFolder(this.#folder);
  }

  async #setUp(workers: Workers, lesson: Lesson, composeFile: string): Promise<void> {
    // Nodes read their own files while they run, so the folder stays until the end.
    this.#folder ??= createCodeFolder('reference');
    const folder = join(this.#folder, String(lesson.number));
    await writeSolution(folder, lesson.number);
    const code = { typescript: join(folder, 'typescript'), python: join(folder, 'python') };
    workers.setUp(await prepare({ lesson, languages: ['typescript'], code, composeFile }));
    this.#session = lesson.number;
  }
}
