import type { EntryMark, Log, LogEntry, Logs } from '../display.ts';
import type { Fields } from '../message.ts';
import { latestLeader, type NodeState, type PolledCluster } from '../probe.ts';
import { logIn } from '../replicated-log.ts';
import type { Inside } from '../system.ts';
import type { RaftNode, RaftView } from './status.ts';

const LEGEND = {
  committed: 'committed: on a majority of the disks, as far as the node knows',
  open: 'not committed yet',
  differs: "not the latest leader's entry",
};

/** Lets a dead node's disk answer in its place. */
export function withDisks({ nodes, health, asker }: PolledCluster, inside: Inside): PolledCluster {
  const dead = nodes.filter(({ status }) => status === 'exited').map(({ name }) => name);
  const ask = async <T>(node: string, path: string) =>
    dead.includes(node) ? (responseTo(path, await inside.journal(node)) as T) : asker.ask<T>(node, path);
  const answering = nodes.map((node) => (dead.includes(node.name) ? { ...node, responds: true } : node));
  return { nodes: answering, health, asker: { ask } };
}

/** The response to `GET /status` or `GET /log`, going by `raft.log`, which `solutions/consensus/storage.ts` writes. */
function responseTo(path: string, journal: readonly Fields[]): unknown {
  const log = logIn(journal);
  if (path !== '/status') return log.slice(Number(/from=(\d+)/.exec(path)?.[1] ?? 1) - 1);
  const { currentTerm = 0, votedFor = null } = journal.findLast((record) => 'currentTerm' in record) ?? {};
  const { index: lastLogIndex = 0, term: lastLogTerm = 0 } = log.at(-1) ?? {};
  return { currentTerm, votedFor, lastLogIndex, lastLogTerm };
}

/**
 * The ends of all logs; none if all are empty.
 * An entry is filled if its node knows that it's committed, and it stands out if the latest leader doesn't have it.
 * A dead node can't say what's committed, so its entries aren't marked.
 */
export function raftLogs(view: RaftView, nodes: readonly NodeState[], count: number): Logs {
  const last = Math.max(0, ...view.nodes.map(({ lastLogIndex = 0 }) => lastLogIndex));
  const start = Math.max(1, last - count + 1);
  const leads = latestLeader(nodes)?.name;
  const leader = view.nodes.find(({ name }) => name === leads);
  const owners = last === 0 ? [] : view.nodes;
  return { byOwner: new Map(owners.map((node) => [node.name, logOf(node, start, leader)])), legend: LEGEND };
}

function logOf(
  { name, entries = [], commitIndex }: RaftNode,
  start: number,
  leader: RaftNode | undefined,
): Log {
  const shown = entries
    .filter(({ index }) => index >= start)
    .map(({ index, term, command }): LogEntry => {
      const isCommitted = index <= (commitIndex ?? 0);
      const marks: EntryMark[] = isCommitted ? ['committed'] : [];
      if (index === commitIndex) marks.push('last');
      if (commitIndex === undefined) marks.push('unknown');
      if (leader && !hasEntry(leader, index, term)) marks.push('differs');
      const title = `Entry ${index}, term ${term}: ${command ?? 'no command'}${isCommitted ? ', committed' : ''}`;
      return { text: command ?? 'new leader', about: `term ${term}`, title, marks };
    });
  const words = entries.map(({ term, command }) => `${command ?? '-'} (${term})`);
  return { label: `Log of ${name}`, start, entries: shown, empty: 'empty log', words };
}

/** Only the end of a log is known: the leader has what comes before it. */
function hasEntry({ entries = [] }: RaftNode, index: number, term: number): boolean {
  const first = entries[0]?.index ?? 1;
  return index < first || entries.some((entry) => entry.index === index && entry.term === term);
}
