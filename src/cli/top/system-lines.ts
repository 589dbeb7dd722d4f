import widthOf from 'fast-string-width';
import {
  type Cell,
  differenceLegend,
  type Item,
  type LogEntry,
  type Logs,
  SIGNS,
  UNKNOWN,
  type Violation,
} from '../../systems/display.ts';
import { type SystemView, systemOf } from '../../systems/systems.ts';
import { cut } from '../output/cut.ts';
import { renderTable } from '../output/table.ts';

/** How many entries of each log are shown if there's room. */
const MAX_ENTRIES = 12;

/** The system-specific state of the nodes, as a table in lines of at most `width` columns. */
export function systemLines(view: SystemView, violations: readonly Violation[], width: number): string[] {
  const system = systemOf(view);
  const table = system.table(view, violations);
  const cells = [table.heads, ...table.rows.map((row) => row.map(cellText))];
  const layOut = (count: number): string[] => {
    const logs = system.logs?.(view, count, violations);
    if (!logs?.indexes?.length) return [...renderTable(cells), differenceLegend(table)];
    const lines = renderTable(withLogs(cells, logs));
    const fits = lines.every((line) => widthOf(line) <= width);
    return fits || count === 1 ? [...lines, logLegend(logs)] : layOut(count - 1);
  };
  const lines = [table.about, ...(table.rows.length === 0 ? [] : layOut(MAX_ENTRIES))];
  return lines.flatMap((line) => (line ? cut(line, width) : []));
}

/** The same in one line, for output that isn't a terminal. */
export function systemSummary(view: SystemView, violations: readonly Violation[]): string {
  const system = systemOf(view);
  const { about, heads, rows } = system.table(view, violations);
  const logs = system.logs?.(view, MAX_ENTRIES, violations);
  const words = rows.map(([name, ...cells]) => {
    const known = cells.flatMap((cell, index) => {
      const text = cellText(cell).trim();
      return text === '' || text === UNKNOWN ? [] : `${heads[index + 1]!.toLowerCase()} ${text}`.trim();
    });
    const { start, entries = [] } = logs?.byOwner.get(String(name)) ?? {};
    if (entries.length > 0) known.push(`entries from ${start} on ${entries.map(entryText).join(' ')}`);
    return `${name}: ${known.join(', ') || 'unknown'}`;
  });
  return [about, words.join('; ')].filter(Boolean).join(' ');
}

/** Adds a column for each index. */
function withLogs([heads = [], ...rows]: readonly string[][], { indexes = [], byOwner }: Logs): string[][] {
  const withLog = (row: string[]) => {
    const { entries = [], hasMore } = byOwner.get(row[0]!) ?? {};
    return [...row, ...entries.map(entryText), ...(hasMore ? ['…'] : [])];
  };
  return [[...heads, ...indexes.map((index) => `Entry ${index}`)], ...rows.map(withLog)];
}

/** `roof=slate (2)|` */
function entryText({ text, brief = text, marks }: LogEntry): string {
  const sign = marks.map((mark) => SIGNS[mark]).join('');
  return `${sign}${brief}${marks.includes('last') ? '|' : ''}`;
}

function logLegend({ legend }: Logs): string {
  const differs = legend.differs ? ` · ${SIGNS.differs} ${legend.differs}` : '';
  return `command (term) · | committed up to here${differs}`;
}

function cellText(cell: Cell): string {
  return Array.isArray(cell) ? cell.map(itemText).join(' ') : String(cell);
}

function itemText({ text, mark }: Item): string {
  return `${mark ? SIGNS[mark] : ''}${text}`;
}
