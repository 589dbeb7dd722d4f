import { type EditedFile, upToDate } from '../../course/derive/edited-file.ts';
import type { ApiEntry, TaskApi } from '../../course/derive/task-api.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { lineAt, readOutline } from '../../course/source/outline.ts';
import { button, element, partOf } from '../widgets/dom.ts';
import { CodeView } from './code-view.ts';
import type { ReadersFile } from './readers-code.ts';
import { keysOf, load } from './storage.ts';
import type { Mistake } from './verdict-view.ts';

/** Shows the session's other files, and the copies of the reader's own, read-only. */
export class OtherFiles {
  readonly body: HTMLElement;
  readonly #own: ReadersFile;
  readonly #language: Language;
  readonly #api: TaskApi;
  readonly #view: CodeView;
  readonly #choice = element('select', { 'aria-label': 'File to read', onchange: () => this.#showChoice() });
  readonly #restore: HTMLElement;
  #files: Record<string, string> = {};

  /** @param restore gets the text of the copy that the reader wants back */
  constructor(own: ReadersFile, language: Language, api: TaskApi, restore: (text: string) => void) {
    this.#own = own;
    this.#api = api;
    this.#language = language;
    this.#view = new CodeView(language, 'Code to read');
    this.#restore = button('Restore', () =>
      restore(upToDate(load('copy', this.#choice.value)!, own.starter)),
    );
    const head = element(
      'div',
      { class: 'work-head' },
      this.#choice,
      element('span', {}, 'read-only'),
      this.#restore,
    );
    this.body = element('div', { class: 'work-others', hidden: true }, head, this.#view.body);
  }

  /** The keys of the copies, newest first. */
  get copies(): string[] {
    return keysOf('copy')
      .filter((key) => key.startsWith(`${this.#own.path} `))
      .reverse();
  }

  /** Lists the files, beginning with those that declare the task's types and helpers. @param at by default, the first of those */
  showFiles(files: Record<string, string>, at: Mistake | ApiEntry | undefined = this.#api.entries[0]): void {
    this.#files = files;
    const needed = [...new Set(this.#api.entries.map(({ file }) => file))];
    const rest = Object.keys(files).filter(
      (path) => /(?<!__|requirements)\.(ts|py)$/.test(path) && !needed.includes(path),
    );
    const group = (label: string, paths: string[]) =>
      element('optgroup', { label }, ...paths.map((path) => new Option(path)));
    this.#choice.replaceChildren(group('For this task', needed), group('The rest', rest));
    const path = at && 'file' in at ? at.file : (at ?? this.#own).path.replace(`${this.#language}/`, '');
    this.#choice.value = path;
    this.#showChoice();
    if (at) this.#view.focus('file' in at ? lineOf(at, files[path] ?? '', this.#language) : at.line);
  }

  showCopies(): void {
    const timeOf = (key: string) => new Date(key.split(' ')[1]!).toLocaleString('en-US');
    this.#choice.replaceChildren(...this.copies.map((key) => new Option(timeOf(key), key)));
    this.#showChoice();
  }

  #showChoice(): void {
    const copy = load('copy', this.#choice.value);
    this.#restore.hidden = !copy;
    this.#view.show(copy?.text ?? this.#files[this.#choice.value] ?? '');
    partOf(this.body, '.cm-scroller').scrollTo(0, 0);
    if (copy) this.#view.reveal(firstEditedLine(copy));
  }
}

/** Where the reader's own code begins, counted from 1. Above it, all copies look alike. */
function firstEditedLine({ text, starter }: EditedFile): number {
  const given = starter.split('\n');
  return text.split('\n').findIndex((line, index) => line !== given[index]) + 1 || 1;
}

/** Where an entry is declared now. The reader's code might have moved it. */
function lineOf({ name, line }: ApiEntry, text: string, language: Language): number {
  const found = readOutline(text, language).declarations.find((each) => each.name === name);
  return found ? lineAt(text, found.nameAt) : line;
}
