import { inLanguage } from '../../course/derive/stub.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { blameOf, impactCulpritOf, verdictOf } from '../../verify/outcome.ts';
import { searchWords } from '../../verify/report/wording.ts';
import { type CheckResult, firstToExplain, type VerifyResult } from '../../verify/result.ts';
import { FIRST_DEEP_SEED } from '../../verify/seeds.ts';
import { JudgeClient } from '../judge/client.ts';
import type { Progress, ReadersCode } from '../judge/protocol.ts';
import { headline, referenceFunctionWords } from '../verdict/parts.ts';
import { button, element } from '../widgets/dom.ts';
import { codeOf, loadStarter, runnableCodeOf } from './readers-code.ts';
import type { SiteTask } from './site-data.ts';
import { load, save } from './storage.ts';
import {
  impactSentence,
  impactView,
  type Mistake,
  mistakeIn,
  sampleView,
  verdictView,
  worksView,
} from './verdict-view.ts';

export const JUDGE_FOLDER = new URL(`${path_to_root}assets/judge/`, location.href);

const KEYS = `${/Mac|iP/.test(navigator.platform) ? 'Cmd' : 'Ctrl'}-Enter verifies. Esc and then Tab leaves the editor.`;

/** A page has one judge, which works for the editor that was used last. */
const judge = new JudgeClient(JUDGE_FOLDER);
const warm = new Set<Language>();
let latest: Verifier;
let running: AbortController | undefined;

/** What a verdict does to the page's editors. */
export interface Editors {
  mark(mistake: Mistake | undefined): void;
  goTo(mistake: Mistake): void;
  /** Set for the landing page's sample task, which is judged without the rest of its session. It shows the code at work. */
  showSample: (() => void) | undefined;
}

/** An editor's Verify button, with the progress and the verdict below it. */
export class Verifier {
  readonly body: HTMLElement;
  readonly #task: SiteTask;
  readonly #language: Language;
  readonly #editors: Editors;
  readonly #button = button('Verify', () => (this.#run ? this.#run.abort() : this.verify()), {
    class: 'work-main',
  });
  readonly #status = element('span', { class: 'work-status' });
  readonly #progress = element('progress', { 'aria-label': 'Progress' });
  readonly #verdict = element('div', { class: 'work-verdict' });
  /** Screen readers hear only a verdict's first lines, and none of the progress. */
  readonly #spoken = element('p', { class: 'unseen', role: 'status' });
  #run: AbortController | undefined;
  #isOutdated = false;

  constructor(task: SiteTask, language: Language, editors: Editors) {
    this.#task = task;
    this.#language = language;
    this.#editors = editors;
    const bar = element('div', { class: 'work-bar' }, this.#button, this.#status, this.#progress);
    this.body = element('div', {}, bar, this.#spoken, this.#verdict);
    this.#rest();
  }

  /** Loads the judge while the reader types. If that fails, `verify` tries again, and says why. */
  async warmUp(): Promise<void> {
    if (latest && !latest.#run) latest.#rest();
    latest = this;
    if (warm.has(this.#language)) return;
    warm.add(this.#language);
    // If warming up fails, the first run fails in the same way, and says why.
    const onProgress = (event: Progress) => event.type === 'loading' && latest.#loading(event.share);
    await codeOf(this.#task.session, this.#language)
      .then((code) => judge.ask('warmUp', code, { onProgress }))
      .catch(() => {});
    if (!latest.#run) latest.#rest();
  }

  /** The code is no longer what the verdict is about. */
  edited(): void {
    this.#isOutdated = true;
    if (this.#progress.hidden) this.#rest();
  }

  /** Judges the session, beginning with this editor's function. It ends any other run in the page. */
  async verify(): Promise<void> {
    void this.warmUp();
    running?.abort();
    const run = new AbortController();
    running = run;
    this.#run = run;
    this.#isOutdated = false;
    this.#button.textContent = 'Stop';
    this.#editors.mark(undefined);
    this.#verdict.replaceChildren();
    this.#spoken.textContent = 'Verifying.';
    this.#busy('Starting…');
    try {
      const code = await runnableCodeOf(this.#task.session, this.#language, (task) =>
        this.#canUseReference(task),
      );
      const result = await this.#judge(code, run.signal);
      // The verdict stands, whatever happens to this search.
      this.#findImpact(code, result, run.signal).catch(() => {});
    } catch (error) {
      const why = run.signal.aborted ? 'Stopped before there was a verdict.' : (error as Error).message;
      if (this.#run === run) this.#show(headline('open', why));
    }
    if (this.#run !== run) return;
    this.#run = undefined;
    this.#button.textContent = 'Verify';
    this.#rest();
  }

  /** In a chapter, the session's other functions are what the reader writes next. */
  #canUseReference(task: SiteTask): boolean {
    return this.#editors.showSample ? task !== this.#task : task.session < this.#task.session;
  }

  async #judge(code: ReadersCode, signal: AbortSignal): Promise<VerifyResult> {
    const { session, language } = code;
    const { showSample, goTo } = this.#editors;
    const key = `${language} ${session}`;
    const starter = await loadStarter(session, language);
    const working: CheckResult[] = [];
    let ids: string[] = [];
    const onProgress = (event: Progress) => {
      if (event.type === 'loading') this.#loading(event.share);
      if (event.type === 'started') ids = event.checks.map(({ id }) => id);
      if (event.type === 'check-started') {
        const at = ids.indexOf(event.id);
        this.#busy(`${at + 1}/${ids.length} ${event.promise.replaceAll('`', '')}`, at / ids.length);
      }
      if (event.type !== 'check-finished') return;
      const { id, outcome } = event.result;
      const task = SITE.tasks.find(
        (each) =>
          each.session === session &&
          inLanguage(each.name, language) === (blameOf(outcome)?.culprit?.id ?? id),
      );
      if (task && verdictOf(outcome) === 'fail') save('done', `${key} ${task.name}`, undefined);
      if (!task || outcome.kind !== 'kept') return;
      save('done', `${key} ${task.name}`, true);
      working.push(event.result);
      this.#verdict.replaceChildren(worksView(working));
    };
    // A failure's seed is used as long as the code fails, or else a rare bug would come and go.
    const seed = load('seed', key) ?? Math.floor(Math.random() * FIRST_DEEP_SEED);
    const verified = await judge.ask(
      'verify',
      { ...code, seed, first: this.#task.name, only: showSample !== undefined },
      { onProgress, signal },
    );
    const { verdict } = verified.result;
    save('seed', key, verdict === 'fail' ? seed : undefined);
    if (showSample && verdict === 'pass') {
      this.#show(sampleView(verified.result, showSample));
      return verified.result;
    }
    if (verdict === 'pass' || verdict === 'fail') save('done', key, verdict === 'pass' || undefined);
    this.#show(verdictView(verified, { starter, working, goTo }));
    if (!showSample && code.referenceFunctions?.length)
      this.#verdict.append(element('p', { class: 'ui-faint' }, referenceFunctionWords(code)));
    if (!this.#isOutdated) this.#editors.mark(mistakeIn(verified.result));
    return verified.result;
  }

  async #findImpact(code: ReadersCode, { results, seed }: VerifyResult, signal: AbortSignal): Promise<void> {
    const outcome = firstToExplain(results)?.outcome;
    const name = outcome && impactCulpritOf(outcome);
    if (!name) return;
    const status = element('span', {}, `${searchWords(false)}…`);
    const note = element('p', { class: 'work-impact' }, status);
    let hasBroken = false;
    const onProgress = (event: Progress) => {
      if (event.type === 'searching') status.textContent = `${searchWords(hasBroken, event)}…`;
      if (event.type !== 'broken') return;
      hasBroken = true;
      status.textContent = `${searchWords(hasBroken)}…`;
      note.prepend(...impactSentence(event.sentence), ' ');
    };
    this.#verdict.append(note);
    try {
      const impact = await judge.ask('impact', { ...code, seed, name }, { onProgress, signal });
      const view = impactView(impact);
      note.after(view);
      this.#spoken.textContent = view.firstChild?.textContent ?? '';
    } finally {
      note.remove();
    }
  }

  #show(view: HTMLElement): void {
    this.#verdict.replaceChildren(view);
    const titles = [...this.#verdict.querySelectorAll<HTMLElement>('.work-title')];
    // A promise that's read aloud would sound as if it had been kept.
    const aloud = ({ dataset, textContent }: HTMLElement) =>
      (dataset.kind === 'fail' ? 'Failed: ' : '') + textContent;
    this.#spoken.textContent = titles.map(aloud).join(' ');
    const { top, bottom } = this.#button.getBoundingClientRect();
    const isWatching = bottom > 0 && top < window.innerHeight + 200 && latest === this && !this.#isOutdated;
    if (isWatching) titles.at(-1)?.scrollIntoView({ block: 'nearest' });
  }

  #loading(share: number): void {
    if (share < 1) this.#busy(`Downloading Python: ${Math.floor(share * 100)}%`, share);
    else this.#busy('Starting Python…');
  }

  /**
   * Shows progress.
   * @param share from 0 to 1, if it's known
   */
  #busy(text: string, share?: number): void {
    this.#status.textContent = text;
    this.#progress.hidden = false;
    if (share === undefined) this.#progress.removeAttribute('value');
    else this.#progress.value = share;
  }

  #rest(): void {
    const isOutdated = this.#isOutdated && this.#verdict.hasChildNodes();
    this.#status.replaceChildren(
      isOutdated ? 'The code has changed since this verdict.' : element('span', { class: 'work-keys' }, KEYS),
    );
    this.#progress.hidden = true;
  }
}
