import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { EPOCH } from '../../simulator/world/clock.ts';
import { describe } from '../drawing/ring.ts';
import { Announcer } from '../widgets/announcer.ts';
import { element, write } from '../widgets/dom.ts';

/** The last thing that happened, in a sentence. Screen readers hear everything, at a pace that they can follow. */
export class News {
  readonly body: HTMLElement;
  readonly #latest = element('p', { class: 'cluster-news', 'aria-hidden': 'true' });
  readonly #refusal = element('p', { class: 'ui-problem', role: 'alert' });
  readonly #announcer: Announcer;

  constructor() {
    const heard = element('p', { class: 'ui-hidden', role: 'status' });
    this.#announcer = new Announcer(heard);
    this.body = element('div', {}, this.#latest, heard, this.#refusal);
  }

  /** @param text a sentence, with or without its period */
  announce(text: string): void {
    this.#announcer.say(text);
  }

  /** After a jump, says what the cluster looks like. @param now virtual ms */
  announceState(model: ClusterModel, now: number): void {
    this.announce(`At ${(now / 1_000).toFixed(2)} seconds: ${describe(model)}`);
  }

  /**
   * Shows why the reader's action can't be done.
   * @param why empty if there's nothing wrong anymore
   */
  refuse(why: string): void {
    write(this.#refusal, why);
  }

  show({ marks }: ClusterModel): void {
    // That the nodes have started isn't news.
    write(this.#latest, marks.findLast(({ at }) => at > EPOCH)?.text ?? '');
  }
}
