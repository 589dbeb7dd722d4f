import { upToDate } from '../../course/derive/edited-file.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { button, element, partOf } from '../widgets/dom.ts';
import { CodeView } from './code-view.ts';
import type { ReadersFile } from './readers-code.ts';
import { keysOf, load } from './storage.ts';

/** Shows the session's other files, and the copies of the reader's own, read-only. */
export class OtherFiles {
  readonly body: HTMLElement;
  readonly #own: ReadersFile;
  readonly #language: Language;
  readonly #view: CodeView;
  readonly #choice = element('select', { 'aria-label': 'File to read', onchange: () => this.#showChoice() });
  readonly #restore: HTMLElement;
  #files: Record<string, string> = {};

  /** @param restore gets the text of the copy that the reader wants back */
  constructor(own: ReadersFile, language: Language, restore: (text: string) => void) {
    this.#own = own;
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

  /** Lists the files, beginning with those that the reader's file imports. @param at a line to go to */
  showFiles(files: Record<string, string>, at?: { path: string; line: number }): void {
    this.#files = files;
    const paths = Object.keys(files).filter(
      (path) => /(?<!__)\.(ts|py)$/.test(path) && `${this.#language}/${path}` !== this.#own.path,
    );
    const base = `file:///${this.#own.path.replace(/^\w+\//, '')}`;
    const imported = [...this.#own.starter.matchAll(/from '(.+)';|^from (\S+) import/gm)].map(
      ([, file, module]) =>
        file ? new URL(file, base).pathname.slice(1) : `${module!.replaceAll('.', '/')}.py`,
    );
    const group = (label: string, isImported: boolean) =>
      element(
        'optgroup',
        { label },
        ...paths.filter((path) => imported.includes(path) === isImported).map((path) => new Option(path)),
      );
    this.#choice.replaceChildren(group('Imported by your file', true), group('The rest', false));
    if (at) this.#choice.value = at.path.replace(`${this.#language}/`, '');
    this.#showChoice();
    if (at) this.#view.focus(at.line);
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
  }
}
