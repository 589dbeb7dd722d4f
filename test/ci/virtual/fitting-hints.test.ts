import { afterAll, expect, test } from 'vitest';
import { type Alteration, mutantsOf } from '../../../accuracy/alteration.ts';
import { endSimulations, verifySolution } from '../../../accuracy/verify-solution.ts';
import { languageOfFile } from '../../../src/course/lessons/languages.ts';
import { evidenceOf, outcomeWords } from '../../../src/verify/report/wording.ts';
import { outcomeAs } from '../../support/outcomes.ts';

afterAll(endSimulations);

test.each([
  [1, 'backoffMs', 'no-maximum', 'longer than backoffMaxMs'],
  [1, 'backoffMs', 'full-jitter', 'Which part of the pause should be random?'],
  [1, 'receive', 'forgets-an-empty-reply', 'counts as false'],
  [1, 'receive', 'copy-takes-over', 'What ended its wait?'],
  [2, 'enqueue', 'replaces-known-task', 'this request is a copy'],
  [2, 'complete', 'complete-keeps-the-lease', 'Does your code end this one?'],
  [2, 'expireLeases', 'expiry-never-buries', 'above maxRetries'],
  [3, 'write', 'sloppy-quorum', "doesn't own the key"],
  [3, 'write', 'unconfirmed-tries-again', 'starts over'],
  [4, 'majorityIndex', 'one-is-a-majority', 'How many are a majority?'],
  [5, 'strong', 'strong-does-not-look-first', 'await isReady'],
])('in session %i, %s gets the hint that fits %s', async (session, only, id, words) => {
  const alteration = (await mutantsOf(session)).find(
    (each) => each.language === 'typescript' && each.id === id,
  )!;
  const { results } = await verifySolution({
    session,
    languages: ['typescript'],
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
test.each<[session: number, id: string, file: string, text: string, by: string, words: string]>([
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
  [5, 'strong', 'store/replicated/reads.ts', "throw noQuorum('No", "return noQuorum('No", 'returns an error'],
  [4, 'write', 'store/replicated/write.py', 'if not await is_safe', 'if await is_safe', 'is_safe said'],
  [5, 'session', 'store/replicated/reads.py', 'session_wait_ms)', 'session_wait_ms / 1000)', 'passes 0.3'],
  [5, 'session', 'store/replicated/reads.ts', 'sessionWaitMs)', 'sessionWaitMs + 80)', 'waiting after that'],
  [
    2,
    'enqueue',
    'workqueue/broker.ts',
    '!sameJson(known.task.payload, payload)',
    'known.task.payload !== payload',
    "isn't a conflict",
  ],
])('in session %i, the hint for %s in %s holds for %j as %j', async (session, id, file, text, by, words) => {
  expect((await failureOf(session, id, file, [[text, by]])).hints![0]).toContain(words);
});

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
