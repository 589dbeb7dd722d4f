import type { WorkspaceModel } from '../../observe/model/workspace-model.ts';
import { latestLeader } from '../../systems/probe.ts';
import { systemNamed } from '../../systems/systems.ts';
import { button, element, keyed } from './dom.ts';

/** Runs `verify`, or injects a fault, with the same arguments as `dsc chaos`. */
export type OnFault = (what: string, args?: string[]) => void;

/**
 * Buttons for the whole cluster (verify, kill the leader, heal), and forms for partitions, loss, and delays.
 */
export class ClusterFaults {
  readonly body: HTMLElement;
  readonly #verify: HTMLButtonElement;
  readonly #killLeader: HTMLButtonElement;
  readonly #sides = element('span', { class: 'ui-row' });

  /** @param options.verify whether there's a button for `dsc verify` */
  constructor(act: OnFault, { verify: canVerify = true } = {}) {
    const verify = () => this.#verify.getAttribute('aria-disabled') !== 'true' && act('verify');
    this.#verify = button('Verify', verify, { class: 'ui-main' });
    this.#verify.hidden = !canVerify;
    this.#killLeader = button('Kill the leader', () => act('kill-leader'), { class: 'ui-kill-leader' });
    const cut = () => {
      const boxes = [...this.#sides.querySelectorAll('input')];
      const side = (checked: boolean) =>
        boxes.filter((box) => box.checked === checked).map(({ value }) => value);
      act('partition', [side(true).join(','), side(false).join(',')].filter(Boolean));
    };
    const loss = element('input', { type: 'number', min: 0, value: 30, 'aria-label': 'Loss, percent' });
    const delay = element('input', {
      type: 'number',
      min: 0,
      value: 500,
      'aria-label': 'Delay, milliseconds',
    });
    this.body = element(
      'div',
      { class: 'ui-controls' },
      row(
        this.#verify,
        this.#killLeader,
        button('Heal', () => act('heal')),
      ),
      element(
        'details',
        {},
        element('summary', {}, 'More faults'),
        group('Partition: these nodes on one side', this.#sides, button('Partition', cut)),
        group(
          'All messages',
          element('label', {}, loss, ' %'),
          button('Lose', () => act('loss', [`${loss.value}%`])),
          element('label', {}, delay, ' ms'),
          button('Delay', () => act('delay', [`${delay.value}ms`])),
        ),
      ),
    );
  }

  show({ cluster, nodes, run }: WorkspaceModel): void {
    this.#killLeader.hidden =
      !cluster || !systemNamed(cluster.system).roles(cluster.session).includes('leader');
    this.#killLeader.setAttribute('aria-disabled', String(!latestLeader(nodes)));
    const verifying = run?.verdict === 'running';
    this.#verify.setAttribute('aria-disabled', String(verifying));
    this.#verify.textContent = verifying ? 'Verifying ...' : 'Verify';
    const make = ({ name }: { name: string }) =>
      element('label', {}, element('input', { type: 'checkbox', value: name }), ` ${name}`);
    keyed(this.#sides, nodes, ({ name }) => name, make);
  }
}

function group(legend: string, ...parts: HTMLElement[]): HTMLElement {
  return element('fieldset', {}, element('legend', {}, legend), row(...parts));
}

function row(...parts: HTMLElement[]): HTMLElement {
  return element('div', { class: 'ui-row' }, ...parts);
}
