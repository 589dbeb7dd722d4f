/** Code that never stops computing, waiting, or taking memory. In each program, the line to name ends with "here". */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import type { Language } from '../../../src/course/lessons/languages.ts';
import { FROM_SCRATCH, GUIDED } from '../../../src/course/workspace/track.ts';
import { Engine, type Plan } from '../../../src/verify/engine.ts';
import { blameOf, isFailure } from '../../../src/verify/outcome.ts';
import { Thread } from '../../../src/verify/pool/thread.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { loadSuite } from '../../../src/verify/suite.ts';
import { repeats } from '../../support/repeats.ts';
import { writtenSolution } from '../../support/virtual-time.ts';

const engine = new Engine(new Workers(1));

afterAll(() => engine.close());

/** In our solution for session 1: a file, and the text that the code goes in front of. */
const PLACES = {
  typescript: {
    import: ['messaging/node.ts', 'export class'],
    function: ['messaging/retry.ts', 'const ceiling'],
    handler: ['messaging/node.ts', 'switch (message.type)'],
  },
  python: {
    import: ['messaging/node.py', 'class MessageNode'],
    function: ['messaging/retry.py', 'ceiling: float'],
    handler: ['messaging/node.py', 'match message.type'],
  },
} as const;

async function verifyWith(
  language: Language,
  where: 'import' | 'function' | 'handler',
  code: string,
  how: Partial<Plan> = {},
  track = GUIDED,
) {
  const [file, before] = PLACES[language][where];
  const by = (source: string) =>
    source.replace(
      new RegExp(`^( *)(?=${before.replace(/[()]/g, '\\$&')})`, 'm'),
      (margin) => `${code.replace(/^/gm, margin)}\n${margin}`,
    );
  const target = { ...(await writtenSolution(1, { languages: [language], change: { file, by } })), track };
  const path = join(target.code[language], file);
  const line =
    (await readFile(path, 'utf8')).split('\n').findIndex((text) => /(#|\/\/) here$/.test(text)) + 1;
  const suite = await loadSuite(track, 1, language);
  const plan = { ...suite, target, seed: 1, whole: true, phases: 'both', all: true, ...how } as const;
  const withNodes = () => expect.unreachable('live nodes would only take longer to say less');
  const { result } = await engine.verify(plan, { signal: new AbortController().signal, withNodes });
  return { failures: result.results.filter(({ outcome }) => isFailure(outcome)), place: `${path}:${line}` };
}

test.each(
  repeats(
    [
      [
        'typescript',
        'function',
        'const all = [];\nwhile (failures >= 0) all.push({ index: all.length }); // here',
        'stuck',
      ],
      ['typescript', 'handler', "while (message) console.log('waiting'); // here", 'stuck in a loop'],
      [
        'typescript',
        'import',
        'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60_000); // here',
        'blocks',
      ],
      [
        'typescript',
        'import',
        'const all = [];\nsetInterval(() => all.push(new Array(1e5).fill(1)), 1); // here',
        'memory',
      ],
      [
        'python',
        'function',
        'kept = []\nwhile failures >= 0: kept.append({"index": len(kept)})  # here',
        'stuck',
      ],
      ['python', 'function', 'while True: __import__("time").sleep(0.1)  # here', 'stuck'],
      ['python', 'handler', 'max(range(10**12))  # here', 'in a single call'],
      ['python', 'import', 'while True: print("waiting")  # here', 'stuck in a loop'],
      ['python', 'handler', 'while True: __import__("time").sleep(0.1)  # here', 'blocks'],
      ['python', 'import', '__import__("queue").Queue().get()  # here', 'blocks'],
      ['python', 'handler', '__import__("queue").SimpleQueue().get()  # here', 'blocks'],
      [
        'python',
        'handler',
        'async def hoard(kept):\n    while not await __import__("asyncio").sleep(0.00001): kept.append([0] * 20_000)  # here\nawait hoard([])',
        'memory',
      ],
    ] as const,
    5,
  ),
)('%s, %s: %j is the only failure, with its line', async (language, where, code, words) => {
  const { failures, place } = await verifyWith(language, where, code);
  expect(failures).toMatchObject([{ outcome: { seen: expect.stringContaining(words) } }]);
  expect(blameOf(failures[0]!.outcome)?.place).toBe(place);
});

test("from scratch, it's a failure without live nodes, and no other check looks for it again", async () => {
  const findings = vi.spyOn(Thread.prototype, 'findEndless');
  const { failures, place } = await verifyWith('typescript', 'import', 'for (;;); // here', {}, FROM_SCRATCH);
  expect(failures).toMatchObject([{ stage: { number: 1 }, outcome: { kind: 'broken', blame: { place } } }]);
  expect(findings).toHaveBeenCalledOnce();
});

test('a grade has the points of the functions that follow it', async () => {
  const how = { checks: [], afterRunaway: 'continue' } as const;
  const { failures } = await verifyWith('python', 'function', 'while True: pass', how);
  expect(failures.map(({ id }) => id)).toEqual(['backoff_ms', 'send_with_retry']);
});

test.each(
  repeats([
    ['typescript', 'for (let n = 0; n < 100; n++) globalThis.last = new Array(2e6).fill(n);'],
    ['python', '__import__("time").sleep(4)'],
  ] as const),
)('%s that only takes a while to load passes: %s', async (language, code) => {
  const { checks } = await loadSuite(GUIDED, 1, language);
  const how = { functions: [], checks: checks.slice(0, 1), phases: 'virtual' } as const;
  expect((await verifyWith(language, 'import', code, how)).failures).toEqual([]);
});
