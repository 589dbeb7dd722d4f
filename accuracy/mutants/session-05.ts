import type { Mutant } from '../alteration.ts';

const ACKNOWLEDGE = 'store/replicated/acknowledge.ts';
const READS = 'store/replicated/reads.ts';
const LEVELS = 'store/replicated/levels.ts';
const READ_KEY = 'store/replicated/read-key.ts';

const ONE = "  if (ack === 'one') return true;\n";
const ALL = "  if (ack === 'all') return leadership.isOnAll(index);\n";
/** The body of the solution's `session` method. */
const SESSION = `    const caughtUp = await this.#keyValues.applied.reaches(token, this.#settings.sessionWaitMs);
    return caughtUp ? this.#keyValues.get(key) : undefined;`;
const READY = `    if (!(await leadership.isReady()))
      throw noQuorum("This leader doesn't know yet what earlier ones promised.");
`;
const CONFIRM =
  "    if (!(await leadership.confirm())) throw noQuorum('No majority confirms that this node still leads.');\n";

export const typescript: Mutant[] = [
  {
    id: 'one-waits-for-two',
    mistake: 'waits for a majority, whatever the client asked for',
    file: ACKNOWLEDGE,
    replace: [[ONE, '']],
  },
  {
    id: 'all-is-two',
    mistake: 'treats a majority as all nodes',
    file: ACKNOWLEDGE,
    replace: [[ALL, '']],
  },
  {
    id: 'all-for-everybody',
    mistake: 'waits for all nodes when the client asked for a majority',
    file: ACKNOWLEDGE,
    replace: [['  return leadership.isOnMajority(index);', '  return leadership.isOnAll(index);']],
  },
  {
    id: 'acknowledges-alone',
    mistake: 'acknowledges at once, unless the client asked for all',
    ignores: 'Use leadership to wait for them.',
    file: ACKNOWLEDGE,
    replace: [['  return leadership.isOnMajority(index);', '  return true;']],
  },
  {
    id: 'does-not-wait-for-all',
    mistake: 'checks whether all nodes have the entry, and ignores the result',
    file: ACKNOWLEDGE,
    replace: [
      [ALL, "  if (ack === 'all') await leadership.isOnAll(index);\n  if (ack === 'all') return true;\n"],
    ],
  },
  {
    id: 'default-is-one',
    mistake: "acknowledges without the other nodes if the client doesn't specify ack",
    chapter: 'data-store/07-consistency.md#acknowledged-by-whom',
    file: LEVELS,
    replace: [["query.get('ack') ?? 'majority'", "query.get('ack') ?? 'one'"]],
  },
  {
    id: 'default-is-eventual',
    mistake: "reads its own copy if the client didn't ask for a level",
    chapter: 'data-store/07-consistency.md#the-ladder',
    file: LEVELS,
    replace: [["query.get('consistency') ?? 'strong'", "query.get('consistency') ?? 'eventual'"]],
  },
  {
    id: 'unknown-level-is-strong',
    mistake: 'treats an unknown level as strong, without saying so',
    chapter: 'promises/store.md#levels',
    file: LEVELS,
    replace: [
      [
        "return oneOf(LEVELS, 'consistency', query.get('consistency') ?? 'strong');",
        "return LEVELS.find((level) => level === query.get('consistency')) ?? 'strong';",
      ],
    ],
  },
  {
    id: 'eventual-asks-the-leader',
    mistake: 'lets the leader respond to every read',
    chapter: 'data-store/07-consistency.md#the-ladder',
    file: READS,
    replace: [
      [
        "if (level === 'eventual') return this.eventual(key);",
        "if (level === 'eventual') return this.strong(key);",
      ],
    ],
  },
  {
    id: 'eventual-needs-the-leader',
    mistake: 'returns its own copy only while it leads',
    ignores: 'Return what this node has applied: this.#keyValues has it.',
    file: READS,
    replace: [
      [
        '  async eventual(key: string): Promise<Held> {\n    return this.#keyValues.get(key);',
        '  async eventual(key: string): Promise<Held> {\n    return (await this.strong(key))!;',
      ],
    ],
  },
  {
    id: 'session-ignores-the-token',
    mistake: 'responds from its own copy, whatever the client has seen',
    ignores: 'Wait until this.#keyValues.applied reaches the token, for at most SESSION_WAIT_MS.',
    file: READS,
    replace: [[SESSION, '    return token >= 0 ? this.#keyValues.get(key) : undefined;']],
  },
  {
    id: 'session-responds-anyway',
    mistake: 'waits for the token, but returns the old copy when the time is up',
    ignores: "If it doesn't, leave the read to the leader: return undefined.",
    file: READS,
    replace: [
      ['    return caughtUp ? this.#keyValues.get(key) : undefined;', '    return this.#keyValues.get(key);'],
    ],
  },
  {
    id: 'session-gives-up-at-once',
    mistake: "doesn't wait at all, even if its own copy will soon catch up",
    file: READS,
    replace: [
      [
        'await this.#keyValues.applied.reaches(token, this.#settings.sessionWaitMs);',
        'token < this.#keyValues.applied.value;',
      ],
    ],
  },
  {
    id: 'session-waits-for-one-more',
    mistake: 'waits for the entry after the token',
    file: READS,
    replace: [['applied.reaches(token, this', 'applied.reaches(token + 1, this']],
  },
  {
    id: 'session-leaves-it-to-the-leader',
    mistake: 'as a follower, never serves a read',
    file: READS,
    replace: [[SESSION, '    return token >= 0 ? this.strong(key) : undefined;']],
  },
  {
    id: 'token-of-the-key',
    mistake:
      "returns the key's version as the token, so a read of an old key forgets what the client saw of others",
    chapter: 'data-store/07-consistency.md#a-slip-of-paper',
    file: READ_KEY,
    replace: [['String(Math.max(token, store.keyValues.commitIndex))', 'String(held.version)']],
  },
  {
    id: 'token-of-writes-only',
    mistake: 'returns the same token that the read came with',
    chapter: 'data-store/07-consistency.md#a-slip-of-paper',
    file: READ_KEY,
    replace: [['String(Math.max(token, store.keyValues.commitIndex))', 'String(token)']],
  },
  {
    id: 'strong-at-any-node',
    mistake: 'lets a follower serve strong reads from its own copy',
    ignores: 'Only the leader can serve this read: on the other nodes, this.#leadership() is undefined.',
    file: READS,
    replace: [
      [
        '    const leadership = this.#leadership();\n    if (leadership === undefined) return undefined;',
        '    const leadership = this.#leadership();\n    if (leadership === undefined) return this.#keyValues.get(key);',
      ],
    ],
  },
  {
    id: 'strong-believes-in-itself',
    mistake: "doesn't check whether it still leads",
    ignores: 'And it must still lead rather than just believe so: have a majority confirm that.',
    file: READS,
    replace: [[CONFIRM, '']],
  },
  {
    id: 'strong-ignores-the-response',
    mistake: 'checks whether it still leads, and ignores the result',
    ignores: 'If either check fails, throw noQuorum.',
    file: READS,
    replace: [[CONFIRM, '    await leadership.confirm();\n']],
  },
  {
    id: 'strong-trusts-old-responses',
    mistake: 'believes that it leads if it heard from a majority a while ago',
    chapter: 'data-store/07-consistency.md#as-if-there-were-one',
    file: 'store/replicated/leadership.ts',
    replace: [
      [
        '    return !this.#over && enough(answers.size);',
        '    return !this.#over && (enough(answers.size) || this.#hearsMajority());',
      ],
    ],
  },
  {
    id: 'strong-reads-too-early',
    mistake: 'as a new leader, reads the value first, and returns it once it is ready',
    file: READS,
    replace: [
      [READY, `    const held = this.#keyValues.get(key);\n${READY}`],
      [`${CONFIRM}    return this.#keyValues.get(key);`, `${CONFIRM}    return held;`],
    ],
  },
  {
    id: 'strong-does-not-look-first',
    mistake: 'as a new leader, responds before it knows what the previous one acknowledged',
    ignores: 'The leader must be ready, which means that it knows what earlier leaders promised.',
    file: READS,
    replace: [[READY, '']],
  },
  {
    id: 'quorum-does-not-wait',
    mistake: 'asks a majority how long their logs are, and responds before it has applied that much',
    chapter: 'data-store/07-consistency.md#ask-a-majority',
    file: READS,
    replace: [
      [
        'if (!(await this.#keyValues.applied.reaches(index, this.#settings.requestTimeoutMs))) {',
        'if (index < 0) {',
      ],
    ],
  },
  {
    id: 'applies-what-it-hears',
    mistake: 'applies entries when they arrive, committed or not',
    chapter: 'data-store/07-consistency.md#the-ladder',
    file: 'store/replicated/follower.ts',
    replace: [
      [
        '      this.#agree(term, index);\n      this.#learnCommit(term, commitIndex);\n    } else',
        '      this.#agree(term, index);\n      this.#learnCommit(term, Math.max(commitIndex, index));\n    } else',
      ],
    ],
  },
  {
    id: 'stale-until-the-next-write',
    mistake: 'applies nothing after a restart until the leader sends new entries',
    chapter: 'data-store/07-consistency.md#the-ladder',
    file: 'store/replicated/follower.ts',
    replace: [['if (this.#log.lastTerm === term) this.#agree(term, this.#log.lastIndex);', '']],
  },
  {
    id: 'believes-any-commit-index',
    mistake: 'applies its own log as far as the leader has committed, even where the two logs may differ',
    chapter: 'data-store/07-consistency.md#the-ladder',
    file: 'store/replicated/follower.ts',
    replace: [
      [
        'if (term === this.#agreed.term) this.#keyValues.commit(Math.min(commitIndex, this.#agreed.index));',
        'if (term >= this.#agreed.term) this.#keyValues.commit(Math.min(commitIndex, this.#log.lastIndex));',
      ],
    ],
  },
  {
    id: 'strong-reads-share-a-confirmation',
    mistake: 'lets a read use the confirmation that an earlier one is still waiting for',
    file: READS,
    replace: [
      [
        '    if (!(await leadership.confirm())) throw',
        '    this.#confirming ??= leadership.confirm().finally(() => {\n      this.#confirming = undefined;\n    });\n    if (!(await this.#confirming)) throw',
      ],
      [
        '  readonly #quorum: Quorum;\n',
        '  readonly #quorum: Quorum;\n  #confirming: Promise<boolean> | undefined;\n',
      ],
    ],
  },
  {
    id: 'ready-once-ready-forever',
    mistake: 'remembers that it was ready, even if it has been replaced and elected again since then',
    file: READS,
    replace: [
      [
        '    if (!(await leadership.isReady()))\n',
        '    this.#ready ||= await leadership.isReady();\n    if (!this.#ready)\n',
      ],
      ['  readonly #quorum: Quorum;\n', '  readonly #quorum: Quorum;\n  #ready = false;\n'],
    ],
  },
  {
    id: 'eventual-is-strong-on-the-leader',
    mistake: 'makes sure that it still leads even for an eventual read, and refuses if it is cut off',
    file: READS,
    replace: [
      [
        '  async eventual(key: string): Promise<Held> {\n',
        '  async eventual(key: string): Promise<Held> {\n    const held = await this.strong(key);\n    if (held) return held;\n',
      ],
    ],
  },
  {
    id: 'writes-take-turns',
    mistake: 'lets each write wait until the one before it is safe, or has failed',
    file: 'store/replicated/write.ts',
    replace: [
      [
        'export async function write(',
        'let turn: Promise<unknown> = Promise.resolve();\n\nexport async function write(',
      ],
      [
        '  if (!(await isSafe(entry.index))) throw mayBeLost(key);\n',
        '  const safe = turn.then(() => isSafe(entry.index));\n  turn = safe;\n  if (!(await safe)) throw mayBeLost(key);\n',
      ],
    ],
  },
  {
    id: 'confirms-within-a-heartbeat',
    mistake: 'gives the other nodes only one heartbeat interval to confirm that it leads',
    file: READS,
    replace: [
      [
        'if (!(await leadership.confirm()))',
        `const tooLate = new Promise<false>((resolve) =>
      setTimeout(() => resolve(false), this.#settings.heartbeatMs),
    );
    if (!(await Promise.race([leadership.confirm(), tooLate])))`,
      ],
    ],
  },
  {
    id: 'session-waits-while-it-gets-closer',
    mistake: 'waits for the token again and again, as long as it gets closer',
    file: READS,
    replace: [
      [
        `    const caughtUp = await this.#keyValues.applied.reaches(token, this.#settings.sessionWaitMs);
    return caughtUp ? this.#keyValues.get(key) : undefined;
`,
        `    const { applied } = this.#keyValues;
    let before: number;
    do {
      before = applied.value;
      if (await applied.reaches(token, this.#settings.sessionWaitMs)) return this.#keyValues.get(key);
      // As long as this node is catching up, the leader needn't be bothered.
    } while (applied.value > before);
    return undefined;
`,
      ],
    ],
  },
  {
    id: 'session-reads-share-a-wait',
    mistake: 'lets a session read wait for the token of another one that was already waiting',
    file: READS,
    replace: [
      [
        'await this.#keyValues.applied.reaches(token, this.#settings.sessionWaitMs);',
        `await (this.#catchingUp ??= this.#keyValues.applied
      .reaches(token, this.#settings.sessionWaitMs)
      .finally(() => {
        this.#catchingUp = undefined;
      }));`,
      ],
      [
        `  readonly #quorum: Quorum;
`,
        `  readonly #quorum: Quorum;
  #catchingUp: Promise<boolean> | undefined;
`,
      ],
    ],
  },
  {
    id: 'majority-waits-for-all',
    mistake: 'asks for a majority and for all nodes at once, and waits for both',
    file: ACKNOWLEDGE,
    replace: [
      [
        `  if (ack === 'all') return leadership.isOnAll(index);
  return leadership.isOnMajority(index);`,
        `  const both = [leadership.isOnMajority(index), leadership.isOnAll(index)];
  const [onMajority, onAll] = await Promise.all(both);
  return ack === 'all' ? onAll! : onMajority!;`,
      ],
    ],
  },
  {
    id: 'eventual-gives-up-after-a-minute',
    mistake:
      "If nothing new has arrived for a minute, leaves the read to the leader. But a node that's cut off can't reach the leader, and this level promises an answer for as long as that lasts.",
    file: 'store/replicated/reads.ts',
    replace: [
      [
        '  readonly #leadership: () => Leadership | undefined;\n',
        '  readonly #leadership: () => Leadership | undefined;\n  /** How far this node has come, and since when. */\n  #progress = { index: -1, since: 0 };\n',
      ],
      [
        '  async eventual(key: string): Promise<Held> {\n    return this.#keyValues.get(key);\n',
        '  async eventual(key: string): Promise<Held | undefined> {\n    const now = performance.now();\n    const index = this.#keyValues.commitIndex;\n    if (index !== this.#progress.index) this.#progress = { index, since: now };\n    // Nothing new for a minute: this node is probably cut off, so the leader should answer.\n    const isStuck = now - this.#progress.since > 60_000 && this.#leadership() === undefined;\n    return isStuck ? undefined : this.#keyValues.get(key);\n',
      ],
    ],
  },
  {
    id: 'session-abandons-everyone',
    mistake:
      "When a session read has waited long enough, it calls `abandon` to clean up. But that sends away everyone who's waiting at this node.",
    file: 'store/replicated/reads.ts',
    replace: [
      [
        '    return caughtUp ? this.#keyValues.get(key) : undefined;\n',
        '    if (caughtUp) return this.#keyValues.get(key);\n    // Nobody is waiting for this token anymore.\n    this.#keyValues.applied.abandon();\n    return undefined;\n',
      ],
    ],
  },
  {
    id: 'quorum-omits-own-log',
    mistake: 'leaves its own log out of a quorum read',
    chapter: 'data-store/07-consistency.md#ask-a-majority',
    file: 'store/replicated/quorum.ts',
    replace: [['Math.max(this.#log.lastIndex, ...answers.values())', 'Math.max(0, ...answers.values())']],
  },
  {
    id: 'reads-join-running-round',
    mistake: 'lets a strong read use a round of heartbeats that began before it arrived',
    chapter: 'data-store/07-consistency.md#as-if-there-were-one',
    file: 'store/replicated/leadership.ts',
    replace: [
      ['  #over = false;\n', '  #over = false;\n  #round: Promise<boolean> | undefined;\n'],
      [
        '  async confirm(): Promise<boolean> {\n',
        '  confirm(): Promise<boolean> {\n    this.#round ??= this.#askAll().finally(() => {\n      this.#round = undefined;\n    });\n    return this.#round;\n  }\n\n  async #askAll(): Promise<boolean> {\n',
      ],
    ],
  },
  {
    id: 'quorum-needs-all-nodes',
    mistake: 'refuses a quorum read unless all nodes say how long their logs are',
    chapter: 'data-store/07-consistency.md#ask-a-majority',
    file: 'store/replicated/quorum.ts',
    replace: [['answers + 1 >= majority;', 'answers >= Math.max(majority, names.length);']],
  },
  {
    id: 'reads-go-to-the-dead-leader',
    mistake: 'keeps forwarding reads to the first leader that it knew',
    chapter: 'data-store/06-replication.md#who-next',
    file: 'store/replicated/client-api.ts',
    replace: [
      [
        '  const { nodeId } = store.state;\n',
        '  const { nodeId } = store.state;\n  let known: string | undefined;\n',
      ],
      [
        '    return store.forwarder.forward(leader, request);',
        "    if (request.method === 'GET') return store.forwarder.forward((known ??= leader), request);\n    return store.forwarder.forward(leader, request);",
      ],
    ],
  },
  {
    id: 'acknowledges-a-replaced-write',
    mistake: 'acknowledges a write once its index is committed, even if another entry is there by then',
    chapter: 'promises/store.md#leading-again',
    file: 'store/replicated/leadership.ts',
    replace: [['this.#within(this.#onMajority, index)', 'this.#within(this.#keyValues.applied, index)']],
  },
  {
    id: 'all-acknowledges-a-replaced-write',
    mistake: 'lets a write with ack=all wait into a later term, in which all nodes confirm another entry',
    chapter: 'promises/store.md#leading-again',
    file: 'store/replicated/leadership.ts',
    replace: [
      ['#onAll = new Watermark()', '#onAll = onAll'],
      ['/**\n * What a node does', 'const onAll = new Watermark();\n\n/**\n * What a node does'],
      ['    this.#onAll.abandon();\n', ''],
    ],
  },
  {
    id: 'one-does-not-wait-for-the-disk',
    mistake: "acknowledges a write with ack=one while it's still on its way to the leader's disk",
    chapter: 'promises/store.md#ack',
    file: 'store/replicated/write.ts',
    replace: [['await leadership.store(entry)', 'void leadership.store(entry)']],
  },
  {
    id: 'all-omits-its-own-disk',
    mistake: "acknowledges a write with ack=all once the followers have it, even if its own disk doesn't",
    chapter: 'promises/store.md#ack',
    file: 'store/replicated/leadership.ts',
    replace: [['Math.min(...stored)', 'Math.min(...stored.slice(1))']],
    elsewhere: {
      'store/replicated/protocol.ts': [
        [
          '    const isSafe =',
          "    if (ack === 'all') {\n      const entry = leadership.append(key, change);\n      leadership.sendToFollowers();\n      void leadership.store(entry);\n      if (await leadership.isOnAll(entry.index)) return entry.index;\n      throw new HttpError(504, 'timeout', 'Not all nodes have it.');\n    }\n    const isSafe =",
        ],
        [
          'import type { Trace',
          "import { HttpError } from '../../shared/http-error.ts';\nimport type { Trace",
        ],
      ],
    },
  },
  {
    id: 'one-commits-at-once',
    mistake: "applies a write with ack=one as soon as it's acknowledged",
    chapter: 'data-store/07-consistency.md#acknowledged-by-whom',
    file: 'store/replicated/client-api.ts',
    replace: [
      ['    const { value, deleted }', '    store.keyValues.commit(version);\n    const { value, deleted }'],
    ],
  },
  {
    id: 'strong-trusts-a-missing-key',
    mistake: "says that there's no such key without confirming that it still leads",
    file: 'store/replicated/reads.ts',
    replace: [
      [
        'if (!(await leadership.confirm()))',
        'if (this.#keyValues.get(key).version > 0 && !(await leadership.confirm()))',
      ],
    ],
  },
  {
    id: 'new-leader-trusts-a-missing-key',
    mistake: "as a new leader, says that there's no such key before its first entry is committed",
    file: 'store/replicated/reads.ts',
    replace: [
      [
        'if (!(await leadership.isReady()))',
        'if (this.#keyValues.get(key).version > 0 && !(await leadership.isReady()))',
      ],
    ],
  },
  {
    id: 'quorum-trusts-a-missing-key',
    mistake: "as the leader, says that there's no such key without asking a majority",
    chapter: 'promises/store.md#quorum',
    file: 'store/replicated/reads.ts',
    replace: [
      [
        '    const index = await this.#quorum.lastLogIndex();',
        '    if (this.#keyValues.get(key).version === 0 && this.#leadership()) return this.#keyValues.get(key);\n    const index = await this.#quorum.lastLogIndex();',
      ],
    ],
  },
  {
    id: 'quorum-reads-share-a-round',
    mistake: 'lets a quorum read use the responses that an earlier one is still waiting for',
    chapter: 'promises/store.md#quorum',
    file: 'store/replicated/reads.ts',
    replace: [
      [
        '    const index = await this.#quorum.lastLogIndex();',
        '    this.#round ??= this.#quorum.lastLogIndex().finally(() => {\n      this.#round = undefined;\n    });\n    const index = await this.#round;',
      ],
      [
        '  readonly #quorum: Quorum;\n',
        '  readonly #quorum: Quorum;\n  #round: Promise<number> | undefined;\n',
      ],
    ],
  },
  {
    id: 'refusal-confirms-a-read',
    mistake: "counts every response to a strong read's heartbeats, even a refusal from a later term",
    chapter: 'promises/store.md#strong',
    file: 'store/replicated/leadership.ts',
    replace: [
      [
        'links.get(follower)?.heartbeat()',
        "this.#peers.call(follower, 'Heartbeat', this.term, { leader: this.#leader, commitIndex: this.#keyValues.commitIndex, lastLogIndex: this.#log.lastIndex })",
      ],
      ['  #over = false;\n', '  #over = false;\n  readonly #leader: string;\n'],
      ['    this.term = term;\n', '    this.term = term;\n    this.#leader = leader;\n'],
      ['!this.#over && enough(', 'enough('],
    ],
  },
  {
    id: 'replicate-commits-the-whole-log',
    mistake: 'takes a Replicate that fits as proof that the rest of its log matches, too',
    chapter: 'data-store/07-consistency.md#the-ladder',
    file: 'store/replicated/follower.ts',
    replace: [['this.#agree(term, index);', 'this.#agree(term, this.#log.lastIndex);']],
  },
  {
    id: 'lag-of-its-own-log',
    mistake: "reports the end of its own log as the leader's",
    chapter: 'promises/store.md#lag',
    file: 'store/replicated/follower.ts',
    replace: [['heardFromLeader(data.lastLogIndex)', 'heardFromLeader(this.#log.lastIndex)']],
  },
];

const READS_PY = 'store/replicated/reads.py';
const SESSION_PY = `        caught_up = await self._key_values.applied.reaches(token, self._settings.session_wait_ms)
        return self._key_values.get(key) if caught_up else None
`;
const CONFIRM_PY = `        if not await leadership.confirm():
            raise no_quorum("No majority confirms that this node still leads.")
`;

export const python: Mutant[] = [
  {
    id: 'one-waits-for-two',
    mistake: 'waits for a majority, whatever the client asked for',
    file: 'store/replicated/acknowledge.py',
    replace: [['    if ack == "one":\n        return True\n', '']],
  },
  {
    id: 'all-is-two',
    mistake: 'treats a majority as all nodes',
    file: 'store/replicated/acknowledge.py',
    replace: [['    if ack == "all":\n        return await leadership.is_on_all(index)\n', '']],
  },
  {
    id: 'acknowledges-alone',
    mistake: 'acknowledges at once, unless the client asked for all',
    file: 'store/replicated/acknowledge.py',
    replace: [['    return await leadership.is_on_majority(index)', '    return True']],
  },
  {
    id: 'eventual-asks-the-leader',
    mistake: 'lets the leader respond to every read',
    chapter: 'data-store/07-consistency.md#the-ladder',
    file: READS_PY,
    replace: [['return await self.eventual(key)', 'return await self.strong(key)']],
  },
  {
    id: 'eventual-needs-the-leader',
    mistake: 'returns its own copy only while it leads',
    file: READS_PY,
    replace: [
      [
        'no matter how old it is. Asks no other node."""\n        return self._key_values.get(key)',
        'no matter how old it is. Asks no other node."""\n        return await self.strong(key)',
      ],
    ],
  },
  {
    id: 'session-ignores-the-token',
    mistake: 'responds from its own copy, whatever the client has seen',
    file: READS_PY,
    replace: [[SESSION_PY, '        return self._key_values.get(key)\n']],
  },
  {
    id: 'session-responds-anyway',
    mistake: 'waits for the token, but returns the old copy when the time is up',
    file: READS_PY,
    replace: [
      ['return self._key_values.get(key) if caught_up else None', 'return self._key_values.get(key)'],
    ],
  },
  {
    id: 'session-leaves-it-to-the-leader',
    mistake: 'as a follower, never serves a read',
    file: READS_PY,
    replace: [[SESSION_PY, '        return await self.strong(key)\n']],
  },
  {
    id: 'strong-at-any-node',
    mistake: 'lets a follower serve strong reads from its own copy',
    file: READS_PY,
    replace: [
      [
        '        if leadership is None:\n            return None\n',
        '        if leadership is None:\n            return self._key_values.get(key)\n',
      ],
    ],
  },
  {
    id: 'strong-believes-in-itself',
    mistake: "doesn't check whether it still leads",
    file: READS_PY,
    replace: [[CONFIRM_PY, '']],
  },
  {
    id: 'strong-forgets-to-await',
    mistake: 'forgets an await, and a coroutine is always truthy',
    file: READS_PY,
    replace: [['if not await leadership.confirm():', 'if not leadership.confirm():']],
  },
  {
    id: 'strong-does-not-look-first',
    mistake: 'as a new leader, responds before it knows what the previous one acknowledged',
    file: READS_PY,
    replace: [
      [
        '        if not await leadership.is_ready():\n            raise no_quorum("This leader doesn\'t know yet what earlier ones promised.")\n',
        '',
      ],
    ],
  },
  {
    id: 'quorum-does-not-wait',
    mistake: 'asks a majority how long their logs are, and responds before it has applied that much',
    chapter: 'data-store/07-consistency.md#ask-a-majority',
    file: READS_PY,
    replace: [
      [
        'if not await self._key_values.applied.reaches(index, self._settings.request_timeout_ms):',
        'if index < 0:',
      ],
    ],
  },
  {
    id: 'strong-reads-share-a-confirmation',
    mistake: 'lets a read use the confirmation that an earlier one is still waiting for',
    file: READS_PY,
    replace: [
      [
        '        if not await leadership.confirm():\n',
        '        if self._confirming is None or self._confirming.done():\n            self._confirming = asyncio.ensure_future(leadership.confirm())\n        if not await self._confirming:\n',
      ],
      [
        '        self._leadership = leadership\n',
        '        self._leadership = leadership\n        self._confirming: asyncio.Future[bool] | None = None\n',
      ],
      ['from collections.abc', 'import asyncio\nfrom collections.abc'],
    ],
  },
  {
    id: 'ready-once-ready-forever',
    mistake: 'remembers that it was ready, even if it has been replaced and elected again since then',
    file: READS_PY,
    replace: [
      [
        '        if not await leadership.is_ready():\n',
        '        self._ready = self._ready or await leadership.is_ready()\n        if not self._ready:\n',
      ],
      [
        '        self._leadership = leadership\n',
        '        self._leadership = leadership\n        self._ready = False\n',
      ],
    ],
  },
  {
    id: 'eventual-is-strong-on-the-leader',
    mistake: 'makes sure that it still leads even for an eventual read, and refuses if it is cut off',
    file: READS_PY,
    replace: [
      [
        '        """Whatever this node has applied, no matter how old it is. Asks no other node."""\n        return self._key_values.get(key)\n',
        `        """Whatever this node has applied, no matter how old it is. Asks no other node."""
        return await self.strong(key) or self._key_values.get(key)
`,
      ],
    ],
  },
  {
    id: 'writes-take-turns',
    mistake: 'lets each write wait until the one before it is safe, or has failed',
    file: 'store/replicated/write.py',
    replace: [
      ['from collections.abc', 'import asyncio\nfrom collections.abc'],
      ['async def write(\n', '_turn = asyncio.Lock()\n\n\nasync def write(\n'],
      [
        '    if not await is_safe(entry.index):\n        raise _may_be_lost(key)\n',
        '    async with _turn:\n        if not await is_safe(entry.index):\n            raise _may_be_lost(key)\n',
      ],
    ],
  },
  {
    id: 'confirms-within-a-heartbeat',
    mistake: 'gives the other nodes only one heartbeat interval to confirm that it leads',
    file: READS_PY,
    replace: [
      ['from collections.abc', 'import asyncio\nfrom collections.abc'],
      [
        CONFIRM_PY,
        `        try:
            confirmed = await asyncio.wait_for(leadership.confirm(), self._settings.heartbeat_ms / 1000)
        except TimeoutError:
            confirmed = False
        if not confirmed:
            raise no_quorum("No majority confirms that this node still leads.")
`,
      ],
    ],
  },
  {
    id: 'session-waits-while-it-gets-closer',
    mistake: 'waits for the token again and again, as long as it gets closer',
    file: READS_PY,
    replace: [
      [
        `        caught_up = await self._key_values.applied.reaches(token, self._settings.session_wait_ms)
`,
        `        applied = self._key_values.applied
        before = -1
        caught_up = False
        while not caught_up and applied.value > before:
            before = applied.value
            caught_up = await applied.reaches(token, self._settings.session_wait_ms)
`,
      ],
    ],
  },
  {
    id: 'session-reads-share-a-wait',
    mistake: 'lets a session read wait for the token of another one that was already waiting',
    file: READS_PY,
    replace: [
      [
        'from collections.abc',
        `import asyncio
from collections.abc`,
      ],
      [
        `        self._leadership = leadership
`,
        `        self._leadership = leadership
        self._catching_up: asyncio.Future[bool] | None = None
`,
      ],
      [
        `        caught_up = await self._key_values.applied.reaches(token, self._settings.session_wait_ms)
`,
        `        if self._catching_up is None or self._catching_up.done():
            reached = self._key_values.applied.reaches(token, self._settings.session_wait_ms)
            self._catching_up = asyncio.ensure_future(reached)
        caught_up = await self._catching_up
`,
      ],
    ],
  },
  {
    id: 'majority-waits-for-all',
    mistake: 'asks for a majority and for all nodes at once, and waits for both',
    file: 'store/replicated/acknowledge.py',
    replace: [
      [
        'from store.replicated.leadership',
        `import asyncio
from store.replicated.leadership`,
      ],
      [
        `    if ack == "all":
        return await leadership.is_on_all(index)
    return await leadership.is_on_majority(index)`,
        `    both = leadership.is_on_majority(index), leadership.is_on_all(index)
    on_majority, on_all = await asyncio.gather(*both)
    return on_all if ack == "all" else on_majority`,
      ],
    ],
  },
  {
    id: 'eventual-tries-for-fresh',
    mistake: 'asks the other nodes for something newer before it returns what it has',
    file: 'store/replicated/reads.py',
    replace: [
      [
        'from collections.abc import Callable\n\n',
        'from collections.abc import Callable\n\nfrom shared.http_error import HttpError\n',
      ],
      [
        '    async def eventual(self, key: str) -> Held:\n        """Whatever this node has applied, no matter how old it is. Asks no other node."""\n        return self._key_values.get(key)\n',
        '    async def eventual(self, key: str) -> Held:\n        """Whatever this node has applied, no matter how old it is. Asks no other node."""\n        try:\n            return await self.quorum(key)\n        except HttpError:\n            # Better an old value than none.\n            return self._key_values.get(key)\n',
      ],
    ],
  },
  {
    id: 'session-sleeps-the-whole-time',
    mistake: 'always waits for SESSION_WAIT_MS if this node is behind, and only then looks again',
    file: 'store/replicated/reads.py',
    replace: [
      ['from collections.abc import Callable\n', 'import asyncio\nfrom collections.abc import Callable\n'],
      [
        '        caught_up = await self._key_values.applied.reaches(token, self._settings.session_wait_ms)\n        return self._key_values.get(key) if caught_up else None\n',
        '        applied = self._key_values.applied\n        if applied.value < token:\n            await asyncio.sleep(self._settings.session_wait_ms / 1000)\n        return self._key_values.get(key) if applied.value >= token else None\n',
      ],
    ],
  },
  {
    id: 'take-over-shortens-the-message',
    mistake:
      'Takes the entries that it already has out of the message. But the caller counts them afterward, to find out how far the two logs match.',
    file: 'store/replicated/take_over.py',
    replace: [
      [
        '    log.merge(part.entries)\n',
        "    # What's already here doesn't have to be written again.\n    part.entries = [entry for entry in part.entries if log.term_at(entry.index) != entry.term]\n    log.merge(part.entries)\n",
      ],
    ],
  },
  {
    id: 'strong-trusts-recent-confirmation',
    mistake: 'trusts a confirmation that is younger than the shortest election timeout',
    file: 'store/replicated/reads.py',
    replace: [
      [
        `from collections.abc import Callable
`,
        `import time
from collections.abc import Callable
`,
      ],
      [
        `        self._leadership = leadership
`,
        `        self._leadership = leadership
        # When a majority last confirmed that this node leads.
        self._confirmed_at = float("-inf")
`,
      ],
      [
        `        if not await leadership.confirm():
            raise no_quorum("No majority confirms that this node still leads.")
`,
        `        # No other leader can be elected within the shortest election timeout.
        now = time.monotonic()
        if now - self._confirmed_at > self._settings.election_min_ms / 1000:
            if not await leadership.confirm():
                raise no_quorum("No majority confirms that this node still leads.")
            self._confirmed_at = now
`,
      ],
    ],
  },
  {
    id: 'quorum-needs-all-nodes',
    mistake: 'refuses a quorum read unless all nodes say how long their logs are',
    chapter: 'data-store/07-consistency.md#ask-a-majority',
    file: 'store/replicated/quorum.py',
    replace: [['return answers + 1 >= self._peers.majority', 'return answers >= len(self._peers.names)']],
  },
  {
    id: 'reads-go-to-the-dead-leader',
    mistake: 'keeps forwarding reads to the first leader that it knew',
    chapter: 'data-store/06-replication.md#who-next',
    file: 'store/replicated/client_api.py',
    replace: [
      [
        '        return await store.forwarder.forward(leader, request)',
        '        if request.method == "GET":\n            leader = vars(store.state).setdefault("known", leader)\n        return await store.forwarder.forward(leader, request)',
      ],
    ],
  },
  {
    id: 'acknowledges-a-replaced-write',
    mistake: 'acknowledges a write once its index is committed, even if another entry is there by then',
    chapter: 'promises/store.md#leading-again',
    file: 'store/replicated/leadership.py',
    replace: [['self._within(self._on_majority, index)', 'self._within(self._key_values.applied, index)']],
  },
  {
    id: 'all-acknowledges-a-replaced-write',
    mistake: 'lets a write with ack=all wait into a later term, in which all nodes confirm another entry',
    chapter: 'promises/store.md#leading-again',
    file: 'store/replicated/leadership.py',
    replace: [
      ['_on_all = Watermark()', '_on_all = _on_all'],
      ['class Leadership:', '_on_all = Watermark()\n\n\nclass Leadership:'],
      ['        self._on_all.abandon()\n', ''],
    ],
  },
  {
    id: 'one-does-not-wait-for-the-disk',
    mistake: "acknowledges a write with ack=one while it's still on its way to the leader's disk",
    chapter: 'promises/store.md#ack',
    file: 'store/replicated/write.py',
    replace: [
      ['await leadership.store(entry)', 'in_background(leadership.store(entry))'],
      ['from shared.http_error', 'from shared.background import in_background\nfrom shared.http_error'],
    ],
  },
  {
    id: 'all-omits-its-own-disk',
    mistake: "acknowledges a write with ack=all once the followers have it, even if its own disk doesn't",
    chapter: 'promises/store.md#ack',
    file: 'store/replicated/leadership.py',
    replace: [['min(stored)', 'min(stored[1:])']],
    elsewhere: {
      'store/replicated/protocol.py': [
        [
          '        async def is_safe',
          '        if ack == "all":\n            entry = leadership.append(key, change)\n            leadership.send_to_followers()\n            in_background(leadership.store(entry))\n            if await leadership.is_on_all(entry.index):\n                return entry.index\n            raise HttpError(504, "timeout", "Not all nodes have it.")\n\n        async def is_safe',
        ],
        [
          'from shared.trace',
          'from shared.background import in_background\nfrom shared.http_error import HttpError\nfrom shared.trace',
        ],
      ],
    },
  },
  {
    id: 'one-commits-at-once',
    mistake: "applies a write with ack=one as soon as it's acknowledged",
    chapter: 'data-store/07-consistency.md#acknowledged-by-whom',
    file: 'store/replicated/client_api.py',
    replace: [['        body = {', '        store.key_values.commit(version)\n        body = {']],
  },
  {
    id: 'strong-trusts-a-missing-key',
    mistake: "says that there's no such key without confirming that it still leads",
    file: 'store/replicated/reads.py',
    replace: [
      [
        'if not await leadership.confirm()',
        'if self._key_values.get(key).version > 0 and not await leadership.confirm()',
      ],
    ],
  },
  {
    id: 'new-leader-trusts-a-missing-key',
    mistake: "as a new leader, says that there's no such key before its first entry is committed",
    file: 'store/replicated/reads.py',
    replace: [
      [
        'if not await leadership.is_ready()',
        'if self._key_values.get(key).version > 0 and not await leadership.is_ready()',
      ],
    ],
  },
  {
    id: 'quorum-trusts-a-missing-key',
    mistake: "as the leader, says that there's no such key without asking a majority",
    chapter: 'promises/store.md#quorum',
    file: 'store/replicated/reads.py',
    replace: [
      [
        '        index = await self._quorum.last_log_index()',
        '        if self._key_values.get(key).version == 0 and self._leadership():\n            return self._key_values.get(key)\n        index = await self._quorum.last_log_index()',
      ],
    ],
  },
  {
    id: 'quorum-reads-share-a-round',
    mistake: 'lets a quorum read use the responses that an earlier one is still waiting for',
    chapter: 'promises/store.md#quorum',
    file: 'store/replicated/reads.py',
    replace: [
      [
        '        index = await self._quorum.last_log_index()',
        '        if self._round is None or self._round.done():\n            self._round = asyncio.ensure_future(self._quorum.last_log_index())\n        index = await self._round',
      ],
      ['from collections.abc', 'import asyncio\nfrom collections.abc'],
      [
        '        self._quorum = quorum\n',
        '        self._quorum = quorum\n        self._round: asyncio.Future[int] | None = None\n',
      ],
    ],
  },
  {
    id: 'refusal-confirms-a-read',
    mistake: "counts every response to a strong read's heartbeats, even a refusal from a later term",
    chapter: 'promises/store.md#strong',
    file: 'store/replicated/leadership.py',
    replace: [
      [
        'links[follower].heartbeat()',
        'self._peers.call(follower, "Heartbeat", self.term, {"leader": self._leader, "commitIndex": self._key_values.commit_index, "lastLogIndex": self._log.last_index})',
      ],
      ['        self.term = term\n', '        self.term = term\n        self._leader = leader\n'],
      ['not self._over and enough(', 'enough('],
    ],
  },
  {
    id: 'replicate-commits-the-whole-log',
    mistake: 'takes a Replicate that fits as proof that the rest of its log matches, too',
    chapter: 'data-store/07-consistency.md#the-ladder',
    file: 'store/replicated/follower.py',
    replace: [['self._agree(term, index)', 'self._agree(term, self._log.last_index)']],
  },
  {
    id: 'lag-of-its-own-log',
    mistake: "reports the end of its own log as the leader's",
    chapter: 'promises/store.md#lag',
    file: 'store/replicated/follower.py',
    replace: [['heard_from_leader(data["lastLogIndex"])', 'heard_from_leader(self._log.last_index)']],
  },
  {
    id: 'session-waits-in-seconds',
    mistake: 'converts the time limit to seconds, as asyncio would need it',
    file: 'store/replicated/reads.py',
    replace: [['self._settings.session_wait_ms)', 'self._settings.session_wait_ms / 1000)']],
  },
];
