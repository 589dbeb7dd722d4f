import { afterAll, expect, test } from 'vitest';
import { type Alteration, mutantsOf } from '../../../accuracy/alteration.ts';
import { endSimulations, verifySolution } from '../../../accuracy/verify-solution.ts';
import { languageOfFile } from '../../../src/course/lessons/languages.ts';
import { evidenceOf, outcomeWords } from '../../../src/verify/report/wording.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { repeats } from '../../support/repeats.ts';

afterAll(endSimulations);

test.each(
  repeats(
    [
      [1, 'backoffMs', 'no-maximum', 'longer than backoffMaxMs'],
      [1, 'backoffMs', 'full-jitter', 'Which part of the pause should be random?'],
      [1, 'receive', 'forgets-an-empty-reply', 'counts as false'],
      [1, 'receive', 'copy-takes-over', 'What ended its wait?'],
      [1, 'receive', 'failure-becomes-a-reply', 'pass it on'],
      [2, 'enqueue', 'replaces-known-task', 'this request is a copy'],
      [2, 'complete', 'complete-keeps-the-lease', 'Does your code end this one?'],
      [2, 'expireLeases', 'expiry-never-buries', 'above maxRetries'],
      [3, 'write', 'sloppy-quorum', "doesn't own the key"],
      [3, 'write', 'unconfirmed-tries-again', 'starts over'],
      [4, 'majorityIndex', 'one-is-a-majority', 'How many are a majority?'],
      [5, 'strong', 'strong-does-not-look-first', 'await isReady'],
      [3, 'build_ring', 'returns-what-sort-returns', 'returned nothing'],
      [4, 'should_grant_vote', 'refuses-the-first-candidate', 'no one has the vote yet'],
      [8, 'on_request_vote_response', 'counts-itself-twice', "the candidate's own just once"],
    ],
    2,
  ),
)('in session %i, %s gets the hint that fits %s', async (session, only, id, words) => {
  const alteration = (await mutantsOf(session)).find((each) => each.id === id)!;
  const { results } = await verifySolution({
    session,
    languages: [alteration.language],
    runtime: 'simulated',
    only,
    alteration,
  });
  expect(outcomeAs('wrong-function', results[0]).hints![0]).toContain(words);
});

/** How a function fails with these replacements in its file. */
async function failureOf(session: number, only: string, file: string, replace: Alteration['replace']) {
  const language = languageOfFile(file)!;
  const alteration = { id: 'test', session, language, file, replace };
  const { results } = await verifySolution({
    session,
    languages: [language],
    runtime: 'simulated',
    only,
    alteration,
  });
  return outcomeAs('wrong-function', results[0]);
}

const REPLICATION = 'consensus/replication.py';
const LOOP = '    for entry in data.entries:';

// Each of these mistakes comes close to a hint whose premise it doesn't meet.
test.each<[session: number, id: string, file: string, text: string, by: string, words: string]>(
  repeats(
    [
      [
        9,
        'on_append_entries',
        REPLICATION,
        LOOP,
        '    node.log.append(data.entries)\n    for entry in []:',
        'a whole list',
      ],
      [
        9,
        'on_append_entries',
        REPLICATION,
        ' + len(data.entries)',
        ' + len(data.entries) + 1',
        'Up to which entry',
      ],
      [
        9,
        'on_append_entries',
        REPLICATION,
        'log.append(entry)',
        'log.append(entry.term)',
        'When must a node refuse',
      ],
      [
        9,
        'on_append_entries_response',
        REPLICATION,
        '[peer] = match_index\n',
        '[peer] = match_index + 9\n',
        'Up to which entry',
      ],
      [
        9,
        'on_append_entries',
        REPLICATION,
        'cut_from(node.log, entry.index)',
        'cut_from(node.log, entry.index - 1)',
        'must stay',
      ],
      [9, 'on_append_entries_response', REPLICATION, '!= "leader"', '!= "Leader"', 'are as before'],
      [
        5,
        'strong',
        'store/replicated/reads.py',
        'raise no_quorum("No',
        'return no_quorum("No',
        'returns an error',
      ],
      [
        5,
        'strong',
        'store/replicated/reads.ts',
        "throw noQuorum('No",
        "return noQuorum('No",
        'returns an error',
      ],
      [4, 'write', 'store/replicated/write.py', 'if not await is_safe', 'if await is_safe', 'is_safe said'],
      [
        5,
        'session',
        'store/replicated/reads.py',
        'session_wait_ms)',
        'session_wait_ms / 1000)',
        'passes 0.3',
      ],
      [
        5,
        'session',
        'store/replicated/reads.ts',
        'sessionWaitMs)',
        'sessionWaitMs + 80)',
        'waiting after that',
      ],
      [
        2,
        'enqueue',
        'workqueue/broker.ts',
        '!sameJson(known.task.payload, payload)',
        'known.task.payload !== payload',
        "isn't a conflict",
      ],
    ],
    2,
  ),
)('in session %i, the hint for %s in %s holds for %j as %j', async (session, id, file, text, by, words) => {
  expect((await failureOf(session, id, file, [[text, by]])).hints![0]).toContain(words);
});

// Each of these slips has the same input and the same difference as another one, whose hint would point at correct code.
test.each<[session: number, id: string, file: string, text: string, by: string, words: string]>(
  repeats(
    [
      [
        1,
        'backoffMs',
        'messaging/retry.ts',
        'return ceiling / 2 +',
        'return ceiling / 4 +',
        'between half of it and all of it',
      ],
      [
        1,
        'sendWithRetry',
        'messaging/retry.ts',
        'attempts = 1; ;',
        'attempts = 1; deadline < deadlineMs;',
        'every condition before',
      ],
      [
        1,
        'sendWithRetry',
        'messaging/retry.ts',
        'throw new DeadlinePassed(attempts)',
        'return',
        'throw DeadlinePassed',
      ],
      [
        2,
        'enqueue',
        'workqueue/broker.ts',
        'added: known === undefined',
        'added: known !== undefined',
        'exactly that request',
      ],
      [
        2,
        'lease',
        'workqueue/broker.ts',
        'leaseId: lease.id',
        'leaseId: entry.task.id',
        'the id of the lease from grantLease',
      ],
      [
        2,
        'complete',
        'workqueue/broker.ts',
        "    entry.completedBy = leaseId;\n      entry.task.status = 'completed';\n      if (result !== undefined) entry.task.result = result;\n      this.#tasks.changed(entry);",
        "    entry.task.status = 'completed';\n      if (result !== undefined) entry.task.result = result;\n      this.#tasks.changed(entry);\n      entry.completedBy = leaseId;",
        'before you call #tasks.changed',
      ],
      [2, 'fail', 'workqueue/broker.ts', 'nowMs() + pause', 'pause', 'to makePending'],
      [
        3,
        'owners_of',
        'store/partitioned/ring.py',
        'return owners',
        'return sorted(owners)',
        'first in the list',
      ],
      [
        3,
        'canServe',
        'store/partitioned/coordinator.ts',
        "mode === 'cp' ? reachable",
        "mode === 'CP' ? reachable",
        'recognize that mode',
      ],
      [
        3,
        'canServe',
        'store/partitioned/coordinator.ts',
        "mode === 'cp' ? reachable",
        "mode !== 'AP' ? reachable",
        'recognize that mode',
      ],
      [
        3,
        'read',
        'store/partitioned/coordinator.ts',
        'throw noQuorum(key, replies);\n    return',
        'noQuorum(key, replies);\n    return',
        'throw if it says no',
      ],
      [
        3,
        'read',
        'store/partitioned/coordinator.ts',
        '!canServe(reachable.length, owners.length, this.#settings.mode)) throw noQuorum(key, replies);\n    return',
        "!canServe(reachable.length, owners.length, 'cp')) throw noQuorum(key, replies);\n    return",
        'the right arguments',
      ],
      [
        3,
        'write',
        'store/partitioned/coordinator.ts',
        'throw noQuorum(key, replies);\n    const',
        'noQuorum(key, replies);\n    const',
        'throw noQuorum if it says no',
      ],
      [
        3,
        'write',
        'store/partitioned/coordinator.ts',
        'throw unconfirmed(',
        'unconfirmed(',
        'throw if it says no',
      ],
      [4, 'majorityIndex', 'store/replicated/write.ts', 'b - a', 'a - b', 'the last entry that this many'],
      [4, 'write', 'store/replicated/write.ts', 'isSafe(entry.index)', 'isSafe(entry)', 'wait for its index'],
      [
        4,
        'shouldGrantVote',
        'store/replicated/vote.ts',
        'request.term < voter.term',
        'request.term <= voter.term',
        'get as far as',
      ],
      [
        4,
        'shouldGrantVote',
        'store/replicated/vote.ts',
        '!== voter.lastLogTerm) return',
        '!== voter.lastLogTerm) return voter.votedFor === null ||',
        'get as far as',
      ],
      [
        5,
        'session',
        'store/replicated/reads.ts',
        'token, this.#settings.sessionWaitMs',
        'this.#settings.sessionWaitMs, token',
        'the token, and then sessionWaitMs',
      ],
      [
        5,
        'strong',
        'store/replicated/reads.ts',
        'throw noQuorum("This',
        'noQuorum("This',
        'throw if it says no',
      ],
      [6, 'join', 'chat/rooms.ts', 'return !wasThere', 'return wasThere', 'return true if it says no'],
      [6, 'leave', 'chat/rooms.ts', '&& !this.#hasUser', '&& this.#hasUser', 'return true if it finds none'],
      [
        6,
        'leave',
        'chat/rooms.ts',
        'members?.delete(connection)',
        'members?.has(connection)',
        'leave removes it',
      ],
      [
        6,
        'onClose',
        'chat/on-close.ts',
        'announce(connection.userId, roomId)',
        'announce(roomId, connection.userId)',
        "the user's id, and then the room's",
      ],
      [7, 'sequence', 'chat/sequence.ts', 'draft.clientMessageId', 'message.id', 'under its clientMessageId'],
      [
        7,
        'sequence',
        'chat/sequence.ts',
        'room.lastNumber + 1, timestamp',
        'timestamp, room.lastNumber + 1',
        'in that order',
      ],
      [
        7,
        'accept',
        'chat/ordering-buffer.ts',
        'if (message.sequenceNumber > this.#last) ',
        '',
        'already released',
      ],
      [
        8,
        'becomeFollower',
        'consensus/election.ts',
        '  if (term > node.currentTerm) {',
        '  node.currentTerm = term;\n  if (term > node.currentTerm) {',
        'before you change',
      ],
      [
        8,
        'onElectionTimeout',
        'consensus/election.ts',
        "  node.state = 'candidate';\n",
        '',
        'Set state to candidate',
      ],
      [8, 'onRequestVote', 'consensus/election.ts', 'node.votedFor === null || ', '', 'get as far as'],
      [
        8,
        'onRequestVoteResponse',
        'consensus/election.ts',
        'node.votes.size',
        'node.votes.size + 1',
        'count the same',
      ],
      [
        9,
        'onAppendEntries',
        'consensus/replication.ts',
        'term < node.currentTerm',
        'term <= node.currentTerm',
        'earlier than currentTerm',
      ],
      [
        9,
        'advanceCommitIndex',
        'consensus/commit.ts',
        'node.commitIndex = index;',
        'node.commitIndex === index;',
        'end up there',
      ],
      [
        10,
        'execute',
        'consensus/state-machine.ts',
        "'put':\n        return this.#write(key, { value, exists: true, version })",
        "'put':\n        return this.#write(key, { value, exists: true, version: held.version + 1 })",
        'the given version',
      ],
      [
        10,
        'apply',
        'consensus/state-machine.ts',
        'return this.execute(command, index)',
        'return this.execute(command, 0)',
        "the entry's index",
      ],
      [
        10,
        'confirmReads',
        'consensus/reads.ts',
        'node.clusterSize) &&',
        'node.clusterSize) ||',
        'Confirm a read only if',
      ],
    ],
    3,
  ),
)('in session %i, the hints for %s in %s also fit %j as %j', async (session, id, file, text, by, words) => {
  expect((await failureOf(session, id, file, [[text, by]])).hints!.join(' ')).toContain(words);
});

test.each<[session: number, id: string, file: string, text: string, by: string, words: string]>([
  [
    4,
    'takeOver',
    'store/replicated/take-over.ts',
    'currentTerm) return false',
    'currentTerm) return',
    'returned nothing',
  ],
  [10, 'apply', 'consensus/state-machine.ts', '    return outcome;\n', '', 'returned nothing'],
  [
    5,
    'session',
    'store/replicated/reads.ts',
    'return caughtUp ?',
    'return !caughtUp ?',
    'leave the read to the leader',
  ],
])(
  'in session %i, a missing result from %s in %s (%j as %j) is named first',
  async (session, id, file, text, by, words) => {
    expect((await failureOf(session, id, file, [[text, by]])).hints![0]).toContain(words);
  },
);

test('with several mistakes, each failure is about one of them, and fixing that one changes it', async () => {
  const mistakes = [
    {
      replace: ['await attempt', 'attempt'],
      says: 'should await',
      shows: 'never awaits',
      hint: 'without `await`',
    },
    {
      replace: ['min(timing.attempt_timeout_ms, time_left)', 'timing.attempt_timeout_ms / 1000'],
      says: 'the timeout of attempt 1',
      shows: 'attempt(message, 0.05)',
      hint: 'Your timeout is shorter',
    },
    {
      replace: ['sleep(pause / 1000)', 'sleep(pause)'],
      says: 'should begin',
      shows: 'it calls sleep(',
      hint: 'mixes up units',
    },
  ] as const;
  for (const [fixed, { says, shows, hint }] of mistakes.entries()) {
    const left = mistakes.slice(fixed).map(({ replace }) => replace);
    const failure = await failureOf(1, 'send_with_retry', 'messaging/retry.py', left);
    expect(outcomeWords(failure).join('\n')).toContain(says);
    expect(evidenceOf(failure).join('\n')).toContain(shows);
    expect(failure.hints![0]).toContain(hint);
  }
});

const RING = 'store/partitioned/ring';

test.each<[session: number, id: string, file: string, text: string, by: string, ours: string, yours: string]>(
  [
    [
      2,
      'lease',
      'workqueue/broker.py',
      '\n        return grant',
      '\n        return lease',
      'returns a Grant',
      'returns a Lease',
    ],
    [
      2,
      'lease',
      'workqueue/broker.ts',
      '    return grant;',
      '    return lease;',
      'returns an object with task, leaseId, and expiresAt',
      'returns an object with id, worker, and expiresAt',
    ],
    [
      2,
      'lease',
      'workqueue/broker.ts',
      'leaseId: lease.id, e',
      'lease_id: lease.id, e',
      'returns an object with task, leaseId, and expiresAt',
      'returns an object with task, lease_id, and expiresAt',
    ],
    [
      2,
      'lease',
      'workqueue/broker.ts',
      'leaseId: lease.id, e',
      'leaseId: lease, e',
      'result.leaseId is a string',
      'result.leaseId is an object with id, worker, and expiresAt',
    ],
    [
      2,
      'enqueue',
      'workqueue/broker.py',
      'return entry.task, known',
      'return entry, known',
      'result[0] is a Task',
      'result[0] is an Entry',
    ],
    [
      2,
      'enqueue',
      'workqueue/broker.py',
      'entry.task, known is None',
      '(entry.task,)',
      'returns a tuple (task, added)',
      'returns a tuple of 1 item',
    ],
    [3, 'owners_of', `${RING}.py`, 'return owners', 'return set(owners)', 'returns a list', 'returns a set'],
    [
      3,
      'ownersOf',
      `${RING}.ts`,
      'return owners',
      'return owners.map((node) => ({ node }))',
      'result[0] is a string',
      'result[0] is an object with node',
    ],
  ],
)(
  'in session %i, a wrong type from %s in %s (%j as %j) is named before any values are compared',
  async (session, id, file, text, by, expected, seen) => {
    expect(await failureOf(session, id, file, [[text, by]])).toMatchObject({
      expected,
      seen,
      hints: [expect.stringContaining('signature'), expect.any(String)],
    });
  },
);

test("a client's value of another type is only a wrong value", async () => {
  const failure = await failureOf(2, 'enqueue', 'workqueue/broker.ts', [
    ['newTask(id, payload,', 'newTask(id, JSON.stringify(payload),'],
  ]);
  expect(failure.title).not.toContain('Wrong type');
});

test("a merge that can't compare two copies of one write fails its own check", async () => {
  const body = '    if a.timestamp != b.timestamp:\n';
  const byTuples = '    return max((a.timestamp, a.writer, a), (b.timestamp, b.writer, b))[2]\n';
  const { results } = await verifySolution({
    session: 3,
    languages: ['python'],
    runtime: 'simulated',
    only: 'merge',
    alteration: {
      id: 'by-tuples',
      session: 3,
      language: 'python',
      file: 'store/partitioned/merge.py',
      replace: [[body, byTuples + body]],
    },
  });
  expect(outcomeAs('wrong-function', results[0]).seen).toContain('TypeError');
});
