import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { shownPath } from '../../../../../src/cli/output/shown-path.ts';
import {
  type CourseEntry,
  entryAfter,
  nextEntry,
  nextStep,
} from '../../../../../src/cli/session/course-entries.ts';
import { welcome } from '../../../../../src/cli/session/welcome.ts';
import { type SummaryOptions, verifySummary } from '../../../../../src/cli/verify/verdict-text.ts';
import type { Language } from '../../../../../src/course/lessons/languages.ts';
import { loadLesson, loadLessons } from '../../../../../src/course/lessons/sessions.ts';
import { updateProgress } from '../../../../../src/course/workspace/progress.ts';
import { GUIDED } from '../../../../../src/course/workspace/track.ts';
import { loadChecks } from '../../../../../src/verify/load-checks.ts';
import type { VerifyResult } from '../../../../../src/verify/result.ts';
import { BROKEN, PASSED } from '../../../../support/outcomes.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const paint = new Chalk({ level: 0 });

/** Ten sessions: `p` is passed, `s` started, `.` open. */
function course(states: string, current: number): CourseEntry[] {
  return [...states].map((letter, index) => ({
    number: index + 1,
    title: `Title ${index + 1}`,
    system: 'messaging',
    chapters: [],
    state: letter === 'p' ? 'passed' : letter === 's' ? 'started' : 'open',
    current: index + 1 === current,
  }));
}

test.each([
  ['..........', 0, 'dsc start session-1'],
  ['s.........', 1, 'npx dsc'],
  ['p.........', 1, 'dsc start session-2'],
  ['...p......', 4, 'dsc start session-5'],
  ['p.p..p....', 3, 'dsc start session-4'],
  ['p.pppppppp', 10, 'dsc start session-2'],
  ['pppppppppp', 3, 'finished the course'],
])('with sessions %s, after session %i comes %s', async (states, current, next) => {
  const workspace = await temporaryFolder();
  await updateProgress(workspace, () => {});
  expect((await nextStep(course(states, current), { cwd: workspace, paint })).join('\n')).toContain(next);
});

test('the session to start next is never the current one', () => {
  expect(entryAfter(course('ss........', 1), 1)?.number).toBe(2);
  expect(entryAfter(course('pppppppps.', 9), 9)?.number).toBe(10);
  expect(entryAfter(course('ppppppppps', 10), 10)).toBeUndefined();
});

test('if its start was interrupted, the current session is started again', () => {
  expect(nextEntry(course('p.........', 2))?.number).toBe(2);
  expect(nextEntry(course('ps........', 2))?.number).toBe(3);
});

const RESULT: VerifyResult = {
  session: 1,
  title: 'Nobody answers',
  runtime: 'process',
  languages: ['typescript'],
  seed: 7,
  verdict: 'pass',
  ms: 10,
  timeoutScale: 1,
  phases: [],
  needLive: [],
  passed: true,
  results: [
    {
      id: 'echo-comes-back',
      property: 'An echo comes back',
      chapter: 'fundamentals/02-message-passing.md',
      outcome: PASSED,
      ms: 10,
      attempts: 1,
      hints: ['Look closer.', 'Look here.'],
    },
  ],
};

const OPTIONS: SummaryOptions = {
  paint,
  width: Infinity,
  height: Infinity,
  shownPath: (path) => path,
  command: 'dsc verify 1 --runtime process',
  own: true,
  whole: true,
  nodesRun: true,
  next: ['Next: dsc start session-2'],
  run: undefined,
  book: undefined,
};

test.each<[string, Partial<SummaryOptions>, string[]]>([
  ['all checks', {}, ['solution 1 --diff', 'start session-2']],
  [
    'checks in another language',
    { flags: { lang: 'py' } },
    ['solution 1 --diff --lang py', 'start session-2'],
  ],
  ['a single check', { whole: false }, ['verify 1 --runtime process']],
  ["the course's solution", { own: false }, []],
])('after %s pass, verify recommends what works', async (_what, options, commands) => {
  const lines = verifySummary(RESULT, await loadLesson(1), { ...OPTIONS, ...options });
  const recommended = [...lines.join('\n').matchAll(/(?:Compare|Nodes|Next)\W+dsc (.*?)(?: {2}| \(|$)/gm)];
  expect(recommended.map(([, command]) => command)).toEqual(commands);
});

test.each(await loadLessons())(
  'a pass of session $number shows three facts, unless all are wanted',
  async (lesson) => {
    const checks = await loadChecks(lesson.number);
    const results = checks.map(({ id }) => ({
      ...RESULT.results[0]!,
      id,
      outcome: { ...PASSED, facts: [`fact of ${id}`] },
    }));
    const facts = (options: Partial<SummaryOptions>) =>
      verifySummary({ ...RESULT, results }, lesson, { ...OPTIONS, ...options }).filter((line) =>
        line.includes('fact of'),
      );
    expect(new Set(facts({})).size).toBe(3);
    expect(facts({ verbose: true })).toHaveLength(checks.length);
    expect(facts({ whole: false })).toHaveLength(checks.length);
  },
);

test('the report on a failed check fits the terminal from its timeline on, with fewer events and short paths', async () => {
  const rows = Array.from({ length: 24 }, (_, at) => {
    const event = { type: 'note', at, kind: 'note', node: 'node1', text: `event ${at}` } as const;
    return { at, kind: event.kind, from: event.node, label: event.text, event };
  });
  const [check] = RESULT.results;
  const failure = {
    ...BROKEN,
    expected: 'a reply',
    seen: 'nothing',
    evidence: [],
    timeline: { began: 0, participants: ['client', 'node1'], rows, earlier: 3 },
    output: [
      `node1 | ${'long '.repeat(40)}`,
      'node1 |     at send (file:///my/course/typescript/messaging/retry.ts:57:13)',
      'node1 |   File "/my/course/python/messaging/retry.py", line 57, in send',
      'node1 |   File "/usr/lib/python3.11/asyncio/runners.py", line 190, in run',
    ],
  };
  const result: VerifyResult = {
    ...RESULT,
    verdict: 'fail',
    results: [{ ...check!, outcome: failure }],
  };
  const report = async (height: number) =>
    verifySummary(result, await loadLesson(1), {
      ...OPTIONS,
      width: 80,
      height,
      shownPath: (path) => shownPath('/my/course', path),
    }).join('\n');
  expect(await report(Infinity)).toContain('event 0');
  const text = await report(36);
  const lines = text
    .slice(text.indexOf('Timeline'))
    .split('\n')
    .map((line) => Math.max(1, Math.ceil(line.length / 80)));
  expect(lines.reduce((sum, each) => sum + each)).toBeLessThan(36);
  expect(text).toContain('event 23');
  expect(text).toContain('at send (typescript/messaging/retry.ts:57:13)');
  expect(text).toContain('File "python/messaging/retry.py", line 57');
  expect(text).toContain('File "/usr/lib/python3.11/asyncio/runners.py"');
  const shown = text.match(/event \d+/g)!.length;
  expect(text).toContain(`... ${3 + 24 - shown} earlier events`);
});

test.each<[string, number, Language[], string[], string]>([
  [
    'a first session',
    3,
    ['typescript'],
    [],
    "You haven't written this system in Python yet, so python/store has the starter code for this session.",
  ],
  ['a later session', 5, ['typescript'], [], 'python/store has our code for session 3 and session 4'],
  [
    'code from before',
    4,
    ['typescript'],
    ['python/store/main.py'],
    'your files in python/store are as you left',
  ],
  ['no other language', 4, ['python'], [], ''],
])("a change of language with %s says what's in the folder", async (_what, session, before, kept, note) => {
  const stack = undefined;
  const written = {
    created: [],
    updated: [],
    kept,
    merged: [],
    replaced: [],
    reformatted: [],
    setAside: [],
    broughtBack: [],
    backup: undefined,
    ignored: [],
  };
  const started = {
    lesson: await loadLesson(session),
    before,
    workspace: '',
    here: '.',
    stack,
    written,
    notes: [],
    solution: false,
    data: 'empty' as const,
    track: GUIDED,
  };
  const text = (await welcome({ ...started, languages: ['python'] }, { paint, width: Infinity })).join('\n');
  if (note) expect(text).toContain(note);
  else expect(text).not.toContain('Python');
});
