import type { Mutant } from '../alteration.ts';

const REPLICATION = 'consensus/replication.ts';
const COMMIT = 'consensus/commit.ts';
const LEADER = 'consensus/leader.ts';
const WAITING = 'consensus/waiting-clients.ts';

/** How the solution's onAppendEntries adds entries to the log. */
const TAKE = `    if (termAt(node.log, entry.index) === entry.term) continue;
    cutFrom(node.log, entry.index);
    node.log.push(entry);
    effects.persist = true;
`;
const COMMIT_RULE = 'node.commitIndex = Math.max(node.commitIndex, Math.min(leaderCommit, matchIndex));';
const OWN_TERM = '    if (termAt(node.log, index) !== node.currentTerm) return;\n';

export const typescript: Mutant[] = [
  {
    id: 'follows-old-leaders',
    mistake: 'accepts entries from the leader of an earlier term',
    ignores: 'Refuse a leader from an earlier term.',
    file: REPLICATION,
    replace: [['  if (term < node.currentTerm) return { success: false, matchIndex: 0 };\n', '']],
  },
  {
    id: 'does-not-follow',
    mistake: "accepts a leader's entries, but doesn't follow it",
    ignores: 'Call followLeader, because the sender leads this term.',
    file: REPLICATION,
    replace: [['  followLeader(node, from, effects);\n', '  void followLeader;\n']],
  },
  {
    id: 'does-not-look-before',
    mistake: 'accepts entries without checking the one before them',
    ignores:
      'Refuse if this log has no entry at prevLogIndex from the term prevLogTerm, and say where the leader can try next.',
    file: REPLICATION,
    replace: [['  if (termAt(node.log, prevLogIndex) !== prevLogTerm) {', '  if (prevLogTerm < 0) {']],
  },
  {
    id: 'any-entry-before-will-do',
    mistake: 'checks only whether the previous entry exists, not its term',
    file: REPLICATION,
    replace: [
      ['termAt(node.log, prevLogIndex) !== prevLogTerm', 'termAt(node.log, prevLogIndex) === undefined'],
    ],
  },
  {
    id: 'heartbeats-always-fit',
    mistake: "says success to every heartbeat, because there's nothing to accept",
    file: REPLICATION,
    replace: [
      [
        '  if (termAt(node.log, prevLogIndex) !== prevLogTerm) {',
        '  if (entries.length > 0 && termAt(node.log, prevLogIndex) !== prevLogTerm) {',
      ],
    ],
  },
  {
    id: 'cuts-for-every-message',
    mistake: 'cuts its log after prevLogIndex for every message, and so removes what it has confirmed since',
    ignores: 'Go through the entries one by one, and keep those that this log already has.',
    file: REPLICATION,
    replace: [
      [
        '  for (const entry of entries) {\n',
        '  cutFrom(node.log, prevLogIndex + 1);\n  for (const entry of entries) {\n',
      ],
    ],
  },
  {
    id: 'cuts-behind-the-message',
    mistake: 'cuts its log after the last entry of a message, even if nothing differs',
    file: REPLICATION,
    replace: [
      [
        '  const matchIndex = prevLogIndex + entries.length;\n',
        '  const matchIndex = prevLogIndex + entries.length;\n  if (entries.length > 0) cutFrom(node.log, matchIndex + 1);\n',
      ],
    ],
  },
  {
    id: 'never-cuts',
    mistake: 'keeps its own entry where the leader has a different one',
    file: REPLICATION,
    replace: [
      ['termAt(node.log, entry.index) === entry.term', 'termAt(node.log, entry.index) !== undefined'],
    ],
  },
  {
    id: 'same-command-is-the-same',
    mistake: 'keeps its own entry if the command is the same, whatever the term',
    file: REPLICATION,
    replace: [
      [
        'if (termAt(node.log, entry.index) === entry.term) continue;',
        'if (JSON.stringify(node.log[entry.index - 1]?.command) === JSON.stringify(entry.command)) continue;',
      ],
    ],
  },
  {
    id: 'keeps-the-tail',
    mistake: 'replaces the entry that differs, but keeps those after it',
    ignores:
      'At the first one that differs, remove everything from there on, but never earlier, and append the rest.',
    file: REPLICATION,
    replace: [
      [
        '    cutFrom(node.log, entry.index);\n    node.log.push(entry);\n',
        '    node.log[entry.index - 1] = entry;\n',
      ],
    ],
  },
  {
    id: 'appends-copies',
    mistake: 'appends every entry that arrives, even those that it already has',
    file: REPLICATION,
    replace: [
      [TAKE, '    node.log.push({ ...entry, index: node.log.length + 1 });\n    effects.persist = true;\n'],
    ],
  },
  {
    id: 'success-before-disk',
    mistake: 'says success while the entries are only in memory',
    ignores: 'A change to the log must be on disk before the response leaves.',
    file: REPLICATION,
    replace: [['    node.log.push(entry);\n    effects.persist = true;\n', '    node.log.push(entry);\n']],
  },
  {
    id: 'writes-the-first-only',
    mistake: 'accepts only the first entry of a message, and says that it has them all',
    file: REPLICATION,
    replace: [['  for (const entry of entries) {\n', '  for (const entry of entries.slice(0, 1)) {\n']],
  },
  {
    id: 'copies-leader-commit',
    mistake: 'copies leaderCommit, even beyond the end of its own log',
    file: REPLICATION,
    replace: [[COMMIT_RULE, 'node.commitIndex = Math.max(node.commitIndex, leaderCommit);']],
  },
  {
    id: 'commits-to-the-end-of-its-log',
    mistake: "commits up to the end of its own log, where it may differ from the leader's",
    file: REPLICATION,
    replace: [
      [
        COMMIT_RULE,
        'node.commitIndex = Math.max(node.commitIndex, Math.min(leaderCommit, node.log.length));',
      ],
    ],
  },
  {
    id: 'commit-goes-back',
    mistake: 'lowers its commitIndex when an old message arrives',
    ignores: 'commitIndex never goes down.',
    file: REPLICATION,
    replace: [[COMMIT_RULE, 'node.commitIndex = Math.min(leaderCommit, matchIndex);']],
  },
  {
    id: 'never-told-what-is-committed',
    mistake: 'never learns from the leader what is committed',
    ignores: 'Up to there, everything that leaderCommit covers is committed.',
    file: REPLICATION,
    replace: [[`  ${COMMIT_RULE}\n`, '']],
  },
  {
    id: 'commits-at-once',
    mistake: 'as a follower, treats whatever it has accepted as committed',
    file: REPLICATION,
    replace: [[COMMIT_RULE, 'node.commitIndex = Math.max(node.commitIndex, matchIndex);']],
  },
  {
    id: 'claims-its-whole-log',
    mistake: "reports the length of its log as matchIndex, not how far it matches the leader's",
    ignores: "The log now matches the leader's up to the last entry of this message.",
    file: REPLICATION,
    replace: [
      ['  return { success: true, matchIndex };', '  return { success: true, matchIndex: node.log.length };'],
    ],
  },
  {
    id: 'counts-old-responses',
    mistake: 'treats responses from an earlier term as responses from this one',
    ignores: 'Drop the response if the node no longer leads, or if the request is from another term.',
    file: REPLICATION,
    replace: [
      [
        "if (node.state !== 'leader' || term !== node.currentTerm) return;",
        "if (node.state !== 'leader' || term > node.currentTerm) return;",
      ],
    ],
  },
  {
    id: 'matches-to-the-end',
    mistake: 'after a success, assumes that the follower has the whole log, not just what was sent',
    ignores:
      'After a success, matchIndex is the last entry that was sent, but it never goes down, and nextIndex comes right after it.',
    file: REPLICATION,
    replace: [['Math.max(known, sent.prevLogIndex + sent.entries.length)', 'node.log.length']],
  },
  {
    id: 'refusal-is-success',
    mistake: "doesn't check whether the follower refused",
    file: REPLICATION,
    replace: [['  if (success) {\n', '  if (success || true) {\n']],
  },
  {
    id: 'never-goes-back',
    mistake: 'tries the same index again after a refusal',
    ignores:
      "After a refusal, lower nextIndex by at least one, or to conflictIndex if the peer names one, but never into the part that's known to match.",
    file: REPLICATION,
    replace: [['    node.nextIndex.set(from, next);\n', '']],
  },
  {
    id: 'goes-back-too-far',
    mistake: 'goes back past the first entry, so nextIndex becomes 0',
    file: REPLICATION,
    replace: [
      [
        'const earlier = Math.min(sent.prevLogIndex, conflictIndex ?? sent.prevLogIndex);',
        'const earlier = Math.min(sent.prevLogIndex, conflictIndex ?? sent.prevLogIndex) - 1;',
      ],
      ['Math.max(known + 1, earlier)', 'earlier'],
    ],
  },
  {
    id: 'old-refusal-moves-on',
    mistake: 'raises nextIndex after an old refusal, and so skips entries',
    ignores:
      'A refusal is old if nextIndex has already gone back since its request, and then it changes nothing.',
    file: REPLICATION,
    replace: [['    if (next >= node.nextIndex.get(from)!) return;\n', '']],
  },
  {
    id: 'needs-hints',
    mistake: 'goes back only if the follower says how far',
    file: REPLICATION,
    replace: [
      [
        'Math.min(sent.prevLogIndex, conflictIndex ?? sent.prevLogIndex)',
        'conflictIndex ?? sent.prevLogIndex + 1',
      ],
    ],
  },
  {
    id: 'stops-after-one-message',
    mistake:
      "doesn't advance nextIndex after a success, so the follower gets the same entries again and again",
    file: REPLICATION,
    replace: [['    node.nextIndex.set(from, matchIndex + 1);\n', '']],
  },
  {
    id: 'sends-the-rest-later',
    mistake: 'sends the entries that a peer is still missing only with the next heartbeat',
    ignores:
      'Call sendAppendEntries, but only if the peer is still missing entries, and not after a success that confirmed nothing new.',
    file: REPLICATION,
    replace: [
      [
        '  if (node.nextIndex.get(from)! <= lastIndex(node.log)) sendAppendEntries(node, from, effects);\n',
        '  void [lastIndex, sendAppendEntries, effects];\n',
      ],
    ],
  },
  {
    id: 'commits-earlier-terms',
    mistake: 'counts entries from earlier terms, too (figure 8)',
    ignores: "Only an entry from the leader's own term counts.",
    file: COMMIT,
    replace: [[OWN_TERM, '']],
  },
  {
    id: 'one-is-a-majority',
    mistake: 'commits everything in its own log',
    file: COMMIT,
    replace: [['hasMajority(stored, node.clusterSize)', '(stored >= 1)']],
  },
  {
    id: 'waits-for-everybody',
    mistake: 'commits only what all nodes have',
    ignores: 'Find the last entry that a majority has.',
    file: COMMIT,
    replace: [['hasMajority(stored, node.clusterSize)', '(stored === node.clusterSize)']],
  },
  {
    id: 'forgets-itself',
    mistake: "doesn't count itself, so with three nodes, both others need the entry",
    ignores: 'matchIndex tells you about each peer, and the leader itself has all entries.',
    file: COMMIT,
    replace: [['.length + 1;', '.length;']],
  },
  {
    id: 'commits-one-more',
    mistake: 'commits one entry more than a majority has',
    file: COMMIT,
    replace: [['node.matchIndex.get(peer)! >= index', 'node.matchIndex.get(peer)! >= index - 1']],
  },
  {
    id: 'never-commits',
    mistake: 'notes which node has what, but never checks for a majority',
    ignores: 'A majority may now have a new entry, so call advanceCommitIndex.',
    file: REPLICATION,
    replace: [['    advanceCommitIndex(node);\n', '    void advanceCommitIndex;\n']],
  },
  {
    id: 'no-entry-of-its-own',
    mistake: "doesn't start its term with an entry, so it can't commit what earlier leaders left behind",
    file: LEADER,
    replace: [['  append(node, null, effects);\n', '']],
  },
  {
    id: 'acknowledges-at-once',
    mistake: 'responds to the client when the command is in its own log',
    chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
    file: WAITING,
    replace: [
      ['    return promise;\n', '    this.#take(index)?.resolve({ index, term });\n    return promise;\n'],
    ],
  },
  {
    id: 'counts-itself-before-its-sync',
    mistake:
      'as the leader, sends entries while it writes them, and counts itself before its own disk has them',
    chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
    file: 'consensus/shell.ts',
    replace: [
      [
        '      await this.#storage.sync();\n',
        "      const synced = this.#storage.sync();\n      if (this.node.state !== 'leader') await synced;\n",
      ],
    ],
  },
  {
    id: 'any-entry-there-will-do',
    mistake: 'tells the client "done" when any entry is committed at the command\'s index',
    chapter: 'consensus/14-log-replication.md#one-log',
    file: WAITING,
    replace: [
      ['if (waiter?.term === result.term) waiter.resolve(result);', 'if (waiter) waiter.resolve(result);'],
    ],
  },
  {
    id: 'not-done-for-maybe',
    mistake: "returns 503 for a command that's already in its log",
    chapter: 'consensus/14-log-replication.md#what-may-go-wrong',
    file: WAITING,
    replace: [["new HttpError(504, 'timeout', message)", "new HttpError(503, 'no_quorum', message)"]],
  },
  {
    id: 'matches-from-the-start',
    mistake: 'as a new leader, assumes that all logs match its own',
    file: 'consensus/leader.ts',
    replace: [
      [
        'node.matchIndex = new Map(node.peers.map((peer) => [peer, 0]',
        'node.matchIndex = new Map(node.peers.map((peer) => [peer, lastIndex(node.log)]',
      ],
    ],
  },
  {
    id: 'own-entry-in-memory',
    mistake: 'as a leader, counts itself without writing its own entries to disk',
    chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
    file: 'consensus/leader.ts',
    replace: [['  effects.persist = true;\n  effects.proposed', '  effects.proposed']],
  },
  {
    id: 'an-earlier-term-will-do',
    mistake: "refuses only if its previous entry is from an earlier term than the leader's",
    file: 'consensus/replication.ts',
    replace: [
      [
        'if (termAt(node.log, prevLogIndex) !== prevLogTerm) {',
        'if ((termAt(node.log, prevLogIndex) ?? -1) < prevLogTerm) {',
      ],
    ],
  },
  {
    id: 'later-term-stays',
    mistake: "keeps an entry whose term is later than that of the leader's entry at the same index",
    file: 'consensus/replication.ts',
    replace: [
      [
        'if (termAt(node.log, entry.index) === entry.term) continue;',
        'if ((termAt(node.log, entry.index) ?? -1) >= entry.term) continue;',
      ],
    ],
  },
  {
    id: 'committed-at-start',
    mistake: 'treats everything on its disk as committed when it starts',
    chapter: 'consensus/12-raft-algorithm.md#on-disk',
    file: 'consensus/state.ts',
    replace: [['commitIndex: 0,', 'commitIndex: log.length,']],
  },
  {
    id: 'tells-all-is-committed',
    mistake: 'sends the length of its log to its followers as leaderCommit',
    file: 'consensus/leader.ts',
    replace: [['leaderCommit: node.commitIndex,', 'leaderCommit: lastIndex(node.log),']],
  },
  {
    id: 'refusal-is-commit',
    mistake: 'copies leaderCommit before it checks whether the message fits',
    file: 'consensus/replication.ts',
    replace: [
      [
        '  if (termAt(node.log, prevLogIndex) !== prevLogTerm) {\n',
        '  node.commitIndex = Math.max(node.commitIndex, Math.min(leaderCommit, prevLogIndex, lastIndex(node.log)));\n  if (termAt(node.log, prevLogIndex) !== prevLogTerm) {\n',
      ],
    ],
  },
  {
    id: 'measures-by-the-commit-index',
    mistake: "compares the candidate's log with its own commitIndex",
    file: 'consensus/election.ts',
    replace: [
      ['index: lastIndex(node.log) };\n  const isUpToDate', 'index: node.commitIndex };\n  const isUpToDate'],
    ],
  },
  {
    id: 'heartbeat-forgets-the-new-term',
    mistake: "if there are no new entries, doesn't write the term that it has just entered to disk",
    file: REPLICATION,
    replace: [
      [
        '  for (const entry of entries) {\n',
        '  effects.persist = entries.length > 0;\n  for (const entry of entries) {\n',
      ],
      ['    node.log.push(entry);\n    effects.persist = true;\n', '    node.log.push(entry);\n'],
    ],
  },
  {
    id: 'accepts-known-entries-again',
    mistake:
      'replaces everything after prevLogIndex if there is a new entry, so a crash can lose entries that it has confirmed',
    file: REPLICATION,
    replace: [
      [
        `  for (const entry of entries) {\n${TAKE}  }\n`,
        '  if (entries.some((entry) => termAt(node.log, entry.index) !== entry.term)) {\n    cutFrom(node.log, prevLogIndex + 1);\n    node.log.push(...entries);\n    effects.persist = true;\n  }\n',
      ],
    ],
  },
  {
    id: 'accepts-its-own-limit',
    mistake: 'accepts only as many entries as it would send itself, but confirms all of them',
    file: REPLICATION,
    replace: [
      [
        '  for (const entry of entries) {\n',
        '  for (const entry of entries.slice(0, node.maxEntriesPerAppend)) {\n',
      ],
    ],
  },
  {
    id: 'no-command-in-memory',
    mistake: "doesn't write an entry without a command to disk, because it changes nothing",
    file: REPLICATION,
    replace: [
      [
        '    node.log.push(entry);\n    effects.persist = true;\n',
        '    node.log.push(entry);\n    if (entry.command !== null) effects.persist = true;\n',
      ],
    ],
  },
  {
    id: 'starts-again-when-refused',
    mistake: 'starts the next election as soon as a majority has refused, instead of waiting for the timer',
    file: 'consensus/election.ts',
    replace: [
      [
        '  if (!data.voteGranted) return;\n',
        '  if (!data.voteGranted) {\n    const refused = refusals.get(node)?.term === term ? refusals.get(node)!.by.add(from) : new Set([from]);\n    refusals.set(node, { term, by: refused });\n    if (hasMajority(refused.size, node.clusterSize)) onElectionTimeout(node, effects);\n    return;\n  }\n',
      ],
      [
        "import type { RaftNode } from './state.ts';",
        "import type { RaftNode } from './state.ts';\n\nconst refusals = new WeakMap<RaftNode, { term: number; by: Set<string> }>();",
      ],
    ],
  },
  {
    id: 'same-length-is-no-change',
    mistake: 'writes the log to disk only if its length has changed',
    file: REPLICATION,
    replace: [
      [
        '  for (const entry of entries) {\n',
        '  const { length } = node.log;\n  for (const entry of entries) {\n',
      ],
      [
        '    effects.persist = true;\n  }\n',
        '  }\n  if (node.log.length !== length) effects.persist = true;\n',
      ],
    ],
  },
  {
    id: 'raft-body-limit-from-store',
    mistake:
      "POST /raft keeps the store's body limit of 8 MiB, although batches are limited only by their number of entries.",
    file: 'consensus/node.ts',
    replace: [['256 * 1024 * 1024', '8 * 1024 * 1024']],
  },
  {
    id: 'keeps-match-index',
    mistake: 'starts a new term as the leader with the matchIndex of its last one',
    chapter: 'consensus/14-log-replication.md#old-responses',
    file: 'consensus/leader.ts',
    replace: [
      [
        'node.matchIndex = new Map(node.peers.map((peer) => [peer, 0]));',
        'node.matchIndex = new Map(node.peers.map((peer) => [peer, node.matchIndex.get(peer) ?? 0]));',
      ],
    ],
  },
  {
    id: 'nothing-fits-at-the-beginning',
    mistake: 'looks for an entry at index 0, so it refuses the first entries of a log',
    file: 'consensus/replication.ts',
    replace: [
      ['termAt(node.log, prevLogIndex) !== prevLogTerm', 'node.log[prevLogIndex - 1]?.term !== prevLogTerm'],
    ],
  },
  {
    id: 'match-is-the-number-of-entries',
    mistake: 'responds with the number of entries instead of the index of the last one',
    file: 'consensus/replication.ts',
    replace: [
      ['return { success: true, matchIndex };', 'return { success: true, matchIndex: entries.length };'],
    ],
  },
  {
    id: 'conflict-is-the-end-of-the-log',
    mistake: 'always sends the leader to the end of its own log, even if that is further on',
    file: 'consensus/replication.ts',
    replace: [
      ['conflictIndex: conflictIndex(node.log, prevLogIndex)', 'conflictIndex: lastIndex(node.log) + 1'],
    ],
  },
  {
    id: 'every-response-gets-a-request',
    mistake: 'sends another request after every success, even if the peer has everything',
    file: 'consensus/replication.ts',
    replace: [
      ['    if (matchIndex === known) return;\n', ''],
      ['if (node.nextIndex.get(from)! <= lastIndex(node.log)) sendAppendEntries', 'sendAppendEntries'],
    ],
  },
  {
    id: 'old-success-lowers-the-match',
    mistake: 'lets the response to an older request lower matchIndex',
    file: 'consensus/replication.ts',
    replace: [
      ['Math.max(known, sent.prevLogIndex + sent.entries.length)', 'sent.prevLogIndex + sent.entries.length'],
    ],
  },
  {
    id: 'match-is-the-next-index',
    mistake: 'takes the index of the next entry for that of the last one that matches',
    file: 'consensus/replication.ts',
    replace: [['sent.prevLogIndex + sent.entries.length)', 'sent.prevLogIndex + sent.entries.length + 1)']],
  },
];

const PY_REPLICATION = 'consensus/replication.py';
const PY_COMMIT = 'consensus/commit.py';
const PY_RULE = 'node.commit_index = max(node.commit_index, min(data.leader_commit, match_index))';

export const python: Mutant[] = [
  {
    id: 'follows-old-leaders',
    mistake: 'accepts entries from the leader of an earlier term',
    file: PY_REPLICATION,
    replace: [
      ['    if message.term < node.current_term:\n        return AppendEntriesResponse(False, 0)\n', ''],
    ],
  },
  {
    id: 'does-not-follow',
    mistake: "accepts a leader's entries, but doesn't follow it",
    file: PY_REPLICATION,
    replace: [['    follow_leader(node, message.from_, effects)\n', '']],
  },
  {
    id: 'does-not-look-before',
    mistake: 'accepts entries without checking the one before them',
    file: PY_REPLICATION,
    replace: [
      ['if term_at(node.log, data.prev_log_index) != data.prev_log_term:', 'if data.prev_log_term < 0:'],
    ],
  },
  {
    id: 'heartbeats-always-fit',
    mistake: "says success to every heartbeat, because there's nothing to accept",
    file: PY_REPLICATION,
    replace: [
      [
        'if term_at(node.log, data.prev_log_index) != data.prev_log_term:',
        'if data.entries and term_at(node.log, data.prev_log_index) != data.prev_log_term:',
      ],
    ],
  },
  {
    id: 'slices-and-appends',
    mistake: 'writes log[prev:] = entries, so an old message removes what it has confirmed since',
    file: PY_REPLICATION,
    replace: [
      [
        '    for entry in data.entries:\n        if term_at(node.log, entry.index) == entry.term:\n            continue\n        cut_from(node.log, entry.index)\n        node.log.append(entry)\n        effects.persist = True\n',
        '    node.log[data.prev_log_index :] = data.entries\n    effects.persist = True\n',
      ],
    ],
  },
  {
    id: 'never-cuts',
    mistake: 'keeps its own entry where the leader has a different one',
    file: PY_REPLICATION,
    replace: [
      ['if term_at(node.log, entry.index) == entry.term:', 'if term_at(node.log, entry.index) is not None:'],
    ],
  },
  {
    id: 'success-before-disk',
    mistake: 'says success while the entries are only in memory',
    file: PY_REPLICATION,
    replace: [
      [
        '        node.log.append(entry)\n        effects.persist = True\n',
        '        node.log.append(entry)\n',
      ],
    ],
  },
  {
    id: 'copies-leader-commit',
    mistake: 'copies leader_commit, even beyond the end of its own log',
    file: PY_REPLICATION,
    replace: [[PY_RULE, 'node.commit_index = max(node.commit_index, data.leader_commit)']],
  },
  {
    id: 'commits-to-the-end-of-its-log',
    mistake: "commits up to the end of its own log, where it may differ from the leader's",
    file: PY_REPLICATION,
    replace: [
      [PY_RULE, 'node.commit_index = max(node.commit_index, min(data.leader_commit, len(node.log)))'],
    ],
  },
  {
    id: 'counts-old-responses',
    mistake: 'treats responses from an earlier term as responses from this one',
    file: PY_REPLICATION,
    replace: [['or sent.term != node.current_term:', 'or sent.term > node.current_term:']],
  },
  {
    id: 'matches-to-the-end',
    mistake: 'after a success, assumes that the follower has the whole log, not just what was sent',
    file: PY_REPLICATION,
    replace: [['max(known, sent.data.prev_log_index + len(sent.data.entries))', 'last_index(node.log)']],
  },
  {
    id: 'never-goes-back',
    mistake: 'tries the same index again after a refusal',
    file: PY_REPLICATION,
    replace: [['        node.next_index[peer] = next_index\n', '']],
  },
  {
    id: 'old-refusal-moves-on',
    mistake: 'raises nextIndex after an old refusal, and so skips entries',
    file: PY_REPLICATION,
    replace: [['        if next_index >= node.next_index[peer]:\n            return\n', '']],
  },
  {
    id: 'zero-is-no-hint',
    mistake: 'goes back only if the follower says how far',
    file: PY_REPLICATION,
    replace: [
      ['hint = sent.data.prev_log_index if data', 'hint = sent.data.prev_log_index + 1 if data'],
      ['earlier = min(sent.data.prev_log_index, hint)', 'earlier = hint'],
    ],
  },
  {
    id: 'sends-the-rest-later',
    mistake: 'sends the entries that a peer is still missing only with the next heartbeat',
    file: PY_REPLICATION,
    replace: [
      [
        '    if node.next_index[peer] <= last_index(node.log):\n        send_append_entries(node, peer, effects)\n',
        '',
      ],
    ],
  },
  {
    id: 'commits-earlier-terms',
    mistake: 'counts entries from earlier terms, too (figure 8)',
    file: PY_COMMIT,
    replace: [['        if term_at(node.log, index) != node.current_term:\n            return\n', '']],
  },
  {
    id: 'forgets-itself',
    mistake: "doesn't count itself, so with three nodes, both others need the entry",
    file: PY_COMMIT,
    replace: [['for peer in node.peers) + 1', 'for peer in node.peers)']],
  },
  {
    id: 'range-ends-early',
    mistake: 'starts counting one before the last entry, so it never commits the last one',
    file: PY_COMMIT,
    replace: [
      [
        'range(last_index(node.log), node.commit_index, -1)',
        'range(last_index(node.log) - 1, node.commit_index, -1)',
      ],
    ],
  },
  {
    id: 'never-told-what-is-committed',
    mistake: 'never learns from the leader what is committed',
    file: PY_REPLICATION,
    replace: [[`    ${PY_RULE}\n`, '']],
  },
  {
    id: 'heartbeat-forgets-the-new-term',
    mistake: "if there are no new entries, doesn't write the term that it has just entered to disk",
    file: PY_REPLICATION,
    replace: [
      [
        '    for entry in data.entries:\n',
        '    effects.persist = len(data.entries) > 0\n    for entry in data.entries:\n',
      ],
      [
        '        node.log.append(entry)\n        effects.persist = True\n',
        '        node.log.append(entry)\n',
      ],
    ],
  },
  {
    id: 'accepts-known-entries-again',
    mistake:
      'replaces everything after prev_log_index if there is a new entry, so a crash can lose entries that it has confirmed',
    file: PY_REPLICATION,
    replace: [
      [
        '    for entry in data.entries:\n        if term_at(node.log, entry.index) == entry.term:\n            continue\n        cut_from(node.log, entry.index)\n        node.log.append(entry)\n        effects.persist = True\n',
        '    if any(term_at(node.log, entry.index) != entry.term for entry in data.entries):\n        cut_from(node.log, data.prev_log_index + 1)\n        node.log += data.entries\n        effects.persist = True\n',
      ],
    ],
  },
  {
    id: 'accepts-its-own-limit',
    mistake: 'accepts only as many entries as it would send itself, but confirms all of them',
    file: PY_REPLICATION,
    replace: [
      ['    for entry in data.entries:\n', '    for entry in data.entries[: node.max_entries_per_append]:\n'],
    ],
  },
  {
    id: 'no-command-in-memory',
    mistake: "doesn't write an entry without a command to disk, because it changes nothing",
    file: PY_REPLICATION,
    replace: [
      [
        '        node.log.append(entry)\n        effects.persist = True\n',
        '        node.log.append(entry)\n        if entry.command is not None:\n            effects.persist = True\n',
      ],
    ],
  },
  {
    id: 'starts-again-when-refused',
    mistake: 'starts the next election as soon as a majority has refused, instead of waiting for the timer',
    file: 'consensus/election.py',
    replace: [
      [
        '    if not message.data.vote_granted:\n        return\n',
        '    if not message.data.vote_granted:\n        term, refused = getattr(node, "refusals", (0, set()))\n        refused = {message.from_} | (refused if term == node.current_term else set())\n        node.refusals = (node.current_term, refused)\n        if has_majority(len(refused), node.cluster_size):\n            on_election_timeout(node, effects)\n        return\n',
      ],
    ],
  },
  {
    id: 'refusal-names-commit-index-as-match',
    mistake:
      'Says how far it has committed, even if it refuses the entries. But a refusal has a matchIndex of 0.',
    file: 'consensus/replication.py',
    replace: [
      [
        '        return AppendEntriesResponse(False, 0, conflict_index(node.log, data.prev_log_index))\n',
        "        # Up to here, my log is the same as any leader's.\n        return AppendEntriesResponse(\n            False, node.commit_index, conflict_index(node.log, data.prev_log_index)\n        )\n",
      ],
    ],
  },
  {
    id: 'candidate-goes-on-replicating',
    mistake:
      "Ignores a late response only if the node is a follower. But a former leader can already be a candidate, and then it sends entries in a term that it hasn't won.",
    file: 'consensus/replication.py',
    replace: [
      [
        '    if node.state != "leader" or sent.term != node.current_term:\n',
        '    if node.state == "follower" or sent.term != node.current_term:\n',
      ],
    ],
  },
  {
    id: 'commit-index-can-fall',
    mistake:
      "The follower takes figure 2 literally: if leaderCommit is higher than its commitIndex, it sets commitIndex to the lower of leaderCommit and the message's last index, even if that's a step back.",
    file: 'consensus/replication.py',
    replace: [
      [
        '    node.commit_index = max(node.commit_index, min(data.leader_commit, match_index))',
        '    if data.leader_commit > node.commit_index:\n        node.commit_index = min(data.leader_commit, match_index)',
      ],
    ],
  },
  {
    id: 'keeps-match-index',
    mistake: 'starts a new term as the leader with the matchIndex of its last one',
    chapter: 'consensus/14-log-replication.md#old-responses',
    file: 'consensus/leader.py',
    replace: [
      [
        'node.match_index = {peer: 0 for peer in node.peers}',
        'node.match_index = {peer: node.match_index.get(peer, 0) for peer in node.peers}',
      ],
    ],
  },
  {
    id: 'counts-itself-before-its-sync',
    mistake:
      'as the leader, sends entries while it writes them, and counts itself before its own disk has them',
    chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
    file: 'consensus/shell.py',
    replace: [
      [
        '            await self._storage.sync()\n            for',
        '            if self.node.state == "leader":\n                self._in_background(self._storage.sync())\n            else:\n                await self._storage.sync()\n            for',
      ],
    ],
  },
  {
    id: 'appends-the-list',
    mistake: 'appends the list of entries as a single item',
    file: 'consensus/replication.py',
    replace: [
      [
        'node.log.append(entry)',
        'node.log.append(data.entries)\n        effects.persist = True\n        break',
      ],
    ],
  },
];
