import {
  type ClusterModel,
  type NodeFault,
  possibleFaults,
  stateWords,
} from '../../observe/model/cluster-model.ts';
import { areWired, isBroken, signOf } from '../../observe/model/node-sign.ts';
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
        element('div', { class: 'ui-faint ui-details' }),
      ),
      element('div', { class: 'ui-row' }, ...buttons),
    );
  }
}

function update(card: HTMLElement, node: NodeView, model: ClusterModel): void {
  const { role, cut } = signOf(node, model.faults);
  partOf(card, 'strong').className = `role ${role}${cut ? ' cut' : ''}`;
  const next = model.nodes[model.nodes.indexOf(node) + 1];
  card.classList.toggle('wired', next !== undefined && areWired(node, next, model.cluster));
  card.classList.toggle('broken', next !== undefined && isBroken(node, next, model.faults));
  write(partOf(card, '.ui-state'), stateWords(node));
  const details = detailsOf(node);
  write(partOf(card, '.ui-details'), details);
  partOf(card, '.ui-what').title = details || stateWords(node);
  const possible: string[] = possibleFaults(model, node);
  showButtons(card, ({ dataset }) => possible.includes(dataset.fault!));
}

/** What the node says about itself: `leader · term 5 · commitIndex 7`. */
function detailsOf({ status, role, term, more = [] }: NodeView): string {
  if (status !== 'running') return '';
  return [role, term !== undefined && `term ${term}`, ...more].filter(Boolean).join(' · ');
}
