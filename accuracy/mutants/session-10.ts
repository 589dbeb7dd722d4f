import type { Mutant } from '../alteration.ts';

const MACHINE = 'consensus/state-machine.ts';
const READS = 'consensus/reads.ts';
const CORE = 'consensus/core.ts';
const SHELL = 'consensus/shell.ts';
const API = 'consensus/kv-api.ts';
const WAITING = 'consensus/waiting-clients.ts';

const FITS = 'expected === null ? !held.exists : held.exists && sameJson(held.value, expected)';

export const typescript: Mutant[] = [
  {
    id: 'executes-twice',
    mistake: "doesn't check whether it has already executed a request",
    file: MACHINE,
    replace: [['    if (last?.requestId === requestId) return last.outcome;\n', '']],
  },
  {
    id: 'forgets-the-outcome',
    mistake: 'responds to a repeated request with what the key holds now, not with the original outcome',
    ignores: "If this is the client's last request again, return the same outcome and change nothing.",
    file: MACHINE,
    replace: [
      [
        'if (last?.requestId === requestId) return last.outcome;',
        "if (last?.requestId === requestId) return { result: 'mismatch', held: this.get(command.key) };",
      ],
    ],
  },
  {
    id: 'takes-older-requests',
    mistake: "executes a request that's older than the client's last one",
    ignores: 'If it\'s an older one, the result is "stale_request", and nothing changes.',
    file: MACHINE,
    replace: [
      [
        "    if (last && requestId < last.requestId) return { result: 'stale_request', held: this.get(command.key) };\n",
        '',
      ],
    ],
  },
  {
    id: 'one-table-for-all',
    mistake: 'keeps a single last request for all clients',
    file: MACHINE,
    replace: [
      ['this.#sessions.get(clientId)', "this.#sessions.get('')"],
      ['this.#sessions.set(clientId,', "this.#sessions.set('',"],
    ],
  },
  {
    id: 'no-number-is-a-number',
    mistake: 'treats all requests without a number as the same request',
    ignores: 'Without "clientId" and "requestId", just execute the command.',
    file: MACHINE,
    replace: [
      [
        '    const { clientId, requestId } = command;\n    if (clientId === undefined || requestId === undefined) return this.execute(command, index);\n',
        "    const { clientId = '', requestId = 0 } = command;\n",
      ],
    ],
  },
  {
    id: 'compares-numbers-as-text',
    mistake: 'compares request numbers as strings, so 10 is smaller than 9',
    file: MACHINE,
    replace: [['requestId < last.requestId', 'String(requestId) < String(last.requestId)']],
  },
  {
    id: 'remembers-outside-the-log',
    mistake: 'remembers in the leader which requests are done, not in the replicated state',
    chapter: 'consensus/15-consensus-system.md#did-it-count',
    file: API,
    replace: [
      [
        '  const change = async (request: HttpRequest, command: Command): Promise<HttpAnswer> => {\n',
        `  const done = new Map<string, { requestId: number; answer: HttpAnswer }>();

  const change = async (request: HttpRequest, command: Command): Promise<HttpAnswer> => {
    const { clientId = '', requestId = -1 } = parseClient(request.headers);
    const last = done.get(clientId);
    if (requestId >= 0 && last?.requestId === requestId) return last.answer;
    if (last && requestId >= 0 && requestId < last.requestId) {
      return { status: 409, body: { error: 'stale_request', message: 'older', key: command.key } };
    }
    const answer = await changeNow(request, command);
    if (requestId >= 0 && answer.status < 500) done.set(clientId, { requestId, answer });
    return answer;
  };

  const changeNow = async (request: HttpRequest, command: Command): Promise<HttpAnswer> => {
`,
      ],
      ['shell.propose({ ...command, ...parseClient(request.headers) })', 'shell.propose(command)'],
    ],
  },
  {
    id: 'drops-the-number',
    mistake: "doesn't write the client's id and request number to the log",
    chapter: 'consensus/15-consensus-system.md#did-it-count',
    file: API,
    replace: [['shell.propose({ ...command, ...parseClient(request.headers) })', 'shell.propose(command)']],
  },
  {
    id: 'sets-without-comparing',
    mistake: 'writes no matter what the key holds',
    ignores:
      'cas writes only if the key holds the expected value, and an expected null means that the key must not exist.',
    file: MACHINE,
    replace: [[FITS, 'true || sameJson(held.value, expected)']],
  },
  {
    id: 'delete-needs-a-key',
    mistake: "refuses to delete a key that doesn't exist",
    ignores: 'put and delete write no matter what the key holds.',
    file: MACHINE,
    replace: [
      [
        '        return this.#write(key, { value: null, exists: false, version });\n',
        "        if (!held.exists) return { result: 'mismatch', held };\n        return this.#write(key, { value: null, exists: false, version });\n",
      ],
    ],
  },
  {
    id: 'null-is-a-value',
    mistake: 'treats expected null as a value, so it never creates a key',
    file: MACHINE,
    replace: [[FITS, 'held.exists && sameJson(held.value, expected)']],
  },
  {
    id: 'null-is-always-right',
    mistake: 'treats expected null as "write in any case"',
    file: MACHINE,
    replace: [[FITS, 'expected === null || (held.exists && sameJson(held.value, expected))']],
  },
  {
    id: 'mismatch-shows-the-new-value',
    mistake: 'reports a mismatch with the value that the client wanted to write',
    ignores: 'If a command doesn\'t fit, change nothing: the result is "mismatch", with what the key holds.',
    file: MACHINE,
    replace: [[": { result: 'mismatch', held };", ": { result: 'mismatch', held: { ...held, value } };"]],
  },
  {
    id: 'compares-as-text',
    mistake: 'compares JSON as text, so the order of fields matters',
    file: MACHINE,
    replace: [
      [
        'sameJson(held.value, expected)',
        '(sameJson, JSON.stringify(held.value) === JSON.stringify(expected))',
      ],
    ],
  },
  {
    id: 'compares-before-the-log',
    mistake: 'compares when the request arrives, and later writes no matter what the key holds by then',
    chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
    file: API,
    replace: [
      [
        "    return change(request, { op: 'cas', key, value, expected: valueField(body, 'expected') });",
        `    const expected = valueField(body, 'expected');
    const held = stateMachine.get(key);
    const fits = expected === null ? !held.exists : JSON.stringify(held.value) === JSON.stringify(expected);
    if (!fits) return { status: 409, body: { error: 'mismatch', message: 'no', key, value: held.value } };
    return change(request, { op: 'put', key, value });`,
      ],
    ],
  },
  {
    id: 'append-replaces',
    mistake: 'replaces the text instead of appending to it',
    file: MACHINE,
    replace: [['value: text + value,', 'value,']],
  },
  {
    id: 'append-needs-a-key',
    mistake: "refuses to append to a key that doesn't exist",
    ignores: "append adds to a string, starting with an empty one if the key doesn't exist.",
    file: MACHINE,
    replace: [["const text = held.exists ? held.value : '';", 'const text = held.value;']],
  },
  {
    id: 'op-is-needed',
    mistake: "ignores a command without op, although that's a put",
    file: MACHINE,
    replace: [["execute({ op = 'put', key,", "execute({ op = 'delete', key,"]],
  },
  {
    id: 'delete-leaves-null',
    mistake: 'writes null instead of deleting',
    file: MACHINE,
    replace: [['{ value: null, exists: false, version });', '{ value: null, exists: true, version });']],
  },
  {
    id: 'reads-its-own-copy',
    mistake: 'lets every node respond to reads from its own copy',
    chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
    file: API,
    replace: [['if (!parseLocal(request.query)) {', 'if (parseLocal(request.query) && false) {']],
  },
  {
    id: 'leader-does-not-ask',
    mistake: 'lets the leader respond to reads without checking whether it still leads',
    file: READS,
    replace: [
      [
        '  node.round += 1;\n',
        '  effects.reads.push({ id, confirmed: node.lastApplied >= readIndex });\n  if (node.lastApplied >= readIndex) return;\n  node.round += 1;\n',
      ],
    ],
  },
  {
    id: 'follower-says-nothing',
    mistake: 'as a follower, neither serves a read nor refuses it, so the client waits in vain',
    ignores: "A node that doesn't lead can't serve the read: add it to effects.reads as not confirmed.",
    file: READS,
    replace: [
      [
        "  if (node.state !== 'leader') {\n    effects.reads.push({ id, confirmed: false });\n    return;\n  }\n",
        "  if (node.state !== 'leader') return;\n",
      ],
    ],
  },
  {
    id: 'no-new-round',
    mistake: 'counts responses to requests from before the read',
    ignores: 'Start a new round, remember the read with it in node.reads, and ask all peers.',
    file: READS,
    replace: [['  node.round += 1;\n', '']],
  },
  {
    id: 'any-response-confirms',
    mistake: 'counts peers that ever responded instead of those that responded for this read',
    ignores: 'A response to a request from before the read arrived proves nothing.',
    file: READS,
    replace: [['node.answeredRound.get(peer)! >= read.round', 'node.answeredRound.get(peer)! >= 0']],
  },
  {
    id: 'one-response-too-few',
    mistake: 'lets half of the nodes, rounded down, confirm a read',
    ignores:
      'Confirm it if a majority, including this node, has responded to its round or a later one, and everything up to its readIndex has been applied.',
    file: READS,
    replace: [
      [
        'hasMajority(answered.length + 1, node.clusterSize)',
        'hasMajority(answered.length + 2, node.clusterSize)',
      ],
    ],
  },
  {
    id: 'does-not-look-first',
    mistake: 'as a new leader, responds before it knows what the previous one committed',
    ignores:
      "The read must see what's committed now, and everything up to this leader's first entry, because earlier leaders may have committed it.",
    file: READS,
    replace: [['Math.max(node.commitIndex, node.firstIndexOfTerm)', 'node.commitIndex']],
  },
  {
    id: 'old-leader-confirms',
    mistake: "doesn't check whether it still leads when the responses arrive",
    ignores: 'For each waiting read, refuse it if this node no longer leads.',
    file: READS,
    replace: [
      [
        "    if (node.state !== 'leader') effects.reads.push({ id: read.id, confirmed: false });\n    else if (isCertain)",
        "    if (isCertain || node.state !== 'leader')",
      ],
      [
        'effects.reads.push({ id: read.id, confirmed: true })',
        'effects.reads.push({ id: read.id, confirmed: true })',
      ],
    ],
  },
  {
    id: 'asks-only-once',
    mistake: "drops a read that can't be confirmed yet, so the client waits in vain",
    ignores: 'Otherwise, it keeps waiting.',
    file: READS,
    replace: [['    else node.reads.push(read);\n', '']],
  },
  {
    id: 'responses-outlive-their-request',
    mistake: 'treats responses to requests from an earlier term as leader as responses to the current ones',
    chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
    file: 'consensus/leader.ts',
    replace: [
      [
        "if (node.state !== 'leader' || sent.term !== node.currentTerm) return;",
        "if (node.state !== 'leader') return;",
      ],
    ],
  },
  {
    id: 'applies-twice',
    mistake: 'applies the last entry again whenever something is committed',
    chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
    file: CORE,
    replace: [
      [
        '  while (node.lastApplied < node.commitIndex) {\n',
        '  if (node.lastApplied > 0 && node.lastApplied < node.commitIndex) node.lastApplied -= 1;\n  while (node.lastApplied < node.commitIndex) {\n',
      ],
    ],
  },
  {
    id: 'applies-what-it-appends',
    mistake: "applies entries when they arrive, not when they're committed",
    chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
    file: CORE,
    replace: [['node.lastApplied < node.commitIndex', 'node.lastApplied < node.log.length']],
  },
  {
    id: 'followers-do-not-apply',
    mistake: 'applies entries only while it leads',
    chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
    file: SHELL,
    replace: [
      [
        '    for (const entry of effects.apply) this.#apply(entry);\n',
        "    for (const entry of effects.apply) if (this.node.state === 'leader') this.#apply(entry);\n",
      ],
    ],
  },
  {
    id: 'apply-with-chance',
    mistake: "uses the node's id in apply, so the copies differ",
    chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
    file: SHELL,
    replace: [
      [
        'const outcome = this.stateMachine.apply(entry);',
        "const { command } = entry;\n      const own = command?.op === 'append' ? { ...entry, command: { ...command, value: command.value + this.node.id } } : entry;\n      const outcome = this.stateMachine.apply(own);",
      ],
    ],
  },
  {
    id: 'not-done-for-maybe',
    mistake: "returns 503 for a command that's already in its log",
    chapter: 'consensus/15-consensus-system.md#maybe',
    file: WAITING,
    replace: [["new HttpError(504, 'timeout', message)", "new HttpError(503, 'no_quorum', message)"]],
  },
  {
    id: 'any-entry-there-will-do',
    mistake: "returns the outcome of another leader's entry at the same index",
    chapter: 'consensus/15-consensus-system.md#maybe',
    file: WAITING,
    replace: [
      ['if (waiter?.term === result.term) waiter.resolve(result);', 'if (waiter) waiter.resolve(result);'],
    ],
  },
  {
    id: 'acknowledges-at-once',
    mistake: "responds to a write when it's in its own log",
    chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
    file: SHELL,
    replace: [
      [
        'resolve(proposed === null ? null : this.#clients.waitFor(proposed));',
        "resolve(\n          proposed === null\n            ? null\n            : { index: proposed.index, term: proposed.term, outcome: { result: 'done', held: this.stateMachine.get(command.key) } },\n        );",
      ],
    ],
  },
  {
    id: 'forwards-again',
    mistake: 'forwards a request that was already forwarded',
    chapter: 'data-store/04-data-partitioning.md#any-node-will-do',
    file: API,
    replace: [['if (by !== undefined) throw noLeader(', "if (by === 'nobody') throw noLeader("]],
  },
  {
    id: 'forwards-to-a-dead-leader',
    mistake: "keeps forwarding to the same node until that one says that it doesn't lead",
    chapter: 'consensus/15-consensus-system.md#as-if-there-were-one',
    file: API,
    replace: [
      [
        '  const { node, stateMachine } = shell;\n',
        '  const { node, stateMachine } = shell;\n  let known: string | undefined;\n',
      ],
      [
        '    return forwarder.forward(leader, request);\n',
        '    known ??= leader;\n    return forwarder.forward(known, request).then((answer) => {\n      if (answer.status === 503) known = undefined;\n      return answer;\n    });\n',
      ],
    ],
  },
  {
    id: 'no-versions',
    mistake: 'returns no versions',
    chapter: 'consensus/15-consensus-system.md#as-if-there-were-one',
    file: API,
    replace: [
      [
        '    const body = exists ? { key, value, version } : { key, version };\n',
        '    void version;\n    const body = exists ? { key, value } : { key };\n',
      ],
    ],
  },
  {
    id: 'deletes-without-a-word',
    mistake: 'responds to a delete without a body',
    chapter: 'consensus/15-consensus-system.md#as-if-there-were-one',
    file: 'consensus/kv-api.ts',
    replace: [
      [
        "    return change(request, { op: 'delete', key: parseKey(request.params.key ?? '') });",
        "    const key = parseKey(request.params.key ?? '');\n    const answer = await change(request, { op: 'delete', key });\n    return answer.status === 200 ? { ...answer, body: undefined } : answer;",
      ],
    ],
  },
  {
    id: 'lease-read',
    mistake: 'responds to reads if a majority has responded to anything since the last election timeout',
    file: 'consensus/reads.ts',
    replace: [
      [
        'hasMajority(answered.length + 1, node.clusterSize)',
        'hasMajority(Math.max(answered.length, node.heardFrom.size) + 1, node.clusterSize)',
      ],
    ],
  },
  {
    id: 'remembers-success-only',
    mistake:
      "remembers only successful requests, so a refused compare-and-set is executed when it's repeated",
    file: 'consensus/state-machine.ts',
    replace: [
      [
        '    this.#sessions.set(clientId, { requestId, outcome });\n',
        "    if (outcome.result === 'done') this.#sessions.set(clientId, { requestId, outcome });\n",
      ],
    ],
  },
  {
    id: 'table-of-client-and-key',
    mistake: "remembers each client's last request separately for each key",
    file: 'consensus/state-machine.ts',
    replace: [
      [
        'const last = this.#sessions.get(clientId);',
        'const last = this.#sessions.get(clientId + command.key);',
      ],
      ['this.#sessions.set(clientId,', 'this.#sessions.set(clientId + command.key,'],
    ],
  },
  {
    id: 'null-is-missing',
    mistake: 'treats a key that holds null as missing',
    file: 'consensus/state-machine.ts',
    replace: [['expected === null ? !held.exists :', 'expected === null ? held.value === null :']],
  },
  {
    id: 'compares-loosely',
    mistake: 'compares with ==, so true equals 1, and "1" does, too',
    file: 'shared/json-body.ts',
    replace: [['return one === other;', 'return one == other;']],
  },
  {
    id: 'lost-response-is-refusal',
    mistake: 'returns 503 if the response to a forwarded request gets lost',
    chapter: 'data-store/04-data-partitioning.md#any-node-will-do',
    file: 'shared/forwarder.ts',
    replace: [["throw new HttpError(504, 'timeout',", "throw new HttpError(503, 'no_leader',"]],
  },
  {
    id: 'committed-at-start',
    mistake: 'treats everything on its disk as committed when it starts, and applies it',
    chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
    file: 'consensus/state.ts',
    replace: [['commitIndex: 0,', 'commitIndex: log.length,']],
  },
  {
    id: 'refusals-are-remembered-as-done',
    mistake: 'returns 200 for a repeated request, whatever its outcome was',
    file: 'consensus/state-machine.ts',
    replace: [
      [
        'if (last?.requestId === requestId) return last.outcome;',
        "if (last?.requestId === requestId) return { ...last.outcome, result: 'done' };",
      ],
    ],
  },
  {
    id: 'plain-object',
    mistake: 'keeps the keys in a plain object, where __proto__ is special',
    chapter: 'promises/store.md#keys',
    file: 'consensus/state-machine.ts',
    replace: [
      ['return this.#held.get(key) ?? NOTHING;', 'return this.#held[key] ?? NOTHING;'],
      ['readonly #held = new Map<string, Held>();', 'readonly #held: Record<string, Held> = {};'],
      ['this.#held.set(key, held)', 'this.#held[key] = held'],
      ['this.#held.delete(key)', 'delete this.#held[key]'],
    ],
  },
  {
    id: 'stale-moves-the-table-back',
    mistake: "remembers an old request that it refused as the client's last one",
    file: 'consensus/state-machine.ts',
    replace: [
      [
        "if (last && requestId < last.requestId) return { result: 'stale_request', held: this.get(command.key) };",
        "if (last && requestId < last.requestId) {\n      this.#sessions.set(clientId, { requestId, outcome: last.outcome });\n      return { result: 'stale_request', held: this.get(command.key) };\n    }",
      ],
    ],
  },
  {
    id: 'request-id-nought',
    mistake: 'treats request 0 as a request without a number',
    file: 'consensus/state-machine.ts',
    replace: [
      [
        'if (clientId === undefined || requestId === undefined) return',
        'if (!clientId || !requestId) return',
      ],
    ],
  },
  {
    id: 'retry-inside',
    mistake: 'repeats a command that may have been lost',
    chapter: 'consensus/15-consensus-system.md#did-it-count',
    file: 'consensus/kv-api.ts',
    replace: [
      [
        'const committed = await shell.propose({ ...command, ...parseClient(request.headers) });',
        'const attempt = { ...command, ...parseClient(request.headers) };\n    const committed = await shell.propose(attempt).catch(() => shell.propose(attempt));',
      ],
    ],
  },
  {
    id: 'session-ends-with-delete',
    mistake: 'forgets all clients when a key is deleted',
    chapter: 'consensus/15-consensus-system.md#did-it-count',
    file: 'consensus/state-machine.ts',
    replace: [
      [
        '    else this.#held.delete(key);\n',
        '    else {\n      this.#held.delete(key);\n      this.#sessions.clear();\n    }\n',
      ],
    ],
  },
  {
    id: 'puts-may-come-twice',
    mistake: 'thinks that repeating a put does no harm',
    file: MACHINE,
    replace: [
      [
        'if (clientId === undefined || requestId === undefined) return',
        "if (clientId === undefined || requestId === undefined || command.op === 'put') return",
      ],
    ],
  },
  {
    id: 'falsy-expected-is-none',
    mistake: 'treats expected 0, false, and "" as null',
    chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
    file: API,
    replace: [
      [
        "if (!Object.hasOwn(body, 'expected')) return",
        'if (!body.expected && body.expected !== null) return',
      ],
    ],
  },
  {
    id: 'reads-before-it-applies',
    mistake: 'responds to reads as soon as an entry is committed, but applies it a moment later',
    chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
    file: SHELL,
    replace: [
      [
        '    for (const entry of effects.apply) this.#apply(entry);\n',
        '    setTimeout(() => {\n      for (const entry of effects.apply) this.#apply(entry);\n    }, 2);\n',
      ],
    ],
  },
  {
    id: 'confirm-overwrites-answers',
    mistake: 'replaces the answers in effects.reads, so a read that was just refused is never answered',
    file: READS,
    replace: [['  const waiting = node.reads;\n', '  effects.reads = [];\n  const waiting = node.reads;\n']],
  },
  {
    id: 'limits-sessions',
    mistake: 'remembers the requests of only the last thousand clients, to save memory',
    file: MACHINE,
    replace: [
      [
        '    this.#sessions.set(clientId, { requestId, outcome });\n',
        '    this.#sessions.set(clientId, { requestId, outcome });\n    if (this.#sessions.size > 1000) this.#sessions.delete(this.#sessions.keys().next().value!);\n',
      ],
    ],
  },
  {
    id: 'minus-zero-is-different',
    mistake:
      "compares with isDeepStrictEqual, for which -0 isn't 0, although JSON.stringify writes 0 for both",
    file: MACHINE,
    replace: [
      ["import { sameJson } from '../shared/json-body.ts';\n", ''],
      [
        "import type { Command, LogEntry } from './messages.ts';\n",
        "import { isDeepStrictEqual } from 'node:util';\nimport type { Command, LogEntry } from './messages.ts';\n",
      ],
      ['sameJson(held.value, expected)', 'isDeepStrictEqual(held.value, expected)'],
    ],
  },
  {
    id: 'accents-are-all-the-same',
    mistake: "treats an ë as the same text whether it's one character or two",
    file: 'shared/json-body.ts',
    replace: [
      [
        '  if (!isObject(one) ||',
        "  if (typeof one === 'string' && typeof other === 'string') return one.normalize() === other.normalize();\n  if (!isObject(one) ||",
      ],
    ],
  },
  {
    id: 'delete-has-no-version',
    mistake: 'returns version 0 for a key that was just deleted',
    file: MACHINE,
    replace: [['{ value: null, exists: false, version });', 'NOTHING);']],
  },
  {
    id: 'request-numbers-in-32-bits',
    mistake: 'compares request numbers with a bitwise operator, which is wrong if a client skips many',
    file: MACHINE,
    replace: [
      [
        '    if (last && requestId < last.requestId) return',
        '    if (last && ((requestId - last.requestId) | 0) < 0) return',
      ],
    ],
  },
  {
    id: 'writes-to-a-similar-key',
    mistake: 'normalizes the key when it writes, but not when it reads',
    file: MACHINE,
    replace: [
      [
        "  execute({ op = 'put', key, value, expected }: Command, version: number): Outcome {\n",
        "  execute({ op = 'put', key: typed, value, expected }: Command, version: number): Outcome {\n    const key = typed.normalize();\n",
      ],
    ],
  },
  {
    id: 'limits-keys',
    mistake: 'keeps only the last thousand keys, to save memory',
    file: MACHINE,
    replace: [
      [
        '    if (held.exists) this.#held.set(key, held);\n',
        '    if (this.#held.size >= 1000) this.#held.delete(this.#held.keys().next().value!);\n    if (held.exists) this.#held.set(key, held);\n',
      ],
    ],
  },
  {
    id: 'limits-reads',
    mistake: 'keeps only the last hundred waiting reads, to save memory',
    file: READS,
    replace: [
      [
        '  node.reads.push({ id, readIndex, round: node.round });\n',
        '  node.reads = [...node.reads.slice(-99), { id, readIndex, round: node.round }];\n',
      ],
    ],
  },
  {
    id: 'forgets-silent-clients',
    mistake: 'forgets a client that has been silent for 60 s',
    file: 'consensus/state-machine.ts',
    replace: [
      [
        '    const last = this.#sessions.get(clientId);\n',
        '    if (Date.now() - (this.#seen.get(clientId) ?? 0) > 60_000) this.#sessions.delete(clientId);\n    this.#seen.set(clientId, Date.now());\n    const last = this.#sessions.get(clientId);\n',
      ],
      [
        '  get(key: string): Held {',
        '  readonly #seen = new Map<string, number>();\n\n  get(key: string): Held {',
      ],
    ],
  },
  {
    id: 'forgets-clients-by-a-timer',
    mistake: 'sets a timer that forgets a client after a day',
    file: 'consensus/state-machine.ts',
    replace: [
      [
        '    return outcome;\n',
        '    setTimeout(() => this.#sessions.delete(clientId), 86_400_000).unref();\n    return outcome;\n',
      ],
    ],
  },
  {
    id: 'values-expire',
    mistake: 'lets a value expire an hour after it was put, like a cache',
    file: 'consensus/state-machine.ts',
    replace: [
      [
        "      case 'put':\n",
        "      case 'put':\n        setTimeout(() => this.#held.delete(key), 3_600_000).unref();\n",
      ],
    ],
  },
  {
    id: 'remembered-outcome-changes',
    mistake: "changes a key's record in place, although a client's last outcome refers to it",
    chapter: 'consensus/15-consensus-system.md#did-it-count',
    file: 'consensus/state-machine.ts',
    replace: [
      [
        '    if (held.exists) this.#held.set(key, held);',
        '    if (held.exists) held = Object.assign(this.#held.get(key) ?? held, held);\n    if (held.exists) this.#held.set(key, held);',
      ],
    ],
  },
  {
    id: 'deposed-leader-forwards-write',
    mistake:
      "forwards a waiting write to the new leader when it's deposed, though the write is already in its log",
    chapter: 'consensus/15-consensus-system.md#maybe',
    file: 'consensus/kv-api.ts',
    replace: [
      [
        '    const committed = await shell.propose({ ...command, ...parseClient(request.headers) });\n',
        '    const committed = await shell.propose({ ...command, ...parseClient(request.headers) }).catch((error) => {\n      // If another node has taken over in the meantime, it can serve the request.\n      if (node.leader !== null && node.leader !== node.id) return null;\n      throw error;\n    });\n',
      ],
    ],
  },
  {
    id: 'reads-share-a-round',
    mistake: 'starts a new round only if no other read is waiting',
    file: 'consensus/reads.ts',
    replace: [['  node.round += 1;', '  if (node.reads.length === 0) node.round += 1;']],
  },
  {
    id: 'missing-key-needs-no-majority',
    mistake: "as a leader, says that a key doesn't exist without asking a majority",
    chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
    file: 'consensus/kv-api.ts',
    replace: [
      [
        'if (!parseLocal(request.query)) {',
        "if (!parseLocal(request.query) && (node.state !== 'leader' || stateMachine.get(key).exists)) {",
      ],
    ],
  },
  {
    id: 'appends-to-zero',
    mistake: 'appends to 0 or null as if it were an empty string',
    file: 'consensus/state-machine.ts',
    replace: [["held.exists ? held.value : ''", "held.value || ''"]],
  },
  {
    id: 'read-waits-only-for-the-first-entry',
    mistake: 'lets a read wait only for the first entry of the term',
    file: 'consensus/reads.ts',
    replace: [['Math.max(node.commitIndex, node.firstIndexOfTerm)', 'node.firstIndexOfTerm']],
  },
  {
    id: 'leader-does-not-count-for-a-read',
    mistake: "doesn't count the leader toward the majority for a read",
    file: 'consensus/reads.ts',
    replace: [['answered.length + 1', 'answered.length']],
  },
  {
    id: 'confirmed-read-stays',
    mistake: 'keeps a read waiting after it has confirmed it',
    file: 'consensus/reads.ts',
    replace: [['else node.reads.push(read);', "if (node.state === 'leader') node.reads.push(read);"]],
  },
  {
    id: 'confirms-before-applying',
    mistake: 'confirms a read before its readIndex is applied',
    file: 'consensus/reads.ts',
    replace: [[' && node.lastApplied >= read.readIndex', '']],
  },
  {
    id: 'removes-reads-by-position',
    mistake:
      'removes each read that it responds to from the list that it goes through, and so skips the next one',
    file: 'consensus/reads.ts',
    replace: [
      [
        '  const waiting = node.reads;\n  node.reads = [];\n  for (const read of waiting) {',
        '  for (let i = 0; i < node.reads.length; i += 1) {\n    const read = node.reads[i]!;',
      ],
      ['    else node.reads.push(read);', '    else continue;\n    node.reads.splice(i, 1);'],
    ],
  },
];

const PY_MACHINE = 'consensus/state_machine.py';
const PY_READS = 'consensus/reads.py';

export const python: Mutant[] = [
  {
    id: 'executes-twice',
    mistake: "doesn't check whether it has already executed a request",
    file: PY_MACHINE,
    replace: [['        if request_id == last_id:\n            return last_outcome\n', '']],
  },
  {
    id: 'takes-older-requests',
    mistake: "executes a request that's older than the client's last one",
    file: PY_MACHINE,
    replace: [
      [
        '        if request_id < last_id:\n            return Outcome("stale_request", self.get(command["key"]))\n',
        '',
      ],
    ],
  },
  {
    id: 'forgets-to-remember',
    mistake: 'looks up requests in the table of clients, but never adds any',
    ignores: "If it's a new one, execute it, and remember it with its outcome.",
    file: PY_MACHINE,
    replace: [['        self._sessions[client_id] = (request_id, outcome)\n', '']],
  },
  {
    id: 'no-number-is-a-number',
    mistake: 'treats all requests without a number as the same request',
    file: PY_MACHINE,
    replace: [
      [
        'command.get("clientId"), command.get("requestId")\n        if client_id is None or request_id is None:\n            return self.execute(command, entry.index)\n',
        'command.get("clientId", ""), command.get("requestId", 0)\n',
      ],
    ],
  },
  {
    id: 'falsy-is-missing',
    mistake: 'treats a key with an empty value as missing',
    file: PY_MACHINE,
    replace: [['not held.exists if expected is None else', 'not held.value if expected is None else']],
  },
  {
    id: 'delete-needs-a-key',
    mistake: "refuses to delete a key that doesn't exist",
    file: PY_MACHINE,
    replace: [
      [
        '            case "delete":\n',
        '            case "delete" if not held.exists:\n                return Outcome("mismatch", held)\n            case "delete":\n',
      ],
    ],
  },
  {
    id: 'null-is-a-value',
    mistake: 'treats expected null as a value, so it never creates a key',
    file: PY_MACHINE,
    replace: [
      [
        'not held.exists if expected is None else held.exists and same_json(held.value, expected)',
        'held.exists and same_json(held.value, expected)',
      ],
    ],
  },
  {
    id: 'mismatch-shows-the-new-value',
    mistake: 'reports a mismatch with the value that the client wanted to write',
    file: PY_MACHINE,
    replace: [
      [
        'if fits else Outcome("mismatch", held)',
        'if fits else Outcome("mismatch", Held(value, held.exists, held.version))',
      ],
    ],
  },
  {
    id: 'append-replaces',
    mistake: 'replaces the text instead of appending to it',
    file: PY_MACHINE,
    replace: [['Held(text + str(value), True, version)', 'Held(str(value), True, version)']],
  },
  {
    id: 'delete-leaves-null',
    mistake: 'writes None instead of deleting',
    file: PY_MACHINE,
    replace: [['Held(None, False, version)', 'Held(None, True, version)']],
  },
  {
    id: 'leader-does-not-ask',
    mistake: 'lets the leader respond to reads without checking whether it still leads',
    file: PY_READS,
    replace: [
      [
        '    node.round += 1\n',
        '    if node.last_applied >= read_index:\n        effects.reads.append(ReadAnswer(id, True))\n        return\n    node.round += 1\n',
      ],
    ],
  },
  {
    id: 'follower-says-nothing',
    mistake: 'as a follower, neither serves a read nor refuses it, so the client waits in vain',
    file: PY_READS,
    replace: [['        effects.reads.append(ReadAnswer(id, False))\n        return\n', '        return\n']],
  },
  {
    id: 'no-new-round',
    mistake: 'counts responses to requests from before the read',
    file: PY_READS,
    replace: [['    node.round += 1\n', '']],
  },
  {
    id: 'does-not-look-first',
    mistake: 'as a new leader, responds before it knows what the previous one committed',
    file: PY_READS,
    replace: [['max(node.commit_index, node.first_index_of_term)', 'node.commit_index']],
  },
  {
    id: 'one-response-too-few',
    mistake: 'lets half of the nodes, rounded down, confirm a read',
    file: PY_READS,
    replace: [
      ['has_majority(answered + 1, node.cluster_size)', 'has_majority(answered + 2, node.cluster_size)'],
    ],
  },
  {
    id: 'asks-only-once',
    mistake: "drops a read that can't be confirmed yet, so the client waits in vain",
    file: PY_READS,
    replace: [['        else:\n            node.reads.append(read)\n', '']],
  },
  {
    id: 'applies-what-it-appends',
    mistake: "applies entries when they arrive, not when they're committed",
    chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
    file: 'consensus/core.py',
    replace: [['while node.last_applied < node.commit_index:', 'while node.last_applied < len(node.log):']],
  },
  {
    id: 'one-is-true',
    mistake: 'compares with ==, so True equals 1',
    file: 'shared/json_body.py',
    replace: [
      [
        'return isinstance(one, bool) == isinstance(other, bool) and bool(one == other)',
        'return bool(one == other)',
      ],
    ],
  },
  {
    id: 'request-id-nought',
    mistake: 'treats request 0, which is falsy, as a request without a number',
    file: PY_MACHINE,
    replace: [['if client_id is None or request_id is None:', 'if not client_id or not request_id:']],
  },
  {
    id: 'confirm-overwrites-answers',
    mistake: 'replaces the answers in effects.reads, so a read that was just refused is never answered',
    file: PY_READS,
    replace: [['    waiting = node.reads\n', '    effects.reads = []\n    waiting = node.reads\n']],
  },
  {
    id: 'limits-sessions',
    mistake: 'remembers the requests of only the last thousand clients, to save memory',
    file: PY_MACHINE,
    replace: [
      [
        '        self._sessions[client_id] = (request_id, outcome)\n',
        '        self._sessions[client_id] = (request_id, outcome)\n        if len(self._sessions) > 1000:\n            del self._sessions[next(iter(self._sessions))]\n',
      ],
    ],
  },
  {
    id: 'types-only-at-the-top',
    mistake: 'compares the types of two values, but not inside lists and objects, where True still equals 1',
    file: PY_MACHINE,
    replace: [
      ['from shared.json_body import same_json\n', ''],
      ['same_json(held.value, expected)', 'type(held.value) is type(expected) and held.value == expected'],
    ],
  },
  {
    id: 'delete-has-no-version',
    mistake: 'returns version 0 for a key that was just deleted',
    file: PY_MACHINE,
    replace: [['Held(None, False, version)', 'NOTHING']],
  },
  {
    id: 'same-number-same-object',
    mistake: 'compares request numbers with "is", which works only up to 1,024',
    file: PY_MACHINE,
    replace: [['        if request_id == last_id:\n', '        if request_id is last_id:\n']],
  },
  {
    id: 'writes-to-a-similar-key',
    mistake: 'removes spaces around the key when it writes, but not when it reads',
    file: PY_MACHINE,
    replace: [
      [
        '        key, value, expected = command["key"], command.get("value"), command.get("expected")\n',
        '        key, value, expected = command["key"].strip(), command.get("value"), command.get("expected")\n',
      ],
    ],
  },
  {
    id: 'one-is-not-one-point-zero',
    mistake: "compares values as JSON text, where 1.0 isn't 1, so copies in TypeScript decide differently",
    file: PY_MACHINE,
    replace: [
      ['from shared.json_body import same_json\n', 'import json\n'],
      [
        'same_json(held.value, expected)',
        'json.dumps(held.value, sort_keys=True) == json.dumps(expected, sort_keys=True)',
      ],
    ],
  },
  {
    id: 'a-text-has-at-most-one-mebibyte',
    mistake:
      "Refuses to append if the text gets longer than 1 MiB. But that's the limit for a request, and many requests can add up to more.",
    file: 'consensus/state_machine.py',
    replace: [
      [
        '                if not isinstance(text, str):\n',
        '                if not isinstance(text, str) or len(text) + len(value) > 1024 * 1024:\n',
      ],
    ],
  },
  {
    id: 'asks-only-as-many-as-needed',
    mistake:
      'Asks only as many peers as it needs for a majority. If one of them is down, nobody else is asked, and the read waits for the next heartbeat.',
    file: 'consensus/reads.py',
    replace: [
      ['from consensus.leader import send_to_all\n', 'from consensus.leader import send_append_entries\n'],
      [
        '    send_to_all(node, effects)\n',
        "    # Together with this node, that's a majority.\n    for peer in node.peers[: node.cluster_size // 2]:\n        send_append_entries(node, peer, effects)\n",
      ],
    ],
  },
  {
    id: 'stepping-down-forgets-reads',
    mistake:
      'Forgets the waiting reads when it steps down. But confirm_reads has to refuse them, so their clients wait until the timeout.',
    file: 'consensus/election.py',
    replace: [
      [
        '    node.state = "follower"\n    node.leader = None\n',
        '    node.state = "follower"\n    node.leader = None\n    # Only a leader can answer these.\n    node.reads = []\n',
      ],
    ],
  },
  {
    id: 'ten-rounds-are-enough',
    mistake:
      'Refuses a read after ten more rounds. But each read starts a round, so with thirty clients, that takes a millisecond.',
    file: 'consensus/reads.py',
    replace: [
      [
        '        if node.state != "leader":\n            effects.reads.append(ReadAnswer(read.id, False))\n        elif is_certain:\n            effects.reads.append(ReadAnswer(read.id, True))\n',
        '        # There\'s no clock in here. But if ten more rounds have begun since then, the responses to this one are lost.\n        is_too_late = node.round - read.round > 10\n        if is_certain and node.state == "leader":\n            effects.reads.append(ReadAnswer(read.id, True))\n        elif node.state != "leader" or is_too_late:\n            effects.reads.append(ReadAnswer(read.id, False))\n',
      ],
    ],
  },
  {
    id: 'requests-expire-after-five-terms',
    mistake:
      "Forgets a client's last request after five more terms. But a single node that's cut off for a few seconds can raise the term by that much.",
    file: 'consensus/state_machine.py',
    replace: [
      [
        'self._sessions: dict[str, tuple[int, Outcome]] = {}',
        'self._sessions: dict[str, tuple[int, Outcome | None, int]] = {}',
      ],
      [
        '        last_id, last_outcome = self._sessions.get(client_id, (-1, None))\n',
        '        last_id, last_outcome, last_term = self._sessions.get(client_id, (-1, None, 0))\n        if entry.term > last_term + 5:\n            last_id = -1  # That was several leaders ago. Nobody is still waiting for it.\n',
      ],
      [
        '        self._sessions[client_id] = (request_id, outcome)\n',
        '        self._sessions[client_id] = (request_id, outcome, entry.term)\n',
      ],
    ],
  },
  {
    id: 'append-changes-the-remembered-outcome',
    mistake: 'appends in place, which also changes the remembered outcome of an earlier request',
    file: 'consensus/state_machine.py',
    replace: [
      [
        '                return self._write(key, Held(text + str(value), True, version))\n',
        '                if not held.exists:\n                    return self._write(key, Held(str(value), True, version))\n                held.value += str(value)\n                held.version = version\n                return Outcome("done", held)\n',
      ],
    ],
  },
  {
    id: 'forgets-silent-clients',
    mistake: 'forgets a client that has been silent for 60 s',
    file: 'consensus/state_machine.py',
    replace: [
      ['from dataclasses import dataclass\n', 'import time\nfrom dataclasses import dataclass\n'],
      [
        '        last_id, last_outcome =',
        '        seen = vars(self).setdefault("seen", {})\n        if time.monotonic() - seen.get(client_id, 0) > 60:\n            self._sessions.pop(client_id, None)\n        seen[client_id] = time.monotonic()\n        last_id, last_outcome =',
      ],
    ],
  },
  {
    id: 'forgets-clients-at-midnight',
    mistake: 'remembers only the clients of the current day',
    file: 'consensus/state_machine.py',
    replace: [
      [
        'from dataclasses import dataclass\n',
        'from dataclasses import dataclass\nfrom datetime import date\n',
      ],
      [
        '        last_id, last_outcome =',
        '        client_id = f"{date.today()} {client_id}"\n        last_id, last_outcome =',
      ],
    ],
  },
  {
    id: 'remembered-outcome-changes',
    mistake: "changes a key's record in place, although a client's last outcome refers to it",
    chapter: 'consensus/15-consensus-system.md#did-it-count',
    file: 'consensus/state_machine.py',
    replace: [
      [
        '        if held.exists:\n            self._held[key] = held',
        '        if held.exists:\n            known = self._held.setdefault(key, held)\n            known.value, known.version = held.value, held.version\n            held = known',
      ],
    ],
  },
  {
    id: 'reads-share-a-round',
    mistake: 'starts a new round only if no other read is waiting',
    file: 'consensus/reads.py',
    replace: [['    node.round += 1', '    if not node.reads:\n        node.round += 1']],
  },
  {
    id: 'missing-key-needs-no-majority',
    mistake: "as a leader, says that a key doesn't exist without asking a majority",
    chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
    file: 'consensus/kv_api.py',
    replace: [
      [
        'if not parse_local(request.query):',
        'if not parse_local(request.query) and (node.state != "leader" or state_machine.get(key).exists):',
      ],
    ],
  },
];
