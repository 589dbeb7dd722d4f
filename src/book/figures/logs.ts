import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { figureData, figureHtml, legendHtml, SIGNS, type Sign } from '../../web/drawing/figure.ts';
import type { Directive, Use } from '../directives/directive.ts';

interface Log {
  node: string;
  signs: Sign[];
  /** The term of each entry, from index 1. */
  terms: string[];
  note: string;
}

/**
 * Draws the logs of several nodes, with a row for each node and a column for each index. Entries that differ
 * from the leader's stand out, and a line shows how far the logs are committed.
 *
 * ```
 * {{#logs The caption.
 * node1 leader | 1 1 2 3 3
 * node2        | 1 1 2 3   | a note
 * node3 dead   | 1 1 1
 * committed    | 4
 * }}
 * ```
 */
export const logs: Directive = {
  html(use) {
    const { caption, logs, committed } = logsOf(use);
    const table = tableHtml(logs, committed);
    const others = table.includes('differs') ? ['<span class="differs">not the leader\'s entry</span>'] : [];
    const signs = logs.flatMap((log) => log.signs);
    return figureHtml(table, caption, legendHtml(signs, others));
  },
  terminal(use) {
    const { caption, logs, committed } = logsOf(use);
    const rows = logs.map(({ node, signs, terms, note }) => {
      const label = [signs.map((sign) => SIGNS[sign]).join(', '), note].filter(Boolean).join('; ');
      return [node.padEnd(8), ...terms.map((term) => term.padStart(2)), label && `  ${label}`].join(' ');
    });
    const end = committed > 0 ? [`committed up to entry ${committed}`] : [];
    return [caption, '```text', ...rows, ...end, '```'].filter(Boolean).join('\n');
  },
};

function logsOf({ argument, report }: Use): { caption: string; logs: Log[]; committed: number } {
  const { caption, rows } = figureData(argument);
  const committed = Number(rows.find(([name]) => name === 'committed')?.[1] ?? 0);
  const logs = rows
    .filter(([name]) => name !== 'committed')
    .map(([name = '', terms = '', note = '']) => {
      const [node = '', ...signs] = name.split(/\s+/);
      const unknown = signs.find((sign) => !(sign in SIGNS));
      if (unknown) report(`"${unknown}" isn't one of ${Object.keys(SIGNS).join(', ')}`);
      return { node, signs: signs as Sign[], terms: terms.split(/\s+/).filter(Boolean), note };
    });
  if (logs.length === 0) report('a figure with logs needs rows such as "node1 leader | 1 1 2"');
  return { caption, logs, committed };
}

function tableHtml(logs: readonly Log[], committed: number): string {
  const length = Math.max(0, ...logs.map(({ terms }) => terms.length));
  const leader = logs.find(({ signs }) => signs.includes('leader'));
  const hasNotes = logs.some(({ note }) => note !== '');
  const indexes = Array.from({ length }, (_, at) => at + 1);
  const classOf = (index: number, differs = false) => {
    const names = [differs && 'differs', index === committed && 'committed'].filter(Boolean);
    return names.length > 0 ? ` class="${names.join(' ')}"` : '';
  };
  const heads = indexes.map((index) => `<th scope="col"${classOf(index)}>${index}</th>`);
  const rows = logs.map(({ node, signs, terms, note }) => {
    const sameUpTo = terms.findIndex((term, at) => term !== (leader?.terms[at] ?? term));
    const cells = indexes.map((index) => {
      const term = terms[index - 1];
      const differs = term !== undefined && sameUpTo !== -1 && index > sameUpTo;
      return `<td${classOf(index, differs)}>${term === undefined ? '' : `<b>${escapeHtml(term)}</b>`}</td>`;
    });
    const label = signs.map((sign) => SIGNS[sign]).join(', ');
    const role = `<span class="role ${signs.join(' ')}">${node}<span class="unseen">, ${label}</span></span>`;
    const name = signs.length > 0 ? role : node;
    const last = hasNotes ? `<td class="note">${escapeHtml(note)}</td>` : '';
    return `<tr><th scope="row">${name}</th>${cells.join('')}${last}</tr>`;
  });
  const rest = length - committed;
  const line = `<th scope="row">committed</th><td colspan="${committed}"><span class="unseen">up to entry ${committed}</span></td>`;
  return [
    '<div class="table-wrapper"><table class="logs">',
    `<thead><tr><th scope="col">index</th>${heads.join('')}${hasNotes ? '<td></td>' : ''}</tr></thead>`,
    `<tbody>${rows.join('\n')}</tbody>`,
    ...(committed > 0
      ? [`<tfoot><tr>${line}${rest > 0 ? `<td colspan="${rest}"></td>` : ''}</tr></tfoot>`]
      : []),
    '</table></div>',
  ].join('\n');
}
