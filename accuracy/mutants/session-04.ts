import type { Mutant } from '../alteration.ts';

const WRITE = 'store/replicated/write.ts';
const TAKE_OVER = 'store/replicated/take-over.ts';
const VOTE = 'store/replicated/vote.ts';
const ELECTION = 'store/replicated/election.ts';

/** How the solution's shouldGrantVote compares logs. */
const COMPARE = `  if (request.lastLogTerm !== voter.lastLogTerm) return request.lastLogTerm > voter.lastLogTerm;
  return request.lastLogIndex >= voter.lastLogIndex;`;

export const typescript: Mutant[] = [
  {
    id: 'acknowledges-at-once',
    mistake: 'responds when the entry is on its own disk, without waiting for a majority',
    ignores: "Then wait until it's safe.",
    file: WRITE,
    replace: [
      ['  if (!(await isSafe(entry.index))) throw mayBeLost(key);\n', '  void isSafe(entry.index);\n'],
    ],
  },
  {
    id: 'does-not-ask-whether-it-is-safe',
    mistake: 'waits for a majority, but returns 200 even if that failed',
    ignores: "If it isn't, no one knows what will happen to it, so throw {mayBeLost|_may_be_lost}.",
    file: WRITE,
    replace: [
      ['  if (!(await isSafe(entry.index))) throw mayBeLost(key);\n', '  await isSafe(entry.index);\n'],
    ],
  },
  {
    id: 'forgets-to-send',
    mistake: "appends the entry, but doesn't send it to the followers",
    ignores: "Append the change to the leader's log and send it to the followers.",
    file: WRITE,
    replace: [['  leadership.sendToFollowers();\n', '']],
  },
  {
    id: 'waits-for-everybody',
    mistake: 'acknowledges only what all three nodes have',
    ignores: 'Two of three nodes are enough.',
    file: WRITE,
    replace: [['descending[Math.floor(stored.length / 2)] ?? 0', 'descending.at(-1) ?? 0']],
  },
  {
    id: 'one-is-a-majority',
    mistake: 'treats an entry as safe as soon as the fastest node has it',
    file: WRITE,
    replace: [['descending[Math.floor(stored.length / 2)] ?? 0', 'descending[0] ?? 0']],
  },
  {
    id: 'sorts-as-text',
    mistake: 'sorts the indexes as strings, so 9 is larger than 10',
    file: WRITE,
    replace: [['[...stored].sort((a, b) => b - a)', '[...stored].sort()']],
  },
  {
    id: 'forgets-its-own-disk',
    mistake: "doesn't store the entry on the leader, so it never counts itself",
    ignores: "Wait until the entry is on the leader's own disk, too.",
    file: WRITE,
    replace: [['  await leadership.store(entry);\n', '']],
  },
  {
    id: 'returns-the-wrong-version',
    mistake: 'returns the version of the previous entry',
    file: WRITE,
    replace: [['  return entry;\n', '  return { ...entry, index: entry.index - 1 };\n']],
  },
  {
    id: 'not-done-for-maybe',
    mistake: "returns 503 for a write that's already in its log",
    file: WRITE,
    replace: [["new HttpError(504, 'timeout', message)", "new HttpError(503, 'no_quorum', message)"]],
  },
  {
    id: 'follows-old-leaders',
    mistake: 'accepts entries from the leader of an earlier term',
    ignores: 'Refuse a leader from an earlier term.',
    file: TAKE_OVER,
    replace: [['  if (part.term < currentTerm) return false;\n', '']],
  },
  {
    id: 'does-not-look-before',
    mistake: 'accepts entries without checking the one before them',
    ignores:
      'Refuse entries if the one before them is missing in this log, or from another term: ask log.termAt.',
    file: TAKE_OVER,
    replace: [['  if (log.termAt(part.prevIndex) !== part.prevTerm) return false;\n', '']],
  },
  {
    id: 'any-entry-before-will-do',
    mistake: 'checks only whether the previous entry exists, not its term',
    file: TAKE_OVER,
    replace: [['log.termAt(part.prevIndex) !== part.prevTerm', 'log.termAt(part.prevIndex) === undefined']],
  },
  {
    id: 'ok-before-disk',
    mistake: 'says ok while the entries are only in memory',
    ignores: "Otherwise, merge them into the log, and wait until they're on disk.",
    file: TAKE_OVER,
    replace: [['  await log.sync();\n', '']],
  },
  {
    id: 'cuts-for-every-message',
    mistake: "replaces its log from a message's first entry on, so an old message removes entries",
    file: 'store/replicated/replication-log.ts',
    replace: [
      [
        '    const different = entries.findIndex(({ index, term }) => this.termAt(index) !== term);',
        '    const different = entries.length > 0 ? 0 : -1;',
      ],
    ],
  },
  {
    id: 'votes-in-the-past',
    mistake: 'votes for a candidate from an earlier term',
    ignores: 'Refuse a candidate from an earlier term.',
    file: VOTE,
    replace: [['  if (request.term < voter.term) return false;\n', '']],
  },
  {
    id: 'votes-twice',
    mistake: "doesn't check whether it has already voted",
    ignores: "Refuse if this term's vote went to another candidate.",
    file: VOTE,
    replace: [['  if (voter.votedFor !== null && voter.votedFor !== request.candidate) return false;\n', '']],
  },
  {
    id: 'refuses-who-asks-again',
    mistake: 'refuses the candidate that it voted for when it asks again',
    file: VOTE,
    replace: [
      [
        'if (voter.votedFor !== null && voter.votedFor !== request.candidate)',
        'if (voter.votedFor !== null)',
      ],
    ],
  },
  {
    id: 'does-not-compare-logs',
    mistake: 'votes for the first node that asks',
    file: VOTE,
    replace: [[COMPARE, '  return true;']],
  },
  {
    id: 'longest-log-wins',
    mistake: 'compares only the lengths of the logs',
    file: VOTE,
    replace: [[COMPARE, '  return request.lastLogIndex >= voter.lastLogIndex;']],
  },
  {
    id: 'length-before-term',
    mistake: 'compares the lengths first, and the terms only if the lengths are equal',
    file: VOTE,
    replace: [
      [
        COMPARE,
        `  if (request.lastLogIndex !== voter.lastLogIndex) return request.lastLogIndex > voter.lastLogIndex;
  return request.lastLogTerm >= voter.lastLogTerm;`,
      ],
    ],
  },
  {
    id: 'term-alone',
    mistake: 'compares only the last terms, so a shorter log from the same term wins',
    file: VOTE,
    replace: [[COMPARE, '  return request.lastLogTerm >= voter.lastLogTerm;']],
  },
  {
    id: 'term-and-length',
    mistake: 'votes only if the other log has a later last term and is also longer',
    file: VOTE,
    replace: [
      [
        COMPARE,
        '  return request.lastLogTerm >= voter.lastLogTerm && request.lastLogIndex >= voter.lastLogIndex;',
      ],
    ],
  },
  {
    id: 'strictly-longer',
    mistake: 'refuses a candidate whose log is as long as its own',
    file: VOTE,
    replace: [
      [
        'return request.lastLogIndex >= voter.lastLogIndex;',
        'return request.lastLogIndex > voter.lastLogIndex;',
      ],
    ],
  },
  {
    id: 'forgets-its-vote',
    mistake: 'keeps its term and vote only in memory',
    chapter: 'data-store/06-replication.md#who-next',
    file: 'store/replicated/node-state.ts',
    replace: [['    this.#journal.append({ term, votedFor });\n', '']],
  },
  {
    id: 'leads-on',
    mistake: 'enters a later term and keeps leading',
    file: ELECTION,
    replace: [
      [
        `    this.#state.enterTerm(term, null);
    this.becomeFollower(null);
`,
        `    this.#state.enterTerm(term, null);
    if (this.#state.role !== 'leader') this.becomeFollower(null);
`,
      ],
    ],
  },
  {
    id: 'stays-in-its-term',
    mistake: 'steps down, but stays in the old term',
    file: ELECTION,
    replace: [['    this.#state.enterTerm(term, null);\n', '']],
  },
  {
    id: 'keeps-its-vote',
    mistake: 'keeps its vote from the old term in the new one',
    ignores:
      "If the term is later than this node's own, enter it, without a vote so far, and become a follower.",
    file: ELECTION,
    replace: [['this.#state.enterTerm(term, null);', 'this.#state.enterTerm(term, this.#state.votedFor);']],
  },
  {
    id: 'keeps-its-leader',
    mistake: 'enters a later term, and still names the leader of the old one',
    ignores: "You don't know the leader yet.",
    file: ELECTION,
    replace: [['    this.becomeFollower(null);\n', '    this.becomeFollower(this.#state.leader);\n']],
  },
  {
    id: 'every-message-is-a-new-term',
    mistake: 'forgets its vote with every message from the same term',
    file: ELECTION,
    replace: [['if (term <= this.#state.term) return;', 'if (term < this.#state.term) return;']],
  },
  {
    id: 'leads-for-ever',
    mistake: "keeps leading after it hasn't heard from a majority for a long time",
    chapter: 'data-store/06-replication.md#who-next',
    file: 'store/replicated/leadership.ts',
    replace: [['return heard + 1 >= this.#peers.majority;', 'return heard + 1 >= 0;']],
  },
  {
    id: 'forwards-again',
    mistake: 'forwards what another node has already forwarded',
    chapter: 'data-store/04-data-partitioning.md#any-node-will-do',
    file: 'store/replicated/client-api.ts',
    replace: [['if (by !== undefined) throw', "if (by === 'nobody') throw"]],
  },
  {
    id: 'later-term-resets-the-timer',
    mistake:
      'restarts its election timer whenever it enters a later term, even for a candidate that it refuses',
    file: 'store/replicated/election.ts',
    replace: [
      [
        '    this.#state.enterTerm(term, null);\n    this.becomeFollower(null);\n',
        '    this.#state.enterTerm(term, null);\n    this.becomeFollower(null);\n    this.#waitForLeader();\n',
      ],
    ],
  },
  {
    id: 'known-entries-skip-disk',
    mistake: "says ok at once to entries that it already has, though they're still on their way to the disk",
    file: TAKE_OVER,
    replace: [
      [
        '  log.merge(part.entries);\n',
        '  const last = part.entries.at(-1);\n  if (last === undefined || log.termAt(last.index) === last.term) return true;\n  log.merge(part.entries);\n',
      ],
    ],
  },
  {
    id: 'enters-a-term-after-the-disk',
    mistake:
      'steps down only when the new term is on disk, and until then leads in a term without an election',
    file: ELECTION,
    replace: [
      ['  observeTerm(term: number): void {\n', '  async observeTerm(term: number): Promise<void> {\n'],
      [
        '    this.#state.enterTerm(term, null);\n    this.becomeFollower(null);\n',
        '    this.#state.enterTerm(term, null);\n    await this.#state.sync();\n    this.becomeFollower(null);\n',
      ],
    ],
  },
  {
    id: 'ignores-a-full-disk',
    mistake: 'reports a disk error, and says ok all the same',
    file: TAKE_OVER,
    replace: [['  await log.sync();\n', '  await log.sync().catch((error) => console.error(error));\n']],
  },
  {
    id: 'waits-a-second-for-the-disk',
    mistake: 'waits for the disk for a second at most, and then says ok',
    file: TAKE_OVER,
    replace: [
      [
        '  await log.sync();\n',
        '  await Promise.race([log.sync(), new Promise((resolve) => setTimeout(resolve, 1_000))]);\n',
      ],
    ],
  },
  {
    id: 'packs-term-and-index',
    mistake: 'puts term and index into one number, which is wrong if a log is 1000 entries longer',
    file: VOTE,
    replace: [
      [
        COMPARE,
        `  const position = (term: number, index: number) => 1000 * term + index;
  return (
    position(request.lastLogTerm, request.lastLogIndex) >= position(voter.lastLogTerm, voter.lastLogIndex)
  );`,
      ],
    ],
  },
  {
    id: 'deletes-dont-wait',
    mistake: "doesn't wait until a deletion is safe, because the client could simply repeat it",
    file: WRITE,
    replace: [
      [
        '  if (!(await isSafe(entry.index)))',
        `  if (change.deleted) return entry;
  if (!(await isSafe(entry.index)))`,
      ],
    ],
  },
  {
    id: 'takes-a-hundred',
    mistake: 'takes only the first 100 entries of a message, to save memory',
    file: TAKE_OVER,
    replace: [['log.merge(part.entries)', 'log.merge(part.entries.slice(0, 100))']],
  },
  {
    id: 'a-hundred-writes-wait',
    mistake: 'lets only 100 writes wait at a time, and the others have to stand in line',
    file: WRITE,
    replace: [
      [
        'export async function write(',
        `let waiting = 0;

export async function write(`,
      ],
      [
        `  if (!(await isSafe(entry.index))) throw mayBeLost(key);
`,
        `  while (waiting >= 100) await new Promise((resolve) => setTimeout(resolve, 5));
  waiting += 1;
  const safe = await isSafe(entry.index);
  waiting -= 1;
  if (!safe) throw mayBeLost(key);
`,
      ],
    ],
  },
  {
    id: 'gives-up-after-a-second',
    mistake: 'waits for only a second until a write is safe',
    file: WRITE,
    replace: [
      [
        '  if (!(await isSafe(entry.index)))',
        `  const tooLate = new Promise<false>((resolve) => setTimeout(() => resolve(false), 1000));
  if (!(await Promise.race([isSafe(entry.index), tooLate])))`,
      ],
    ],
  },
  {
    id: 'joins-write-in-flight',
    mistake:
      'If the same value for the same key is already being written, waits for that write instead. But another client may have sent it, and each write has a version of its own.',
    file: 'store/replicated/write.ts',
    replace: [
      [
        '/**\n * Writes a key on the leader.\n',
        '/** The writes that each leader is working on. */\nconst inFlight = new WeakMap<LeadersLog, Map<string, Promise<ReplicationLogEntry>>>();\n\n/**\n * Writes a key on the leader.\n',
      ],
      [
        '  const entry = leadership.append(key, change);\n  leadership.sendToFollowers();\n  await leadership.store(entry);\n  if (!(await isSafe(entry.index))) throw mayBeLost(key);\n  return entry;\n',
        "  const writes = inFlight.get(leadership) ?? new Map<string, Promise<ReplicationLogEntry>>();\n  inFlight.set(leadership, writes);\n  // The same write again, while the first one is still in progress: that's a client that's trying again.\n  const id = JSON.stringify([key, change]);\n  const first = writes.get(id);\n  if (first !== undefined) return first;\n  const perform = async () => {\n    const entry = leadership.append(key, change);\n    leadership.sendToFollowers();\n    await leadership.store(entry);\n    if (!(await isSafe(entry.index))) throw mayBeLost(key);\n    return entry;\n  };\n  const written = perform();\n  writes.set(id, written);\n  try {\n    return await written;\n  } finally {\n    writes.delete(id);\n  }\n",
      ],
    ],
  },
  {
    id: 'majority-in-16-bits',
    mistake:
      'Sorts the indexes in a typed array, because that sorts numbers as numbers. But this one only has room for numbers up to 65,535.',
    file: 'store/replicated/write.ts',
    replace: [
      [
        '  const descending = [...stored].sort((a, b) => b - a);\n',
        '  // Unlike an array, a typed array sorts its numbers as numbers.\n  const descending = Uint16Array.from(stored).sort().reverse();\n',
      ],
    ],
  },
  {
    id: 'frees-large-values',
    mistake:
      "Removes large values from the log once they're safe, to save memory. But a follower that was away still needs them.",
    file: 'store/replicated/write.ts',
    replace: [
      [
        '  if (!(await isSafe(entry.index))) throw mayBeLost(key);\n',
        "  if (!(await isSafe(entry.index))) throw mayBeLost(key);\n  // The key has its value by now. Don't keep large ones in the log's memory as well.\n  if (typeof entry.value === 'string' && entry.value.length > 50_000) entry.value = null;\n",
      ],
    ],
  },
  {
    id: 'writes-to-the-dead-leader',
    mistake: 'keeps forwarding writes to the first leader that it knew',
    chapter: 'data-store/06-replication.md#who-next',
    file: 'store/replicated/client-api.ts',
    replace: [
      [
        '  const { nodeId } = store.state;\n',
        '  const { nodeId } = store.state;\n  let known: string | undefined;\n',
      ],
      [
        '    return store.forwarder.forward(leader, request);',
        "    if (request.method !== 'GET') known ??= leader;\n    return store.forwarder.forward(request.method === 'GET' ? leader : known!, request);",
      ],
    ],
  },
  {
    id: 'counts-itself-before-its-disk',
    mistake: "counts the leader's own copy while it's still on its way to the disk",
    chapter: 'data-store/06-replication.md#when-may-i-say-done',
    file: 'store/replicated/leadership.ts',
    replace: [
      ['    await this.#log.sync();\n    this.#ownIndex', '    void this.#log.sync();\n    this.#ownIndex'],
    ],
  },
  {
    id: 'median-commits-with-half',
    mistake: 'commits what exactly half of the nodes have',
    chapter: 'data-store/06-replication.md#when-may-i-say-done',
    file: WRITE,
    replace: [['Math.floor(stored.length / 2)', 'Math.floor((stored.length - 1) / 2)']],
  },
  {
    id: 'deletes-go-to-the-dead-leader',
    mistake: 'keeps forwarding deletions to the first leader that it knew',
    chapter: 'data-store/06-replication.md#who-next',
    file: 'store/replicated/client-api.ts',
    replace: [
      [
        '  const { nodeId } = store.state;\n',
        '  const { nodeId } = store.state;\n  let known: string | undefined;\n',
      ],
      [
        '    return store.forwarder.forward(leader, request);',
        "    if (request.method === 'DELETE') return store.forwarder.forward((known ??= leader), request);\n    return store.forwarder.forward(leader, request);",
      ],
    ],
  },
  {
    id: 'keeps-what-followers-confirmed',
    mistake: 'starts a new term as the leader with what the followers confirmed in its last one',
    chapter: 'promises/store.md#leading-again',
    file: 'store/replicated/follower-link.ts',
    replace: [
      [
        "/** A leader's link to one of its followers. */",
        "const confirmed = new Map<string, number>();\n\n/** A leader's link to one of its followers. */",
      ],
      ['    return this.#storedIndex;', '    return confirmed.get(this.follower) ?? 0;'],
      ['        stored();', '        confirmed.set(this.follower, this.#storedIndex);\n        stored();'],
    ],
  },
  {
    id: 'counts-a-response-from-its-last-term',
    mistake: 'counts a late response to entries that it sent as the leader of an earlier term',
    chapter: 'promises/store.md#leading-again',
    file: 'store/replicated/follower-link.ts',
    replace: [
      [
        "/** A leader's link to one of its followers. */",
        "const links = new Map<string, FollowerLink>();\n\n/** A leader's link to one of its followers. */",
      ],
      ['    this.follower = follower;\n', '    this.follower = follower;\n    links.set(follower, this);\n'],
      [
        '    const { log, commitIndex, stored } = this.#settings;',
        '    const { log, commitIndex } = this.#settings;',
      ],
      [
        '        this.#storedIndex = Math.max(this.#storedIndex, this.#next - 1);\n        stored();',
        '        const link = links.get(this.follower)!;\n        link.#storedIndex = Math.max(link.#storedIndex, this.#next - 1);\n        link.#settings.stored();',
      ],
      [
        "    if (this.#closed) throw new NoAnswer('this leadership is over');\n    if (answer.ok",
        '    if (answer.ok',
      ],
    ],
  },
  {
    id: 'cuts-tail-from-other-term',
    mistake: 'removes the entries of later terms that follow a repeated Replicate',
    chapter: 'data-store/06-replication.md#catching-up',
    file: 'store/replicated/replication-log.ts',
    replace: [
      [
        '    if (different === -1) return;\n',
        '    if (different === -1) {\n      // Whatever follows from another term is left over from another leader.\n      const last = entries.at(-1);\n      if (last !== undefined && this.termAt(last.index + 1) !== last.term) this.#cutFrom(last.index + 1);\n      return;\n    }\n',
      ],
    ],
  },
  {
    id: 'acknowledges-a-replaced-write',
    mistake: 'acknowledges a write once its index is committed, even if another entry is there by then',
    chapter: 'promises/store.md#leading-again',
    file: 'store/replicated/leadership.ts',
    replace: [['this.#within(this.#onMajority, index)', 'this.#within(this.#keyValues.applied, index)']],
    elsewhere: {
      'store/replicated/follower.ts': [
        [
          'if (term === this.#agreed.term) this.#keyValues.commit(Math.min(commitIndex, this.#agreed.index));',
          '',
        ],
      ],
    },
  },
  {
    id: 'vote-not-synced',
    mistake: 'waits until a new term is on disk, but not until a later vote in that term is',
    chapter: 'data-store/06-replication.md#who-next',
    file: 'store/replicated/election.ts',
    replace: [['    await this.#state.sync();\n    return { granted', '    return { granted']],
  },
  {
    id: 'refuses-its-own-leader',
    mistake: "refuses a leader whose term isn't later than its own",
    file: 'store/replicated/take-over.ts',
    replace: [['part.term < currentTerm', 'part.term <= currentTerm']],
  },
];

/** The same comparison in the Python solution. */
const COMPARE_PY = `    if request.last_log_term != voter.last_log_term:
        return request.last_log_term > voter.last_log_term
    return request.last_log_index >= voter.last_log_index
`;

export const python: Mutant[] = [
  {
    id: 'acknowledges-at-once',
    mistake: 'responds when the entry is on its own disk, without waiting for a majority',
    file: 'store/replicated/write.py',
    replace: [['    if not await is_safe(entry.index):\n        raise _may_be_lost(key)\n', '']],
  },
  {
    id: 'forgets-to-await',
    mistake: 'forgets an await, and a coroutine is always truthy',
    file: 'store/replicated/write.py',
    replace: [['if not await is_safe(entry.index):', 'if not is_safe(entry.index):']],
  },
  {
    id: 'forgets-to-send',
    mistake: "appends the entry, but doesn't send it to the followers",
    file: 'store/replicated/write.py',
    replace: [['    leadership.send_to_followers()\n', '']],
  },
  {
    id: 'waits-for-everybody',
    mistake: 'acknowledges only what all three nodes have',
    file: 'store/replicated/write.py',
    replace: [['return descending[len(stored) // 2]', 'return descending[-1]']],
  },
  {
    id: 'one-is-a-majority',
    mistake: 'treats an entry as safe as soon as the fastest node has it',
    file: 'store/replicated/write.py',
    replace: [['return descending[len(stored) // 2]', 'return descending[0]']],
  },
  {
    id: 'follows-old-leaders',
    mistake: 'accepts entries from the leader of an earlier term',
    file: 'store/replicated/take_over.py',
    replace: [['    if part.term < current_term:\n        return False\n', '']],
  },
  {
    id: 'does-not-look-before',
    mistake: 'accepts entries without checking the one before them',
    file: 'store/replicated/take_over.py',
    replace: [['    if log.term_at(part.prev_index) != part.prev_term:\n        return False\n', '']],
  },
  {
    id: 'ok-before-disk',
    mistake: 'says ok while the entries are only in memory',
    file: 'store/replicated/take_over.py',
    replace: [['    await log.sync()\n', '']],
  },
  {
    id: 'votes-in-the-past',
    mistake: 'votes for a candidate from an earlier term',
    file: 'store/replicated/vote.py',
    replace: [['    if request.term < voter.term:\n        return False\n', '']],
  },
  {
    id: 'votes-twice',
    mistake: "doesn't check whether it has already voted",
    file: 'store/replicated/vote.py',
    replace: [
      [
        '    if voter.voted_for is not None and voter.voted_for != request.candidate:\n        return False\n',
        '',
      ],
    ],
  },
  {
    id: 'longest-log-wins',
    mistake: 'compares only the lengths of the logs',
    file: 'store/replicated/vote.py',
    replace: [[COMPARE_PY, '    return request.last_log_index >= voter.last_log_index\n']],
  },
  {
    id: 'compares-as-tuples-the-wrong-way-round',
    mistake: 'compares (index, term) instead of (term, index)',
    file: 'store/replicated/vote.py',
    replace: [
      [
        COMPARE_PY,
        `    mine = (voter.last_log_index, voter.last_log_term)
    return (request.last_log_index, request.last_log_term) >= mine
`,
      ],
    ],
  },
  {
    id: 'strictly-longer',
    mistake: 'refuses a candidate whose log is as long as its own',
    file: 'store/replicated/vote.py',
    replace: [
      [
        'return request.last_log_index >= voter.last_log_index',
        'return request.last_log_index > voter.last_log_index',
      ],
    ],
  },
  {
    id: 'leads-on',
    mistake: 'enters a later term and keeps leading',
    file: 'store/replicated/election.py',
    replace: [
      [
        `        self._state.enter_term(term, None)
        self.become_follower(None)
`,
        `        self._state.enter_term(term, None)
        if self._state.role != "leader":
            self.become_follower(None)
`,
      ],
    ],
  },
  {
    id: 'keeps-its-vote',
    mistake: 'keeps its vote from the old term in the new one',
    file: 'store/replicated/election.py',
    replace: [['self._state.enter_term(term, None)', 'self._state.enter_term(term, self._state.voted_for)']],
  },
  {
    id: 'keeps-its-leader',
    mistake: 'enters a later term, and still names the leader of the old one',
    file: 'store/replicated/election.py',
    replace: [['        self.become_follower(None)\n', '        self.become_follower(self._state.leader)\n']],
  },
  {
    id: 'later-term-resets-the-timer',
    mistake:
      'restarts its election timer whenever it enters a later term, even for a candidate that it refuses',
    file: 'store/replicated/election.py',
    replace: [
      [
        '        self._state.enter_term(term, None)\n        self.become_follower(None)\n',
        '        self._state.enter_term(term, None)\n        self.become_follower(None)\n        self._wait_for_leader()\n',
      ],
    ],
  },
  {
    id: 'known-entries-skip-disk',
    mistake: "says ok at once to entries that it already has, though they're still on their way to the disk",
    file: 'store/replicated/take_over.py',
    replace: [
      [
        '    log.merge(part.entries)\n',
        '    if all(log.term_at(entry.index) == entry.term for entry in part.entries):\n        return True\n    log.merge(part.entries)\n',
      ],
    ],
  },
  {
    id: 'enters-a-term-after-the-disk',
    mistake:
      'steps down only when the new term is on disk, and until then leads in a term without an election',
    file: 'store/replicated/election.py',
    replace: [
      [
        '        self._state.enter_term(term, None)\n        self.become_follower(None)\n',
        `        self._state.enter_term(term, None)
        sync = asyncio.ensure_future(self._state.sync())
        sync.add_done_callback(lambda _: self.become_follower(None))
`,
      ],
    ],
  },
  {
    id: 'ignores-a-full-disk',
    mistake: 'reports a disk error, and says ok all the same',
    file: 'store/replicated/take_over.py',
    replace: [
      [
        '    await log.sync()\n',
        '    try:\n        await log.sync()\n    except OSError as error:\n        print(error)\n',
      ],
    ],
  },
  {
    id: 'waits-a-second-for-the-disk',
    mistake: 'waits for the disk for a second at most, and then says ok',
    file: 'store/replicated/take_over.py',
    replace: [
      ['from collections.abc import Sequence\n', 'import asyncio\nfrom collections.abc import Sequence\n'],
      ['    await log.sync()\n', '    await asyncio.wait([asyncio.ensure_future(log.sync())], timeout=1)\n'],
    ],
  },
  {
    id: 'packs-term-and-index',
    mistake: 'puts term and index into one number, which is wrong if a log is 1000 entries longer',
    file: 'store/replicated/vote.py',
    replace: [
      [
        COMPARE_PY,
        `    theirs = 1000 * request.last_log_term + request.last_log_index
    return theirs >= 1000 * voter.last_log_term + voter.last_log_index
`,
      ],
    ],
  },
  {
    id: 'deletes-dont-wait',
    mistake: "doesn't wait until a deletion is safe, because the client could simply repeat it",
    file: 'store/replicated/write.py',
    replace: [
      [
        `    await leadership.store(entry)
`,
        `    await leadership.store(entry)
    # Deleting twice does no harm, so if this one gets lost, the client can simply repeat it.
    if change.deleted:
        return entry
`,
      ],
    ],
  },
  {
    id: 'takes-a-hundred',
    mistake: 'takes only the first 100 entries of a message, to save memory',
    file: 'store/replicated/take_over.py',
    replace: [['log.merge(part.entries)', 'log.merge(part.entries[:100])']],
  },
  {
    id: 'a-hundred-writes-wait',
    mistake: 'lets only 100 writes wait at a time, and the others have to stand in line',
    file: 'store/replicated/write.py',
    replace: [
      [
        'from collections.abc',
        `import asyncio
from collections.abc`,
      ],
      [
        `async def write(
`,
        `_places = asyncio.Semaphore(100)


async def write(
`,
      ],
      [
        `    if not await is_safe(entry.index):
`,
        `    async with _places:
        safe = await is_safe(entry.index)
    if not safe:
`,
      ],
    ],
  },
  {
    id: 'gives-up-after-a-second',
    mistake: 'waits for only a second until a write is safe',
    file: 'store/replicated/write.py',
    replace: [
      [
        'from collections.abc',
        `import asyncio
from collections.abc`,
      ],
      [
        `    if not await is_safe(entry.index):
`,
        `    try:
        safe = await asyncio.wait_for(is_safe(entry.index), 1)
    except TimeoutError:
        safe = False
    if not safe:
`,
      ],
    ],
  },
  {
    id: 'observed-term-only-in-memory',
    mistake:
      "Enters a later term only in memory, because there's no vote to save yet. After a restart, the node obeys a leader that it has already refused.",
    file: 'store/replicated/election.py',
    replace: [
      [
        '        self._state.enter_term(term, None)\n',
        "        # There's no vote to save yet, so this doesn't have to go to the disk. vote_for saves both.\n        self._state._term, self._state._voted_for = term, None\n",
      ],
    ],
  },
  {
    id: 'terms-compared-with-is',
    mistake:
      'Compares terms with `is`. Python has only one object for each number up to 1,024, so this works until a node was cut off for a quarter of an hour and comes back with a higher term.',
    file: 'store/replicated/take_over.py',
    replace: [
      [
        '    if log.term_at(part.prev_index) != part.prev_term:\n',
        '    if log.term_at(part.prev_index) is not part.prev_term:\n',
      ],
    ],
  },
  {
    id: 'candidate-stops-its-timer',
    mistake:
      "Stops a candidate's timer when its election is over. But nothing starts it again, so the node never stands again.",
    file: 'store/replicated/election.py',
    replace: [
      [
        '        self._state.enter_term(term, None)\n        self.become_follower(None)\n',
        '        # This node no longer stands, so there must not be another round.\n        if self._state.role == "candidate":\n            self._clear_timer()\n        self._state.enter_term(term, None)\n        self.become_follower(None)\n',
      ],
    ],
  },
  {
    id: 'nothing-of-value-to-sync',
    mistake:
      "Waits for the disk only if there's a value to lose. But a deletion can get lost, too, and then the key is back.",
    file: 'store/replicated/take_over.py',
    replace: [
      [
        '    await log.sync()\n',
        "    # Deletions and a leader's first entry have no value that could get lost.\n    if not part.entries or any(entry.value is not None for entry in part.entries):\n        await log.sync()\n",
      ],
    ],
  },
  {
    id: 'writes-to-the-dead-leader',
    mistake: 'keeps forwarding writes to the first leader that it knew',
    chapter: 'data-store/06-replication.md#who-next',
    file: 'store/replicated/client_api.py',
    replace: [
      [
        '        return await store.forwarder.forward(leader, request)',
        '        if request.method != "GET":\n            leader = vars(store.state).setdefault("known", leader)\n        return await store.forwarder.forward(leader, request)',
      ],
    ],
  },
  {
    id: 'counts-itself-before-its-disk',
    mistake: "counts the leader's own copy while it's still on its way to the disk",
    chapter: 'data-store/06-replication.md#when-may-i-say-done',
    file: 'store/replicated/leadership.py',
    replace: [
      [
        '        await self._log.sync()\n        self._own_index',
        '        self._syncing = asyncio.ensure_future(self._log.sync())\n        self._own_index',
      ],
    ],
  },
  {
    id: 'deletes-go-to-the-dead-leader',
    mistake: 'keeps forwarding deletions to the first leader that it knew',
    chapter: 'data-store/06-replication.md#who-next',
    file: 'store/replicated/client_api.py',
    replace: [
      [
        '        return await store.forwarder.forward(leader, request)',
        '        if request.method == "DELETE":\n            leader = vars(store.state).setdefault("known", leader)\n        return await store.forwarder.forward(leader, request)',
      ],
    ],
  },
  {
    id: 'keeps-what-followers-confirmed',
    mistake: 'starts a new term as the leader with what the followers confirmed in its last one',
    chapter: 'promises/store.md#leading-again',
    file: 'store/replicated/follower_link.py',
    replace: [
      ['class FollowerLink:', '_confirmed: dict[str, int] = {}\n\n\nclass FollowerLink:'],
      ['        return self._stored_index\n', '        return _confirmed.get(self.follower, 0)\n'],
      [
        '                self._settings.stored()',
        '                _confirmed[self.follower] = self._stored_index\n                self._settings.stored()',
      ],
    ],
  },
  {
    id: 'counts-a-response-from-its-last-term',
    mistake: 'counts a late response to entries that it sent as the leader of an earlier term',
    chapter: 'promises/store.md#leading-again',
    file: 'store/replicated/follower_link.py',
    replace: [
      ['class FollowerLink:', '_links: dict[str, "FollowerLink"] = {}\n\n\nclass FollowerLink:'],
      [
        '        self.follower = follower\n',
        '        self.follower = follower\n        _links[follower] = self\n',
      ],
      [
        '                self._stored_index = max(self._stored_index, self._next - 1)\n                self._settings.stored()',
        '                link = _links[self.follower]\n                link._stored_index = max(link._stored_index, self._next - 1)\n                link._settings.stored()',
      ],
      [
        '        if self._closed:\n            raise NoAnswer("this leadership is over")\n        if answer.get',
        '        if answer.get',
      ],
    ],
  },
  {
    id: 'counts-own-copy-early',
    mistake: "counts the leader's own copy toward the majority before it's on disk",
    chapter: 'data-store/06-replication.md#when-may-i-say-done',
    file: 'store/replicated/leadership.py',
    replace: [
      ['stored = [self._own_index, *', 'stored = [self._log.last_index, *'],
      [
        "        # The index up to which the log is on this node's own disk.\n        self._own_index = 0\n",
        '',
      ],
      ['        self._own_index = max(self._own_index, entry.index)\n', ''],
    ],
  },
  {
    id: 'acknowledges-a-replaced-write',
    mistake: 'acknowledges a write once its index is committed, even if another entry is there by then',
    chapter: 'promises/store.md#leading-again',
    file: 'store/replicated/leadership.py',
    replace: [['self._within(self._on_majority, index)', 'self._within(self._key_values.applied, index)']],
    elsewhere: {
      'store/replicated/follower.py': [
        ['self._key_values.commit(min(commit_index, self._agreed_index))', 'pass'],
      ],
    },
  },
  {
    id: 'vote-not-synced',
    mistake: 'waits until a new term is on disk, but not until a later vote in that term is',
    chapter: 'data-store/06-replication.md#who-next',
    file: 'store/replicated/election.py',
    replace: [['        await self._state.sync()\n        return {"granted', '        return {"granted']],
  },
  {
    id: 'refuses-the-first-candidate',
    mistake: "refuses every candidate that doesn't have its vote yet, even if no one has it",
    file: 'store/replicated/vote.py',
    replace: [['voter.voted_for is not None and ', '']],
  },
];
