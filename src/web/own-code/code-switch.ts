import type { Cluster } from '../../observe/model/events.ts';
import type { ReadersCode } from '../judge/protocol.ts';
import { referenceFunctionWords } from '../verdict/parts.ts';
import { button, element, partOf, write } from '../widgets/dom.ts';
import { WorkerPlayback } from './worker-playback.ts';

const IN_PYTHON =
  "Python has its own random numbers, so the story might differ, and its timers aren't drawn.";

/** Where the reader's code comes from. */
export interface CodeSource {
  /** @param session the figure's @throws Error with a sentence for the reader */
  read(session: number): Promise<ReadersCode>;
  /** The URL of Pyodide's folder, if the book has one. */
  python?: string;
}

/** A cluster in the page. */
export interface Figure extends Cluster {
  figure: HTMLElement;
}

export function clustersInPage(): Figure[] {
  const figures = [...document.querySelectorAll<HTMLElement>('figure.cluster[data-session]')];
  return figures.map((figure) => ({
    figure,
    ...JSON.parse(partOf(figure, 'script').textContent).plan.about,
  }));
}

/** The switch above a cluster, between our solution and the reader's code. */
export class CodeSwitch {
  readonly #figure: HTMLElement;
  readonly #session: number;
  readonly #system: string;
  readonly #source: CodeSource;
  readonly #words = element('span', { role: 'status' });
  readonly #yours = button('', () => void this.run());
  readonly #ours = button('Run our solution', () => this.#runSolution());
  readonly #problem = element('p', { class: 'ui-problem', role: 'alert' });
  readonly #next = element('div');
  /** Ends the run of the reader's code. Undefined while the nodes run our solution. */
  #run: AbortController | undefined;

  constructor({ figure, session, system }: Figure, source: CodeSource) {
    this.#figure = figure;
    this.#session = session;
    this.#system = system;
    this.#source = source;
    const row = element('div', { class: 'ui-row' }, this.#yours, this.#ours, this.#words);
    figure.prepend(element('div', { class: 'ui-parts own-nodes' }, row, this.#problem, this.#next));
    this.#reset();
  }

  /** Whether the reader has asked for their own code. */
  get isOn(): boolean {
    return this.#run !== undefined;
  }

  /** Says that the nodes don't run the latest code. */
  markOutdated(): void {
    if (this.isOn) write(this.#words, 'Your code has changed since this run.');
  }

  /** Brings the figure into view, and runs the reader's code. @param next says where to go afterward */
  async present(next: HTMLElement): Promise<void> {
    this.#next.replaceChildren(next);
    this.#yours.focus({ preventScroll: true });
    this.#figure.scrollIntoView();
    await this.run();
  }

  /** Starts the story again with the reader's code. */
  async run(): Promise<void> {
    const run = new AbortController();
    const { signal } = run;
    this.#reset(run);
    dscClusters.freeze(this.#figure);
    const showProblem = (problem: string, isFatal: boolean) => {
      if (signal.aborted) return;
      write(this.#problem, problem);
      if (!isFatal) return;
      run.abort();
      write(this.#words, 'The cluster has stopped.');
      if (this.#figure.contains(document.activeElement)) this.#yours.focus();
      dscClusters.freeze(this.#figure);
    };
    try {
      const code = await this.#source.read(this.#session);
      signal.throwIfAborted();
      if (code.language === 'python') write(this.#words, 'Starting Python, which takes a few seconds…');
      const playback = new WorkerPlayback(showProblem, signal);
      const solution = String(dscPrograms[this.#session]);
      await playback.load({ code, system: this.#system, python: this.#source.python, solution });
      const cluster = await dscClusters.showIn(this.#figure, (...args) => playback.begin(...args));
      cluster.playIfAutomatic();
      write(
        this.#words,
        `These nodes run your code. ${referenceFunctionWords(code)} ${code.language === 'python' ? IN_PYTHON : ''}`,
      );
    } catch (error) {
      showProblem((error as Error).message, true);
    }
  }

  #runSolution(): void {
    this.#yours.focus();
    this.#reset();
    void dscClusters
      .showSolution(this.#figure, dscPrograms[this.#session]!)
      .then((cluster) => cluster.playIfAutomatic());
  }

  #reset(run?: AbortController): void {
    this.#run?.abort();
    this.#run = run;
    this.#ours.hidden = !run;
    write(this.#yours, run ? 'Run your code again' : 'Run your code');
    write(this.#words, run ? 'Loading your code…' : 'These nodes run our solution.');
    write(this.#problem, '');
  }
}
