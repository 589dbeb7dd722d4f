import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { ChatMessage } from '../../../solutions/chat/message.ts';
import { OrderingBuffer } from '../../../solutions/chat/ordering-buffer.ts';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import type { Language } from '../../../src/course/lessons/languages.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { isCalled, loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { isProblem, statusOf } from '../../../src/verify/outcome.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { dsc, json } from '../../support/dsc.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { repeats } from '../../support/repeats.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { judgeFunctions, writtenSolution } from '../../support/virtual-time.ts';

const workers = new Workers(1);
afterAll(() => workers.close());

interface Change {
  file: string;
  by: (source: string) => string;
}

/**
 * Judges our solution for session 1, with a change.
 * @param only a function's name; by default, all are judged
 */
async function judge(language: Language, change?: Change, only?: string) {
  const code = await writtenSolution(1, { languages: [language], ...(change && { change }) });
  const functions = (await loadFunctions(1, language)).filter((each) => !only || isCalled(each, only));
  return judgeFunctions(code, functions, workers);
}

const replace = (file: string, text: string, by: string): Change => ({
  file,
  by: (source) => source.replace(text, by),
});

test.each([
  ['typescript', ['backoffMs', 'sendWithRetry', 'receive']],
  ['python', ['backoff_ms', 'send_with_retry', 'receive']],
] as const)('functions have their names in %s, and ours are right', async (language, names) => {
  const { results } = await judge(language);
  expect(results.map(({ id, outcome }) => [id, statusOf(outcome)])).toEqual(
    names.map((name) => [name, 'pass']),
  );
});

test.each(
  repeats([
    [
      'typescript',
      replace('messaging/retry.ts', 'return { reply, attempts };', 'return { reply, attempts: 1 };'),
    ],
    ['python', replace('messaging/retry.py', 'return reply, attempts', 'return reply, 1')],
  ] as const),
)('a wrong result in %s is shown with the smallest input', async (language, change) => {
  const { results } = await judge(language, change, 'sendWithRetry');
  const {
    expected,
    seen,
    blame: { place },
  } = outcomeAs('wrong-function', results[0]);
  const name = language === 'python' ? 'send_with_retry' : 'sendWithRetry';
  expect([expected, seen]).toEqual([
    `${name} should report the number of attempts that it made, which is 2`,
    'reports 1',
  ]);
  expect(place).toMatch(new RegExp(`${change.file}:\\d+$`));
});

/** The report on one of our functions, with a change. */
async function failureOf(session: number, id: string, change: Change, language: Language = 'typescript') {
  const code = await writtenSolution(session, { languages: [language], change });
  const functions = (await loadFunctions(session, language)).filter((each) => each.id === id);
  const { results } = await judgeFunctions(code, functions, workers);
  return outcomeAs('wrong-function', results[0]);
}

test('if only the largest input fails, the report shows the part of it that does', async () => {
  const key = 'JSON.stringify([userId, clientMessageId])';
  const change = replace('chat/numbered-room.ts', key, "userId + '|' + clientMessageId");
  const { story } = (await failureOf(7, 'sequence', change)).account;
  expect(story.filter(({ text }) => text.startsWith('sequence('))).toHaveLength(2);
  expect(story.filter(({ skipped }) => skipped)).toEqual([]);
});

test("a failure that isn't counted gets the hint about counting, and no date", async () => {
  const failure = await failureOf(2, 'fail', replace('workqueue/broker.ts', 'entry.task.retries += 1;', ''));
  expect(failure.hintKey).toBe('#wrong-count');
  expect(JSON.stringify(failure.account)).not.toContain('createdAt');
});

test.each(
  repeats([
    ['an early input', replace('messaging/inbox.ts', 'this.#replies.delete(message.id);', '')],
    ['only the last input', replace('messaging/inbox.ts', '= 10_000', '= 9_000')],
  ]),
)('a mistake that shows in %s is the same when two workers share the inputs', async (_, change) => {
  const code = await writtenSolution(1, { languages: ['typescript'], change });
  const functions = await loadFunctions(1, 'typescript');
  const judgeReceive = async (order: typeof functions) => {
    const { results } = await judgeFunctions(code, order, workers);
    const { expected, seen } = outcomeAs(
      'wrong-function',
      results.find(({ id }) => id === 'receive'),
    );
    return { expected, seen };
  };
  // Only the first and the last function are shared.
  const [backoff, , receive] = functions;
  const whole = await judgeReceive([backoff!, receive!, backoff!]);

  expect(await judgeReceive([receive!])).toEqual(whole);
});

test.each(
  repeats([
    ['typescript', replace('messaging/inbox.ts', 'const known =', 'for (;;);\n    const known =')],
    ['python', replace('messaging/inbox.py', 'known =', 'while True: pass\n        known =')],
  ] as const),
)('a function in %s that never ends is found, with its line', async (language, change) => {
  const { results } = await judge(language, change, 'receive');
  expect(outcomeAs('wrong-function', results[0]).seen).toMatch(
    /^is stuck in a loop \(messaging\/inbox\.(ts|py):\d+\)$/,
  );
});

test.each(
  repeats([
    [
      'typescript',
      replace('chat/ordering-buffer.ts', 'const due:', 'while (this.#held.size === 2);\n const due:'),
    ],
    [
      'python',
      replace('chat/ordering_buffer.py', 'due: list', 'while len(self._held) == 2: pass\n        due: list'),
    ],
  ] as const),
)('an endless loop in %s is shown with its call, and those before it', async (language, change) => {
  const { title, account } = await failureOf(7, 'accept', change, language);
  expect(title).toBe('Stuck after calling accept(message)');
  const fact = (wanted: string) => account.facts.find(({ label }) => label === wanted)?.text;
  const numbersIn = (text = '') =>
    [...text.matchAll(/umber[:=] ?(\d+)/g)].map(([, number]) => Number(number));
  const before = numbersIn(fact('Before it') ?? account.story.map(({ text }) => text).join());
  const last = Number(/\d+/.exec(fact('buffer')!));
  // The shown calls are enough to make two messages wait, and the last one is needed for that.
  const buffer = new OrderingBuffer(last);
  for (const sequenceNumber of before) buffer.accept({ sequenceNumber } as ChatMessage);
  expect(buffer.hasGap).toBe(true);
  expect(numbersIn(fact('message'))[0]).toBeGreaterThan(buffer.last);
  expect(before).not.toContain(numbersIn(fact('message'))[0]);
});

test.each(
  repeats([
    ['typescript', 'messaging/inbox.ts', 'this.#replies', 'const seen = new Map();'],
    ['python', 'messaging/inbox.py', 'self._replies', 'seen = {}'],
  ] as const),
)(
  "state at the top of a file in %s isn't shown with an input that passes",
  async (language, file, field, line) => {
    const by = (source: string) =>
      `${source.replace(/self._replies:.*/, '').replaceAll(field, 'seen')}\n${line}\n`;
    expect(await failureOf(1, 'receive', { file, by }, language)).toMatchObject({
      title: 'receive remembers something from an earlier input',
      account: { facts: [], story: [] },
      hints: [expect.stringContaining('belongs in the object'), expect.stringContaining('top of a file')],
    });
  },
);

test("if Node can't parse a function's file, the verdict names the line", async () => {
  const { results } = await judge('typescript', replace('messaging/retry.ts', 'const deadline', 'const = ;'));
  expect(results.filter(({ outcome }) => isProblem(outcome))).toHaveLength(1);
  expect(outcomeAs('not-started', results[0]).nodes[0]!.error).toMatchObject({
    place: { line: expect.any(Number) },
  });
});

const inPython = (...body: string[]) =>
  replace('messaging/retry.py', 'attempts = 1', ['while True:', ...body].join('\n        '));

test.each(
  repeats([
    ['python', 'catches every error', inPython('try: await asyncio.sleep(0.05)', 'except: pass')],
    ['python', 'blocks', inPython('time.sleep(0.05)')],
    [
      'typescript',
      'yields',
      replace(
        'messaging/retry.ts',
        'const deadline',
        'for (;;) await new Promise(setImmediate); const deadline',
      ),
    ],
  ] as const),
)("an endless loop in %s that %s doesn't keep dsc from going on", async (language, _, change) => {
  const [backoff, retry] = await loadFunctions(1, language);
  const code = await writtenSolution(1, { languages: [language], change });
  const { results } = await judgeFunctions(code, [backoff!, retry!, backoff!], workers);
  expect(results.map(({ outcome }) => statusOf(outcome) === 'pass')).toEqual([true, false, true]);
  if (language === 'typescript')
    expect(outcomeAs('wrong-function', results[1]).seen).toBe('is stuck in a loop');
});

test.each(
  repeats([
    ['typescript', replace('messaging/retry.ts', 'export function backoffMs', 'function backoffMs')],
    ['python', replace('messaging/retry.py', 'def backoff_ms(', 'def pause_ms(')],
    ['python', replace('messaging/retry.py', 'timing: Timing) -> float', 'timing, jitter)')],
  ] as const),
)(
  'a function in %s that the learner has changed too much is left to the checks',
  async (language, change) => {
    const { results } = await judge(language, change, 'backoffMs');
    expect(results[0]).toMatchObject({ outcome: { reason: 'not-callable' } });
  },
);

test.each(
  repeats([
    [
      'typescript',
      'messaging/retry.ts',
      'return ceiling / 2 + (Math.random() * ceiling) / 2;',
      'return ceiling;',
    ],
    ['python', 'messaging/retry.py', 'return random.uniform(ceiling / 2, ceiling)', 'return ceiling'],
  ] as const),
)('dsc verify begins with functions in %s, and judges one by its name', async (language, file, text, by) => {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), [language]);
  await writeSolution(workspace, 1);
  const path = join(workspace, language, file);
  await writeFile(path, (await readFile(path, 'utf8')).replace(text, by));
  const whole = json<VerifyOutput>(await dsc(['verify', '1', '--json'], workspace));
  const id = language === 'python' ? 'backoff_ms' : 'backoffMs';
  expect(whole.results.filter(({ verdict }) => verdict !== 'not-reached')).toMatchObject([
    { id, verdict: 'fail' },
  ]);
  const shown = await dsc(['verify', 'backoff'], workspace);
  expect(shown.stdout).toMatch(
    new RegExp(`Expected +${id}\\(\\d+, timing\\) should return a random pause from`),
  );
  expect(shown.exitCode).toBe(1);
  const hint = await dsc(['hint'], workspace);
  expect(hint.stdout).toContain('wait');
});

test.each(
  repeats([
    ['typescript', replace('messaging/retry.ts', 'import', "throw new Error('no'); import")],
    ['python', replace('messaging/retry.py', 'def backoff_ms(', 'def def backoff_ms(')],
  ] as const),
)("code in %s that doesn't start is explained, even without a check", async (language, change) => {
  const { results } = await judge(language, change);
  expect(results[0]).toMatchObject({ outcome: { kind: 'not-started' } });
});
