import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { fateWords } from '../../observe/model/fate-words.ts';
import { isLost } from '../../systems/events.ts';
import { withCount } from '../../systems/streaks.ts';
import { element, write } from './dom.ts';
import { WINDOW_MS } from './space-time.ts';

const MAX_ROWS = 15;

/** The diagram in words: how many messages there were, and the last ones that weren't routine. */
export class MessageList {
  readonly body: HTMLElement;
  readonly #summary = element('p', { class: 'ui-faint' });
  readonly #rows = element('tbody');
  readonly #details: HTMLDetailsElement;

  constructor() {
    const heads = ['Time', 'From', 'To', 'Message', 'Result'].map((name) =>
      element('th', { scope: 'col' }, name),
    );
    const table = element('table', {}, element('thead', {}, element('tr', {}, ...heads)), this.#rows);
    const box = { class: 'ui-scroll', tabindex: 0, role: 'group', 'aria-label': 'Messages' };
    const title = element('summary', {}, 'The messages as text');
    this.#details = element('details', {}, title, element('div', box, table));
    this.body = element('div', {}, this.#summary, this.#details);
  }

  /** @param now epoch ms */
  show({ cluster, messages, happenings, leftOut }: ClusterModel, now: number): void {
    const recent = messages.filter(({ sentAt, dueAt = sentAt }) => dueAt > now - WINDOW_MS);
    const count = recent.length === 1 ? '1 message' : `${recent.length} messages`;
    const late = recent.filter(({ outcome }) => outcome === 'abandoned').length;
    const lost = recent.filter(isLost).length - late;
    const parts = [`${count} in the last ${WINDOW_MS / 1000} s`];
    if (lost > 0) parts.push(`${lost} lost or refused`);
    if (late > 0) parts.push(`${late} without a response in time`);
    if (leftOut > 0) parts.push(`${leftOut} events not shown`);
    if (!cluster?.proxied) parts.push("dsc can't see messages between nodes that were started by hand");
    write(this.#summary, parts.join(' · '));
    if (!this.#details.open) return;
    const shown = happenings.flatMap((happening) => {
      const { last, count } = happening.type === 'streak' ? happening : { last: happening, count: 1 };
      return last.type === 'message' ? { at: happening.at, message: last, count } : [];
    });
    shown.sort((one, other) => one.at - other.at);
    const rows = shown.slice(-MAX_ROWS).map(({ at, message, count }) => {
      const time = new Date(at).toTimeString().slice(0, 8);
      const names = [time, message.from, message.to].map((text) =>
        element('td', { class: 'ui-whole' }, text),
      );
      const words = [withCount(message.label, count), fateWords(message)].map((text) =>
        element('td', {}, text),
      );
      return element('tr', {}, ...names, ...words);
    });
    rows.reverse();
    // Replacing the rows would end a reader's selection.
    if (rows.map((row) => row.textContent).join('') !== this.#rows.textContent)
      this.#rows.replaceChildren(...rows);
  }
}
