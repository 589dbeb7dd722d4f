import { cp, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writeSolution } from '../../course/derive/write-solution.ts';
import { installNodePackages } from '../../course/workspace/node-packages.ts';
import { createCodeFolder } from '../../machine/files/cache-folder.ts';
import { removeFolder } from '../../machine/files/files.ts';
import type { Job } from '../pool/jobs.ts';
import { type Code, prepare } from '../pool/prepare.ts';
import { Workers } from '../pool/workers.ts';
import type { Swap } from '../report/blame.ts';

/** Folders that can be huge, such as a virtual environment. */
const NOT_CODE = /^(\..+|node_modules|venv|__pycache__)$/;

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

  async passes(job: Job, { lesson, composeFile }: Pick<Code, 'lesson' | 'composeFile'>): Promise<boolean> {
    this.#workers ??= new Workers(1);
    if (this.#session !== lesson.number) {
      const code = await this.#newCode((folder) => writeSolution(folder, lesson.number));
      this.#workers.setUp(await prepare({ lesson, languages: ['typescript'], code, composeFile }));
      this.#session = lesson.number;
    }
    return (await this.#workers.judge(job)).verdict === 'pass';
  }

  /** Whether a copy of the learner's code passes, with one file swapped. A copy that doesn't start doesn't pass. */
  async passesWith({ language, file, text }: Swap, job: Job, theirs: Code): Promise<boolean> {
    this.#workers ??= new Workers(1);
    this.#session = undefined;
    const code = await this.#newCode(async (folder) => {
      const filter = (path: string) => !NOT_CODE.test(basename(path));
      for (const each of new Set(theirs.languages))
        await cp(theirs.code[each], join(folder, each), { recursive: true, dereference: true, filter });
      await writeFile(join(folder, language, file), text);
      await installNodePackages(folder);
    });
    const setup = await prepare({ ...theirs, code }).catch(() => undefined);
    if (!setup) return false;
    this.#workers.setUp(setup);
    return (await this.#workers.judge(job)).verdict === 'pass';
  }

  async close(): Promise<void> {
    await this.#workers?.close();
    if (this.#folder) await removeFolder(this.#folder);
  }

  /** Nodes read their own files while they run, so each folder stays until the end. */
  async #newCode(write: (folder: string) => Promise<void>): Promise<Code['code']> {
    this.#folder ??= createCodeFolder('reference');
    const folder = join(this.#folder, String(++this.#copies));
    await write(folder);
    return { typescript: join(folder, 'typescript'), python: join(folder, 'python') };
  }
}
