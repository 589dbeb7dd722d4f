import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import type { Action } from '../../observe/playback/playthrough.ts';
import { parseStep } from '../../scenario/step.ts';
import type { MessageReader } from '../../systems/message-reader.ts';
import { element, keyed } from '../widgets/dom.ts';

/** The shortest time that the slider shows, virtual ms. */
const SHORTEST_MS = 3_000;

/** A slider from the beginning to the latest moment, with a mark for each action. Readers can go to any moment. */
export class TimeSlider {
  readonly body: HTMLElement;
  readonly #slider: HTMLInputElement;
  readonly #marks = element('ul', { 'aria-label': 'What happens' });

  readonly #messageReader: MessageReader;

  /** @param goTo called with a moment, virtual ms */
  constructor(messageReader: MessageReader, goTo: (moment: number) => void) {
    this.#messageReader = messageReader;
    const oninput = () => goTo(Number(this.#slider.value));
    this.#slider = element('input', { type: 'range', min: 0, 'aria-label': 'Time', oninput });
    this.body = element('div', { class: 'cluster-time' }, this.#slider, this.#marks);
  }

  show({ actions, now, furthest }: ClusterRun): void {
    const end = Math.max(SHORTEST_MS, furthest, ...actions.map(({ at }) => at));
    this.#slider.max = String(Math.ceil(end));
    this.#slider.value = String(Math.round(now));
    this.#slider.setAttribute('aria-valuetext', `${(now / 1_000).toFixed(2)} seconds`);
    keyed(
      this.#marks,
      actions,
      (action) => `${actions.indexOf(action)} ${this.#words(action)}`,
      (action) => element('li', { title: this.#words(action), 'data-do': action.do }, this.#words(action)),
      (mark, { at }) => {
        mark.style.setProperty('--at', String(at / end));
        mark.dataset.ahead = String(at > now);
      },
    );
  }

  /** `2.00 s: isolate node1`, or `2.10 s: POST roof=slate at node1`. */
  #words({ at, do: what, args }: Action): string {
    const [name = '', ...rest] = args;
    let words = what === 'say' ? `${name} says "${rest.join(' ')}"` : `${what} ${args.join(' ')}`;
    const step = what === 'call' ? parseStep(words, { nodes: [name], people: [] }) : undefined;
    if (step?.kind === 'call') {
      const call = { ...step.request, body: step.request.body ?? '', status: null, response: null };
      words = `${this.#messageReader.read(call, { isCall: true }).summary.request} at ${name}`;
    }
    return `${(at / 1_000).toFixed(2)} s: ${words}`;
  }
}
