import type { Variant } from '../alteration.ts';
import { oneAfterTheOther } from './one-after-the-other.ts';
import { binaryFiles, writesWhileItSends } from './other-disks.ts';
import { preVote, preVoteAsAFlag, preVoteInPython } from './other-elections.ts';

const REPLICATION = 'consensus/replication.ts';
const LEADER = 'consensus/leader.ts';
const REFUSE = `  if (termAt(node.log, prevLogIndex) !== prevLogTerm) {
    return { success: false, matchIndex: 0, conflictIndex: conflictIndex(node.log, prevLogIndex) };
  }
`;

export const typescript: Variant[] = [
  {
    id: 'ignores-an-old-success',
    style: 'does nothing at all after a success that confirms nothing new',
    file: 'consensus/replication.ts',
    replace: [['  if (success) {\n', '  if (success) {\n    if (data.matchIndex <= known) return;\n']],
  },
  preVote,
  preVoteAsAFlag,
  writesWhileItSends,
  binaryFiles,
  {
    id: 'no-hints',
    style: 'refuses without a hint, and goes back one entry at a time',
    file: REPLICATION,
    replace: [
      [
        REFUSE,
        '  if (termAt(node.log, prevLogIndex) !== prevLogTerm) return { success: false, matchIndex: 0 };\n',
      ],
      ['import { conflictIndex, cutFrom, lastIndex, termAt }', 'import { cutFrom, lastIndex, termAt }'],
      ['conflictIndex ?? sent.prevLogIndex', 'sent.prevLogIndex'],
      ['const { success, conflictIndex } = data', 'const { success } = data'],
    ],
  },
  {
    id: 'cuts-what-is-refuted',
    style:
      'removes its own entry as soon as the leader says that it has a different one there, and then refuses',
    file: REPLICATION,
    replace: [
      [
        REFUSE,
        `  if (termAt(node.log, prevLogIndex) !== prevLogTerm) {
    const hint = conflictIndex(node.log, prevLogIndex);
    if (prevLogIndex <= lastIndex(node.log)) {
      cutFrom(node.log, prevLogIndex);
      effects.persist = true;
    }
    return { success: false, matchIndex: 0, conflictIndex: hint };
  }
`,
      ],
    ],
  },
  {
    id: 'finds-the-first-difference',
    style: 'looks for the first entry that differs, and then accepts all the rest at once',
    file: REPLICATION,
    replace: [
      [
        `  for (const entry of entries) {
    if (termAt(node.log, entry.index) === entry.term) continue;
    cutFrom(node.log, entry.index);
    node.log.push(entry);
    effects.persist = true;
  }
`,
        `  const first = entries.findIndex(({ index, term: own }) => termAt(node.log, index) !== own);
  if (first >= 0) {
    const rest = entries.slice(first);
    cutFrom(node.log, rest[0]!.index);
    node.log.push(...rest);
    effects.persist = true;
  }
`,
      ],
    ],
  },
  {
    id: 'middle-of-the-sorted',
    style: 'sorts the indexes that the nodes have reached: a majority has the middle one',
    file: 'consensus/commit.ts',
    replace: [
      [
        `  for (let index = lastIndex(node.log); index > node.commitIndex; index -= 1) {
    if (termAt(node.log, index) !== node.currentTerm) return;
    const stored = node.peers.filter((peer) => node.matchIndex.get(peer)! >= index).length + 1;
    if (!hasMajority(stored, node.clusterSize)) continue;
    node.commitIndex = index;
    return;
  }
`,
        `  const stored = [lastIndex(node.log), ...node.matchIndex.values()].sort((a, b) => b - a);
  const most = stored[Math.floor(node.clusterSize / 2)] ?? 0;
  if (most > node.commitIndex && termAt(node.log, most) === node.currentTerm) node.commitIndex = most;
`,
      ],
      ["import { hasMajority } from './quorum.ts';\n", ''],
    ],
  },
  {
    id: 'sends-with-the-heartbeat',
    style: 'sends a command with the next heartbeat instead of immediately',
    file: LEADER,
    replace: [
      [
        '  for (const peer of node.peers) if (!node.inFlight.has(peer)) sendAppendEntries(node, peer, effects);\n',
        '',
      ],
    ],
  },
  {
    id: 'compares-the-response',
    style: 'recognizes a late response by its own term',
    file: 'consensus/replication.ts',
    replace: [
      ['  { term, data: sent }: Message<AppendEntries>,', '  { data: sent }: Message<AppendEntries>,'],
      [
        '  { from, data }: Message<AppendEntriesResponse>,',
        '  { from, term, data }: Message<AppendEntriesResponse>,',
      ],
    ],
  },
  {
    id: 'sends-without-waiting',
    style: 'sends every command immediately, no matter what is already on its way',
    file: LEADER,
    replace: [['if (!node.inFlight.has(peer)) sendAppendEntries', 'sendAppendEntries']],
  },
  {
    id: 'says-more',
    style: 'responds with fields that no one asked for',
    file: 'consensus/core.ts',
    replace: [
      [
        "return { type: 'AppendEntriesResponse', term: node.currentTerm, from: node.id, to: request.from, data };",
        "const more = { ...data, lastLogIndex: node.log.length, commitIndex: node.commitIndex };\n      return { type: 'AppendEntriesResponse', term: node.currentTerm, from: node.id, to: request.from, data: more };",
      ],
    ],
  },
  {
    id: 'from-the-beginning',
    style: 'as a new leader, starts with the first entry for every follower',
    file: 'consensus/leader.ts',
    replace: [
      ['node.peers.map((peer) => [peer, lastIndex(node.log) + 1])', 'node.peers.map((peer) => [peer, 1])'],
    ],
  },
  {
    id: 'believes-the-follower',
    style: 'uses the matchIndex that the follower reports',
    file: 'consensus/replication.ts',
    replace: [
      ['Math.max(known, sent.prevLogIndex + sent.entries.length)', 'Math.max(known, answered)'],
      [
        '  const { success, conflictIndex } = data;',
        '  const { success, conflictIndex, matchIndex: answered } = data;',
      ],
    ],
  },
  {
    id: 'heartbeats-are-empty',
    style: 'sends heartbeats without entries, and sends entries only to nodes that have responded',
    file: 'consensus/leader.ts',
    replace: [
      [
        '  for (const peer of node.peers) sendAppendEntries(node, peer, effects);\n}',
        '  for (const peer of node.peers) sendAppendEntries(node, peer, effects, 0);\n}',
      ],
      [
        'export function sendAppendEntries(node: RaftNode, to: string, effects: Effects): void {',
        'export function sendAppendEntries(node: RaftNode, to: string, effects: Effects, most = node.maxEntriesPerAppend): void {',
      ],
      [
        'entriesFrom(node.log, nextIndex, node.maxEntriesPerAppend)',
        'entriesFrom(node.log, nextIndex, most)',
      ],
    ],
    // Without entries in heartbeats, it's their responses that have to trigger another try.
    elsewhere: { 'consensus/replication.ts': [['    if (matchIndex === known) return;\n', '']] },
  },
  {
    id: 'clients-wait-for-their-time',
    style: 'responds to waiting clients when their time is up, not when it steps down',
    file: 'consensus/shell.ts',
    replace: [["      if (this.node.state !== 'leader') this.#clients.abandon();\n", '']],
  },
  {
    id: 'sends-on-trust',
    style: 'assumes that whatever it sends arrives, and sends only what comes next',
    file: LEADER,
    replace: [
      [
        ' node.inFlight.add(to);\n',
        ' node.inFlight.add(to);\n  node.nextIndex.set(to, nextIndex + data.entries.length);\n',
      ],
    ],
  },
  oneAfterTheOther,
  {
    id: 'one-refusal-for-all',
    style:
      'builds every refusal in the same way, with a conflictIndex even for the leader of an earlier term',
    file: 'consensus/replication.ts',
    replace: [
      [
        `  if (term < node.currentTerm) return { success: false, matchIndex: 0 };
`,
        `  const refuse = () => ({ success: false, matchIndex: 0, conflictIndex: conflictIndex(node.log, prevLogIndex) });
  if (term < node.currentTerm) return refuse();
`,
      ],
      [
        `    return { success: false, matchIndex: 0, conflictIndex: conflictIndex(node.log, prevLogIndex) };
`,
        `    return refuse();
`,
      ],
    ],
  },
  {
    id: 'commits-only-after-news',
    style: 'looks for newly committed entries only if the response has raised matchIndex',
    file: 'consensus/replication.ts',
    replace: [
      [
        `    advanceCommitIndex(node);
`,
        `    if (matchIndex > known) advanceCommitIndex(node);
`,
      ],
    ],
  },
  {
    id: 'tells-all-what-is-committed',
    style:
      'as soon as something is committed, sends everyone a message with the provided sendToAll, as etcd does',
    file: 'consensus/replication.ts',
    replace: [
      ['import { sendAppendEntries } from', 'import { sendAppendEntries, sendToAll } from'],
      [
        `  const known = node.matchIndex.get(from)!;
`,
        `  const [known, committed] = [node.matchIndex.get(from)!, node.commitIndex];
`,
      ],
      [
        `  if (node.nextIndex.get(from)! <= lastIndex(node.log)) sendAppendEntries(node, from, effects);
`,
        `  if (node.commitIndex > committed) sendToAll(node, effects);
  else if (node.nextIndex.get(from)! <= lastIndex(node.log)) sendAppendEntries(node, from, effects);
`,
      ],
    ],
  },
  {
    id: 'starts-over-without-a-hint',
    style:
      'if a refusal has no conflictIndex, goes back to the first entry that is not known to match, instead of by one',
    file: 'consensus/replication.ts',
    replace: [
      [
        `    const earlier = Math.min(sent.prevLogIndex, conflictIndex ?? sent.prevLogIndex);
`,
        `    if (sent.prevLogIndex >= node.nextIndex.get(from)!) return;
    const earlier = Math.min(sent.prevLogIndex, conflictIndex ?? known + 1);
`,
      ],
    ],
  },
  {
    id: 'old-success-moves-nothing',
    style: 'changes nextIndex after a success only if the response has raised matchIndex',
    file: 'consensus/replication.ts',
    replace: [
      [
        `    node.nextIndex.set(from, matchIndex + 1);
`,
        `    if (matchIndex > known) node.nextIndex.set(from, matchIndex + 1);
`,
      ],
    ],
  },
  {
    id: 'sends-before-it-commits',
    style: 'sends the missing entries first, and then looks for newly committed ones',
    file: 'consensus/replication.ts',
    replace: [
      [
        `    advanceCommitIndex(node);
`,
        '',
      ],
      [
        `  if (node.nextIndex.get(from)! <= lastIndex(node.log)) sendAppendEntries(node, from, effects);
`,
        `  if (node.nextIndex.get(from)! <= lastIndex(node.log)) sendAppendEntries(node, from, effects);
  if (success) advanceCommitIndex(node);
`,
      ],
    ],
  },
  {
    id: 'notes-who-responded',
    style: 'adds the peer to heardFrom when its response arrives',
    file: 'consensus/replication.ts',
    replace: [
      [
        `  const { success, conflictIndex } = data;
`,
        `  node.heardFrom.add(from);
  const { success, conflictIndex } = data;
`,
      ],
    ],
  },
  {
    id: 'leader-in-match-index',
    style: "keeps the leader's own last index in matchIndex, too, as etcd does, and counts over all of it",
    file: 'consensus/commit.ts',
    replace: [
      [
        `  for (let index = lastIndex(node.log); index > node.commitIndex; index -= 1) {
    if (termAt(node.log, index) !== node.currentTerm) return;
    const stored = node.peers.filter((peer) => node.matchIndex.get(peer)! >= index).length + 1;
    if (!hasMajority(stored, node.clusterSize)) continue;
    node.commitIndex = index;
    return;
  }
`,
        `  // The leader has all of its own entries.
  node.matchIndex.set(node.id, lastIndex(node.log));
  for (let index = lastIndex(node.log); index > node.commitIndex; index -= 1) {
    if (termAt(node.log, index) !== node.currentTerm) return;
    const stored = [...node.matchIndex.values()].filter((match) => match >= index).length;
    if (!hasMajority(stored, node.clusterSize)) continue;
    node.commitIndex = index;
    return;
  }
`,
      ],
    ],
  },
  {
    id: 'committed-entries-match',
    style: 'reports at least commitIndex as matchIndex, because committed entries are the same in all logs',
    file: 'consensus/replication.ts',
    replace: [
      [
        `  return { success: true, matchIndex };
`,
        `  // Committed entries match, too, even if this message is an old one.
  return { success: true, matchIndex: Math.max(matchIndex, node.commitIndex) };
`,
      ],
    ],
  },
  {
    id: 'copy-of-the-leaders-log',
    style:
      'knows that its whole log matches if it ends with an entry from the current term, and reports and commits that far',
    file: 'consensus/replication.ts',
    replace: [
      [
        `  const matchIndex = prevLogIndex + entries.length;
  node.commitIndex =`,
        `  // If this log ends with an entry that this very leader wrote, it's a copy of the leader's log, all the way to the end.
  const isCopy = termAt(node.log, lastIndex(node.log)) === term;
  const matchIndex = isCopy ? lastIndex(node.log) : prevLogIndex + entries.length;
  node.commitIndex =`,
      ],
    ],
  },
  {
    id: 'sends-all-that-is-missing',
    style:
      'sends everything that the peer is missing at once, in several messages, instead of waiting for a response to each (pipelining)',
    file: 'consensus/replication.ts',
    replace: [
      [
        `  if (node.nextIndex.get(from)! <= lastIndex(node.log)) sendAppendEntries(node, from, effects);
`,
        `  // Sends everything that's missing, without waiting for a response to each part.
  while (node.nextIndex.get(from)! <= lastIndex(node.log)) {
    sendAppendEntries(node, from, effects);
    node.nextIndex.set(from, node.nextIndex.get(from)! + node.maxEntriesPerAppend);
  }
  node.nextIndex.set(from, Math.min(node.nextIndex.get(from)!, lastIndex(node.log) + 1));
`,
      ],
      [
        `    node.nextIndex.set(from, matchIndex + 1);
`,
        `    // Some of the entries after that may already be on their way.
    node.nextIndex.set(from, Math.max(node.nextIndex.get(from)!, matchIndex + 1));
`,
      ],
    ],
  },
  {
    id: 'starts-over-after-any-refusal',
    style:
      "after any refusal, goes back to the first entry that isn't known to match, and ignores conflictIndex",
    file: 'consensus/replication.ts',
    replace: [
      [
        `    const earlier = Math.min(sent.prevLogIndex, conflictIndex ?? sent.prevLogIndex);
    const next = Math.max(known + 1, earlier);
    // Unless the leader goes back, it would only repeat a request, and be refused again.
    if (next >= node.nextIndex.get(from)!) return;
    node.nextIndex.set(from, next);
`,
        `    // An old refusal changes nothing.
    if (sent.prevLogIndex >= node.nextIndex.get(from)!) return;
    // Everything after the part that's known to match may differ.
    node.nextIndex.set(from, known + 1);
`,
      ],
      [
        `  const { success, conflictIndex } = data;
`,
        `  const { success } = data;
`,
      ],
    ],
  },
];

export const python: Variant[] = [
  {
    id: 'sends-after-every-success',
    style: 'sends the missing entries even after a success that confirms nothing new',
    file: 'consensus/replication.py',
    replace: [['        if match_index == known:\n            return\n', '']],
  },
  preVoteInPython,
  {
    id: 'compares-the-response',
    style: 'recognizes a late response by its own term',
    file: 'consensus/replication.py',
    replace: [
      [
        'if node.state != "leader" or sent.term != node.current_term:',
        'if node.state != "leader" or message.term != node.current_term:',
      ],
    ],
  },
  {
    id: 'middle-of-the-sorted',
    style: 'sorts the indexes that the nodes have reached: a majority has the middle one',
    file: 'consensus/commit.py',
    replace: [
      [
        `    for index in range(last_index(node.log), node.commit_index, -1):
        if term_at(node.log, index) != node.current_term:
            return
        stored = sum(node.match_index[peer] >= index for peer in node.peers) + 1
        if not has_majority(stored, node.cluster_size):
            continue
        node.commit_index = index
        return
`,
        `    stored = sorted([last_index(node.log), *node.match_index.values()], reverse=True)
    most = stored[node.cluster_size // 2]
    if most > node.commit_index and term_at(node.log, most) == node.current_term:
        node.commit_index = most
`,
      ],
    ],
  },
  {
    id: 'announces-commits-at-once',
    style: 'tells all peers as soon as something is committed, without waiting for the next heartbeat',
    file: 'consensus/replication.py',
    replace: [
      [
        `    peer, data = message.from_, message.data
    known = node.match_index[peer]
`,
        `    peer, data = message.from_, message.data
    known, committed = node.match_index[peer], node.commit_index
`,
      ],
      [
        `    if node.next_index[peer] <= last_index(node.log):
        send_append_entries(node, peer, effects)
`,
        `    if node.next_index[peer] <= last_index(node.log):
        send_append_entries(node, peer, effects)
    if node.commit_index > committed:
        for other in node.peers:
            if other not in node.in_flight:
                send_append_entries(node, other, effects)
`,
      ],
    ],
  },
  {
    id: 'one-leader-a-term',
    style: 'asserts that it never has to remove an entry that the sender itself wrote in this term',
    file: 'consensus/replication.py',
    replace: [
      [
        `        if term_at(node.log, entry.index) == entry.term:
            continue
`,
        `        if term_at(node.log, entry.index) == entry.term:
            continue
        assert term_at(node.log, entry.index) != message.term, "a leader never replaces its own entries"
`,
      ],
    ],
  },
];
