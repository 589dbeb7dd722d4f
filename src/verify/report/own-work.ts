/** Tells the learner's own code from what dsc gave them, on every track. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { deriveTree, projectTree } from '../../course/derive/derive-tree.ts';
import { describeDuplicates, nameIn, type Sources } from '../../course/derive/our-versions.ts';
import { brokenDeployment } from '../../course/incidents/deployment.ts';
import { loadIncident } from '../../course/incidents/incidents.ts';
import type { Language } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import type { Statement } from '../../course/source/statement.ts';
import { readStatements } from '../../course/source/statements.ts';
import { projectFiles } from '../../course/workspace/programs.ts';
import type { Track } from '../../course/workspace/track.ts';
import { decodeText } from '../../machine/files/files.ts';
import type { Place } from '../../simulator/index.ts';

/** A folder of code, beside the files that it began with. Paths are relative to it, and use `/`. */
export class OwnWork {
  readonly folder: string;
  readonly #language: Language;
  readonly #given: Sources;
  /** By a file's text. */
  readonly #parsed = new Map<string, Statement[]>();

  private constructor(folder: string, language: Language, given: Sources) {
    this.folder = folder;
    this.#language = language;
    this.#given = given;
  }

  /** Compares with a session's starter. */
  static async onStarter(folder: string, language: Language, session: number): Promise<OwnWork> {
    return new OwnWork(folder, language, await deriveTree(language, { session, kind: 'starter' }));
  }

  /** Compares with the starter, a project's skeleton and plumbing, or an incident's code. A whole program is all theirs. */
  static async onTrack(folder: string, language: Language, lesson: Lesson, track: Track): Promise<OwnWork> {
    if (track.kind === 'guided') return OwnWork.onStarter(folder, language, lesson.number);
    if (track.kind === 'on-call') {
      const { code } = await brokenDeployment(await loadIncident(track.incident), language);
      return new OwnWork(folder, language, code);
    }
    const isProject = projectFiles(folder, lesson).length > 0;
    return new OwnWork(
      folder,
      language,
      isProject ? await projectTree(language, lesson.project!) : new Map(),
    );
  }

  hasChanged(file: string): boolean {
    return this.#textOf(file) !== this.#given.get(file);
  }

  /** Empty if there's no such file. */
  statementsIn(file: string): Statement[] {
    return this.#parse(this.#textOf(file));
  }

  statementAt({ file, line }: Place): Statement | undefined {
    return this.statementsIn(file).findLast((statement) => statement.line <= line && isWritten(statement));
  }

  /**
   * Whether a function differs from the one that dsc gave them, in more than its layout and its comments.
   * @param name undefined for the code outside of all functions
   */
  hasBegun(file: string, name: string | undefined): boolean {
    if (!this.hasChanged(file)) return false;
    const spelled = name && nameIn(name, this.#language);
    const codeOf = (all: Statement[]) => all.flatMap(({ within, key }) => (within[0] === spelled ? key : []));
    return codeOf(this.statementsIn(file)).join() !== codeOf(this.#parse(this.#given.get(file) ?? '')).join();
  }

  /** Whether a line is in a function that the learner has added or changed. */
  isOwn(place: Place): boolean {
    return this.hasBegun(place.file, this.statementAt(place)?.within[0]);
  }

  /** What to do about a stub in a function that's begun. It never says to delete a line that the syntax needs. */
  adviceOn(stub: Place): string {
    const all = this.statementsIn(stub.file).filter(isWritten);
    const index = all.findLastIndex(({ line }) => line <= stub.line);
    const { within = [], depth = 0, text = '' } = all[index] ?? {};
    const duplicates = describeDuplicates(this.#textOf(stub.file), within[0] ?? '', this.#language);
    if (duplicates) return duplicates;
    const neighbors = [all[index - 1], all[index + 1]].filter((each) => each !== undefined);
    const isLine = !text.includes('\n') && neighbors.every(({ line }) => line !== stub.line);
    const reaches = 'Your code still reaches "not implemented" there.';
    if (neighbors.every((neighbor) => neighbor.depth < depth))
      return `${reaches} Replace it with your code. If it's in a branch that you don't need, delete the whole branch.`;
    return `${reaches} Delete that ${isLine ? 'line' : 'statement'} to have it checked.`;
  }

  #textOf(file: string): string {
    const path = join(this.folder, file);
    return existsSync(path) ? decodeText(readFileSync(path)) : '';
  }

  #parse(text: string): Statement[] {
    return this.#parsed.getOrInsertComputed(text, () => readStatements(text, this.#language));
  }
}

/** A closing brace that TypeScript leaves out is a statement without text. */
function isWritten({ text }: Statement): boolean {
  return text !== '';
}
