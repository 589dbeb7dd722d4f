import type { VNode } from 'preact';
import { PROVES_NOTHING } from '../../course/incidents/texts.ts';
import { LatestRead } from '../../machine/latest-read.ts';
import { Queue } from '../../machine/queue.ts';
import { inOneLine } from '../../machine/user-error.ts';
import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import type { Judgment } from '../../observe/playback/incident-judge.ts';
import { CLIENT } from '../../scenario/step.ts';

type Judge = (scenario: string, signal: AbortSignal) => Promise<Judgment>;

/** How far the judge has come with a scenario. */
type State = { kind: 'playing' } | { kind: 'refused'; why: string } | Pick<Judgment, 'kind' | 'impact'>;

/**
 * The verdict on the run in the picture. Once a client there has seen the impact, the terminal's judge finds out
 * whether the same steps work with its seeds, and whether correct code survives them.
 */
export class IncidentVerdict {
  readonly #id: string;
  readonly #judge: Judge;
  readonly #judgments = new Queue();
  #scenario: string | undefined;
  #state: State = { kind: 'playing' };
  readonly #latest = new LatestRead();

  constructor(id: string, judge: Judge) {
    this.#id = id;
    this.#judge = judge;
  }

  /**
   * @param scenario what the reader has done in the run
   * @param redraw called once a new scenario has been judged
   */
  draw(scenario: string, run: ClusterRun, redraw: () => void): VNode {
    const { impact } = run;
    if (impact && scenario !== this.#scenario) void this.#update(scenario).then(redraw);
    const isBusy = impact !== undefined && this.#state.kind === 'playing';
    return (
      <p class="cluster-verdict" role="status" aria-busy={isBusy}>
        {impact ? verdictWords(this.#state, impact, this.#id) : notYetWords(run)}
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

function notYetWords({ model, seen }: ClusterRun): string {
  const hasOpenCall = model.messages.some(({ from, outcome }) => from === CLIENT && outcome === 'waiting');
  const hasUnsent = seen.people.some(({ unsent }) => unsent.length > 0);
  return `Not reproduced yet.${hasOpenCall || hasUnsent ? ' A client is still waiting for a response.' : ''}`;
}

function verdictWords(state: State, impact: string, id: string): string {
  switch (state.kind) {
    case 'playing':
      return `In this run, ${impact}. Trying the same steps on correct code ...`;
    case 'refused':
      return state.why;
    case 'harmless':
      return `In this run, ${impact}. But that took luck: with the terminal's six seeds, the same steps do no harm. Go back in time to try again.`;
    case 'unfair':
      return `Even with correct code, ${state.impact}. ${PROVES_NOTHING} Go back in time to try again.`;
    case 'reproduced':
      return `✔ Reproduced: ${impact}. Correct code survives the same steps. To find the cause and fix it, run npx dsc oncall ${id}, and paste your scenario into its scenario.txt.`;
  }
}
