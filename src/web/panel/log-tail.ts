import type { LogEvent } from '../../systems/events.ts';
import { element, keyed } from '../widgets/dom.ts';

/** The last lines of the nodes' output. It scrolls along while the reader is at the end. */
export class LogTail {
  readonly body: HTMLElement;
  readonly #list = element('ol', { class: 'ui-log' });
  readonly #node = element('select', {
    'aria-label': 'Show the log of',
    onchange: () => this.show(this.#lines),
  });
  readonly #scroll: HTMLElement;
  readonly #numbers = new WeakMap<LogEvent, number>();
  #last = 0;
  #lines: readonly LogEvent[] = [];

  constructor() {
    // Keeps screen readers from reading every new line aloud.
    const box = { class: 'ui-scroll', role: 'log', 'aria-live': 'off', 'aria-label': 'Log', tabindex: 0 };
    this.#scroll = element('div', box, this.#list);
    this.body = element('div', {}, element('p', { class: 'ui-row' }, this.#node), this.#scroll);
  }

  /**
   * Updates the menu of nodes.
   * @param names the nodes to choose from
   */
  choices(names: readonly string[]): void {
    const present = [...this.#node.options].slice(1).map(({ value }) => value);
    if (present.join() === names.join()) return;
    const options = names.map((name) => element('option', { value: name }, name));
    this.#node.replaceChildren(element('option', { value: '' }, 'all nodes'), ...options);
  }

  show(lines: readonly LogEvent[]): void {
    this.#lines = lines;
    const wanted = this.#node.value;
    const shown = wanted ? lines.filter(({ node }) => node === wanted) : lines;
    const scroll = this.#scroll;
    const atEnd = scroll.scrollTop + scroll.clientHeight >= scroll.scrollHeight - 8;
    const make = ({ node, text }: LogEvent) => element('li', {}, element('b', {}, node), ` ${text}`);
    keyed(this.#list, shown, (line) => this.#numberOf(line), make);
    if (atEnd) scroll.scrollTop = scroll.scrollHeight;
  }

  #numberOf(line: LogEvent): number {
    const number = this.#numbers.get(line) ?? ++this.#last;
    this.#numbers.set(line, number);
    return number;
  }
}
