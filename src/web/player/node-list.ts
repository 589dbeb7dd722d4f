import { type ClusterModel, showsInState } from '../../observe/model/cluster-model.ts';
import { systemOf } from '../../systems/systems.ts';
import { keyRingHtml } from '../drawing/hash-ring.ts';
import { logHtml, logLegendHtml, logsIn } from '../drawing/logs.ts';
import { peopleIn } from '../drawing/people.ts';
import type { OnFault } from '../widgets/cluster-faults.ts';
import { element, write, writeHtml } from '../widgets/dom.ts';
import { NodeCards } from '../widgets/node-cards.ts';
import { SystemSection } from '../widgets/system-section.ts';

/** The room for the wire, left of the logs. */
const WIRE_PX = 26;

/** The nodes with their faults, and what matters in their system: each node's log, a ring, or a table. */
export class NodeList {
  readonly body: HTMLElement;
  readonly #cards: NodeCards;
  readonly #system = new SystemSection();
  readonly #legend = element('div', { hidden: true });
  readonly #faults = element('p', { class: 'cluster-faults' });
  readonly #ring = element('div');
  /** What's shown of each log, by node. */
  readonly #logs = new Map<string, string>();

  constructor(act: OnFault) {
    this.#cards = new NodeCards(act);
    this.body = element(
      'div',
      { class: 'cluster-nodes' },
      this.#ring,
      this.#cards.list,
      this.#faults,
      this.#legend,
      this.#system.body,
    );
  }

  show(model: ClusterModel): void {
    const { view, faults } = model;
    this.#cards.show(model);
    const inForce = faults.flatMap((fault) => (showsInState(fault) ? [] : fault.what)).join('; ');
    write(this.#faults, inForce && `Faults: ${inForce}`);
    const logs = logsIn(model, this.body.clientWidth - WIRE_PX);
    const ring = view && systemOf(view).ring?.(view);
    this.#system.show(logs || ring ? undefined : view);
    if (ring) writeHtml(this.#ring, keyRingHtml(ring));
    if (!logs) return;
    if (!this.#legend.hasChildNodes()) this.#legend.innerHTML = logLegendHtml(logs);
    // If there are people, the legend is below their logs.
    this.#legend.hidden = logs.byOwner.size === 0 || peopleIn(model).length > 0;
    for (const card of this.#cards.list.children as HTMLCollectionOf<HTMLElement>) {
      const name = card.dataset.key!;
      const log = logHtml(logs.byOwner.get(name));
      if (this.#logs.get(name) === log) continue;
      this.#logs.set(name, log);
      card.querySelector('.cluster-log')?.remove();
      card.insertAdjacentHTML('beforeend', log);
    }
  }
}
