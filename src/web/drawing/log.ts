import type { NodeView } from '../../observe/model/node-view.ts';
import type { RaftView } from '../../systems/consensus/logs.ts';
import { escapeHtml } from './escape-html.ts';
import { latestLeader } from './latest-leader.ts';

type RaftNode = RaftView['nodes'][number];

/** How wide most entries are, px. */
const ENTRY_WIDTH = 68;

/** Explains the entries. */
export const LOG_LEGEND =
  '<p class="legend"><span class="committed">committed: on a majority of the disks, as far as the node knows</span> <span class="open">not committed yet</span> <span class="differs">not the latest leader\'s entry</span></p>';

/**
 * The ends of all logs, as lists in HTML by node; none if all logs are empty. They begin at the same index, so that
 * readers can compare them.
 * An entry is filled if its node knows that it's committed, and it stands out if the latest leader doesn't have it.
 * A dead node can't say what's committed, so its entries aren't marked.
 * @param width how much room there is, px
 */
export function logsHtml(view: RaftView, nodes: readonly NodeView[], width = 480): Map<string, string> {
  const last = Math.max(0, ...view.nodes.map(({ lastLogIndex = 0 }) => lastLogIndex));
  if (last === 0) return new Map();
  const first = Math.max(1, last - Math.floor(width / ENTRY_WIDTH) + 1);
  const leads = latestLeader(nodes)?.name;
  const leader = view.nodes.find(({ name }) => name === leads);
  return new Map(view.nodes.map((node) => [node.name, logHtml(node, first, leader)]));
}

function logHtml(
  { name, entries = [], commitIndex }: RaftNode,
  first: number,
  leader: RaftNode | undefined,
): string {
  const items = entries
    .filter(({ index }) => index >= first)
    .map(({ index, term, command }) => {
      const isCommitted = index <= (commitIndex ?? 0);
      const classes = [
        isCommitted && 'committed',
        index === commitIndex && 'last',
        commitIndex === undefined && 'unknown',
        leader && !hasEntry(leader, index, term) && 'differs',
      ].filter(Boolean);
      const title = `Entry ${index}, term ${term}: ${command ?? 'no command'}${isCommitted ? ', committed' : ''}`;
      return `<li class="${classes.join(' ')}" title="${escapeHtml(title)}"><b>${escapeHtml(command ?? 'new leader')}</b><small>term ${term}</small></li>`;
    });
  const empty = items.length === 0 ? '<li class="empty">empty log</li>' : '';
  return `<ol class="cluster-log" start="${first}" aria-label="Log of ${escapeHtml(name)}">${items.join('')}${empty}</ol>`;
}

/** Only the end of a log is known: the leader has what comes before it. */
function hasEntry({ entries = [] }: RaftNode, index: number, term: number): boolean {
  const first = entries[0]?.index ?? 1;
  return index < first || entries.some((entry) => entry.index === index && entry.term === term);
}
