import {
  type Cell,
  differenceLegend,
  type Item,
  type Logs,
  SIGNS,
  type Violation,
} from '../../systems/display.ts';
import { type SystemView, systemOf } from '../../systems/systems.ts';
import { entriesThatFit, logHtml, logIndexesHtml, logLegendHtml } from '../drawing/logs.ts';
import { element, keyed, partOf, write, writeHtml } from './dom.ts';
import type { ringDrawing } from './ring.ts';

/** The part of the panel that's different for each system: its broken rules, a table, and perhaps logs or a ring. */
export class SystemSection {
  readonly body: HTMLElement;
  readonly #violations = element('div', { class: 'ui-violations', 'aria-live': 'polite' });
  readonly #title = element('h3');
  readonly #about = element('p', { class: 'ui-faint' });
  readonly #table = element('table');
  readonly #legend = element('div', { class: 'ui-faint' });
  readonly #ring = element('div');
  readonly #section = element('section', {}, this.#title, this.#about, this.#table, this.#legend, this.#ring);
  readonly #drawRing: typeof ringDrawing | undefined;
  #drawn = '';

  /** @param drawRing absent if the ring is drawn elsewhere */
  constructor(drawRing?: typeof ringDrawing) {
    this.#drawRing = drawRing;
    this.body = element('div', {}, this.#violations, this.#section);
  }

  show(view: SystemView | undefined, violations: readonly Violation[] = []): void {
    const sentence = ({ text }: Violation) => element('p', {}, `${SIGNS.violation} ${text}`);
    keyed(this.#violations, violations, ({ text }) => text, sentence);
    this.#section.hidden = view === undefined;
    if (!view) return;
    const system = systemOf(view);
    const table = system.table(view, violations);
    const { title, about = '', heads, rows, ring = [] } = table;
    write(this.#title, title);
    write(this.#about, about);
    const drawn = JSON.stringify(ring);
    if (this.#drawRing && this.#drawn !== drawn) {
      this.#drawn = drawn;
      const names = rows.map(([name]) => String(name));
      this.#ring.replaceChildren(...(ring.length > 0 ? [this.#drawRing(ring, names)] : []));
    }
    const allLogs = system.logs?.(view, entriesThatFit(this.body.clientWidth), violations);
    const logs = allLogs?.indexes?.length ? allLogs : undefined;
    // A list or a log goes on a separate line, below the rest of its row.
    const columns = heads.length - (rows.some((row) => Array.isArray(row.at(-1))) ? 1 : 0);
    keyed(
      this.#table,
      rows.length === 0 ? [] : [heads, ...rows],
      (row) => `${heads.join()} ${rows.indexOf(row)}`,
      (row) => (row === heads ? headOf(heads, columns) : groupOf(columns, heads[columns])),
      (group, row) => row !== heads && update(group, row, columns, logs),
    );
    writeHtml(this.#legend, logs ? logIndexesHtml(logs) + logLegendHtml(logs) : differenceLegend(table));
  }
}

function headOf(heads: readonly string[], columns: number): HTMLElement {
  const names = heads.slice(0, columns).map((name) => element('th', { scope: 'col' }, name));
  return element('thead', {}, element('tr', {}, ...names));
}

/** @param label what the list below the row has */
function groupOf(columns: number, label = ''): HTMLElement {
  const cells = Array.from({ length: columns - 1 }, () => element('td'));
  const items = element('ul', { class: 'ui-items', 'aria-label': label || undefined });
  const first = element('tr', {}, element('th', { scope: 'row' }), ...cells);
  const below = element('td', { colspan: columns }, element('div'), items);
  return element('tbody', {}, first, element('tr', {}, below));
}

/** Fills a pair of table rows: the first has the plain cells, and the second has a list or a log, if there is one. */
function update(group: HTMLElement, row: readonly Cell[], columns: number, logs: Logs | undefined): void {
  const [first, second] = group.children as unknown as [HTMLElement, HTMLElement];
  for (const [at, cell] of [...first.children].entries()) write(cell, String(row[at] ?? ''));
  const cell = row[columns];
  const items = Array.isArray(cell) ? cell : [];
  const make = () => element('li');
  keyed(partOf(second, '.ui-items'), items, ({ title, text }) => title ?? text, make, updateItem);
  const log = logHtml(logs?.byOwner.get(String(row[0])));
  writeHtml(partOf(second, 'div'), log);
  second.hidden = items.length === 0 && log === '';
}

function updateItem(item: HTMLElement, { text, mark, title = '' }: Item): void {
  item.className = mark ?? '';
  item.title = title;
  write(item, mark ? `${SIGNS[mark]} ${text}` : String(text));
}
