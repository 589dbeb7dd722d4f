import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import type { Log, LogEntry, Logs } from '../../systems/display.ts';
import { systemOf } from '../../systems/systems.ts';
import { escapeHtml } from './escape-html.ts';

/** How wide most entries are, px. */
const ENTRY_WIDTH = 68;

/**
 * The ends of the logs that the nodes and the people have. Undefined if the system isn't about logs.
 * @param width how much room there is, px
 */
export function logsIn({ view, nodes }: ClusterModel, width = 480): Logs | undefined {
  return view && systemOf(view).logs?.(view, nodes, Math.floor(width / ENTRY_WIDTH));
}

/** A log as a list. Empty if there's no log. */
export function logHtml(log: Log | undefined): string {
  if (!log) return '';
  const { label, start, entries, empty } = log;
  const items = entries.map(entryHtml).join('') || (empty ? `<li class="empty">${empty}</li>` : '');
  return `<ol class="cluster-log"${start ? ` start="${start}"` : ''} aria-label="${escapeHtml(label)}">${items}</ol>`;
}

/** Explains the entries. */
export function logLegendHtml({ legend }: Logs): string {
  const items = Object.entries(legend).map(([mark, meaning]) => `<span class="${mark}">${meaning}</span>`);
  return `<p class="legend">${items.join(' ')}</p>`;
}

function entryHtml({ text, about, title, marks }: LogEntry): string {
  const tooltip = title ? ` title="${escapeHtml(title)}"` : '';
  return `<li class="${marks.join(' ')}"${tooltip}><b>${escapeHtml(text)}</b><small>${escapeHtml(about)}</small></li>`;
}
