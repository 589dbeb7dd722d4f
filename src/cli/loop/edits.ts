import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { definitionLine } from '../../course/derive/our-versions.ts';
import { exerciseFile } from '../../course/lessons/languages.ts';
import type { FunctionCheck } from '../../verify/functions/function-check.ts';
import type { SessionTarget } from '../session/session-target.ts';

/** Notices which function a learner is working on, by comparing their files with what the last run found. */
export class Edits {
  /** The lines of each file, by its path. */
  readonly #known = new Map<string, string[]>();

  /** Puts the function that was just edited first, followed by those in the files that were saved most recently. */
  latestFirst(
    functions: readonly FunctionCheck[],
    { code, languages }: Pick<SessionTarget, 'code' | 'languages'>,
  ): FunctionCheck[] {
    const language = languages[0]!;
    const byFile = Map.groupBy(functions, ({ file }) => join(code[language], exerciseFile(file, language)));
    const savedAt = (path: string) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    return [...byFile]
      .sort(([one], [other]) => savedAt(other) - savedAt(one))
      .flatMap(([path, inFile]) => {
        const edited = this.#findEdited(path, inFile);
        return edited ? [edited, ...inFile.filter((each) => each !== edited)] : inFile;
      });
  }

  /** The last function that begins before the first line that has changed. */
  #findEdited(path: string, functions: readonly FunctionCheck[]): FunctionCheck | undefined {
    const lines = existsSync(path) ? readFileSync(path, 'utf8').split('\n') : [];
    const before = this.#known.get(path) ?? lines;
    this.#known.set(path, lines);
    const changed = lines.findIndex((line, index) => line !== before[index]) + 1;
    const lineOf = ({ id }: FunctionCheck) => definitionLine(lines, id);
    const earlier = functions.filter((each) => lineOf(each) > 0 && lineOf(each) <= changed);
    return earlier.sort((one, other) => lineOf(one) - lineOf(other)).at(-1);
  }
}
