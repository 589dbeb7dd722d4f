import { type ClusterModel, showsInState } from '../../observe/model/cluster-model.ts';
import { hashRingHtml } from '../drawing/hash-ring.ts';
import { LOG_LEGEND } from '../drawing/log.ts';
import { logsIn } from '../drawing/logs-in.ts';
import type { Act } from '../widgets/cluster-faults.ts';
import { element, write } from '../widgets/dom.ts';
import { NodeCards } from '../widgets/node-cards.ts';
import { SystemSection } from '../widgets/system-section.ts';

/** The room for the wire, left of the logs. */
const WIRE_PX = 26;

/** The nodes with their faults, and what matters in their system: for Raft, each node's log. */
export class NodeList {
  readonly body: HTMLElement;
  readonly #cards: NodeCards;
  readonly #system = new SystemSection();
  readonly #legend = element('div', { hidden: true });
  readonly #faults = element('p', { class: 'cluster-faults' });
  readonly #ring = element('div');
  #drawnRing = '';
  /** What's shown of each log, by node. */
  readonly #logs = new Map<string, string>();

  constructor(act: Act) {
    this.#cards = new NodeCards(act);
    this.body = element(
      'div',
      { class: 'cluster-nodes' },
      this.#cards.list,
      this.#faults,
      this.#legend,
      this.#ring,
      this.#system.body,
    );
    this.#legend.innerHTML = LOG_LEGEND;
  }

  show(model: ClusterModel): void {
    const { view, faults } = model;
    this.#cards.show(model);
    const inForce = faults.flatMap((fault) => (showsInState(fault) ? [] : fault.what)).join('; ');
    write(this.#faults, inForce && `Faults: ${inForce}`);
    const logs = logsIn(model, this.body.clientWidth - WIRE_PX);
    this.#system.show(logs || view?.kind === 'ring' ? undefined : view);
    if (view?.kind === 'ring') this.#showRing(hashRingHtml(view));
    if (!logs) return;
    this.#legend.hidden = logs.size === 0 || view?.kind === 'chat';
    for (const card of this.#cards.list.children as HTMLCollectionOf<HTMLElement>) {
      const name = card.dataset.key!;
      const log = logs.get(name) ?? '';
      if (this.#logs.get(name) === log) continue;
      this.#logs.set(name, log);
      card.querySelector('.cluster-log')?.remove();
      card.insertAdjacentHTML('beforeend', log);
    }
  }

  #showRing(html: string): void {
    if (this.#drawnRing === html) return;
    this.#drawnRing = html;
    this.#ring.innerHTML = html;
  }
}
