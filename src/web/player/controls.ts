import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import type { MessageReader } from '../../systems/message-reader.ts';
import { button, element, write } from '../widgets/dom.ts';
import type { News } from './news.ts';
import type { Player, Speed } from './player.ts';
import { TimeSlider } from './time-slider.ts';

const SPEEDS: readonly (readonly [name: string, speed: Speed])[] = [
  ['automatic', 'auto'],
  ['slow motion', 0.03],
  ['real time', 1],
  ['10 times faster', 10],
  ['as fast as possible', 1_000],
];

/** How long the button says that the link was copied, ms. */
const COPIED_MS = 2_000;

/** Run, pause, step, go back, and choose a speed or a moment. */
export class Controls {
  readonly body: HTMLElement;
  readonly #player: Player;
  readonly #playback: ClusterRun;
  readonly #play: HTMLButtonElement;
  readonly #clock = element('span', { class: 'cluster-clock' });
  readonly #slider: TimeSlider;

  /**
   * @param link a button that copies a link to the moment
   * @param buttons they go next to Run and Step, and aren't folded away either
   */
  constructor(
    player: Player,
    playback: ClusterRun,
    messageReader: MessageReader,
    link: HTMLElement,
    buttons: HTMLElement[],
  ) {
    this.#player = player;
    this.#playback = playback;
    this.#play = button('Run', () => (player.isPlaying ? void player.pause() : player.play()), {
      class: 'ui-main',
    });
    this.#slider = new TimeSlider(messageReader, (moment) => void player.goTo(moment));
    const options = SPEEDS.map(([name]) => element('option', {}, name));
    const speed: HTMLSelectElement = element(
      'select',
      { onchange: () => (player.speed = SPEEDS[speed.selectedIndex]![1]) },
      ...options,
    );
    this.body = element(
      'div',
      { class: 'cluster-controls', role: 'group', 'aria-label': 'Time' },
      this.#play,
      button('Step', () => player.step()),
      ...buttons,
      button('Back', () => void player.stepBack(), { class: 'cluster-extra' }),
      element('label', { class: 'cluster-extra' }, 'Speed ', speed),
      element('span', { class: 'cluster-extra' }, link),
      this.#clock,
      this.#slider.body,
    );
  }

  show(): void {
    write(this.#play, this.#player.isPlaying ? 'Pause' : 'Run');
    write(this.#clock, `${(this.#playback.now / 1_000).toFixed(3)} s`);
    this.#slider.show(this.#playback);
  }
}

/**
 * Copies a link to the moment that the figure shows, and puts it into the address bar.
 * @param makeLink the part of the link after the `#`
 */
export function linkButton(makeLink: () => Promise<string>, news: News): HTMLButtonElement {
  const copy = async () => {
    history.replaceState(null, '', `#${await makeLink()}`);
    try {
      await navigator.clipboard.writeText(location.href);
      news.announce('The link to this moment was copied');
      made.textContent = 'Copied';
      setTimeout(() => (made.textContent = 'Copy link'), COPIED_MS);
    } catch {
      news.refuse("Your browser didn't copy the link. You can copy it from the address bar.");
    }
  };
  const made = button('Copy link', () => void copy());
  return made;
}
