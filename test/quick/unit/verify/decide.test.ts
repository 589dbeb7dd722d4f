import { Chalk } from 'chalk';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { verifySummary } from '../../../../src/cli/verify/verdict-text.ts';
import { loadLesson } from '../../../../src/course/lessons/sessions.ts';
import { GUIDED, trackOf } from '../../../../src/course/workspace/track.ts';
import { WorkspaceModel } from '../../../../src/observe/model/workspace-model.ts';
import type { Check, CheckInfo } from '../../../../src/verify/check.ts';
import { conclude, decideLivePhase, type VerifyRequest } from '../../../../src/verify/decide.ts';
import type { NotJudged, Outcome, Verdict } from '../../../../src/verify/outcome.ts';
import { isFailure, statusOf } from '../../../../src/verify/outcome.ts';
import { junit } from '../../../../src/verify/report/reporters.ts';
import { unseenWords } from '../../../../src/verify/report/wording.ts';
import type { VerifyResult } from '../../../../src/verify/result.ts';
import { notJudgedIn } from '../../../../src/verify/result.ts';
import type { Attempt } from '../../../../src/verify/run.ts';
import { judgeInOrder } from '../../../../src/verify/run.ts';
import { BROKEN, PASSED, TOO_BUSY } from '../../../support/outcomes.ts';

const lesson = await loadLesson(1);

function infoOf(id: string): CheckInfo {
  return { id, property: `${id} holds`, chapter: 'promises/queue.md', hints: ['A nudge.', 'A place.'] };
}

function checkOf(id: string, more: Partial<Check> = {}): Check {
  return { ...infoOf(id), services: [], run: async () => {}, ...more };
}

const ECHO = checkOf('echo');
const SIGNAL = checkOf('signal', { live: 'It needs a real signal.' });
const BAD_DAY = checkOf('bad-day', { canRun: 'virtual-only' });
const SESSION: VerifyRequest = {
  functions: [infoOf('backoff')],
  checks: [ECHO, SIGNAL, BAD_DAY],
  whole: true,
  phases: 'both',
  all: false,
  target: { track: GUIDED, languages: ['typescript'] },
};

type Word = Verdict | 'partly-seen' | NotJudged['reason'];

/** What a phase says about each check. */
type Says = Record<string, Word>;

function outcomeOf(word: Word): Attempt['outcome'] {
  if (word === 'pass') return PASSED;
  if (word === 'partly-seen') return { ...PASSED, unseen: 'whether a node calls fsync' };
  if (word === 'fail') return BROKEN;
  if (word === 'environment') return TOO_BUSY;
  if (word === 'inconclusive') return { ...TOO_BUSY, cause: 'situation' };
  return {
    kind: 'not-judged',
    reason: word,
    why: 'node1 starts a process (retry.ts:1).',
    next: 'Remove that line.',
  };
}

function phaseOf(runtime: string, says: Says, all = true): Promise<VerifyResult> {
  const code = { typescript: '', python: '' };
  const { signal } = new AbortController();
  return judgeInOrder(
    Object.keys(says).map(infoOf),
    { runtime, judge: async ({ id }) => ({ outcome: outcomeOf(says[id]!) }) },
    { lesson, checks: [], ...SESSION.target, code, seed: 1, all, onEvent: () => {}, signal },
  );
}

function saysOf({ results }: VerifyResult): Record<string, string> {
  const wordOf = (outcome: Outcome) => (outcome.kind === 'not-judged' ? outcome.reason : statusOf(outcome));
  return Object.fromEntries(results.map(({ id, outcome }) => [id, wordOf(outcome)]));
}

const ALL_PASS: Says = { backoff: 'pass', echo: 'pass', signal: 'pass', 'bad-day': 'pass' };
const LEFT_SIMULATION: Says = {
  backoff: 'pass',
  echo: 'pass',
  signal: 'not-simulated',
  'bad-day': 'not-simulated',
};
const ON_WINDOWS: Says = { backoff: 'pass', echo: 'platform', signal: 'platform', 'bad-day': 'platform' };

test.each<[string, Partial<VerifyRequest>, Says | undefined, string[] | undefined, boolean?]>([
  // what happened, what was wanted, virtual time, the checks for live nodes, whether they can wait
  ['a pass', {}, ALL_PASS, ['signal'], true],
  ['a pass of checks that need no live nodes', { checks: [ECHO] }, { echo: 'pass' }, undefined],
  ['a pass with --simulated', { phases: 'virtual' }, ALL_PASS, undefined],
  ['a failed check', {}, { echo: 'fail' }, undefined],
  ['an inconclusive check', {}, { echo: 'inconclusive' }, undefined],
  ['a problem of the machine', {}, { echo: 'not-simulated', signal: 'environment' }, undefined],
  ['leaving the simulation', {}, LEFT_SIMULATION, ['signal', 'echo'], false],
  ['leaving it with --simulated', { phases: 'virtual' }, LEFT_SIMULATION, undefined],
  ['leaving it, and a failed check', {}, { echo: 'not-simulated', signal: 'fail' }, undefined],
  ['leaving it on a bad day alone', { checks: [BAD_DAY] }, { 'bad-day': 'not-simulated' }, undefined],
  ["a platform that can't simulate", {}, ON_WINDOWS, ['echo', 'signal'], false],
  ['--live', {}, undefined, ['echo', 'signal'], false],
])('which checks go to live nodes after %s', async (_, wanted, virtual, checks, hasPassed) => {
  const live = decideLivePhase({ ...SESSION, ...wanted }, virtual && (await phaseOf('simulated', virtual)));
  expect([live?.checks.map(({ id }) => id), live?.hasPassedInVirtualTime]).toEqual([checks, hasPassed]);
});

const LIVE: Says = { echo: 'pass', signal: 'pass' };

test.each<[string, Says | undefined, Says | undefined, Verdict | 'session passed', Says]>([
  // what's shown, virtual time, live nodes, the outcome, how the entries differ from a pass
  ['a session is passed in both phases', ALL_PASS, { signal: 'pass' }, 'session passed', {}],
  ["virtual time alone doesn't pass it", ALL_PASS, undefined, 'pass', {}],
  ["live nodes alone don't pass it", undefined, LIVE, 'pass', { backoff: 'left-out', 'bad-day': 'left-out' }],
  ['live nodes overrule a pass', ALL_PASS, { signal: 'fail' }, 'fail', { signal: 'fail' }],
  [
    "a check that live nodes can't judge here doesn't pass",
    ALL_PASS,
    { signal: 'platform' },
    'session passed',
    { signal: 'platform' },
  ],
  [
    "a pass stands if live nodes didn't get that far",
    ALL_PASS,
    { echo: 'fail', signal: 'not-reached' },
    'fail',
    { echo: 'fail' },
  ],
  ["a platform's limit excuses the bad day", ON_WINDOWS, LIVE, 'session passed', { 'bad-day': 'platform' }],
  ["a line of code doesn't", LEFT_SIMULATION, LIVE, 'inconclusive', { 'bad-day': 'not-simulated' }],
  [
    'not even if it affects nothing else',
    { ...ALL_PASS, 'bad-day': 'not-simulated' },
    LIVE,
    'inconclusive',
    { 'bad-day': 'not-simulated' },
  ],
  [
    "live nodes can judge what virtual time can't",
    { ...ALL_PASS, echo: 'not-simulated' },
    LIVE,
    'session passed',
    {},
  ],
  [
    "a function that can't be called keeps the session open",
    { ...ALL_PASS, backoff: 'not-callable' },
    LIVE,
    'inconclusive',
    { backoff: 'not-callable' },
  ],
])('%s', async (_, virtual, live, outcome, differences) => {
  const result = conclude(
    SESSION,
    virtual && (await phaseOf('simulated', virtual)),
    live && (await phaseOf('process', live)),
  );
  expect([result.passed ? 'session passed' : result.verdict, saysOf(result)]).toEqual([
    outcome,
    { ...ALL_PASS, ...differences },
  ]);
});

const SYNCS = checkOf('syncs', { liveCannotShow: 'whether a node calls fsync' });
const COMPILED: Says = { echo: 'not-simulated', syncs: 'not-simulated', 'bad-day': 'not-simulated' };
const BLIND: Says = { echo: 'pass', syncs: 'partly-seen' };

test.each<[string, boolean, Says, Says, Verdict | 'session passed', Word[]]>([
  // what's shown, from scratch, virtual time, live nodes, the outcome, the entries
  [
    'from scratch, live nodes are enough',
    true,
    COMPILED,
    BLIND,
    'session passed',
    ['pass', 'pass', 'not-live'],
  ],
  [
    "in the guided track, they aren't",
    false,
    COMPILED,
    BLIND,
    'inconclusive',
    ['pass', 'not-simulated', 'not-simulated'],
  ],
  [
    'from scratch, a program can leave the simulation',
    true,
    { echo: 'pass', syncs: 'not-simulated', 'bad-day': 'not-simulated' },
    BLIND,
    'session passed',
    ['pass', 'pass', 'not-live'],
  ],
  [
    "live nodes can fail a check that they can't confirm",
    true,
    COMPILED,
    { echo: 'pass', syncs: 'fail' },
    'fail',
    ['pass', 'fail', 'not-reached'],
  ],
])('%s', async (_, fromScratch, virtual, live, outcome, entries) => {
  const wanted = {
    ...SESSION,
    functions: [],
    checks: [ECHO, SYNCS, BAD_DAY],
    target: { ...SESSION.target, track: trackOf({ fromScratch }) },
  };
  const result = conclude(wanted, await phaseOf('simulated', virtual), await phaseOf('process', live));
  expect(result.passed ? 'session passed' : result.verdict).toBe(outcome);
  expect(wanted.checks.map(({ id }) => saysOf(result)[id])).toEqual(entries);
  if (result.passed)
    expect(unseenWords(result)).toEqual([
      'In syncs, dsc judged everything except whether a node calls fsync.',
    ]);
});

test("what live nodes can't show matters only until virtual time has shown it", async () => {
  const wanted = { ...SESSION, checks: [{ ...SYNCS, live: 'It needs a real disk.' }] };
  const left = async (syncs: Word) =>
    decideLivePhase(wanted, await phaseOf('simulated', { syncs }))!.checks[0]!.liveCannotShow;
  expect([await left('pass'), await left('not-simulated')]).toEqual([undefined, SYNCS.liveCannotShow]);
});

const PAGE = {
  paint: new Chalk({ level: 0 }),
  width: Infinity,
  height: Infinity,
  shownPath: (path: string) => path,
  command: 'dsc verify 1',
  own: true,
  nodesRun: true,
  next: ['Next: dsc start session-2'],
  run: undefined,
  book: undefined,
};

const wordsFor = (ids: string[], ...rare: Word[]) => {
  const word = fc.oneof(
    { arbitrary: fc.constant<Word>('pass'), weight: 4 },
    fc.constantFrom<Word>('fail', 'inconclusive', 'environment', 'platform', ...rare),
  );
  return fc.record(Object.fromEntries(ids.map((id) => [id, word])));
};

test('whatever the phases say, and in every mode, every report accounts for each check once', async () => {
  const ids = Object.keys(ALL_PASS);
  const runs = fc.record({
    mode: fc.constantFrom('both', 'virtual', 'live'),
    only: fc.option(fc.subarray(ids, { minLength: 1 }), { freq: 2 }),
    all: fc.boolean(),
    inVirtual: wordsFor(ids, 'not-simulated', 'not-callable'),
    onLive: wordsFor(ids),
  });
  const property = fc.asyncProperty(runs, async ({ mode, only, all, inVirtual, onLive }) => {
    const asked = only ?? ids;
    const isAsked = ({ id }: CheckInfo) => asked.includes(id);
    const wanted = {
      functions: SESSION.functions.filter(isAsked),
      checks: SESSION.checks.filter(isAsked),
      whole: !only,
      phases: mode,
      all,
      target: SESSION.target,
    };
    const pick = (says: Says, some: readonly string[]) =>
      Object.fromEntries(some.map((id) => [id, says[id]!]));
    const virtual = mode === 'live' ? undefined : await phaseOf('simulated', pick(inVirtual, asked), all);
    const second = decideLivePhase(wanted, virtual)?.checks.map(({ id }) => id);
    const live = second && (await phaseOf('process', pick(onLive, second), all));
    const result = conclude(wanted, virtual, live);
    const entries = result.results;
    expect(entries.map(({ id }) => id).sort()).toEqual(asked.toSorted());

    // A session is passed exactly if both phases ran, and each check passed or was excused in the last phase that had it.
    const isFine = (id: string) =>
      ['pass', 'platform'].includes((second?.includes(id) ? onLive : inVirtual)[id]!);
    const wasBroken = [...(virtual?.results ?? []), ...(live?.results ?? [])].some(({ outcome }) =>
      isFailure(outcome),
    );
    const anyJudged = result.results.some(({ outcome }) => outcome.kind !== 'not-judged');
    expect(result.passed).toBe(
      !only && mode === 'both' && live !== undefined && anyJudged && ids.every(isFine),
    );
    expect(result.verdict === 'fail').toBe(wasBroken);

    const xml = junit(result);
    expect(xml.match(/<testcase /g)).toHaveLength(asked.length);
    if (anyJudged) expect(/<(failure|error) /.test(xml)).toBe(result.verdict !== 'pass');

    const panel = new WorkspaceModel();
    const about = { type: 'verify', at: 0, run: 'one' } as const;
    panel.handle({ ...about, event: { type: 'started', session: 1, runtime: '', seed: 1, checks: [] } });
    panel.handle({ ...about, event: { type: 'finished', result } });
    expect(panel.run!.checks.map(({ id }) => id).sort()).toEqual(asked.toSorted());

    const text = verifySummary(result, lesson, { ...PAGE, whole: !only }).join('\n');
    expect(text.includes('session-2')).toBe(result.passed);
    if (!only && !result.passed) expect(text).not.toMatch(/All \d/);
    for (const { id, reason } of notJudgedIn(result)) {
      if (reason !== 'not-reached') expect(text).toMatch(new RegExp(`Not judged.*${id}`, 's'));
    }
    if (result.verdict === 'pass') return;
    const counts = /^(\d+ passed.*?) · /m.exec(text)![1]!.match(/\d+/g)!;
    expect(counts.reduce((sum, count) => sum + Number(count), 0)).toBe(asked.length);
  });
  await fc.assert(property, { numRuns: 1_000, seed: 1 });
});
