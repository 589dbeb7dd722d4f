import type { Mutant } from '../alteration.ts';

const ELECTION = 'consensus/election.ts';
const LEADER = 'consensus/leader.ts';
const CORE = 'consensus/core.ts';
const FOLLOWER = 'consensus/follower.ts';
const HEARTBEAT = 'consensus/heartbeat.ts';
const SHELL = 'consensus/shell.ts';
const QUORUM = 'consensus/quorum.ts';

export const typescript: Mutant[] = [
  {
    id: 'votes-twice',
    mistake: 'votes for every candidate, even if it has already voted in this term',
    ignores: "Refuse if this term's vote went to another candidate.",
    file: ELECTION,
    replace: [['const isFree = node.votedFor === null || node.votedFor === from;', 'const isFree = true;']],
  },
  {
    id: 'refuses-who-asks-again',
    mistake: 'refuses the candidate that it voted for when it asks again',
    file: ELECTION,
    replace: [['node.votedFor === null || node.votedFor === from', 'node.votedFor === null']],
  },
  {
    id: 'does-not-note-its-vote',
    mistake: 'grants its vote without noting who got it',
    ignores: 'Otherwise, vote for it.',
    file: ELECTION,
    replace: [['    node.votedFor = from;\n', '']],
  },
  {
    id: 'vote-in-memory',
    mistake: "notes its vote, but doesn't write it to disk",
    ignores: 'The vote must be on disk before the response leaves.',
    file: ELECTION,
    replace: [['    node.votedFor = from;\n    effects.persist = true;\n', '    node.votedFor = from;\n']],
  },
  {
    id: 'term-in-memory',
    mistake: "enters a later term, but doesn't write it to disk",
    ignores: 'The term and the vote must be on disk before any response leaves.',
    file: ELECTION,
    replace: [['    node.votedFor = null;\n    effects.persist = true;\n', '    node.votedFor = null;\n']],
  },
  {
    id: 'own-vote-in-memory',
    mistake: 'runs for leader without writing the new term and its own vote to disk',
    ignores: 'All of that must be on disk before you ask for votes.',
    file: ELECTION,
    replace: [
      [
        '  node.votes = new Set([node.id]);\n  effects.persist = true;\n',
        '  node.votes = new Set([node.id]);\n',
      ],
    ],
  },
  {
    id: 'responds-before-disk',
    mistake: 'responds without waiting for the disk',
    chapter: 'consensus/12-raft-algorithm.md#on-disk',
    file: SHELL,
    replace: [
      ['      await this.#storage.sync();\n', '      setTimeout(() => void this.#storage.sync(), 500);\n'],
    ],
  },
  {
    id: 'keeps-its-vote',
    mistake: 'enters a later term with its vote from the previous term',
    ignores: 'If the term is later, enter it and clear your vote.',
    file: ELECTION,
    replace: [['    node.votedFor = null;\n', '']],
  },
  {
    id: 'every-message-is-a-new-term',
    mistake: 'forgets its vote whenever it becomes a follower, even in the same term',
    file: ELECTION,
    replace: [["  node.state = 'follower';\n", "  node.state = 'follower';\n  node.votedFor = null;\n"]],
  },
  {
    id: 'does-not-compare-logs',
    mistake: 'votes for a candidate whose log is behind its own',
    ignores: "Refuse if the candidate's log is behind.",
    file: ELECTION,
    replace: [['isFree && isUpToDate', 'isFree']],
  },
  {
    id: 'longest-log-wins',
    mistake: 'compares only the lengths of the logs',
    file: ELECTION,
    replace: [
      [
        'lastLogTerm > own.term || (lastLogTerm === own.term && lastLogIndex >= own.index)',
        'lastLogIndex >= own.index',
      ],
    ],
  },
  {
    id: 'last-term-alone',
    mistake: 'compares only the last terms',
    file: ELECTION,
    replace: [
      [
        'lastLogTerm > own.term || (lastLogTerm === own.term && lastLogIndex >= own.index)',
        'lastLogTerm >= own.term',
      ],
    ],
  },
  {
    id: 'term-and-length',
    mistake: 'needs both the last term and the length to be at least as large as its own',
    file: ELECTION,
    replace: [
      [
        'lastLogTerm > own.term || (lastLogTerm === own.term && lastLogIndex >= own.index)',
        'lastLogTerm >= own.term && lastLogIndex >= own.index',
      ],
    ],
  },
  {
    id: 'strictly-ahead',
    mistake: "votes only for a log that's ahead of its own, so with equal logs, no node is ever elected",
    file: ELECTION,
    replace: [['lastLogIndex >= own.index', 'lastLogIndex > own.index']],
  },
  {
    id: 'votes-in-the-past',
    mistake: "votes in a term that's over",
    ignores: 'Refuse a candidate from an earlier term.',
    file: ELECTION,
    replace: [['term === node.currentTerm && isFree', 'isFree']],
  },
  {
    id: 'counts-refusals',
    mistake: 'counts every response as a vote',
    ignores: 'Count only votes that were granted.',
    file: ELECTION,
    replace: [['  if (!data.voteGranted) return;\n', '  void data;\n']],
  },
  {
    id: 'counts-old-votes',
    mistake: 'counts votes from an earlier term',
    ignores:
      'Drop the response if the node is no longer a candidate, or if the response is from another term.',
    file: ELECTION,
    replace: [
      [
        "  if (node.state !== 'candidate' || term !== node.currentTerm) return;",
        "  if (node.state !== 'candidate' || term > node.currentTerm) return;",
      ],
    ],
  },
  {
    id: 'counts-copies',
    mistake: 'counts two votes if a response arrives twice',
    ignores: 'Count each voter once, in node.votes.',
    file: ELECTION,
    replace: [['  node.votes.add(from);\n', '  node.votes.add(from + node.votes.size);\n']],
  },
  {
    id: 'half-is-enough',
    mistake: 'treats half of the nodes, rounded down, as a majority',
    file: QUORUM,
    replace: [['return nodes > clusterSize / 2;', 'return nodes >= Math.floor(clusterSize / 2);']],
  },
  {
    id: 'wants-all-votes',
    mistake: 'leads only if all nodes voted for it',
    ignores: 'With a majority of all nodes, call becomeLeader.',
    file: ELECTION,
    replace: [['hasMajority(node.votes.size, node.clusterSize)', 'node.votes.size === node.clusterSize']],
  },
  {
    id: 'does-not-vote-for-itself',
    mistake: 'runs for leader, but forgets to vote for itself',
    ignores: 'Vote for yourself, in votedFor and in votes.',
    file: ELECTION,
    replace: [
      ['  node.votedFor = node.id;\n', '  node.votedFor = null;\n'],
      ['new Set([node.id])', 'new Set()'],
    ],
  },
  {
    id: 'stays-in-its-term',
    mistake: "runs for leader in the term that's over",
    ignores: 'Become a candidate in the next term, and clear node.leader.',
    file: ELECTION,
    replace: [['  node.currentTerm += 1;\n', '']],
  },
  {
    id: 'stands-once',
    mistake: "doesn't restart its timer when it runs for leader, so if no node is elected, none tries again",
    ignores: 'Restart the election timer, because this election may fail.',
    file: ELECTION,
    replace: [
      [
        '  effects.persist = true;\n  effects.resetElectionTimer = true;\n  const data',
        '  effects.persist = true;\n  const data',
      ],
    ],
  },
  {
    id: 'refusal-resets-the-timer',
    mistake: 'resets its timer whenever another node asks for its vote',
    ignores: "A node that refuses doesn't.",
    file: ELECTION,
    replace: [['  if (voteGranted) {\n', '  effects.resetElectionTimer = true;\n  if (voteGranted) {\n']],
  },
  {
    id: 'vote-does-not-reset-the-timer',
    mistake: 'grants its vote, and a moment later runs for leader itself',
    ignores: 'A node that grants its vote gives the candidate time and restarts its election timer.',
    file: ELECTION,
    replace: [
      [
        '    effects.persist = true;\n    effects.resetElectionTimer = true;\n  }\n',
        '    effects.persist = true;\n  }\n',
      ],
    ],
  },
  {
    id: 'heartbeat-does-not-reset-the-timer',
    mistake: "doesn't reset its timer when it hears from the leader",
    chapter: 'consensus/13-raft-leader-election.md#what-resets-the-timer',
    file: FOLLOWER,
    replace: [
      ['  node.leader = leader;\n  effects.resetElectionTimer = true;\n', '  node.leader = leader;\n'],
    ],
  },
  {
    id: 'leads-on',
    mistake: 'enters a later term, but keeps its old role',
    ignores: 'Become a follower, whatever the node was before.',
    file: ELECTION,
    replace: [["  node.state = 'follower';\n", '']],
  },
  {
    id: 'keeps-its-leader',
    mistake: 'enters a later term, and still names the leader of the old one',
    ignores: "You don't know the leader yet.",
    file: ELECTION,
    replace: [["  node.state = 'follower';\n  node.leader = null;\n", "  node.state = 'follower';\n"]],
  },
  {
    id: 'responses-have-no-term',
    mistake: 'checks the term of requests, but not of responses',
    chapter: 'consensus/12-raft-algorithm.md#terms',
    file: CORE,
    replace: [['      observeTerm(node, input.message, effects);\n      onResponse(', '      onResponse(']],
  },
  {
    id: 'questions-have-no-term',
    mistake: 'checks the term of responses, but not of requests',
    chapter: 'consensus/12-raft-algorithm.md#terms',
    file: CORE,
    replace: [
      ['      observeTerm(node, input.message, effects);\n      effects.reply =', '      effects.reply ='],
    ],
  },
  {
    id: 'follows-old-leaders',
    mistake: 'follows the leader of an earlier term',
    chapter: 'consensus/12-raft-algorithm.md#terms',
    file: HEARTBEAT,
    replace: [['  if (term < node.currentTerm) return { success: false, matchIndex: 0 };\n', '']],
  },
  {
    id: 'candidate-stays-candidate',
    mistake: "as a candidate, doesn't follow the leader of its own term",
    chapter: 'consensus/13-raft-leader-election.md#when-a-leader-gives-way',
    file: FOLLOWER,
    replace: [
      [
        'effects: Effects): void {\n  becomeFollower(',
        "effects: Effects): void {\n  if (node.state === 'candidate') return;\n  becomeFollower(",
      ],
    ],
  },
  {
    id: 'leads-without-being-heard',
    mistake: 'as a leader, counts every node that ever responded, so it never steps down',
    chapter: 'consensus/13-raft-leader-election.md#check-quorum',
    file: FOLLOWER,
    replace: [
      [
        '  node.heardFrom = new Set();\n  effects.resetElectionTimer = true;\n  if (!has',
        '  effects.resetElectionTimer = true;\n  if (!has',
      ],
    ],
  },
  {
    id: 'tells-one-only',
    mistake: 'sends its heartbeats only to the first peer',
    chapter: 'consensus/13-raft-leader-election.md#counting-votes',
    file: LEADER,
    replace: [['for (const peer of node.peers) send', 'for (const peer of node.peers.slice(0, 1)) send']],
  },
  {
    id: 'asks-one-only',
    mistake: 'asks only the first peer for its vote',
    ignores: 'Send each peer a RequestVote.',
    file: ELECTION,
    replace: [['for (const to of node.peers) {', 'for (const to of node.peers.slice(0, 1)) {']],
  },
  {
    id: 'fixed-timeout',
    mistake: 'always waits the same time, so candidates that tied once tie again',
    chapter: 'consensus/13-raft-leader-election.md#split-votes',
    file: SHELL,
    replace: [['Math.random() * (electionMaxMs', '0.5 * (electionMaxMs']],
  },
  {
    id: 'old-leader-resets-the-timer',
    mistake: 'resets its timer when it hears from the leader of an earlier term',
    chapter: 'consensus/13-raft-leader-election.md#what-resets-the-timer',
    file: HEARTBEAT,
    replace: [
      [
        '  if (term < node.currentTerm) return { success: false, matchIndex: 0 };\n',
        '  effects.resetElectionTimer = true;\n  if (term < node.currentTerm) return { success: false, matchIndex: 0 };\n',
      ],
    ],
  },
  {
    id: 'leader-does-not-count-itself',
    mistake: "as a leader, doesn't count itself, so with only one of its two followers, it steps down",
    chapter: 'consensus/13-raft-leader-election.md#check-quorum',
    file: FOLLOWER,
    replace: [['node.heardFrom.size + 1;', 'node.heardFrom.size;']],
  },
  {
    id: 'slow-heartbeats',
    mistake: 'sends only every tenth heartbeat',
    chapter: 'consensus/13-raft-leader-election.md#split-votes',
    file: 'consensus/shell.ts',
    replace: [['}, this.#settings.heartbeatMs);', '}, this.#settings.heartbeatMs * 10);']],
  },
  {
    id: 'term-on-disk-with-votes-only',
    mistake: 'writes the term to disk only if its vote has changed, too',
    chapter: 'consensus/12-raft-algorithm.md#on-disk',
    file: 'consensus/storage.ts',
    replace: [
      [
        'if (currentTerm !== written.currentTerm || votedFor !== written.votedFor) {',
        'if (votedFor !== written.votedFor) {',
      ],
    ],
  },
  {
    id: 'sends-before-disk',
    mistake: 'asks for votes before its own vote is on disk',
    chapter: 'consensus/13-raft-leader-election.md#an-election',
    file: 'consensus/shell.ts',
    replace: [
      [
        '      await this.#storage.sync();\n',
        '      for (const { effects } of steps) for (const message of effects.send.splice(0)) void this.#ask(message);\n      await new Promise((resolve) => setTimeout(resolve, 30));\n      await this.#storage.sync();\n',
      ],
    ],
  },
  {
    id: 'keeps-old-votes',
    mistake: 'starts another election with the votes from the last one',
    ignores: "Votes from earlier elections don't count.",
    file: ELECTION,
    replace: [['  node.votes = new Set([node.id]);\n', '  node.votes.add(node.id);\n']],
  },
  {
    id: 'later-term-resets-the-timer',
    mistake: 'resets its timer whenever it enters a later term, even for a candidate that it refuses',
    file: ELECTION,
    replace: [
      [
        '    node.votedFor = null;\n    effects.persist = true;\n',
        '    node.votedFor = null;\n    effects.persist = true;\n    effects.resetElectionTimer = true;\n',
      ],
    ],
  },
  {
    id: 'refusal-forgets-the-new-term',
    mistake: "if it refuses its vote, doesn't write the term that it has just entered to disk",
    file: ELECTION,
    replace: [
      [
        '  if (voteGranted) {\n    node.votedFor = from;\n    effects.persist = true;\n    effects.resetElectionTimer = true;\n  }\n',
        '  if (voteGranted) node.votedFor = from;\n  effects.persist = voteGranted;\n  effects.resetElectionTimer = voteGranted;\n',
      ],
    ],
  },
  {
    id: 'packs-term-and-index',
    mistake: 'puts term and index into one number, which is wrong if a log is 1000 entries longer',
    file: 'consensus/election.ts',
    replace: [
      [
        'lastLogTerm > own.term || (lastLogTerm === own.term && lastLogIndex >= own.index)',
        '1000 * lastLogTerm + lastLogIndex >= 1000 * own.term + own.index',
      ],
    ],
  },
  {
    id: 'holds-elections-less-and-less-often',
    mistake: 'lets a candidate that keeps losing sit out more and more timeouts, like any other retry',
    file: ELECTION,
    replace: [
      [
        "import type { RaftNode } from './state.ts';",
        "import type { RaftNode } from './state.ts';\n\nconst backoffs = new WeakMap<RaftNode, { left: number; next: number }>();",
      ],
      [
        "  node.state = 'candidate';\n",
        "  const backoff = (node.state === 'candidate' && backoffs.get(node)) || { left: 0, next: 0 };\n  backoffs.set(node, backoff);\n  if (backoff.left > 0) {\n    backoff.left -= 1;\n    effects.resetElectionTimer = true;\n    return;\n  }\n  backoff.left = backoff.next;\n  backoff.next = Math.min(backoff.next * 2 + 1, 15);\n  node.state = 'candidate';\n",
      ],
    ],
  },
  {
    id: 'terms-in-32-bits',
    mistake: "compares terms with a bitwise operator, which is wrong if another node's term is far ahead",
    file: ELECTION,
    replace: [['  if (term > node.currentTerm) {\n', '  if (((term - node.currentTerm) | 0) > 0) {\n']],
  },
  {
    id: 'first-election-by-first-node',
    mistake: 'leaves the very first election to the node with the smallest name, which may not be there',
    file: 'consensus/election.ts',
    replace: [
      [
        "  node.state = 'candidate';\n",
        "  // In a new cluster, only the first node stands, so that the very first election can't end in a split vote.\n  if (node.currentTerm === 0 && node.peers.some((peer) => peer < node.id)) {\n    effects.resetElectionTimer = true;\n    return;\n  }\n  node.state = 'candidate';\n",
      ],
    ],
  },
  {
    id: 'only-asks-for-pre-votes',
    mistake: 'asks for pre-votes in onElectionTimeout, and never holds the election',
    file: ELECTION,
    replace: [
      ['  node.currentTerm += 1;\n  node.votedFor = node.id;\n', ''],
      ["type: 'RequestVote', term: node.currentTerm,", "type: 'PreVote', term: node.currentTerm + 1,"],
    ],
  },
  {
    id: 'votes-expire',
    mistake: "takes its vote back if the candidate hasn't won after a minute",
    file: 'consensus/election.ts',
    replace: [
      [
        '    node.votedFor = from;\n',
        '    node.votedFor = from;\n    setTimeout(() => {\n      if (node.currentTerm === term && node.leader === null) node.votedFor = null;\n    }, 60_000).unref();\n',
      ],
    ],
  },
  {
    id: 'candidate-keeps-its-leader',
    mistake: 'still names the old leader after it has started an election',
    file: 'consensus/election.ts',
    replace: [["  node.state = 'candidate';\n  node.leader = null;\n", "  node.state = 'candidate';\n"]],
  },
  {
    id: 'stands-again-when-refused',
    mistake: 'starts a new election as soon as one peer refuses',
    file: 'consensus/election.ts',
    replace: [
      ['if (!data.voteGranted) return;', 'if (!data.voteGranted) return onElectionTimeout(node, effects);'],
    ],
  },
];

const PY_ELECTION = 'consensus/election.py';
const UP_TO_DATE = '(data.last_log_term, data.last_log_index) >= (own_term, own_index)';

export const python: Mutant[] = [
  {
    id: 'votes-twice',
    mistake: 'votes for every candidate, even if it has already voted in this term',
    file: PY_ELECTION,
    replace: [['is_free = node.voted_for is None or node.voted_for == message.from_', 'is_free = True']],
  },
  {
    id: 'vote-in-memory',
    mistake: "notes its vote, but doesn't write it to disk",
    file: PY_ELECTION,
    replace: [
      [
        '        node.voted_for = message.from_\n        effects.persist = True\n',
        '        node.voted_for = message.from_\n',
      ],
    ],
  },
  {
    id: 'term-in-memory',
    mistake: "enters a later term, but doesn't write it to disk",
    file: PY_ELECTION,
    replace: [
      ['        node.voted_for = None\n        effects.persist = True\n', '        node.voted_for = None\n'],
    ],
  },
  {
    id: 'keeps-its-vote',
    mistake: 'enters a later term with its vote from the previous term',
    file: PY_ELECTION,
    replace: [['        node.voted_for = None\n', '']],
  },
  {
    id: 'longest-log-wins',
    mistake: 'compares only the lengths of the logs',
    file: PY_ELECTION,
    replace: [[UP_TO_DATE, 'data.last_log_index >= own_index']],
  },
  {
    id: 'compares-pairs-the-wrong-way-round',
    mistake: 'compares (index, term) instead of (term, index)',
    file: PY_ELECTION,
    replace: [[UP_TO_DATE, '(data.last_log_index, data.last_log_term) >= (own_index, own_term)']],
  },
  {
    id: 'strictly-ahead',
    mistake: "votes only for a log that's ahead of its own, so with equal logs, no node is ever elected",
    file: PY_ELECTION,
    replace: [['>= (own_term', '> (own_term']],
  },
  {
    id: 'votes-in-the-past',
    mistake: "votes in a term that's over",
    file: PY_ELECTION,
    replace: [['message.term == node.current_term and is_free', 'is_free']],
  },
  {
    id: 'counts-refusals',
    mistake: 'counts every response as a vote',
    file: PY_ELECTION,
    replace: [['    if not message.data.vote_granted:\n        return\n', '']],
  },
  {
    id: 'counts-old-votes',
    mistake: 'counts votes from an earlier term',
    file: PY_ELECTION,
    replace: [
      [
        'or message.term != node.current_term:\n        return\n    if not',
        'or message.term > node.current_term:\n        return\n    if not',
      ],
    ],
  },
  {
    id: 'counts-copies',
    mistake: 'counts two votes if a response arrives twice',
    file: PY_ELECTION,
    replace: [
      ['    node.votes.add(message.from_)\n', '    node.votes.add(message.from_ + str(len(node.votes)))\n'],
    ],
  },
  {
    id: 'truthy-majority',
    mistake: 'treats half of the nodes, rounded down, as a majority: cluster_size // 2',
    file: 'consensus/quorum.py',
    replace: [['return nodes > cluster_size / 2', 'return nodes >= cluster_size // 2']],
  },
  {
    id: 'refusal-resets-the-timer',
    mistake: 'resets its timer whenever another node asks for its vote',
    file: PY_ELECTION,
    replace: [['    if vote_granted:\n', '    effects.reset_election_timer = True\n    if vote_granted:\n']],
  },
  {
    id: 'vote-does-not-reset-the-timer',
    mistake: 'grants its vote, and a moment later runs for leader itself',
    file: PY_ELECTION,
    replace: [
      [
        '        effects.persist = True\n        effects.reset_election_timer = True\n    return',
        '        effects.persist = True\n    return',
      ],
    ],
  },
  {
    id: 'leads-on',
    mistake: 'enters a later term, but keeps its old role',
    file: PY_ELECTION,
    replace: [['    node.state = "follower"\n', '']],
  },
  {
    id: 'keeps-its-leader',
    mistake: 'enters a later term, and still names the leader of the old one',
    file: PY_ELECTION,
    replace: [['    node.state = "follower"\n    node.leader = None\n', '    node.state = "follower"\n']],
  },
  {
    id: 'stands-once',
    mistake: "doesn't restart its timer when it runs for leader, so if no node is elected, none tries again",
    file: PY_ELECTION,
    replace: [
      [
        '    effects.persist = True\n    effects.reset_election_timer = True\n    data =',
        '    effects.persist = True\n    data =',
      ],
    ],
  },
  {
    id: 'own-vote-in-memory',
    mistake: 'runs for leader without writing the new term and its own vote to disk',
    file: PY_ELECTION,
    replace: [['    node.votes = {node.id}\n    effects.persist = True\n', '    node.votes = {node.id}\n']],
  },
  {
    id: 'keeps-old-votes',
    mistake: 'starts another election with the votes from the last one',
    file: PY_ELECTION,
    replace: [['    node.votes = {node.id}\n', '    node.votes.add(node.id)\n']],
  },
  {
    id: 'later-term-resets-the-timer',
    mistake: 'resets its timer whenever it enters a later term, even for a candidate that it refuses',
    file: PY_ELECTION,
    replace: [
      [
        '        node.voted_for = None\n        effects.persist = True\n',
        '        node.voted_for = None\n        effects.persist = True\n        effects.reset_election_timer = True\n',
      ],
    ],
  },
  {
    id: 'refusal-forgets-the-new-term',
    mistake: "if it refuses its vote, doesn't write the term that it has just entered to disk",
    file: PY_ELECTION,
    replace: [
      [
        '    if vote_granted:\n        node.voted_for = message.from_\n        effects.persist = True\n        effects.reset_election_timer = True\n',
        '    if vote_granted:\n        node.voted_for = message.from_\n    effects.persist = vote_granted\n    effects.reset_election_timer = vote_granted\n',
      ],
    ],
  },
  {
    id: 'packs-term-and-index',
    mistake: 'puts term and index into one number, which is wrong if a log is 1000 entries longer',
    file: PY_ELECTION,
    replace: [[UP_TO_DATE, '1000 * data.last_log_term + data.last_log_index >= 1000 * own_term + own_index']],
  },
  {
    id: 'holds-elections-less-and-less-often',
    mistake: 'lets a candidate that keeps losing sit out more and more timeouts, like any other retry',
    file: PY_ELECTION,
    replace: [
      [
        '    node.state = "candidate"\n',
        '    left, following = getattr(node, "backoff", (0, 0)) if node.state == "candidate" else (0, 0)\n    if left > 0:\n        node.backoff = (left - 1, following)\n        effects.reset_election_timer = True\n        return\n    node.backoff = (following, min(following * 2 + 1, 15))\n    node.state = "candidate"\n',
      ],
    ],
  },
  {
    id: 'becoming-follower-cancels-the-timer-reset',
    mistake:
      "Sets resetElectionTimer to false, because a later term doesn't restart the timer. But the caller may have already asked for it, and now there's no timer at all.",
    file: 'consensus/election.py',
    replace: [
      [
        '    node.state = "follower"\n    node.leader = None\n',
        '    node.state = "follower"\n    node.leader = None\n    # Becoming a follower is no reason to restart the timer.\n    effects.reset_election_timer = False\n',
      ],
    ],
  },
  {
    id: 'same-candidate-always-gets-yes',
    mistake: 'gives its vote again to the same candidate, even in an earlier term',
    file: 'consensus/election.py',
    replace: [
      [
        `    data = message.data
    own_term, own_index`,
        `    data = message.data
    if node.voted_for == message.from_:
        # It asks again because the first response got lost.
        return RequestVoteResponse(True)
    own_term, own_index`,
      ],
    ],
  },
  {
    id: 'counts-itself-twice',
    mistake: 'adds 1 for its own vote, which is already in `votes`, and counts after a refusal, too',
    file: PY_ELECTION,
    replace: [
      [
        '    if not message.data.vote_granted:\n        return\n    node.votes.add(',
        '    if message.data.vote_granted:\n        node.votes.add(',
      ],
      ['len(node.votes)', 'len(node.votes) + 1'],
    ],
  },
];
