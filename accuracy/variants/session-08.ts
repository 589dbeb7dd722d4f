import type { Variant } from '../alteration.ts';
import { oneAfterTheOther } from './one-after-the-other.ts';
import { preVote, preVoteAsAFlag, preVoteInPython, staysWithItsLeader } from './other-elections.ts';

const ELECTION = 'consensus/election.ts';

export const typescript: Variant[] = [
  preVote,
  preVoteAsAFlag,
  staysWithItsLeader,
  {
    id: 'compares-by-difference',
    style: 'compares terms and indexes by their differences, and has a separate refusal for each reason',
    file: ELECTION,
    replace: [
      [
        `  const own = { term: lastTerm(node.log), index: lastIndex(node.log) };
  const isUpToDate = lastLogTerm > own.term || (lastLogTerm === own.term && lastLogIndex >= own.index);
  const isFree = node.votedFor === null || node.votedFor === from;
  const voteGranted = term === node.currentTerm && isFree && isUpToDate;
  if (voteGranted) {
    node.votedFor = from;
    effects.persist = true;
    effects.resetElectionTimer = true;
  }
  return { voteGranted };
`,
        `  if (term < node.currentTerm) return { voteGranted: false };
  if (node.votedFor !== null && node.votedFor !== from) return { voteGranted: false };
  const ahead = lastLogTerm - lastTerm(node.log) || lastLogIndex - lastIndex(node.log);
  if (ahead < 0) return { voteGranted: false };
  effects.resetElectionTimer = true;
  effects.persist = node.votedFor !== from || effects.persist;
  node.votedFor = from;
  return { voteGranted: true };
`,
      ],
    ],
  },
  {
    id: 'says-why',
    style: 'sends more than it has to: fields that no one asked for',
    file: 'consensus/core.ts',
    replace: [
      [
        "return { type: 'RequestVoteResponse', term: node.currentTerm, from: node.id, to: request.from, data };",
        "const more = { ...data, votedFor: node.votedFor, log: node.log.length };\n      return { type: 'RequestVoteResponse', term: node.currentTerm, from: node.id, to: request.from, data: more };",
      ],
    ],
  },
  {
    id: 'leader-has-the-vote',
    style: "if it hasn't voted in a term, notes the leader as its vote",
    file: 'consensus/follower.ts',
    replace: [
      [
        '  node.leader = leader;\n',
        '  node.leader = leader;\n  if (node.votedFor === null) effects.persist = true;\n  node.votedFor ??= leader;\n',
      ],
    ],
  },
  {
    id: 'writes-every-time',
    style: 'writes to disk before every response, even if nothing has changed',
    file: 'consensus/core.ts',
    replace: [
      ['  const effects = new Effects();\n', '  const effects = new Effects();\n  effects.persist = true;\n'],
    ],
  },
  {
    id: 'asks-the-last-first',
    style: 'asks its peers in a different order, and counts votes in a list',
    file: ELECTION,
    replace: [
      ['for (const to of node.peers) {', 'for (const to of [...node.peers].reverse()) {'],
      [
        '  node.votes.add(from);\n  if (hasMajority(node.votes.size, node.clusterSize)) becomeLeader(node, effects);\n',
        '  node.votes.add(from);\n  const given = [node.id, ...node.peers].filter((voter) => node.votes.has(voter));\n  if (2 * given.length > node.peers.length + 1) becomeLeader(node, effects);\n',
      ],
    ],
  },
  {
    id: 'heard-with-the-next-heartbeat',
    style: 'as a new leader, sends nothing before the next heartbeat',
    file: 'consensus/leader.ts',
    replace: [['  sendToAll(node, effects);\n}\n\n', '}\n\n']],
  },
  {
    id: 'no-vote-beside-a-leader',
    style: 'votes for no one in a term whose leader it knows',
    file: 'consensus/election.ts',
    replace: [
      [
        'term === node.currentTerm && isFree',
        "term === node.currentTerm && node.state === 'follower' && (node.leader === null || node.leader === from) && isFree",
      ],
    ],
  },
  {
    id: 'asks-again',
    style: 'repeats its request for a vote until it gets a response',
    file: 'consensus/shell.ts',
    replace: [
      [
        "      if (this.node.state === 'leader') this.#happened({ type: 'heartbeatTimeout' });\n",
        "      if (this.node.state === 'leader') this.#happened({ type: 'heartbeatTimeout' });\n      if (this.node.state !== 'candidate') return;\n      for (const message of this.#asked) if (!this.node.votes.has(message.to)) void this.#ask(message);\n",
      ],
      [
        '    for (const message of effects.send) void this.#ask(message);\n',
        "    for (const message of effects.send) void this.#ask(message);\n    if (effects.send[0]?.type === 'RequestVote') this.#asked = effects.send;\n",
      ],
      [
        '  #working = false;\n',
        '  /** Requests that a candidate repeats until it gets a response. */\n  #asked: RaftMessage[] = [];\n  #working = false;\n',
      ],
    ],
  },
  oneAfterTheOther,
  {
    id: 'an-entry-proves-a-leader',
    style:
      'refuses its vote if its own log already has an entry from this term, because then the term has a leader',
    file: 'consensus/election.ts',
    replace: [
      [
        'const voteGranted = term === node.currentTerm && isFree && isUpToDate;',
        'const voteGranted = term === node.currentTerm && own.term < term && isFree && isUpToDate;',
      ],
    ],
  },
  {
    id: 'sets-every-effect',
    style: 'says explicitly that a later term does not restart the election timer',
    file: 'consensus/election.ts',
    replace: [
      [
        `    node.votedFor = null;
`,
        `    node.votedFor = null;
    effects.resetElectionTimer = false;
`,
      ],
    ],
  },
  {
    id: 'repeats-its-vote',
    style:
      "gives a candidate that already has this term's vote the same response again, without comparing the logs again",
    file: 'consensus/election.ts',
    replace: [
      [
        `  const { lastLogIndex, lastLogTerm } = data;
`,
        `  // A candidate that already has this term's vote gets the same response again.
  if (term === node.currentTerm && node.votedFor !== null) return { voteGranted: node.votedFor === from };
  const { lastLogIndex, lastLogTerm } = data;
`,
      ],
    ],
  },
  {
    id: 'needs-what-is-committed',
    style: 'refuses a candidate whose log is shorter than what this node knows to be committed',
    file: 'consensus/election.ts',
    replace: [
      [
        `  const isFree = node.votedFor === null || node.votedFor === from;
`,
        `  // Every later leader has all committed entries, so a candidate that lacks some of them can't become one.
  if (lastLogIndex < node.commitIndex) return { voteGranted: false };
  const isFree = node.votedFor === null || node.votedFor === from;
`,
      ],
    ],
  },
  {
    id: 'remembers-who-refused',
    style: "also remembers in the node's state who refused, to report a failed election",
    file: 'consensus/election.ts',
    replace: [
      [
        `  if (!data.voteGranted) return;
`,
        `  if (!data.voteGranted) {
    const candidate: Candidate = node;
    candidate.refusedBy = new Set([...(candidate.refusedBy ?? []), from]);
    if (candidate.refusedBy.size === node.peers.length) console.error(\`\${node.id}: everybody refused in term \${term}\`);
    return;
  }
`,
      ],
      [
        `  node.votes = new Set([node.id]);
`,
        `  node.votes = new Set([node.id]);
  (node as Candidate).refusedBy = new Set();
`,
      ],
      [
        `/**
 * Becomes a follower in this term, without knowing the leader yet.`,
        `/** A candidate also remembers who refused, which helps to find out why an election failed. */
interface Candidate extends RaftNode {
  refusedBy?: Set<string>;
}

/**
 * Becomes a follower in this term, without knowing the leader yet.`,
      ],
    ],
  },
  {
    id: 'more-state',
    style: 'adds a field to the node, and one to the effects',
    file: 'consensus/election.ts',
    replace: [
      [
        '  node.currentTerm += 1;\n',
        `  node.currentTerm += 1;
  node.refusals.clear();
  effects.notes.push('election');
`,
      ],
    ],
    elsewhere: {
      'consensus/state.ts': [
        ['  votes: Set<string>;', '  votes: Set<string>;\n  refusals: Set<string>;'],
        ['    votes: new Set(),', '    votes: new Set(),\n    refusals: new Set(),'],
      ],
      'consensus/effects.ts': [['  persist = false;', '  persist = false;\n  notes: string[] = [];']],
    },
  },
  {
    id: 'unused-results',
    style: 'returns values that nothing reads',
    file: ELECTION,
    replace: [
      ['effects: Effects,\n): void {', 'effects: Effects,\n): unknown {'],
      ['if (!data.voteGranted) return;', 'if (!data.voteGranted) return false;'],
      ['becomeLeader(node, effects);', 'becomeLeader(node, effects);\n  return node.votes;'],
    ],
  },
];

export const python: Variant[] = [
  preVoteInPython,
  {
    id: 'refuses-by-reason',
    style: 'checks one condition after another',
    file: 'consensus/election.py',
    replace: [
      [
        `    is_up_to_date = (data.last_log_term, data.last_log_index) >= (own_term, own_index)
    is_free = node.voted_for is None or node.voted_for == message.from_
    vote_granted = message.term == node.current_term and is_free and is_up_to_date
`,
        `    if data.last_log_term == own_term:
        is_up_to_date = data.last_log_index >= own_index
    else:
        is_up_to_date = data.last_log_term > own_term
    vote_granted = is_up_to_date and message.term == node.current_term and node.voted_for in (None, message.from_)
`,
      ],
    ],
  },
  {
    id: 'more-state',
    style: 'adds a field without a default to the node',
    file: 'consensus/election.py',
    replace: [
      [
        '    node.current_term += 1\n',
        `    node.current_term += 1
    node.refusals.clear()
`,
      ],
    ],
    elsewhere: {
      'consensus/state.py': [
        [
          '    cluster_size: int\n',
          `    cluster_size: int
    refusals: set[str]
`,
        ],
        ['        id=id,', '        id=id,\n        refusals=set(),'],
      ],
    },
  },
  {
    id: 'unused-results',
    style: 'returns values that nothing reads',
    file: 'consensus/election.py',
    replace: [
      ['vote_granted:\n        return\n', 'vote_granted:\n        return False\n'],
      ['become_leader(node, effects)', 'become_leader(node, effects)\n    return node.state'],
    ],
  },
];
