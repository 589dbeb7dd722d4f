import { inLanguage } from '../../course/derive/stub.ts';
import type { ApiEntry } from '../../course/derive/task-api.ts';
import { exerciseFile, type Language } from '../../course/lessons/languages.ts';
import { taskAnchor } from '../../course/lessons/task-place.ts';
import { button, element, write } from '../widgets/dom.ts';
import { apiHelp, apiList } from './api-view.ts';
import { CodeView } from './code-view.ts';
import { functionRange } from './function-range.ts';
import { OtherFiles } from './other-files.ts';
import { codeOf, ReadersFile } from './readers-code.ts';
import type { SiteTask, Starter } from './site-data.ts';
import { hasUnsaved, load, onChange, save } from './storage.ts';
import { bringBack, takeHome } from './take-home.ts';
import type { Mistake } from './verdict-view.ts';
import { Verifier } from './verifier.ts';

const NOT_SAVED =
  'This browser can\'t store your code, because its storage is full or turned off. Before you leave this page, download your code under "Continue on your computer".';

/** The editor of one "Now write", in one language. It shows the function, but it edits the whole file. */
export class TaskEditor {
  static readonly #all: TaskEditor[] = [];
  readonly body: HTMLElement;
  readonly #task: SiteTask;
  readonly #language: Language;
  readonly #file: ReadersFile;
  readonly #view: CodeView;
  readonly #others: OtherFiles;
  readonly #verifier: Verifier;
  readonly #saved = element('i');
  readonly #warning = element('p', { class: 'work-warning', role: 'alert' });
  readonly #whole = button('Whole file', () => this.#show(this.#view.range !== undefined), {
    title: 'For imports and helpers',
  });
  readonly #provided = button('Provided code', () => this.#toggle(this.#provided), {
    'aria-expanded': 'false',
  });
  readonly #copies = button('Copies', () => this.#toggle(this.#copies), { 'aria-expanded': 'false' });

  #wantsWhole = false;

  /** @param showSample see `Editors` */
  constructor(task: SiteTask, language: Language, { files, apis }: Starter, showSample?: () => void) {
    const api = apis[task.name]!;
    const path = exerciseFile(task.file, language);
    this.#task = task;
    this.#language = language;
    this.#file = new ReadersFile(`${language}/${path}`, files[path]!);
    const label = `Your code for ${inLanguage(task.name, language)}. To leave it, press Escape and then Tab.`;
    this.#view = new CodeView(
      language,
      label,
      (text) => {
        this.#verifier.edited();
        this.#file.write(text);
      },
      apiHelp(api, language),
    );
    this.#others = new OtherFiles(this.#file, language, api, (text) => this.#replaceWith(text));
    this.#verifier = new Verifier(task, language, {
      showSample,
      goTo: (mistake) => this.#goTo(mistake),
      mark: (mistake) => {
        for (const each of TaskEditor.#all)
          each.#view.mark(each.#file.path === mistake?.path ? mistake : undefined);
      },
    });
    const reset = button('Reset', () => this.#replaceWith(this.#file.starter), {
      title: 'Start over, and keep a copy',
    });
    const tools = element('div', {}, this.#whole, this.#provided, this.#copies, reset);
    this.body = element(
      'div',
      { class: 'language-pane', 'data-language': language, onkeydown: (event) => this.#onKey(event) },
      element('div', { class: 'work-head' }, element('span', {}, this.#file.path, this.#saved), tools),
      this.#others.body,
      element('div', { class: 'work-code', onfocusin: () => this.#verifier.warmUp() }, this.#view.body),
      this.#warning,
      this.#verifier.body,
      apiList(api, (entry) => this.#toggle(this.#provided, entry)),
      takeHome(task.session, language),
      bringBack(),
    );
    TaskEditor.#all.push(this);
    this.#show(false);
    onChange(() => {
      if (this.#file.read() === this.#view.text) return this.#showState();
      this.#verifier.edited();
      this.#show(this.#wantsWhole);
    });
  }

  focus(): void {
    this.#view.focus();
  }

  #onKey(event: KeyboardEvent): void {
    // mdBook would turn the page, or begin a search.
    event.stopPropagation();
    // Many people save out of habit, and in a course folder, that verifies, too.
    if (!(event.ctrlKey || event.metaKey) || !['Enter', 's'].includes(event.key)) return;
    event.preventDefault();
    void this.#verifier.verify();
  }

  #rangeIn(text: string) {
    return functionRange(
      text,
      this.#file.starter,
      inLanguage(this.#task.name, this.#language),
      this.#language,
    );
  }

  #show(whole: boolean): void {
    const text = this.#file.read();
    this.#wantsWhole = whole;
    this.#view.show(text, whole ? undefined : this.#rangeIn(text));
    this.#showState();
  }

  #showState(): void {
    this.#whole.ariaPressed = String(!this.#view.range);
    this.#copies.hidden = this.#others.copies.length === 0;
    write(this.#saved, load('file', this.#file.path) && !hasUnsaved() ? ' · saved' : '');
    write(this.#warning, hasUnsaved() ? NOT_SAVED : '');
  }

  /** Replaces what's shown with the same part of another version of the file, and keeps a copy. */
  #replaceWith(version: string): void {
    const part = this.#view.range && this.#rangeIn(version);
    if (!part) this.#show(true);
    this.#file.keepCopy();
    this.#view.replace(version.slice(part?.from, part?.to));
    this.#view.mark(undefined);
    const { session, file } = this.#task;
    const key = `${this.#language} ${session}`;
    const replaced = part ? [this.#task] : SITE.tasks.filter((task) => task.file === file);
    for (const done of [key, ...replaced.map(({ name }) => `${key} ${name}`)]) save('done', done, undefined);
    void this.#toggle(undefined);
    this.focus();
  }

  /** Opens or closes what this button shows, and closes the other one's. @param at a line to open it at */
  async #toggle(pressed: HTMLElement | undefined, at?: Mistake | ApiEntry): Promise<void> {
    const open = at || pressed?.ariaExpanded === 'false' ? pressed : undefined;
    for (const each of [this.#provided, this.#copies]) each.ariaExpanded = String(each === open);
    this.#others.body.hidden = !open;
    if (open === this.#copies) this.#others.showCopies();
    if (open !== this.#provided) return;
    await codeOf(this.#task.session, this.#language).then(
      ({ files }) => this.#others.showFiles(files, at),
      ({ message }) => write(this.#warning, message),
    );
  }

  /** The line can be in any editor of this page, in another chapter's, or in the provided code. */
  #goTo(mistake: Mistake): void {
    const { path, line } = mistake;
    const editors = [this, ...TaskEditor.#all].filter((each) => each.#file.path === path);
    const editor = editors.find((each) => each.#view.has(line)) ?? editors[0];
    const task = SITE.tasks.find(
      ({ file }) => `${this.#language}/${exerciseFile(file, this.#language)}` === path,
    );
    if (editor) {
      if (!editor.#view.has(line)) editor.#show(true);
      editor.#view.focus(line);
    } else if (task && load('file', path)) {
      location.assign(`${path_to_root}${task.page}#${taskAnchor(task.name)}`);
    } else {
      void this.#toggle(this.#provided, mistake);
    }
  }
}
