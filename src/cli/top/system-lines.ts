import { type Cell, type Item, UNKNOWN } from '../../systems/display.ts';
import { type SystemView, systemOf } from '../../systems/systems.ts';
import { cut } from '../output/cut.ts';
import { renderTable } from '../output/table.ts';

/** The system-specific state of the nodes, as a table in lines of at most `width` columns. */
export function systemLines(view: SystemView, width: number): string[] {
  const { about, heads, rows } = systemOf(view).table(view);
  const table = rows.length === 0 ? [] : renderTable([heads, ...rows.map((row) => row.map(cellText))]);
  return [...(about ? [about] : []), ...table].map((line) => cut(line, width));
}

/** The same in one line, for output that isn't a terminal. */
export function systemSummary(view: SystemView): string {
  const { about, heads, rows } = systemOf(view).table(view);
  const words = rows.map(([name, ...cells]) => {
    const known = cells.flatMap((cell, index) => {
      const text = cellText(cell).trim();
      return text === '' || text === UNKNOWN ? [] : `${heads[index + 1]!.toLowerCase()} ${text}`.trim();
    });
    return `${name}: ${known.join(', ') || 'unknown'}`;
  });
  return [about, words.join('; ')].filter(Boolean).join(' ');
}

function cellText(cell: Cell): string {
  return Array.isArray(cell) ? itemsText(cell) : String(cell);
}

/** The items on one line, with a bar after the last solid one. */
function itemsText(items: readonly Item[]): string {
  const end = items.findLastIndex(({ solid }) => solid);
  return items.map(({ text }, index) => `${text}${index === end ? '|' : ' '}`).join('');
}
