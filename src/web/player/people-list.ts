import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import type { Person } from '../../systems/display.ts';
import { logHtml, logLegendHtml, logsIn } from '../drawing/logs.ts';
import { type PersonSign, peopleIn, personSign } from '../drawing/people.ts';
import type { OnFault } from '../widgets/cluster-faults.ts';
import { button, element, keyed, partOf, showButtons, write } from '../widgets/dom.ts';

/** The room for a person's sign, left of what they see, px. */
const SIGN_PX = 26;

/** What's done to a person's program, by the button's text. */
const ACTS = { 'Say hello': 'say', Pause: 'pause', Resume: 'resume', Isolate: 'isolate' } as const;

/** The people in a figure, each with what they see, and what can be done as them or to their programs. */
export class PeopleList {
  readonly body: HTMLElement;
  readonly #act: OnFault;
  readonly #servers: Readonly<Record<string, string>>;
  readonly #list = element('ul', { class: 'cluster-people' });

  /** @param servers the node that each of them is connected to */
  constructor(act: OnFault, servers: Readonly<Record<string, string>>) {
    this.#act = act;
    this.#servers = servers;
    this.body = element('div', {}, this.#list);
  }

  show(model: ClusterModel): void {
    const logs = logsIn(model, this.body.clientWidth - SIGN_PX);
    if (!logs) return;
    if (!this.#list.nextSibling) this.body.insertAdjacentHTML('beforeend', logLegendHtml(logs));
    const make = ({ name }: Person) => this.#card(name);
    keyed(
      this.#list,
      peopleIn(model),
      ({ name }) => name,
      make,
      (card, person) => {
        this.#showState(card, person, personSign(person.name, model.faults));
        const screen = partOf(card, '.cluster-screen');
        const html = logHtml(logs.byOwner.get(person.name));
        if (screen.innerHTML !== html) screen.innerHTML = html;
      },
    );
  }

  #showState(card: HTMLElement, person: Person, { isPaused, isCut }: PersonSign): void {
    partOf(card, 'strong').className = `role follower${isCut ? ' cut' : ''}`;
    write(partOf(card, '.ui-state'), isPaused ? 'paused' : this.#stateOf(person));
    const possible = { say: !isPaused, pause: !isPaused, resume: isPaused, isolate: !isCut };
    showButtons(card, ({ dataset }) => possible[dataset.do as keyof typeof possible]);
  }

  #card(name: string): HTMLElement {
    const buttons = Object.entries(ACTS).map(([label, what]) =>
      button(label, () => this.#act(what, what === 'say' ? [name, 'hello'] : [name]), {
        'data-do': what,
        'aria-label': what === 'say' ? `${label} as ${name}` : `${label} ${name}`,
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
      ),
      element('div', { class: 'ui-row' }, ...buttons),
      element('div', { class: 'cluster-screen' }),
    );
  }

  #stateOf({ name, state, sees }: Person): string {
    if (state !== 'connected') return state;
    return `at ${this.#servers[name]}, sees ${sees.join(' and ') || 'nobody else'}`;
  }
}
