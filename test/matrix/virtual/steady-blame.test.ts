/** Formatting, comments, prints, and the order of saves change neither the function, the statement, nor the hint. */

import { readFile } from 'node:fs/promises';
import { afterAll, expect, test } from 'vitest';
import { type Alteration, mutantsOf, nameOf, type Of } from '../../../accuracy/alteration.ts';
import { readCatches } from '../../../accuracy/results.ts';
import { withCode } from '../../../accuracy/solution.ts';
import { availableSessions } from '../../../src/course/lessons/sessions.ts';
import { readStatements } from '../../../src/course/source/statements.ts';
import { GUIDED } from '../../../src/course/workspace/track.ts';
import type { Plan } from '../../../src/verify/engine.ts';
import { Engine } from '../../../src/verify/engine.ts';
import { blameOf } from '../../../src/verify/outcome.ts';
import type { Code } from '../../../src/verify/pool/code.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { firstHintOf, firstToExplain } from '../../../src/verify/result.ts';
import { loadSuite } from '../../../src/verify/suite.ts';
import { restyle, STYLES } from '../../support/restyle.ts';

const engine = new Engine(new Workers(1));
afterAll(() => engine.close());

const catches = await readCatches();
const mutants = (await Promise.all((await availableSessions()).map(mutantsOf))).flat();
const byFunction = mutants.filter((each) => catches.get(nameOf(each))?.function);
const byCheck = mutants.filter((each) => Object.keys(catches.get(nameOf(each)) ?? {}).join() === 'check');
const sample = [
  ...byFunction.filter((_, index) => index % 74 === 0),
  ...byCheck.filter((_, index) => index % 97 === 0),
];

const edit = (session: number, id: string, file: string, ...replace: [string, string][]): Of<Alteration> => ({
  session,
  id,
  file,
  replace,
  language: file.endsWith('.py') ? 'python' : 'typescript',
});

/** What dsc says about the first failure. Saving a file moves its functions to the front, so `order` stands for that. */
async function diagnosis(code: Code, alteration: Of<Alteration>, order: 'usual' | 'reversed' = 'usual') {
  const { session, language } = alteration;
  const caught = catches.get(nameOf(alteration));
  const suite = await loadSuite(GUIDED, session, language);
  const checks = suite.checks.filter(({ id }) => !caught?.function && id === caught?.check);
  const functions = checks.length > 0 ? [] : [...suite.functions];
  if (order === 'reversed') functions.reverse();
  const plan: Plan = {
    target: { ...code, track: GUIDED },
    functions,
    checks,
    seed: 1,
    whole: false,
    all: false,
    phases: 'virtual',
  };
  const { result } = await engine.verify(plan, { signal: new AbortController().signal });
  const first = firstToExplain(result.results);
  if (!first) return { verdict: result.verdict, inLine: [] };
  const blame = blameOf(first.outcome);
  const [, path, line] = /^(.*):(\d+)$/.exec(blame?.place ?? '') ?? [];
  const statements = path ? readStatements(await readFile(path, 'utf8'), language) : [];
  const blamed = statements.findLast((each) => each.line <= Number(line));
  const inLine = statements.filter((each) => each.line === blamed?.line).map(({ key }) => key);
  return { verdict: result.verdict, culprit: blame?.culprit?.id, path, inLine, hint: firstHintOf(first) };
}

const withAlteration = <T>(alteration: Of<Alteration>, work: (code: Code) => Promise<T>) =>
  withCode({ session: alteration.session, languages: [alteration.language], alteration }, work);

const SEEN_BY_LEARNERS = [
  edit(1, 'keeps-a-failed-reply', 'messaging/inbox.ts', ['this.#replies.delete(message.id)', 'void 0']),
  edit(8, 'votes-for-anyone', 'consensus/election.ts', ['isFree &&', '']),
  edit(9, 'figure-8', 'consensus/commit.ts', [
    'if (termAt(node.log, index) !== node.currentTerm) return;',
    '',
  ]),
];

/** Their mistakes are both in the learner's functions and in a provided one, so no single swap repairs them. */
const SPREAD_OUT = mutants.filter(
  ({ id, language }) =>
    language === 'typescript' && /^(rooms-in-lower-case|no-presence-of-unknown-room)$/.test(id),
);

/** Two of its functions are wrong by themselves, so the one that was saved last rightly comes first. */
const TWO_MISTAKES = 'quorum-of-the-setting';

const cases = [...SEEN_BY_LEARNERS, ...SPREAD_OUT, ...sample].map((alteration, index) => {
  const styles = Object.values(STYLES).filter(({ language }) => language === alteration.language);
  return { ...alteration, style: styles[index % styles.length]! };
});

test.each(cases)('$session $language $id, after $style.name', ({ style, ...alteration }) =>
  withAlteration(alteration, async (code) => {
    const { inLine: before, ...plain } = await diagnosis(code, alteration);
    expect(plain.verdict).toBe('fail');
    await restyle(code.code[alteration.language], alteration.file, style);
    const order = alteration.id === TWO_MISTAKES ? 'usual' : 'reversed';
    const { inLine: after, ...restyled } = await diagnosis(code, alteration, order);
    expect(restyled).toEqual(plain);
    // A formatter can split `if (a) return b;` into two lines, or join them.
    const [shorter, longer] = before.length < after.length ? [before, after] : [after, before];
    expect(shorter[0]).toBeOneOf(longer.length > 0 ? longer : [undefined]);
  }),
);

test.each([
  edit(8, 'circular', 'consensus/election.ts', [
    '  const isFree',
    '  (node as any).lastVote = { node };\n  const isFree',
  ]),
  edit(1, 'circular', 'messaging/retry.py', [
    '    ceiling: float =',
    '    loop = []\n    loop.append(loop)\n    return loop\n    ceiling: float =',
  ]),
])('a circular reference in $language gets a verdict', async (alteration) => {
  const { verdict } = await withAlteration(alteration, (code) => diagnosis(code, alteration));
  expect(verdict).toBe(alteration.language === 'python' ? 'fail' : 'pass');
});

const IN_MS: [string, string] = ['sleep(pause / 1000)', 'sleep(pause)'];
const UNCLAMPED: [string, string] = [
  'min(timing.attempt_timeout_ms, time_left)',
  'timing.attempt_timeout_ms',
];

test.each([
  [edit(1, 'a common mistake', 'messaging/retry.py', IN_MS), /mixes up units/],
  [
    edit(1, 'a common mistake behind another bug', 'messaging/retry.py', IN_MS, UNCLAMPED),
    /deadline|time is left/,
  ],
  [
    edit(10, 'request 0', 'consensus/state-machine.ts', ['requestId === undefined', '!requestId']),
    /number 0/,
  ],
])('the hint for $id is about the failure that is shown', async (alteration, hint) => {
  expect((await withAlteration(alteration, (code) => diagnosis(code, alteration))).hint).toMatch(hint);
});
