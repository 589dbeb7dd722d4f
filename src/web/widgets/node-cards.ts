import {
  type ClusterModel,
  type NodeFault,
  possibleFaults,
  showsInState,
  stateWords,
} from '../../observe/model/cluster-model.ts';
import { isBroken, signOf } from '../../observe/model/node-sign.ts';
import type { NodeView } from '../../observe/model/node-view.ts';
import type { OnFault } from './cluster-faults.ts';
import { button, element, keyed, partOf, showButtons, write } from './dom.ts';

const FAULTS: Record<NodeFault, string> = {
  restart: 'Restart',
  resume: 'Resume',
  kill: 'Kill',
  pause: 'Pause',
  isolate: 'Isolate',
};

/** The nodes on a wire, each with its symbol, its state in words, and the buttons for its faults. */
export class NodeCards {
  readonly list = element('ul', { class: 'ui-nodes' });
  readonly #act: OnFault;

  constructor(act: OnFault) {
    this.#act = act;
  }

  show(model: ClusterModel): void {
    const make = ({ name }: NodeView) => this.#card(name);
    keyed(
      this.list,
      model.nodes,
      ({ name }) => name,
      make,
      (card, node) => update(card, node, model),
    );
  }

  #card(name: string): HTMLElement {
    const buttons = Object.entries(FAULTS).map(([fault, label]) =>
      button(label, () => this.#act(fault, [name]), {
        'data-fault': fault,
        'aria-label': `${label} ${name}`,
      }),
    );
    return element(
      'li',
      { class: 'ui-node' },
      element(
        'div',
        { class: 'ui-what' },
        element('strong', {}, name),
        ' ',
        element('span', { class: 'ui-state' }),
        element(
          'div',
          { class: 'ui-faint ui-details' },
          element('span', { class: 'ui-role' }),
          element('span', { class: 'ui-more' }),
        ),
        element('div', { class: 'ui-fault' }),
      ),
      element('div', { class: 'ui-row' }, ...buttons),
    );
  }
}

function update(card: HTMLElement, node: NodeView, model: ClusterModel): void {
  const { role, cut } = signOf(node, model.faults);
  partOf(card, 'strong').className = `role ${role}${cut ? ' cut' : ''}`;
  const next = model.nodes[model.nodes.indexOf(node) + 1];
  card.classList.toggle('broken', next !== undefined && isBroken(node, next, model.faults));
  const own = model.faults.filter((fault) => fault.nodes.includes(node.name) && !showsInState(fault));
  write(partOf(card, '.ui-state'), stateWords(node));
  const details = detailsOf(node);
  write(partOf(card, '.ui-role'), details.role);
  write(partOf(card, '.ui-more'), details.more);
  write(partOf(card, '.ui-fault'), own.map(({ what }) => what).join('; '));
  const possible: string[] = possibleFaults(model, node);
  showButtons(card, ({ dataset }) => possible.includes(dataset.fault!));
}

/** What the node says about itself, in two parts: `leader · term 5 · `, and `commitIndex 7`. */
function detailsOf({ status, role, term, more = [] }: NodeView): { role: string; more: string } {
  if (status !== 'running') return { role: '', more: '' };
  const words = [role, term !== undefined && `term ${term}`].filter(Boolean).join(' · ');
  return { role: words && more.length > 0 ? `${words} · ` : words, more: more.join(' · ') };
}
