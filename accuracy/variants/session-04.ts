import type { Variant } from '../alteration.ts';
import { preVoteInTheStore } from './other-elections.ts';

export const typescript: Variant[] = [
  preVoteInTheStore,
  {
    id: 'own-disk-and-followers-at-once',
    style: 'writes to its own disk and waits for the majority at the same time',
    file: 'store/replicated/write.ts',
    replace: [
      [
        '  await leadership.store(entry);\n  if (!(await isSafe(entry.index))) throw mayBeLost(key);\n',
        '  const [, safe] = await Promise.all([leadership.store(entry), isSafe(entry.index)]);\n  if (!safe) throw mayBeLost(key);\n',
      ],
    ],
  },
  {
    id: 'counts-who-has-it',
    style: 'finds the majority by counting, from the highest index down',
    file: 'store/replicated/write.ts',
    replace: [
      [
        '  const descending = [...stored].sort((a, b) => b - a);\n  return descending[Math.floor(stored.length / 2)] ?? 0;\n',
        `  let majority = 0;
  for (const candidate of stored) {
    const have = stored.filter((index) => index >= candidate).length;
    if (have > stored.length / 2) majority = Math.max(majority, candidate);
  }
  return majority;
`,
      ],
    ],
  },
  {
    id: 'refuses-by-reason',
    style: 'checks one condition after another, and writes nothing if nothing is new',
    file: 'store/replicated/take-over.ts',
    replace: [
      [
        `  if (part.term < currentTerm) return false;
  if (log.termAt(part.prevIndex) !== part.prevTerm) return false;
  log.merge(part.entries);
  await log.sync();
  return true;
`,
        `  const isStale = part.term < currentTerm;
  const hasGap = part.prevIndex > log.lastIndex;
  const isOther = !hasGap && log.termAt(part.prevIndex) !== part.prevTerm;
  if (isStale || hasGap || isOther) return false;
  const isNews = part.entries.some(({ index, term }) => log.termAt(index) !== term);
  if (isNews) log.merge(part.entries);
  await log.sync();
  return true;
`,
      ],
    ],
  },
  {
    id: 'one-expression',
    style: 'decides on a vote in one expression',
    file: 'store/replicated/vote.ts',
    replace: [
      [
        `  if (request.term < voter.term) return false;
  if (voter.votedFor !== null && voter.votedFor !== request.candidate) return false;
  if (request.lastLogTerm !== voter.lastLogTerm) return request.lastLogTerm > voter.lastLogTerm;
  return request.lastLogIndex >= voter.lastLogIndex;
`,
        `  const isFree = voter.votedFor === null || voter.votedFor === request.candidate;
  const ahead = request.lastLogTerm - voter.lastLogTerm || request.lastLogIndex - voter.lastLogIndex;
  return request.term >= voter.term && isFree && ahead >= 0;
`,
      ],
    ],
  },
  {
    id: 'follows-before-it-enters',
    style: 'becomes a follower first, and then enters the term',
    file: 'store/replicated/election.ts',
    replace: [
      [
        `    this.#state.enterTerm(term, null);
    this.becomeFollower(null);
`,
        `    this.becomeFollower(null);
    this.#state.enterTerm(term, null);
`,
      ],
    ],
  },
  {
    id: 'no-vote-once-the-term-has-a-leader',
    style: "refuses early if its own log already has an entry from the candidate's term",
    file: 'store/replicated/vote.ts',
    replace: [
      [
        `  if (request.term < voter.term) return false;
`,
        `  if (request.term < voter.term) return false;
  // This node already has an entry from that term, so the term already has a leader.
  if (voter.lastLogTerm >= request.term) return false;
`,
      ],
    ],
  },
  {
    id: 'same-term-means-same-log',
    style:
      "skips the comparison of terms if its log already ends with an entry from this leader's term, and only looks for a gap",
    file: 'store/replicated/take-over.ts',
    replace: [
      [
        `  if (log.termAt(part.prevIndex) !== part.prevTerm) return false;
`,
        `  // A log that ends with an entry from this very leader is a copy of the leader's, so there can only be a gap.
  const isCopy = log.lastTerm === part.term;
  if (isCopy ? part.prevIndex > log.lastIndex : log.termAt(part.prevIndex) !== part.prevTerm) return false;
`,
      ],
    ],
  },
  {
    id: 'one-message-for-several-writes',
    style: 'waits 2 ms before it sends, so that writes that arrive together go out in one message',
    file: 'store/replicated/write.ts',
    replace: [
      [
        `/**
 * Writes a key on the leader.
`,
        `/** The leaders that will send their followers the latest entries in a moment. */
const aboutToSend = new WeakSet<LeadersLog>();

function sendSoon(leadership: LeadersLog): void {
  if (aboutToSend.has(leadership)) return;
  aboutToSend.add(leadership);
  setTimeout(() => {
    aboutToSend.delete(leadership);
    leadership.sendToFollowers();
  }, 2);
}

/**
 * Writes a key on the leader.
`,
      ],
      [
        `  leadership.sendToFollowers();
  await leadership.store(entry);
`,
        `  sendSoon(leadership);
  await leadership.store(entry);
`,
      ],
    ],
  },
  {
    id: 'change-with-fields-in-another-order',
    style: 'passes on a new object with the same two fields, in another order',
    file: 'store/replicated/write.ts',
    replace: [
      [
        `  const entry = leadership.append(key, change);
`,
        `  // Only these two fields belong in the log.
  const { deleted, value } = change;
  const entry = leadership.append(key, { deleted, value });
`,
      ],
    ],
  },
  {
    id: 'sends-again-while-it-waits',
    style: 'calls sendToFollowers again every 100 ms until the entry is safe',
    file: 'store/replicated/write.ts',
    replace: [
      [
        `  await leadership.store(entry);
  if (!(await isSafe(entry.index))) throw mayBeLost(key);
  return entry;
`,
        `  // A follower that didn't respond the first time gets another chance.
  const again = setInterval(() => leadership.sendToFollowers(), 100);
  try {
    await leadership.store(entry);
    if (!(await isSafe(entry.index))) throw mayBeLost(key);
    return entry;
  } finally {
    clearInterval(again);
  }
`,
      ],
    ],
  },
  {
    id: 'empty-logs-first',
    style: 'deals with empty logs first, and recognizes them by their length',
    file: 'store/replicated/vote.ts',
    replace: [
      [
        '  if (request.lastLogTerm !== voter.lastLogTerm) return',
        `  // Nothing is behind an empty log, and an empty log is behind all others.
  if (voter.lastLogIndex === 0) return true;
  if (request.lastLogIndex === 0) return false;
  if (request.lastLogTerm !== voter.lastLogTerm) return`,
      ],
    ],
  },
  {
    id: 'repeats-its-vote',
    style:
      'gives a candidate that already has its vote the same response again, without comparing the logs again',
    file: 'store/replicated/vote.ts',
    replace: [
      [
        `  if (voter.votedFor !== null && voter.votedFor !== request.candidate) return false;
`,
        `  // A candidate that already has this term's vote gets the same response again.
  if (voter.votedFor !== null) return voter.votedFor === request.candidate;
`,
      ],
    ],
  },
  {
    id: 'says-whether-it-stepped-down',
    style: 'returns whether the term was later, although nothing reads that',
    file: 'store/replicated/election.ts',
    replace: [
      ['observeTerm(term: number): void', 'observeTerm(term: number): boolean'],
      ['if (term <= this.#state.term) return;', 'if (term <= this.#state.term) return false;'],
      [
        'enterTerm(term, null);\n    this.becomeFollower(null);',
        'enterTerm(term, null);\n    this.becomeFollower(null);\n    return true;',
      ],
    ],
  },
];

export const python: Variant[] = [
  {
    id: 'compares-pairs',
    style: 'compares (term, index) as pairs',
    file: 'store/replicated/vote.py',
    replace: [
      [
        `    if request.last_log_term != voter.last_log_term:
        return request.last_log_term > voter.last_log_term
    return request.last_log_index >= voter.last_log_index
`,
        `    mine = (voter.last_log_term, voter.last_log_index)
    return (request.last_log_term, request.last_log_index) >= mine
`,
      ],
    ],
  },
  {
    id: 'disk-in-turns',
    style: 'lets only one write at a time use the disk',
    file: 'store/replicated/write.py',
    replace: [
      ['from collections.abc', 'import asyncio\nfrom collections.abc'],
      ['async def write(\n', '_disk = asyncio.Lock()\n\n\nasync def write(\n'],
      [
        '    await leadership.store(entry)\n',
        '    async with _disk:\n        await leadership.store(entry)\n',
      ],
    ],
  },
  {
    id: 'other-kinds-of-records',
    style: 'declares its records as a TypedDict and a plain class, without type hints',
    file: 'store/replicated/vote.py',
    replace: [
      ['@dataclass(slots=True)\nclass Voter:', 'from typing import TypedDict\nclass Voter(TypedDict):'],
      [
        '@dataclass(slots=True)\nclass VoteRequest:',
        `class VoteRequest:
    def __init__(self, term, candidate, last_log_term, last_log_index):
        self.term, self.candidate = term, candidate
        self.last_log_term, self.last_log_index = last_log_term, last_log_index
`,
      ],
      [
        '(voter: Voter, request: VoteRequest) -> bool:',
        `(voter, request):
    from types import SimpleNamespace
    voter = SimpleNamespace(**voter)`,
      ],
    ],
  },
  {
    id: 'keywords-in-any-order',
    style: 'names the arguments of append, and passes them in another order',
    file: 'store/replicated/write.py',
    replace: [['leadership.append(key, change)', 'leadership.append(change=change, key=key)']],
  },
  {
    id: 'says-whether-it-stepped-down',
    style: 'returns whether the term was later, although nothing reads that',
    file: 'store/replicated/election.py',
    replace: [
      [
        'if term <= self._state.term:\n            return\n',
        'if term <= self._state.term:\n            return False\n',
      ],
      [
        'enter_term(term, None)\n        self.become_follower(None)',
        'enter_term(term, None)\n        self.become_follower(None)\n        return True',
      ],
    ],
  },
];
