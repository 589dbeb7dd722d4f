import { button, element, write } from '../widgets/dom.ts';
import type { Connection, Refused } from './connection.ts';
import { WorkerPlayback } from './worker-playback.ts';

/** How often to look whether the learner has saved a file, ms. */
const LOOK_EVERY_MS = 1_000;

const STUCK =
  'One of your nodes has been busy for five seconds without a pause. Is there a loop that never ends? When you save your code, it starts again.';

/** Lets readers run their own code in the page's clusters that belong to the system they're working on. */
export async function offerOwnNodes(connection: Connection): Promise<void> {
  const figures = [...document.querySelectorAll<HTMLElement>('figure.cluster')];
  const code = figures.length > 0 ? await connection.code() : undefined;
  if (!code) return;
  for (const figure of figures) {
    const { system, session } = JSON.parse(figure.querySelector('script')!.textContent).plan.about;
    // An earlier session's code lacks what the story is about.
    if (system === code.system && session <= code.session) new OwnNodes(figure, connection);
  }
}

/** The switch in a figure between our solution and the learner's code. */
class OwnNodes {
  readonly #figure: HTMLElement;
  readonly #connection: Connection;
  readonly #words = element('span');
  readonly #switch = button('', () => void (this.#version ? this.#runSolution() : this.#runCode()));
  /** Why the code can't run. */
  readonly #problem = element('pre', { class: 'ui-problem ui-scroll', role: 'alert' });
  /** The version of the learner's code that's shown. Undefined if it's our solution. */
  #version: string | undefined;
  /** The last run of the learner's code. */
  #playback: WorkerPlayback | undefined;
  /** Counts what the reader and their editor have asked for. Only the latest of it matters. */
  #turn = 0;

  constructor(figure: HTMLElement, connection: Connection) {
    this.#figure = figure;
    this.#connection = connection;
    const row = element('div', { class: 'ui-row' }, this.#words, this.#switch);
    const body = element('div', { class: 'ui-parts own-nodes' }, row, this.#problem);
    figure.querySelector('figcaption')!.before(body);
    this.#describe();
    setInterval(() => void this.#followCode(), LOOK_EVERY_MS);
  }

  /** Starts the story again with the learner's code. */
  async #runCode(): Promise<void> {
    const turn = ++this.#turn;
    write(this.#problem, '');
    try {
      this.#version = (await this.#connection.code())?.version;
      const { program } = await this.#connection.program();
      if (turn !== this.#turn) return;
      this.#describe('These nodes run your code, and start again when you save it.', 'Run our solution');
      const stuck = () => write(this.#problem, STUCK);
      this.#playback?.end();
      await dscClusters.showIn(this.#figure, (...args) => {
        this.#playback = new WorkerPlayback(program, stuck, ...args);
        return this.#playback;
      });
    } catch (error) {
      if (turn !== this.#turn) return;
      this.#describe(
        "Your code can't run yet. The nodes above still run what they did before.",
        'Run our solution',
      );
      write(this.#problem, [(error as Error).message, (error as Refused).code].join('\n').trim());
    }
  }

  async #runSolution(): Promise<void> {
    this.#turn += 1;
    write(this.#problem, '');
    this.#version = undefined;
    this.#describe();
    const program = dscPrograms[this.#figure.dataset.session!]!;
    this.#playback?.end();
    await dscClusters.showSolution(this.#figure, program);
  }

  async #followCode(): Promise<void> {
    if (this.#version === undefined || document.hidden) return;
    const turn = this.#turn;
    const code = await this.#connection.code().catch(() => undefined);
    if (turn === this.#turn && code && code.version !== this.#version) await this.#runCode();
  }

  #describe(words = 'These nodes run our solution.', other = 'Run your code'): void {
    write(this.#words, words);
    write(this.#switch, other);
  }
}
