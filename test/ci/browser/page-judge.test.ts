import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { mutantsOf } from '../../../accuracy/alteration.ts';
import { withCode } from '../../../accuracy/solution.ts';
import { eventsOf } from '../../../src/observe/recording/simulated-run.ts';
import { LOCAL } from '../../../src/verify/local/platform.ts';
import { prepare } from '../../../src/verify/pool/prepare.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { firstToExplain, notJudgedIn } from '../../../src/verify/result.ts';
import { BROWSERS } from '../../support/browsers.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { alteredCode, openPageJudge } from '../../support/page-judge.ts';

const chromium = await openPageJudge();
const firefox = await openPageJudge({ browser: 'Firefox' });
const webKit = await openPageJudge({ browser: 'WebKit' });
const PAGES = { Chromium: chromium, Firefox: firefox, WebKit: webKit };
const workers = new Workers(LOCAL, 1);
afterAll(() => Promise.all([chromium.close(), firefox.close(), webKit.close(), workers.close()]));

const FILE = 'messaging/retry.ts';
const FIRST_LINE = 'const ceiling =';

/** Session 1's solution, with more code at the start of `backoffMs`, and on the file's first line. */
async function withLines(inside: string, above = '') {
  const replace = [[FIRST_LINE, `${inside} ${FIRST_LINE}`]] as const;
  const code = await alteredCode({ session: 1, language: 'typescript', id: '', file: FILE, replace });
  code.files[FILE] = above + code.files[FILE];
  return { ...code, seed: 1 };
}

const LINE =
  (await withLines('')).files[FILE]!.split('\n').findIndex((line) => line.includes(FIRST_LINE)) + 1;
const PLACE = `/course/typescript/${FILE}:${LINE}`;

async function firstProblem(inside: string, above = '', page = chromium) {
  return firstToExplain((await page.ask('verify', await withLines(inside, above))).result.results);
}

test.for([
  [7, 'each-server-counts', 'Chromium'],
  [8, 'leads-without-being-heard', 'Chromium'],
  [8, 'tells-one-only', 'Firefox'],
  [7, 'each-server-counts', 'WebKit'],
  [8, 'tells-one-only', 'WebKit'],
] as const)(
  'the same seed gives the same run as in the CLI: session %i, %s, in %s',
  async ([session, id, browser]) => {
    const alteration = (await mutantsOf(session)).find((each) => each.id === id)!;
    const page = PAGES[browser];
    const { result, run } = await page.ask('verify', { ...(await alteredCode(alteration)), seed: 7 });
    const local = await withCode({ session, languages: ['typescript'], alteration }, async (code) => {
      const setup = await prepare(code, LOCAL);
      workers.setUp(setup);
      const { events, recording } = await workers.judge({ id: firstToExplain(result.results)!.id, seed: 7 });
      const services = setup.cluster!.model.services.map(({ name }) => name);
      return eventsOf({ ...code, services, events, recording: recording! });
    });
    expect(local.length).toBeGreaterThan(10);
    expect(run).toEqual(JSON.parse(JSON.stringify(local)));
  },
);

test.for([
  ['if (failures > 1 {', '', /expected "\)"/, LINE],
  ['if (failures > 1) { void 0;', '', /closing \} is missing/, LINE],
  ['const ceiling = 1;', '', /already been declared/, LINE],
  ['await sleep(1);', '', /await/, LINE],
  ['enum Kind { a }', '', /Use an object instead/, LINE],
  ['class A { constructor(a: number, private b: number) {} }', '', /Declare the field/, LINE],
  ["require('node:fs');", '', /require is not defined/, LINE],
  ['', "import { Message as M } from './messages.ts';", /Message is a type/, 1],
  ['', "import { Server, RequestOptions } from 'node:http';", /export named 'RequestOptions'/, 1],
  ['', "import './messages';", /Write the whole file name/, 1],
] as const)('what Node refuses is refused, with its line: %s%s', async ([inside, above, words, line]) => {
  const { message, fix, place } = outcomeAs('not-started', await firstProblem(inside, above)).nodes[0]!
    .error!;
  expect(`${message} ${fix}`).toMatch(words);
  expect(place).toMatchObject({ name: `typescript/${FILE}`, line });
});

describe.for(Object.entries(PAGES))('in %s', ([, page]) => {
  test.for(['timing.missing.field;', 'for (const all = []; ; ) try { all.push({ failures }); } catch {}'])(
    'a failure names its line: %s',
    async (inside) => {
      expect(await firstProblem(inside, '', page)).toMatchObject({
        id: 'backoffMs',
        outcome: { blame: { place: PLACE } },
      });
    },
  );

  test("a crash in provided code shows the reader's call", async () => {
    const file = 'consensus/replication.ts';
    const replace = [['cutFrom(node.log,', 'cutFrom(undefined!,']] as const;
    const code = await alteredCode({ session: 9, language: 'typescript', id: '', file, replace });
    const { result } = await page.ask('verify', { ...code, seed: 1 });
    const { blame, account } = outcomeAs('wrong-function', firstToExplain(result.results));
    expect(blame.place).toContain(`${file}:`);
    expect(account.facts).toContainEqual({ label: 'Your call', text: 'cutFrom(undefined, 1)' });
  });

  test("a rejection that isn't handled ends its node", async () => {
    const problem = await firstProblem("void Promise.reject(new Error('lost'));", '', page);
    expect(outcomeAs('broken', problem).evidence[0]).toMatch(
      new RegExp(`node1 exited: typescript/${FILE}:${LINE}:\\d+: Error: lost`),
    );
  });
});

test.for([
  ["for (;;) console.log('x'.repeat(1e6));", '', /more output/],
  ['parseEnv("");', "import { parseEnv } from 'node:util';", /util\.parseEnv/],
] as const)("what the page can't run gets no verdict: %s", async ([inside, above, why]) => {
  const { result } = await chromium.ask('verify', await withLines(inside, above));
  expect(result.verdict).toBe('inconclusive');
  expect(notJudgedIn(result)[0]!.why).toMatch(why);
  expect(notJudgedIn(result)[0]!.why).toContain(`${FILE}:${LINE}`);
});

test.for(BROWSERS)('after all that, ordinary code passes in %s', async (browser) => {
  const above = `import assert from 'node:assert/strict'; import * as crypto from 'crypto'; await sleep(1);
    import { promisify } from 'node:util'; await promisify(setTimeout)(1);
    // enum Kind { a }
  `;
  const inside = `assert.deepEqual([Buffer.from([255]).toString('base64url')], ['_w']);
    console.table([crypto.randomUUID(), structuredClone(timing)]);
    outer: for (const a of [1]) for (const b in [a]) continue outer;
    if (failures) do; while (false); else while (false) {}for (; false; );`;
  expect(await firstProblem(inside, above, PAGES[browser])).toBeUndefined();
});

test('a browser that forbids eval gets one sentence', async () => {
  const strict = await openPageJudge({ policy: "script-src 'self'" });
  onTestFinished(() => strict.close());
  await expect(firstProblem('', '', strict)).rejects.toThrow(/^[^.]*eval is blocked[^.]*\.$/);
});
