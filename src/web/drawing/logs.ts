import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { type Log, type LogEntry, type Logs, SIGNS, type Violation } from '../../systems/display.ts';
import { systemOf } from '../../systems/systems.ts';
import { escapeHtml } from './escape-html.ts';

/** How wide an entry is with the gap after it, px. */
const ENTRY_WIDTH = 68;

/** @param width how much room there is, px */
export function entriesThatFit(width: number): number {
  return Math.max(1, Math.floor(width / ENTRY_WIDTH));
}

/**
 * The ends of the logs that the nodes and the people in a figure have. Undefined if the system isn't about logs.
 * @param width how much room there is, px
 * @param violations those to mark
 */
export function logsIn(
  { view }: ClusterModel,
  width = 480,
  violations: readonly Violation[] = [],
): Logs | undefined {
  return view && systemOf(view).logs?.(view, entriesThatFit(width), violations);
}

/** The index of each of the logs' columns. Readers who can't see them get the indexes from the lists. */
export function logIndexesHtml({ indexes = [] }: Logs): string {
  const items = indexes.map((index) => `<li>entry ${index}</li>`);
  return `<ol class="cluster-log indexes" aria-hidden="true">${items.join('')}</ol>`;
}

/** A log as a list. Empty if there's no log. */
export function logHtml(log: Log | undefined): string {
  if (!log) return '';
  const { label, start, entries, hasMore, empty } = log;
  const items = entries.map(entryHtml).join('') || (empty ? `<li class="empty">${empty}</li>` : '');
  return `<ol class="cluster-log${hasMore ? ' goes-on' : ''}"${start ? ` start="${start}"` : ''} aria-label="${escapeHtml(label)}">${items}</ol>`;
}

/** Explains the entries. */
export function logLegendHtml({ legend }: Logs): string {
  const items = Object.entries(legend).map(([mark, meaning]) => `<span class="${mark}">${meaning}</span>`);
  return `<p class="legend">${items.join(' ')}</p>`;
}

function entryHtml({ text, about, title, marks }: LogEntry): string {
  const tooltip = title ? ` title="${escapeHtml(title)}"` : '';
  const words = marks.includes('violation') ? `${SIGNS.violation} ${text}` : text;
  return `<li class="${marks.join(' ')}"${tooltip}><b>${escapeHtml(words)}</b><small>${escapeHtml(about)}</small></li>`;
}
