import type { VNode } from 'preact';
import { PROVES_NOTHING } from '../../course/incidents/texts.ts';
import { LatestRead } from '../../machine/latest-read.ts';
import { Queue } from '../../machine/queue.ts';
import { inOneLine } from '../../machine/user-error.ts';
import type { Judgment } from '../../observe/playback/incident-judge.ts';

type Judge = (scenario: string, signal: AbortSignal) => Promise<Judgment>;

const NOT_YET = 'Not reproduced yet.';

/** The terminal's verdict on the reader's latest scenario. */
export class IncidentVerdict {
  readonly #id: string;
  readonly #judge: Judge;
  readonly #judgments = new Queue();
  #scenario = '';
  /** Undefined while the scenario is being played. */
  #words: string | undefined = NOT_YET;
  readonly #latest = new LatestRead();

  constructor(id: string, judge: Judge) {
    this.#id = id;
    this.#judge = judge;
  }

  /** @param redraw called once a new scenario has been judged */
  draw(scenario: string, redraw: () => void): VNode {
    if (scenario !== this.#scenario) void this.#update(scenario).then(redraw);
    return (
      <p class="cluster-verdict" role="status" aria-busy={!this.#words}>
        {this.#words ?? 'Playing your steps with six seeds ...'}
      </p>
    );
  }

  async #update(scenario: string): Promise<void> {
    this.#scenario = scenario;
    this.#words = undefined;
    const signal = this.#latest.begin();
    const judging = this.#judgments.run(() => this.#judge(scenario, signal));
    const words = await judging.then((judgment) => verdictWords(judgment, this.#id), inOneLine);
    if (!signal.aborted) this.#words = words;
  }
}

function verdictWords({ kind, impact }: Judgment, id: string): string {
  if (kind === 'harmless') return NOT_YET;
  if (kind === 'unfair')
    return `Even with correct code, ${impact}. ${PROVES_NOTHING} Go back in time to try again.`;
  return `✔ Reproduced: ${impact}. Correct code survives the same steps. To find the cause and fix it, run npx dsc oncall ${id}, and paste your scenario into its scenario.txt.`;
}
