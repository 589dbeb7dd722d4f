import type { Cell, Item } from '../../systems/display.ts';
import { type SystemView, systemOf } from '../../systems/systems.ts';
import { element, keyed, partOf, write } from './dom.ts';
import type { ringDrawing } from './ring.ts';

/** The part of the panel that's different for each system: a table, and perhaps a ring. */
export class SystemSection {
  readonly body: HTMLElement;
  readonly #title = element('h3');
  readonly #about = element('p', { class: 'ui-faint' });
  readonly #ring = element('div');
  readonly #table = element('table');
  readonly #drawRing: typeof ringDrawing | undefined;
  #drawn = '';

  /** @param drawRing absent if the ring is drawn elsewhere */
  constructor(drawRing?: typeof ringDrawing) {
    this.#drawRing = drawRing;
    this.body = element('section', {}, this.#title, this.#about, this.#table, this.#ring);
  }

  show(view: SystemView | undefined): void {
    this.body.hidden = view === undefined;
    if (!view) return;
    const { title, about = '', heads, rows, ring = [] } = systemOf(view).table(view);
    write(this.#title, title);
    write(this.#about, about);
    const drawn = JSON.stringify(ring);
    if (this.#drawRing && this.#drawn !== drawn) {
      this.#drawn = drawn;
      const names = rows.map(([name]) => String(name));
      this.#ring.replaceChildren(...(ring.length > 0 ? [this.#drawRing(ring, names)] : []));
    }
    // A list goes on a separate line, below the rest of its row.
    const lists = heads.length - (rows.some((row) => Array.isArray(row.at(-1))) ? 1 : 0);
    keyed(
      this.#table,
      rows.length === 0 ? [] : [heads, ...rows],
      (row) => `${heads.join()} ${rows.indexOf(row)}`,
      (row) => (row === heads ? headOf(heads, lists) : groupOf(lists)),
      (group, row) => row !== heads && update(group, row, lists),
    );
  }
}

function headOf(heads: readonly string[], columns: number): HTMLElement {
  const names = heads.slice(0, columns).map((name) => element('th', { scope: 'col' }, name));
  const below = element('th', { class: 'ui-faint', colspan: columns }, heads[columns]);
  return element('thead', {}, element('tr', {}, ...names), element('tr', { hidden: !heads[columns] }, below));
}

function groupOf(columns: number): HTMLElement {
  const cells = Array.from({ length: columns - 1 }, () => element('td'));
  const items = element('td', { colspan: columns }, element('ul', { class: 'ui-items' }));
  const first = element('tr', {}, element('th', { scope: 'row' }), ...cells);
  return element('tbody', {}, first, element('tr', { hidden: true }, items));
}

/** Fills a pair of table rows: the first has the plain cells, and the second has a list, if there is one. */
function update(group: HTMLElement, row: readonly Cell[], columns: number): void {
  const [first, second] = group.children as unknown as [HTMLElement, HTMLElement];
  for (const [at, cell] of [...first.children].entries()) write(cell, String(row[at] ?? ''));
  const cell = row[columns];
  const items = Array.isArray(cell) ? cell : [];
  second.hidden = items.length === 0;
  const make = () => element('li');
  keyed(partOf(second, 'ul'), items, ({ title, text }) => title ?? text, make, updateItem);
}

function updateItem(item: HTMLElement, { text, solid, title = '' }: Item): void {
  item.dataset.solid = String(solid ?? false);
  item.title = title;
  write(item, String(text));
}
