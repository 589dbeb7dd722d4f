import type { VNode } from 'preact';
import { PROVES_NOTHING } from '../../course/incidents/texts.ts';
import { LatestRead } from '../../machine/latest-read.ts';
import { Queue } from '../../machine/queue.ts';
import { inOneLine } from '../../machine/user-error.ts';
import type { Judgment } from '../../observe/playback/incident-judge.ts';

type Judge = (scenario: string, signal: AbortSignal) => Promise<Judgment>;

/** How far the judge has come with a scenario. */
type State = { kind: 'playing' } | { kind: 'refused'; why: string } | Pick<Judgment, 'kind' | 'impact'>;

/** The terminal's verdict on the reader's latest scenario. */
export class IncidentVerdict {
  readonly #id: string;
  readonly #judge: Judge;
  readonly #judgments = new Queue();
  #scenario = '';
  #state: State = { kind: 'harmless', impact: undefined };
  readonly #latest = new LatestRead();

  constructor(id: string, judge: Judge) {
    this.#id = id;
    this.#judge = judge;
  }

  /**
   * @param inPicture the impact that the picture's own run shows, if any
   * @param redraw called once a new scenario has been judged
   */
  draw(scenario: string, inPicture: string | undefined, redraw: () => void): VNode {
    if (scenario !== this.#scenario) void this.#update(scenario).then(redraw);
    return (
      <p class="cluster-verdict" role="status" aria-busy={this.#state.kind === 'playing'}>
        {verdictWords(this.#state, inPicture, this.#id)}
      </p>
    );
  }

  async #update(scenario: string): Promise<void> {
    this.#scenario = scenario;
    this.#state = { kind: 'playing' };
    const signal = this.#latest.begin();
    const judging = this.#judgments.run(() => this.#judge(scenario, signal));
    const state = await judging.catch((error): State => ({ kind: 'refused', why: inOneLine(error) }));
    if (!signal.aborted) this.#state = state;
  }
}

/** The picture's timeouts are random, too, so its run can end differently from all six of the judge's. */
function verdictWords(state: State, inPicture: string | undefined, id: string): string {
  switch (state.kind) {
    case 'playing':
      return 'Playing your steps with six seeds ...';
    case 'refused':
      return state.why;
    case 'harmless':
      return inPicture
        ? `Not reproduced yet. In the picture, ${inPicture}, but your steps don't lead to that with the terminal's seeds.`
        : 'Not reproduced yet.';
    case 'unfair':
      return `Even with correct code, ${state.impact}. ${PROVES_NOTHING} Go back in time to try again.`;
    case 'reproduced': {
      const seen = inPicture ?? `${state.impact}, although the picture doesn't show that right now`;
      return `✔ Reproduced: ${seen}. Correct code survives the same steps. To find the cause and fix it, run npx dsc oncall ${id}, and paste your scenario into its scenario.txt.`;
    }
  }
}
