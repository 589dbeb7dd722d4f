/**
 * Raft's rules: elections, log replication, and reads. The shell owns the clock, the network, and the disk. It
 * calls `step` with one input at a time, and carries out the effects.
 */
import type { PersistentState, VolatileState } from './basic-state.ts';
import { Effects } from './effects.ts';
import type { Input } from './inputs.ts';
import { conflictIndex, cutFrom, entriesFrom, lastIndex, lastTerm, termAt } from './log.ts';
import type {
  AppendEntries,
  AppendEntriesResponse,
  Command,
  LogEntry,
  Message,
  RaftMessage,
  RequestVote,
} from './messages.ts';

/** What a leader knows about one of its followers. */
interface Follower {
  readonly id: string;
  /** The first entry to send it next. */
  nextIndex: number;
  /** The last index where its log is known to match the leader's. */
  matchIndex: number;
  /** Whether it has responded since the leader's last election timeout. */
  responded: boolean;
  /** The latest round that it has responded to. */
  round: number;
}

/** A read that waits until a majority has responded to its round, or a later one. */
interface PendingRead {
  readonly id: number;
  readonly round: number;
}

export interface RaftNode extends PersistentState, VolatileState {
  readonly id: string;
  readonly peers: readonly string[];
  readonly maxEntriesPerAppend: number;
  /** The leader of this term, as far as this node knows. A leader names itself. */
  leader: string | null;
  /** The nodes that voted for this one in its latest election. */
  votes: Set<string>;
  /** Empty unless this node leads. */
  followers: Follower[];
  /** The number of this node's latest check that it still leads. */
  round: number;
  pendingReads: PendingRead[];
}

/**
 * The state of a node when it starts.
 *
 * @param peers the ids of the other nodes
 * @param saved what's on its disk
 * @param maxEntriesPerAppend the most entries to put into one request
 */
export function createState(
  id: string,
  peers: readonly string[],
  saved: PersistentState,
  maxEntriesPerAppend: number,
): RaftNode {
  return {
    ...saved,
    id,
    peers,
    maxEntriesPerAppend,
    state: 'follower',
    leader: null,
    commitIndex: 0,
    lastApplied: 0,
    votes: new Set(),
    followers: [],
    round: 0,
    pendingReads: [],
  };
}

/** Handles one input: changes the node, and returns what the shell has to do. */
export function step(node: RaftNode, input: Input): Effects {
  const effects = new Effects();
  switch (input.type) {
    case 'electionTimeout':
      if (node.state === 'leader') checkQuorum(node);
      else startElection(node, effects);
      effects.resetElectionTimer = true;
      break;
    case 'heartbeatTimeout':
      broadcast(node, effects);
      break;
    case 'request':
      handleRequest(node, input.message, effects);
      break;
    case 'response':
      handleResponse(node, input.sent, input.message, effects);
      break;
    case 'propose':
      if (node.state === 'leader') effects.proposed = propose(node, input.command, effects);
      break;
    case 'read':
      startRead(node, input.id, effects);
      break;
  }
  effects.apply = node.log.slice(node.lastApplied, node.commitIndex);
  node.lastApplied = node.commitIndex;
  settleReads(node, effects);
  return effects;
}

function handleRequest(node: RaftNode, message: RaftMessage, effects: Effects): void {
  observeTerm(node, message.term, effects);
  if (message.type === 'RequestVote') {
    const data = { voteGranted: vote(node, message, effects) };
    effects.reply = { type: 'RequestVoteResponse', ...envelope(node, message.from), data };
  } else if (message.type === 'AppendEntries') {
    const data = handleAppend(node, message, effects);
    effects.reply = { type: 'AppendEntriesResponse', ...envelope(node, message.from), data };
  }
}

function handleResponse(node: RaftNode, sent: RaftMessage, message: RaftMessage, effects: Effects): void {
  observeTerm(node, message.term, effects);
  if (sent.term !== node.currentTerm) return;
  if (message.type === 'RequestVoteResponse') {
    if (node.state === 'candidate' && message.data.voteGranted) countVote(node, message.from, effects);
  } else if (message.type === 'AppendEntriesResponse' && sent.type === 'AppendEntries') {
    handleAppendResponse(node, sent.data, message, effects);
  }
}

function envelope(node: RaftNode, to: string): Omit<Message<unknown>, 'data'> {
  return { term: node.currentTerm, from: node.id, to };
}

function majority(node: RaftNode): number {
  return Math.floor((node.peers.length + 1) / 2) + 1;
}

/** Given one value for each node, the highest one that a majority has reached. */
function reachedByMajority(node: RaftNode, values: readonly number[]): number {
  return values.toSorted((a, b) => b - a)[majority(node) - 1] ?? 0;
}

// Elections

function observeTerm(node: RaftNode, term: number, effects: Effects): void {
  if (term <= node.currentTerm) return;
  node.currentTerm = term;
  node.votedFor = null;
  effects.persist = true;
  becomeFollower(node, null);
}

function becomeFollower(node: RaftNode, leader: string | null): void {
  node.state = 'follower';
  node.leader = leader;
  node.followers = [];
}

function startElection(node: RaftNode, effects: Effects): void {
  node.state = 'candidate';
  node.leader = null;
  node.currentTerm += 1;
  node.votedFor = node.id;
  node.votes.clear();
  effects.persist = true;
  const data = { lastLogIndex: lastIndex(node.log), lastLogTerm: lastTerm(node.log) };
  for (const peer of node.peers) effects.send.push({ type: 'RequestVote', ...envelope(node, peer), data });
  countVote(node, node.id, effects);
}

/** Returns whether the candidate gets this node's vote. */
function vote(node: RaftNode, { term, from, data }: Message<RequestVote>, effects: Effects): boolean {
  if (term < node.currentTerm) return false;
  if (node.votedFor !== null && node.votedFor !== from) return false;
  if (!isUpToDate(node, data)) return false;
  node.votedFor = from;
  effects.persist = true;
  effects.resetElectionTimer = true;
  return true;
}

function isUpToDate({ log }: RaftNode, candidate: RequestVote): boolean {
  if (candidate.lastLogTerm !== lastTerm(log)) return candidate.lastLogTerm > lastTerm(log);
  return candidate.lastLogIndex >= lastIndex(log);
}

function countVote(node: RaftNode, voter: string, effects: Effects): void {
  node.votes.add(voter);
  if (node.votes.size >= majority(node)) becomeLeader(node, effects);
}

function becomeLeader(node: RaftNode, effects: Effects): void {
  node.state = 'leader';
  node.leader = node.id;
  const nextIndex = lastIndex(node.log) + 1;
  node.followers = node.peers.map((id) => ({ id, nextIndex, matchIndex: 0, responded: false, round: 0 }));
  effects.resetElectionTimer = true;
  // Entries from earlier terms can only be committed together with one from this term.
  propose(node, null, effects);
}

/** A leader steps down if it hasn't heard from a majority for a whole election timeout. */
function checkQuorum(node: RaftNode): void {
  const reachable = 1 + node.followers.filter(({ responded }) => responded).length;
  for (const follower of node.followers) follower.responded = false;
  if (reachable < majority(node)) becomeFollower(node, null);
}

// Log replication

function propose(node: RaftNode, command: Command | null, effects: Effects): LogEntry {
  const entry = { index: lastIndex(node.log) + 1, term: node.currentTerm, command };
  node.log.push(entry);
  effects.persist = true;
  // A follower that's behind gets the entry after its next response, or with a heartbeat.
  for (const follower of node.followers) {
    if (follower.nextIndex === entry.index) sendAppend(node, follower, effects);
  }
  advanceCommit(node);
  return entry;
}

function broadcast(node: RaftNode, effects: Effects): void {
  for (const follower of node.followers) sendAppend(node, follower, effects);
}

function sendAppend(node: RaftNode, { id, nextIndex }: Follower, effects: Effects): void {
  const data = {
    prevLogIndex: nextIndex - 1,
    prevLogTerm: termAt(node.log, nextIndex - 1) ?? 0,
    entries: entriesFrom(node.log, nextIndex, node.maxEntriesPerAppend),
    leaderCommit: node.commitIndex,
    round: node.round,
  };
  effects.send.push({ type: 'AppendEntries', ...envelope(node, id), data });
}

function handleAppend(
  node: RaftNode,
  message: Message<AppendEntries>,
  effects: Effects,
): AppendEntriesResponse {
  if (message.term < node.currentTerm) return { success: false, matchIndex: 0 };
  becomeFollower(node, message.from);
  effects.resetElectionTimer = true;

  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message.data;
  if (termAt(node.log, prevLogIndex) !== prevLogTerm) {
    return { success: false, matchIndex: 0, conflictIndex: conflictIndex(node.log, prevLogIndex) };
  }
  for (const entry of entries) {
    if (termAt(node.log, entry.index) === entry.term) continue;
    cutFrom(node.log, entry.index);
    node.log.push(entry);
    effects.persist = true;
  }
  const matchIndex = prevLogIndex + entries.length;
  node.commitIndex = Math.max(node.commitIndex, Math.min(leaderCommit, matchIndex));
  return { success: true, matchIndex };
}

function handleAppendResponse(
  node: RaftNode,
  sent: AppendEntries,
  { from, data }: Message<AppendEntriesResponse>,
  effects: Effects,
): void {
  const follower = node.followers.find(({ id }) => id === from);
  if (follower === undefined) return;
  follower.responded = true;
  follower.round = Math.max(follower.round, sent.round);

  const before = follower.nextIndex;
  if (data.success) {
    follower.matchIndex = Math.max(follower.matchIndex, sent.prevLogIndex + sent.entries.length);
    follower.nextIndex = follower.matchIndex + 1;
    advanceCommit(node);
  } else if (sent.prevLogIndex === follower.nextIndex - 1) {
    follower.nextIndex = Math.max(follower.matchIndex + 1, data.conflictIndex ?? sent.prevLogIndex);
  }
  // Only progress leads to another request, so that duplicates die out.
  if (follower.nextIndex !== before && follower.nextIndex <= lastIndex(node.log)) {
    sendAppend(node, follower, effects);
  }
}

/** A leader counts copies only for entries from its own term. (Raft paper, section 5.4.2) */
function advanceCommit(node: RaftNode): void {
  const matches = node.followers.map(({ matchIndex }) => matchIndex);
  const index = reachedByMajority(node, [lastIndex(node.log), ...matches]);
  if (index > node.commitIndex && termAt(node.log, index) === node.currentTerm) node.commitIndex = index;
}

// Reads

function startRead(node: RaftNode, id: number, effects: Effects): void {
  node.round += 1;
  node.pendingReads.push({ id, round: node.round });
  broadcast(node, effects);
}

/** Confirms the reads that are safe to serve, or refuses all of them if this node doesn't lead. */
function settleReads(node: RaftNode, effects: Effects): void {
  if (node.state !== 'leader') {
    effects.reads = node.pendingReads.map(({ id }) => ({ id, confirmed: false }));
    node.pendingReads = [];
    return;
  }
  // Until it has committed an entry of its own, a leader doesn't know all that's committed.
  if (termAt(node.log, node.commitIndex) !== node.currentTerm) return;
  const confirmedRound = reachedByMajority(node, [node.round, ...node.followers.map(({ round }) => round)]);
  const ready = node.pendingReads.filter(({ round }) => round <= confirmedRound);
  effects.reads = ready.map(({ id }) => ({ id, confirmed: true }));
  node.pendingReads = node.pendingReads.filter(({ round }) => round > confirmedRound);
}
