import type { Cell, SystemTable } from '../../systems/system.ts';
import { escapeHtml } from './escape-html.ts';

/** What matters in a system, as a table for a still picture. */
export function tableHtml({ heads, rows }: SystemTable): string {
  const head = heads.map((name) => `<th scope="col">${escapeHtml(name)}</th>`);
  const lines = rows.map(([name, ...cells]) => {
    const rest = cells.map((cell) => `<td>${escapeHtml(cellText(cell))}</td>`);
    return `<tr><th scope="row">${escapeHtml(cellText(name))}</th>${rest.join('')}</tr>`;
  });
  return `<table class="cluster-table"><thead><tr>${head.join('')}</tr></thead><tbody>${lines.join('')}</tbody></table>`;
}

/** A cell as text. If it's a list, its items are separated by commas. */
export function cellText(cell: Cell): string {
  return Array.isArray(cell) ? cell.map(({ text }) => text).join(', ') : String(cell ?? '');
}
