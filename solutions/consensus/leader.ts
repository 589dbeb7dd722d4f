import type { Effects } from './effects.ts';
import { entriesFrom, lastIndex, termAt } from './log.ts';
import type { AppendEntries, Command, Message } from './messages.ts';
import type { RaftNode } from './state.ts';

// ANCHOR: raft-become-leader
/** The node has votes from a majority. It now leads in this term, and tells the others at once. */
export function becomeLeader(node: RaftNode, effects: Effects): void {
  node.state = 'leader';
  node.leader = node.id;
  node.heardFrom = new Set();
  effects.resetElectionTimer = true;
  node.nextIndex = new Map(node.peers.map((peer) => [peer, lastIndex(node.log) + 1]));
  node.matchIndex = new Map(node.peers.map((peer) => [peer, 0]));
  node.inFlight = new Set();
  node.round = 0;
  node.answeredRound = new Map(node.peers.map((peer) => [peer, 0]));
  node.firstIndexOfTerm = lastIndex(node.log) + 1;
  // @since 9
  // Once an entry from this term is committed, so is everything that earlier leaders left behind. (Raft
  // paper, section 8)
  append(node, null, effects);
  // ~ sendToAll(node, effects);
  // @end
}
// ANCHOR_END: raft-become-leader

/**
 * A peer has responded, so this node can still reach it. Only requests from this term count: a response to an
 * earlier one says nothing about this node's leadership.
 */
export function noteResponse(node: RaftNode, sent: Message<AppendEntries>): void {
  if (node.state !== 'leader' || sent.term !== node.currentTerm) return;
  node.heardFrom.add(sent.to);
  node.inFlight.delete(sent.to);
  node.answeredRound.set(sent.to, Math.max(node.answeredRound.get(sent.to)!, sent.data.round));
}

/** Sends every peer a heartbeat, along with the entries it's missing. */
export function sendToAll(node: RaftNode, effects: Effects): void {
  for (const peer of node.peers) sendAppendEntries(node, peer, effects);
}

// ANCHOR: raft-send-append-entries
/** Sends a peer the entries it's missing, as far as the leader knows. */
export function sendAppendEntries(node: RaftNode, to: string, effects: Effects): void {
  const nextIndex = node.nextIndex.get(to)!;
  const data: AppendEntries = {
    prevLogIndex: nextIndex - 1,
    prevLogTerm: termAt(node.log, nextIndex - 1) ?? 0,
    entries: entriesFrom(node.log, nextIndex, node.maxEntriesPerAppend),
    leaderCommit: node.commitIndex,
    round: node.round,
  };
  if (data.entries.length > 0) node.inFlight.add(to);
  effects.send.push({ type: 'AppendEntries', term: node.currentTerm, from: node.id, to, data });
}
// ANCHOR_END: raft-send-append-entries

// ANCHOR: raft-propose
/** Adds a client's command to the end of the log, if this node leads. */
export function propose(node: RaftNode, command: Command, effects: Effects): void {
  if (node.state === 'leader') append(node, command, effects);
}

function append(node: RaftNode, command: Command | null, effects: Effects): void {
  const entry = { index: lastIndex(node.log) + 1, term: node.currentTerm, command };
  node.log.push(entry);
  effects.persist = true;
  effects.proposed = entry;
  // A peer that hasn't responded to earlier entries yet will get this one after it does.
  for (const peer of node.peers) if (!node.inFlight.has(peer)) sendAppendEntries(node, peer, effects);
}
// ANCHOR_END: raft-propose
