import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { silenceWords } from '../../observe/model/fate-words.ts';
import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import { CLIENT } from '../../scenario/step.ts';
import type { MessageEvent } from '../../systems/events.ts';
import { button, element, keyed, partOf, write } from '../widgets/dom.ts';
import type { FigureSetup } from './figure-setup.ts';
import type { Player } from './player.ts';

/** How many of the latest requests are listed. */
const MAX_SHOWN = 4;

/** What the reader's client can request, and what became of its requests. */
export class ClientBox {
  readonly body: HTMLElement;
  readonly #player: Player;
  readonly #playback: ClusterRun;
  readonly #node: HTMLSelectElement;
  readonly #list = element('ol', { class: 'cluster-calls' });

  constructor({ requests, server, plan }: FigureSetup, player: Player, playback: ClusterRun) {
    this.#player = player;
    this.#playback = playback;
    const nodes = server ? [server] : plan.about.services;
    const options = nodes.map((name) => element('option', {}, name));
    this.#node = element('select', { 'aria-label': 'Node' }, ...options);
    const buttons = Object.entries(requests).map(([name, request]) =>
      button(name, () => this.#send(request)),
    );
    const where = server ? [`at ${server}`] : ['at', this.#node];
    const row = element('div', { class: 'ui-row' }, 'Client:', ...buttons, ...where);
    this.body = element('div', { class: 'cluster-client' }, row, this.#list);
  }

  show({ messages }: ClusterModel): void {
    const make = () => element('li', {}, element('code'), ' ', element('span'));
    keyed(
      this.#list,
      messages.filter(({ from }) => from === CLIENT).slice(-MAX_SHOWN),
      ({ seq }) => seq,
      make,
      (item, message) => {
        write(partOf(item, 'code'), message.summary.request);
        write(partOf(item, 'span'), `at ${message.to}: ${fateOf(message)}`);
      },
    );
  }

  /** Each `#` in the request becomes its number. */
  #send(request: readonly string[]): void {
    const { actions, now } = this.#playback;
    const sent = actions.filter(({ do: what, at }) => what === 'call' && at <= now).length;
    const args = request.map((part) => part.replaceAll('#', String(sent + 1)));
    void this.#player.act({ do: 'call', args: [this.#node.value, ...args] });
    // Until time passes, there's nothing to see.
    this.#player.play();
  }
}

function fateOf(message: MessageEvent): string {
  if (message.outcome === 'waiting') return 'waiting ...';
  return message.outcome === 'responded' ? message.summary.response : silenceWords(message);
}
