import { afterAll, expect, test } from 'vitest';
import { type Alteration, alter, mutantsOf, nameOf } from '../../../accuracy/alteration.ts';
import { readCatches } from '../../../accuracy/results.ts';
import { reportOf, SCREEN } from '../../../accuracy/screen.ts';
import { endSimulations, verifySolution } from '../../../accuracy/verify-solution.ts';
import { solutionOf } from '../../../src/course/derive/derive-tree.ts';
import type { Language } from '../../../src/course/lessons/languages.ts';
import { evidenceOf, outcomeWords } from '../../../src/verify/report/wording.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { repeats } from '../../support/repeats.ts';

afterAll(endSimulations);

/** What's on the screen after one function of an altered solution has failed, from the sentence on. */
async function screenOf(session: number, language: Language, only: string, alteration: Alteration) {
  const result = await verifySolution({
    session,
    languages: [language],
    runtime: 'simulated',
    only,
    alteration: { ...alteration, session, language },
  });
  const lines = await reportOf(result);
  const failure = outcomeAs('wrong-function', result.results[0]);
  return { failure, lines: lines.slice(lines.findIndex((line) => line.startsWith('✖'))) };
}

const change = (file: string, ...replace: Alteration['replace']): Alteration => ({
  id: 'test',
  file,
  replace,
});

const catches = await readCatches();

/** One mutant of each session, in both languages by turns. */
const sample = await Promise.all(
  Array.from({ length: 10 }, async (_, n) => {
    const language = n % 2 === 0 ? 'python' : 'typescript';
    const all = await mutantsOf(n + 1);
    return all.find((each) => each.language === language && catches.get(nameOf(each))?.function)!;
  }),
);

test.each(repeats(sample, 3))(
  'the failure of $id in session $session can be read on one screen',
  async (mutant) => {
    const only = catches.get(nameOf(mutant))!.function!;
    const { failure, lines } = await screenOf(mutant.session, mutant.language, only, mutant);
    const text = lines.join('\n');
    // The prompt needs a line, too.
    expect(lines.length, text).toBeLessThan(SCREEN.height);
    expect(`${failure.expected}, ${failure.seen}`.length, text).toBeLessThanOrEqual(2 * SCREEN.width);
    expect(text, 'a position in a list').not.toMatch(/[a-z]\.\d/i);
    expect(text, 'a reading of the clock').not.toMatch(/\b176\d{10}/);
    expect(text, 'an internal name').not.toMatch(/\b(\w{4,}): \1\b|_[a-z]_[a-z]_|\$|\[object/);
  },
);

test.each(
  repeats([
    [
      'typescript',
      'consensus/commit.ts',
      'node: RaftNode): void {',
      'if (node.round >= 0) return;',
      'matchIndex: {node2: ',
    ],
    [
      'python',
      'consensus/commit.py',
      'for index in',
      'if node.round >= 0: return\n    ',
      'match_index={"node2": ',
    ],
  ] as const),
)('in %s, the fields that either solution reads are shown', async (language, file, text, by, ours) => {
  const replacement = language === 'python' ? by + text : `${text} ${by}`;
  const only = language === 'python' ? 'advance_commit_index' : 'advanceCommitIndex';
  const { failure } = await screenOf(9, language, only, change(file, [text, replacement]));
  const node = failure.account.facts.find(({ label }) => label === 'node')!.text;
  expect(node).toMatch(/round(: |=)0/);
  expect(node).toContain(ours);
  expect(node).not.toContain('votes');
});

test.each([
  ['typescript', 'messaging/inbox.ts', 'const known =', "console.log('looking'); (null as any).x;\n"],
  ['python', 'messaging/inbox.py', 'known =', "print('looking'); None.x\n        "],
] as const)(
  'in %s, a crash names its line, and a print is in its place',
  async (language, file, text, by) => {
    const alteration = change(file, [text, by + text]);
    const { failure } = await screenOf(1, language, 'receive', alteration);
    const later = await screenOf(1, language, 'receive', change(file, [text, `\n\n        ${by}${text}`]));
    const lineOf = (place?: string) => Number(place!.split(`${file.split('/')[1]}:`)[1]);
    expect(lineOf(later.failure.blame.place)).toBe(lineOf(failure.blame.place) + 2);
    expect(failure.account.story.map(({ text }) => text.split('(')[0])).toEqual([
      'receive',
      'it prints: looking',
      'receive',
    ]);
  },
);

test.each(
  repeats([
    {
      language: 'python',
      only: 'on_append_entries_response',
      alteration: change('consensus/replication.py', [
        '        hint = sent',
        '        node.next_index[peer] = -9\n        send_append_entries(node, peer, effects)\n        hint = sent',
      ]),
      line: 'send_append_entries(node, peer, effects)',
      rows: [
        'Your call: send_append_entries(node, "node2", effects)',
        'By then: node.next_index is {"node2": -9',
        'Raised at: consensus/log.py:',
      ],
    },
    {
      language: 'typescript',
      only: 'onAppendEntries',
      alteration: change('consensus/replication.ts', [
        'cutFrom(node.log, entry.index',
        'cutFrom(undefined!, termAt',
      ]),
      line: 'cutFrom(undefined!',
      rows: ['Your call: cutFrom(undefined, termAt)', 'Thrown at: consensus/log.ts:'],
    },
  ] as const),
)(
  "in $language, a crash in provided code shows the learner's call",
  async ({ language, only, alteration, line, rows }) => {
    const { failure } = await screenOf(9, language, only, alteration);
    const number = await lineWith(line, 9, language, alteration);
    expect(failure.blame.place).toMatch(new RegExp(`replication\\.\\w+:${number}$`));
    for (const row of rows) expect(evidenceOf(failure).join('\n')).toContain(row);
  },
);

test.each(
  repeats(
    [
      [
        1,
        'typescript',
        'sendWithRetry',
        'messaging/retry.ts',
        'sleep(pause)',
        'sleep(0.5)',
        'sleep(0.5), which sets a timer for 1 ms',
      ],
      [
        1,
        'typescript',
        'sendWithRetry',
        'messaging/retry.ts',
        'sleep(pause)',
        'new Promise((r) => setTimeout(r, 2))',
        'setTimeout(..., 2)',
      ],
      [
        1,
        'python',
        'send_with_retry',
        'messaging/retry.py',
        'sleep(pause / 1000)',
        'sleep(2)',
        'sleep(2), which sets a timer for 2000 ms',
      ],
      [
        5,
        'typescript',
        'session',
        'store/replicated/reads.ts',
        'sessionWaitMs)',
        'sessionWaitMs / 1000)',
        'reaches(1, 0.3)',
      ],
      [
        5,
        'python',
        'session',
        'store/replicated/reads.py',
        'session_wait_ms)',
        'session_wait_ms / 1000)',
        'reaches(1, 0.3)',
      ],
    ] as const,
    2,
  ),
)(
  'in session %i in %s, the story of %s shows its waits',
  async (session, language, only, file, text, by, wait) => {
    const { failure } = await screenOf(session, language, only, change(file, [text, by]));
    expect(evidenceOf(failure).join('\n')).toContain(`it calls ${wait}`);
  },
);

test.each(
  repeats(
    [
      [
        1,
        'send_with_retry',
        'messaging/retry.py',
        'return reply, attempts',
        'return attempts, reply',
        'returns (1, "ok")',
      ],
      [
        5,
        'eventual',
        'store/replicated/reads.py',
        'get(key)\n\n    async def session',
        'get(key).value\n\n    async def session',
        'Held(value=None, exists=False, version=0)\nYours: returns None',
      ],
      [
        5,
        'is_acknowledged',
        'store/replicated/acknowledge.py',
        'leadership.is_on_all',
        'leadership.is_on_majority',
        'is_acknowledged(leadership, 1, "all")',
      ],
      [
        8,
        'on_election_timeout',
        'consensus/election.py',
        '{node.id}',
        'set()',
        'Expected: {"node1"}\nYours: set()',
      ],
      [
        9,
        'on_append_entries_response',
        'consensus/replication.py',
        '[peer] = match_index\n',
        '[peer] = 99\n',
        'node.match_index["node2"]',
      ],
    ],
    2,
  ),
)("in session %i, the values of %s look like Python's", async (session, only, file, text, by, shown) => {
  const { failure } = await screenOf(session, 'python', only, change(file, [text, by]));
  expect([outcomeWords(failure).join('\n'), ...evidenceOf(failure)].join('\n')).toContain(shown);
});

test("an error that nobody catches is a crash, and isn't mistaken for a long wait", async () => {
  const by = "setTimeout(() => { throw new RangeError('late'); }); const known =";
  const { failure } = await screenOf(
    1,
    'typescript',
    'receive',
    change('messaging/inbox.ts', ['const known =', by]),
  );
  expect(failure.seen).toBe('throws an uncaught RangeError: late');
});

/** The line of a session's altered solution that has this text, from 1. */
async function lineWith(text: string, session: number, language: Language, alteration: Alteration) {
  const source = alter(alteration, (await solutionOf(language, session)).get(alteration.file)!);
  return source.split('\n').findIndex((each) => each.includes(text)) + 1;
}

test.each(
  repeats([
    ['typescript', 'expireLeases', 'broker.ts', 'entry.task.error = `lease', 'throws ReferenceError'],
    ['python', 'expire_leases', 'broker.py', 'entry.task.error = f"lease', 'raises NameError'],
  ] as const),
)('in %s, a crash that provided code catches has its line', async (language, only, file, text, seen) => {
  const alteration = change(`workqueue/${file}`, [text, `missing.${text}`]);
  const { failure } = await screenOf(2, language, only, alteration);
  expect(failure.seen).toContain(seen);
  expect(failure.blame.place).toContain(`${file}:${await lineWith(text, 2, language, alteration)}`);
  expect(failure.hints?.[0]).toContain('"missing"');
});

test.each(
  repeats([
    ['typescript', 'sendWithRetry', 'retry.ts', 'const deadline', 'for (;;) await sleep(1);'],
    ['python', 'send_with_retry', 'retry.py', 'attempts = 1', 'while True: await asyncio.sleep(0.002)'],
  ] as const),
)('in %s, a loop that lets time pass is endless, too', async (language, only, file, text, loop) => {
  const alteration = change(`messaging/${file}`, [text, `${loop}\n    ${text}`]);
  const { failure } = await screenOf(1, language, only, alteration);
  expect(failure.title).toMatch(/^No result from \w+\(message, attempt, timing, \d+\)$/);
  expect(failure.seen).toBe(
    `is stuck in a loop (messaging/${file}:${await lineWith(loop, 1, language, alteration)})`,
  );
});

test('a wrong result is reported, even if a later input has ended Python', async () => {
  const text = '    ceiling: float';
  const twoBugs = '    while failures == 3: pass\n    return 0';
  const alteration = change('messaging/retry.py', [text, `${twoBugs}\n${text}`]);
  const { failure } = await screenOf(1, 'python', 'backoff_ms', alteration);
  expect(failure.seen).toBe('always returns 0');
});

test('JSON in a string is called a string, and has no escapes', async () => {
  const alteration = change('chat/heartbeat.py', ['send({"type": "pong"})', `send('{"type":"pong"}')`]);
  const { failure, lines } = await screenOf(6, 'python', 'on_ping', alteration);
  expect(failure.seen).toBe(`['{"type":"pong"}'] (a string instead of a dict)`);
  expect(lines.join('\n')).not.toContain('\\"');
});

test("in Python, a fake that isn't awaited doesn't seem to have answered", async () => {
  const mutant = (await mutantsOf(4)).find((each) => nameOf(each) === '4 python forgets-to-await')!;
  const { failure } = await screenOf(4, 'python', 'write', mutant);
  expect(evidenceOf(failure).join('\n')).toMatch(/is_safe\(\d+\), but never awaits it/);
});

test("in Python, a wrong kind of message isn't blamed for a field that only TypeScript has", async () => {
  const alteration = change('consensus/election.py', [
    'Message(node.current_term, node.id, to, data)',
    'data',
  ]);
  const { lines } = await screenOf(8, 'python', 'on_election_timeout', alteration);
  expect(lines.join('\n')).toContain('effects.send');
  expect(lines.join('\n')).not.toContain('type');
});

test('`for ... in` over a parameter gets its hint', async () => {
  const slip = change('store/partitioned/ring.ts', ['const node of nodes', 'const node in nodes']);
  const { failure } = await screenOf(3, 'typescript', 'buildRing', slip);
  expect(failure.hints?.[0]).toContain('for ... in');
});

test('a crash inside a function that works is traced to the line that called it', async () => {
  const slip = change('store/partitioned/coordinator.py', [
    'can_serve(confirmed, ',
    'can_serve([confirmed], ',
  ]);
  const { failure } = await screenOf(3, 'python', 'write', slip);
  expect(failure.account.facts[0]).toMatchObject({
    label: 'Your call',
    text: expect.stringMatching(/^can_serve\(\[/),
  });
});

test("a name that isn't set is a crash, even where our solution throws, too", async () => {
  const slip = change('chat/catch_up.py', [
    'release(room_id, last)',
    'release(room_id, history.sequence_number)',
  ]);
  const { failure } = await screenOf(7, 'python', 'catch_up', slip);
  expect([failure.title, failure.seen]).toEqual([
    expect.stringMatching(/^Crash/),
    expect.stringContaining('UnboundLocal'),
  ]);
});

test('Python is shown a tuple where it has to return one', async () => {
  const slip = change('workqueue/broker.py', ['return entry.task, known is None', 'return None']);
  expect((await screenOf(2, 'python', 'enqueue', slip)).failure.expected).toMatch(
    /^returns \(Task\(.*, True\)$/,
  );
});

test.for(
  repeats([
    [
      'typescript',
      'chat/publish.ts',
      'for (const member of members) {',
      "while (busy()) console.log('mine');",
      'function busy() { let n = 0; for (let i = 0; i < 1e6; i++) n += i; return n; }\n',
    ],
    [
      'python',
      'chat/publish.py',
      'for member in members:',
      'while busy(): print("mine")',
      'def busy():\n    return sum(i for i in range(10_000))\n',
    ],
  ] as const),
)(
  "in %s, an endless loop has its own line rather than a helper's, and its prints",
  async ([language, file, loop, endless, helper]) => {
    const head = language === 'python' ? 'def publish(' : 'export function publish(';
    const slip = change(file, [loop, `${endless}\n    ${loop}`], [head, helper + head]);
    const { failure, lines } = await screenOf(6, language, 'publish', slip);
    const source = alter(slip, (await solutionOf(language, 6)).get(file)!);
    const line = source.split('\n').findIndex((text) => text.includes(endless)) + 1;
    expect(failure.blame.place).toMatch(new RegExp(`:${line}$`));
    expect(lines.join('\n')).toContain('mine');
  },
);
