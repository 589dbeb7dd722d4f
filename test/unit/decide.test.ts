import { expect, test } from 'vitest';
import type { Check, Property } from '../../src/verify/check.ts';
import { decideLiveAct, type Wanted } from '../../src/verify/decide.ts';
import { LIVE_ONLY } from '../../src/verify/pool/jobs.ts';
import { type CheckResult, overall, type Verdict, type VerifyResult } from '../../src/verify/verdict.ts';

function promiseOf(id: string): Property {
  return { id, promise: `${id} holds`, chapter: 'promises/queue.md', hints: ['A nudge.', 'A place.'] };
}

function checkOf(id: string, more: Partial<Check> = {}): Check {
  return { ...promiseOf(id), services: [], run: async () => {}, ...more };
}

const ECHO = checkOf('echo');
const SIGNAL = checkOf('signal', { live: 'It needs a real signal.' });
const BAD_DAY = checkOf('bad-day', { seeds: 3 });
const SESSION: Wanted = {
  functions: [promiseOf('backoff')],
  checks: [ECHO, SIGNAL, BAD_DAY],
  onlySimulated: false,
};

/** What an act says about each promise. */
type Says = Record<string, Verdict | 'live only' | 'not run' | 'not judged'>;

function actOf(runtime: string, says: Says): VerifyResult {
  const act: Pick<VerifyResult, 'results' | 'notRun' | 'notJudged'> = {
    results: [],
    notRun: [],
    notJudged: [],
  };
  const problem = { code: LIVE_ONLY, why: 'node1 starts a process.', next: '' };
  for (const [id, word] of Object.entries(says)) {
    const result: CheckResult = { ...promiseOf(id), verdict: 'inconclusive', ms: 1, attempts: 1, facts: [] };
    if (word === 'not run') act.notRun.push(promiseOf(id));
    else if (word === 'not judged') act.notJudged.push({ ...promiseOf(id), why: 'Not on this system.' });
    else act.results.push(word === 'live only' ? { ...result, problem } : { ...result, verdict: word });
  }
  const acts = [{ runtime, checks: act.results.length, ms: 1 }];
  const about = { session: 1, title: '', languages: [], seed: 1, patience: 1 };
  return { ...about, ...act, runtime, acts, ms: 1, verdict: overall(act.results) };
}

function saysOf({ results, notRun, notJudged }: VerifyResult): Says {
  return Object.fromEntries([
    ...results.map(({ id, verdict }) => [id, verdict]),
    ...notRun.map(({ id }) => [id, 'not run']),
    ...notJudged.map(({ id }) => [id, 'not judged']),
  ]);
}

const PASSED: Says = { backoff: 'pass', echo: 'pass', signal: 'pass', 'bad-day': 'pass' };
const LEFT_SIMULATION: Says = { backoff: 'pass', echo: 'pass', signal: 'live only' };

test.each<[string, Partial<Wanted>, Says | undefined, string[] | undefined, boolean?]>([
  // what happened, what was wanted, virtual time, the checks for live nodes, whether they can wait
  ['a pass', {}, PASSED, ['signal'], true],
  ['a pass of checks that need no live nodes', { checks: [ECHO] }, { echo: 'pass' }, undefined],
  ['a pass with --simulated', { onlySimulated: true }, PASSED, undefined],
  ['a broken promise', {}, { echo: 'fail' }, undefined],
  ['an inconclusive check', {}, { echo: 'inconclusive' }, undefined],
  ['a problem of the machine', {}, { echo: 'live only', signal: 'environment' }, undefined],
  ['leaving the simulation', {}, LEFT_SIMULATION, ['echo', 'signal'], false],
  ['leaving it with --simulated', { onlySimulated: true }, LEFT_SIMULATION, undefined],
  ['leaving it, and a broken promise', {}, { echo: 'live only', signal: 'fail' }, undefined],
  ['leaving it on a bad day alone', { checks: [BAD_DAY] }, { 'bad-day': 'live only' }, undefined],
  ['--live', {}, undefined, ['echo', 'signal'], false],
])('which checks go to live nodes after %s', (_, wanted, virtual, checks, canWait) => {
  const live = decideLiveAct({ ...SESSION, ...wanted }, virtual && actOf('simulated', virtual));
  expect([live?.checks.map(({ id }) => id), live?.canWait]).toEqual([checks, canWait]);
});

test.each<[string, Says | undefined, Says, Verdict, Says]>([
  // what's shown, virtual time, live nodes, the verdict, what counts
  ['a pass needs both acts', PASSED, { signal: 'pass' }, 'pass', PASSED],
  ['live nodes overrule a pass', PASSED, { signal: 'fail' }, 'fail', { ...PASSED, signal: 'fail' }],
  [
    "a promise that live nodes can't judge isn't kept",
    PASSED,
    { signal: 'not judged' },
    'pass',
    { ...PASSED, signal: 'not judged' },
  ],
  [
    "a pass stands if live nodes didn't get that far",
    PASSED,
    { echo: 'fail', signal: 'not run' },
    'fail',
    { ...PASSED, echo: 'fail' },
  ],
  [
    'of nodes that left the simulation, only the functions count',
    LEFT_SIMULATION,
    { echo: 'fail', signal: 'not run' },
    'fail',
    { backoff: 'pass', echo: 'fail', signal: 'not run', 'bad-day': 'not judged' },
  ],
  [
    'nodes that left the simulation can pass',
    LEFT_SIMULATION,
    { echo: 'pass', signal: 'pass' },
    'pass',
    { ...PASSED, 'bad-day': 'not judged' },
  ],
  [
    '--live names what it leaves out',
    undefined,
    { echo: 'pass', signal: 'pass' },
    'pass',
    { ...PASSED, backoff: 'not judged', 'bad-day': 'not judged' },
  ],
])('%s', (_, virtual, live, verdict, counted) => {
  const result = decideLiveAct(SESSION, virtual && actOf('simulated', virtual))!.conclude(
    actOf('process', live),
  );
  expect([result.verdict, saysOf(result)]).toEqual([verdict, counted]);
});

test('the result says why virtual time was ruled out, and what each act judged', () => {
  const live = decideLiveAct(SESSION, actOf('simulated', LEFT_SIMULATION))!;
  expect(live.conclude(actOf('process', { echo: 'pass', signal: 'pass' }))).toMatchObject({
    notJudged: [{ id: 'bad-day', why: 'node1 starts a process. That rules out virtual time.' }],
    acts: [
      { runtime: 'simulated', checks: 1 },
      { runtime: 'process', checks: 2 },
    ],
  });
});
