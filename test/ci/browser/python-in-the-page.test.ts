import { afterAll, expect, test } from 'vitest';
import { solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { blameOf, isNotJudged } from '../../../src/verify/outcome.ts';
import { firstToExplain, notJudgedIn } from '../../../src/verify/result.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { alteredCode, openPageJudge } from '../../support/page-judge.ts';

const page = await openPageJudge();
afterAll(() => page.close());

const FILE = 'messaging/retry.py';
const solution = Object.fromEntries(await solutionOf('python', 1));
const lines = solution[FILE]!.split('\n');
const LINE = lines.findIndex((line) => line.includes('ceiling: float =')) + 1;
const PLACE = `/course/python/${FILE}:${LINE}`;

/** Verifies session 1's solution, with one more line at the start of `backoff_ms`. */
async function verifyWith(line: string) {
  const files = { ...solution, [FILE]: lines.toSpliced(LINE - 1, 0, `    ${line}`).join('\n') };
  const { result } = await page.ask('verify', { session: 1, language: 'python', files, seed: 1 });
  return (
    firstToExplain(result.results) ??
    result.results.find(({ outcome }) => isNotJudged(outcome, 'not-simulated'))!
  );
}

test('the same seed gives the same run in a new Python and in a used one', async () => {
  const crash = '__import__("asyncio").get_running_loop().call_later(1, __import__("os")._exit, 1)';
  const replace = [['shell.start()', `shell.start(); ${crash}`]] as const;
  const code = await alteredCode({
    session: 8,
    language: 'python',
    id: '',
    file: 'consensus/node.py',
    replace,
  });
  const { run } = await page.ask('verify', { ...code, seed: 1 });
  expect(run!.length).toBeGreaterThan(10);
  expect((await page.ask('verify', { ...code, seed: 1 })).run).toEqual(run);
});

test('a syntax error names its line', async () => {
  const { nodes } = outcomeAs('not-started', await verifyWith('if if'));
  expect(nodes[0]?.error?.place).toMatchObject({ name: `python/${FILE}`, line: LINE });
});

test('an endless loop names its line, even if it floods the output', async () => {
  const { outcome } = await verifyWith('for _ in iter(int, 1): print("x" * 1000)');
  expect(outcome).toMatchObject({
    seen: expect.stringContaining('stuck in a loop'),
    blame: { place: PLACE },
  });
});

test('a loop that eats memory is stopped', async () => {
  expect(blameOf((await verifyWith('[bytes(1000) for _ in iter(int, 1)]')).outcome)?.place).toBe(PLACE);
});

test("a child process isn't a failure", async () => {
  const result = await verifyWith('__import__("subprocess").run(["ls"])');
  expect(outcomeAs('not-judged', result).why).toContain(`uses a child process (${FILE}:${LINE})`);
});

test("a fatal error isn't a failure, and the next run passes, even with deeply nested JSON", async () => {
  const overflow = 'repr(__import__("functools").reduce(lambda inner, _: [inner], range(100_000), []))';
  expect(await verifyWith(overflow)).toMatchObject({
    outcome: { kind: 'not-judged', why: expect.stringContaining('crashes or freezes Python') },
  });
  const files = Object.fromEntries(await solutionOf('python', 6));
  const { result } = await page.ask('verify', { session: 6, language: 'python', files, seed: 1 });
  expect(result).toMatchObject({ verdict: 'pass' });
  expect(notJudgedIn(result)).toEqual([]);
  expect(result.results.map(({ id }) => id)).toContain('bad-frames');
});
