import { join } from 'node:path';
import { writeSolution } from '../../course/derive/write-solution.ts';
import { composeFile } from '../../course/workspace/compose-folder.ts';
import { createCodeFolder } from '../../machine/files/cache-folder.ts';
import { removeFolder } from '../../machine/files/files.ts';
import { packagePath } from '../../machine/package-root.ts';
import type { Job, JobResult } from '../pool/jobs.ts';
import { type Code, prepare } from '../pool/prepare.ts';
import { Workers } from '../pool/workers.ts';
import type { Swap } from '../report/blame.ts';
import { copyCode } from './patched-copy.ts';

/**
 * The course's own solution. If it fails a check, too, then the check is wrong, or its world is too harsh,
 * and the failure says nothing about the learner's code.
 */
export class Reference {
  #workers: Workers | undefined;
  /** The session whose solution the workers have. */
  #session: number | undefined;
  #folder: string | undefined;
  #copies = 0;
  #isClosed = false;

  async passes(job: Job, code: Pick<Code, 'lesson'>): Promise<boolean> {
    return (await this.judge(job, code)).verdict === 'pass';
  }

  async judge(job: Job, { lesson }: Pick<Code, 'lesson'>): Promise<JobResult> {
    if (this.#session !== lesson.number) {
      const code = await this.#newCode((folder) => writeSolution(folder, lesson.number));
      const ours = composeFile(packagePath(), lesson);
      const setup = await prepare({ lesson, languages: ['typescript'], code, composeFile: ours });
      this.#open().setUp(setup);
      this.#session = lesson.number;
    }
    return this.#open().judge(job);
  }

  /** Whether a copy of the learner's code passes, with one file swapped. A copy that doesn't start doesn't pass. */
  async passesWith(swap: Swap, job: Job, theirs: Code): Promise<boolean> {
    this.#session = undefined;
    const code = await this.#newCode((folder) => copyCode(theirs, [swap], folder));
    const setup = await prepare({ ...theirs, code }).catch(() => undefined);
    if (!setup) return false;
    this.#open().setUp(setup);
    return (await this.#open().judge(job)).verdict === 'pass';
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#workers?.close();
    if (this.#folder) await removeFolder(this.#folder);
  }

  /** @throws Error after `close`, which ends a search whose run was canceled */
  #open(): Workers {
    if (this.#isClosed) throw new Error('the reference is closed');
    this.#workers ??= new Workers(1);
    return this.#workers;
  }

  /** Nodes read their own files while they run, so each folder stays until the end. */
  async #newCode(write: (folder: string) => Promise<void>): Promise<Code['code']> {
    this.#open();
    this.#folder ??= createCodeFolder('reference');
    const folder = join(this.#folder, String(++this.#copies));
    await write(folder);
    return { typescript: join(folder, 'typescript'), python: join(folder, 'python') };
  }
}
