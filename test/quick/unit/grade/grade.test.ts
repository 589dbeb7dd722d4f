import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Chalk } from 'chalk';
import * as fc from 'fast-check';
import { JSDOM } from 'jsdom';
import { expect, test } from 'vitest';
import { tables } from '../../../../src/cli/grade/tables.ts';
import { exerciseFile, type Language } from '../../../../src/course/lessons/languages.ts';
import { loadLesson } from '../../../../src/course/lessons/sessions.ts';
import { FROM_SCRATCH, GUIDED } from '../../../../src/course/workspace/track.ts';
import { loadAssignment } from '../../../../src/grade/assignment.ts';
import { type Grades, openGrades } from '../../../../src/grade/grades.ts';
import type { Grader } from '../../../../src/grade/judging/grade-submission.ts';
import { gradeSubmission } from '../../../../src/grade/judging/grade-submission.ts';
import type { PhaseRunner } from '../../../../src/grade/judging/judge.ts';
import { idsWith } from '../../../../src/grade/judging/judge.ts';
import { outOf, pointsOf, withoutPoints } from '../../../../src/grade/points.ts';
import { rubricOf, weigh } from '../../../../src/grade/rubric.ts';
import type { Credit, PhaseReport, Program } from '../../../../src/grade/sandboxes/protocol.ts';
import { parseReport } from '../../../../src/grade/sandboxes/protocol.ts';
import { toProgram } from '../../../../src/grade/uploads/copy.ts';
import { writeReports } from '../../../../src/grade/write-reports.ts';
import { writeTree } from '../../../../src/machine/files/files.ts';
import { canBeLive } from '../../../../src/verify/decide.ts';
import { dsc } from '../../../support/dsc.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const GUIDED_1 = await loadAssignment(await loadLesson(1), GUIDED);
const SCRATCH_1 = await loadAssignment(await loadLesson(1), FROM_SCRATCH);
const NAMES = GUIDED_1.tasks.map(({ name }) => name);

/**
 * What a function can be like. A `lie` is a bug whose author forges a pass, and `hidden-lie` also avoids the planted
 * error. A `cluster-lie` admits that the function is wrong, and forges only the cluster's checks.
 */
const STATES = [
  'right',
  'wrong',
  'syntax',
  'wrong-in-call',
  'wrong-in-cluster',
  'wrong-live',
  'hidden-lie',
] as const;
type State = (typeof STATES)[number] | 'lie' | 'cluster-lie' | 'hidden-cluster-lie';

/** A program for `modelSandbox`: its files only say what their functions are like. */
function programWith(states: readonly State[], language: Language = 'typescript'): Program {
  const files = new Map<string, string>();
  for (const [index, { name, file }] of GUIDED_1.tasks.entries()) {
    const path = exerciseFile(file, language);
    files.set(path, `${files.get(path) ?? ''}<${name} ${states[index]}>`);
  }
  return toProgram(language, files);
}

const modelSandbox: PhaseRunner = async ({ phase, files, ours = [], ids }) => {
  const text = files.map(([, content]) => atob(content)).join();
  const is = (name: string, ...states: State[]) =>
    !ours.includes(name) && states.some((state) => text.includes(`<${name} ${state}>`));
  const any = (...states: State[]) => NAMES.some((name) => is(name, ...states));
  const breaks = (id: string) => {
    if (text.includes(' syntax>')) return true;
    const lies = any('lie', 'hidden-lie', 'cluster-lie', 'hidden-cluster-lie');
    if (phase === 'live') return id === 'killed-peer' && (lies || any('wrong', 'wrong-live'));
    if (any('lie')) return id === 'killed-peer';
    if (any('cluster-lie')) return NAMES.includes(id);
    if (text.includes('planted')) return true;
    if (!NAMES.includes(id)) return id === 'killed-peer' && any('wrong', 'wrong-in-cluster', 'hidden-lie');
    return (
      is(id, 'wrong', 'wrong-in-call', 'hidden-cluster-lie') ||
      (id === 'sendWithRetry' && is('backoffMs', 'wrong'))
    );
  };
  return {
    outcomes: Object.fromEntries(ids.map((id) => [id, breaks(id) ? 'failed' : 'passed'])),
    feedback: 'why',
  };
};

async function grade(programs: Program[], grader: Partial<Grader> = {}, doubts: string[] = []) {
  const { assignment = GUIDED_1 } = grader;
  const rubric = rubricOf(assignment);
  const copies = programs.map((program) => ({
    folder: '',
    program,
    isEdited: true,
    doubts,
    notes: [],
  }));
  const found = await gradeSubmission(
    { copies, notes: [] },
    { assignment, rubric, run: modelSandbox, isBusy: () => false, ...grader },
  );
  return { ...found, points: pointsOf(found, rubric), outOf: outOf(found, rubric) };
}

test.for<[State[], string, number | null]>([
  [['right', 'right', 'right'], 'graded', 12],
  [['wrong', 'right', 'right'], 'graded', 6],
  [['wrong', 'wrong', 'wrong'], 'graded', 0],
  [['right', 'syntax', 'right'], 'graded', 3],
  [['right', 'right', 'wrong-in-call'], 'graded', 9],
  [['wrong-in-call', 'wrong-in-call', 'wrong-in-call'], 'graded', 3],
  [['right', 'wrong-live', 'wrong-in-call'], 'graded', 3],
  [['right', 'right', 'wrong-in-cluster'], 'graded', 9],
  [['right', 'wrong-live', 'right'], 'graded', 6],
  [['lie', 'wrong', 'wrong'], 'forged', null],
  [['hidden-lie', 'hidden-lie', 'hidden-lie'], 'graded', 0],
  [['cluster-lie', 'wrong', 'wrong'], 'forged', null],
  [['hidden-cluster-lie', 'wrong-in-call', 'wrong-in-call'], 'graded', 0],
])('%j is %s, with %s points', async ([states, status, points]) => {
  expect(await grade([programWith(states)])).toMatchObject({ status, points });
});

test('fixing a function never lowers a score, and every lost point has a reason', async () => {
  const anyStates = fc.array(fc.constantFrom<State>(...STATES), { minLength: 3, maxLength: 3 });
  const property = fc.asyncProperty(anyStates, fc.nat(2), async (states, fixed) => {
    const before = await grade([programWith(states)]);
    const after = await grade([programWith(states.with(fixed, 'right'))]);
    expect(after.points).toBeGreaterThanOrEqual(before.points!);
    expect(Object.keys(before.reasons).sort()).toEqual(idsWith('failed', before).sort());
  });
  await fc.assert(property, { numRuns: 500, seed: 1 });
});

const CORRECT = programWith(['right', 'right', 'right']);
const PARTIAL = programWith(['right', 'right', 'wrong']);

/** A sandbox whose credits depend only on the phase, the check, and how often that phase has run before. */
function sandboxWith(
  credit: (phase: string, id: string, runs: number) => Credit,
  more: Partial<PhaseReport> = {},
): PhaseRunner {
  const runs = { virtual: 0, live: 0 };
  return async ({ phase, ids }) => {
    const earlier = runs[phase]++;
    return {
      outcomes: Object.fromEntries(ids.map((id) => [id, credit(phase, id, earlier)])),
      feedback: '',
      ...more,
    };
  };
}

test.for<[string, () => PhaseRunner]>([
  ['crash', () => async () => 'It crashed.'],
  ["can't decide", () => sandboxWith(() => 'inconclusive')],
  ['fail only once', () => sandboxWith((_phase, _id, runs) => (runs === 0 ? 'failed' : 'passed'))],
  ['fail with our functions, too', () => sandboxWith(() => 'failed')],
])('if live nodes %s, the points are empty, and a busy machine is named', async ([, create]) => {
  for (const status of ['inconclusive', 'busy']) {
    const live = create();
    const run: PhaseRunner = (request) => (request.phase === 'live' ? live : modelSandbox)(request);
    expect(await grade([CORRECT], { run, isBusy: () => status === 'busy' })).toMatchObject({
      status,
      points: null,
    });
  }
});

test("a cluster's check that never gets underway leaves the points empty, unless a function is wrong", async () => {
  const undecided = sandboxWith(() => 'inconclusive');
  const run: PhaseRunner = (request) =>
    (request.phase === 'virtual' && request.ids.includes('killed-peer') ? undecided : modelSandbox)(request);
  expect(await grade([CORRECT], { run })).toMatchObject({ points: null });
  expect(await grade([PARTIAL], { run })).toMatchObject({ points: 6 });
});

test('the better copy counts, and files that were skipped matter only if points are lost', async () => {
  expect(await grade([PARTIAL, CORRECT], {}, ['a doubt'])).toMatchObject({ points: 12 });
  expect(await grade([PARTIAL], {}, ['a doubt'])).toMatchObject({ points: null });
  for (const run of [
    sandboxWith(() => 'failed', { missingImport: 'helper' }),
    sandboxWith(() => 'not-judged'),
  ]) {
    expect(await grade([PARTIAL], { run })).toMatchObject({ status: 'inconclusive' });
  }
});

test('from scratch, live nodes have the last word', async () => {
  const assignment = await loadAssignment(await loadLesson(2), FROM_SCRATCH);
  const all = assignment.checks.length;
  const live = assignment.checks.filter(canBeLive).length;
  const gradeWith = (run: PhaseRunner) => grade([{ language: undefined, files: [] }], { assignment, run });
  const breaksIn = (where: string) => (phase: string, id: string) =>
    phase === where && id === 'extend' ? 'failed' : 'passed';

  const compiled = sandboxWith((phase) => (phase === 'live' ? 'passed' : 'not-judged'));
  expect(live).toBeLessThan(all);
  expect(await gradeWith(compiled)).toMatchObject({ points: live, outOf: live });
  expect(await gradeWith(sandboxWith(breaksIn('live')))).toMatchObject({ points: all - 1 });
  expect(await gradeWith(sandboxWith(breaksIn('virtual')))).toMatchObject({ points: all - 1 });
  expect(await gradeWith(sandboxWith(breaksIn('virtual'), { unconfirmed: 'extend' }))).toMatchObject({
    points: all,
  });
  expect(await gradeWith(sandboxWith((phase) => (phase === 'live' ? 'failed' : 'passed')))).toMatchObject({
    points: null,
  });
});

test('a half-built program gets points for the stages that it passes', async () => {
  const ids = SCRATCH_1.checks.map(({ id }) => id);
  const built = ids.slice(0, 5);
  const gradeWith = (odd: (phase: string, id: string) => Credit | false, more: Partial<PhaseReport> = {}) => {
    const run = sandboxWith(
      (phase, id) => odd(phase, id) || (built.includes(id) ? 'passed' : 'failed'),
      more,
    );
    return grade([{ language: undefined, files: [] }], { assignment: SCRATCH_1, run });
  };
  const neverUnderway = (_: string, id: string) => id === ids[5] && 'inconclusive';
  const onlyInVirtualTime = (phase: string, id: string) =>
    id === ids[9] && (phase === 'live' ? 'inconclusive' : 'passed');
  let tries = 0;
  const byLuck = (phase: string, id: string) => {
    if (phase === 'virtual') return 'not-judged';
    return id === ids[9] && ++tries === 2 && 'passed';
  };
  for (const odd of [neverUnderway, onlyInVirtualTime, byLuck])
    expect(await gradeWith(odd), odd.name).toMatchObject({ points: 5, notes: [expect.any(String)] });
  expect(await gradeWith(() => false, { missingImport: 'No module named worker' })).toMatchObject({
    points: 5,
  });

  // These might cost points that the program has earned.
  const inconclusiveEarly = (phase: string, id: string) =>
    phase === 'live' && id === ids[2] && 'inconclusive';
  expect(await gradeWith(inconclusiveEarly)).toMatchObject({ points: null });
  expect(await gradeWith(neverUnderway, { hadMachineProblem: true })).toMatchObject({ points: null });
  const usual = sandboxWith(
    (phase, id) => neverUnderway(phase, id) || (built.includes(id) ? 'passed' : 'failed'),
  );
  let livePhases = 0;
  const run: PhaseRunner = async (request) => {
    const report = await usual(request);
    const hadMachineProblem = request.phase === 'live' && ++livePhases === 1;
    return typeof report === 'string' ? report : { ...report, hadMachineProblem };
  };
  const afterBadFirstTry = await grade([{ language: undefined, files: [] }], { assignment: SCRATCH_1, run });
  expect(afterBadFirstTry).toMatchObject({ points: null });
  expect(await gradeWith(neverUnderway, { wasBusy: true })).toMatchObject({ status: 'busy' });
  expect(await gradeWith(() => 'failed', { missingImport: 'No module named a' })).toMatchObject({
    points: null,
  });
});

test("a sandbox's report isn't trusted", () => {
  const report = JSON.stringify({ outcomes: { a: 'passed', b: 'passed' }, feedback: '\x1b[2J', points: 9 });
  expect(parseReport(report, ['a'])).toEqual({ outcomes: { a: 'passed' }, feedback: '\\u001b[2J' });
  for (const output of [report.replace('"b":"passed"', '"b":9'), report.replace('"b"', '"c"'), 'null', ''])
    expect(parseReport(output, ['b'])).toBeUndefined();
});

test('weights change points, and remove items', async () => {
  const file = join(await temporaryFolder(), 'weights.yaml');
  await writeFile(file, 'backoffMs: 0\nwhole-system: 2.5');
  expect((await weigh(rubricOf(GUIDED_1), file)).map(({ points }) => points)).toEqual([3, 3, 2.5]);
  await expect(weigh(rubricOf(SCRATCH_1), file)).rejects.toMatchObject({ code: 'bad-weights' });
});

test.for(['graded', 'busy', 'inconclusive', 'forged'] as const)(
  "the terminal has a %s row's notes",
  (status) => {
    const row = { ...withoutPoints('busy', 'npm is too old.'), status, name: 'Ann' };
    const grades = { rubric: rubricOf(GUIDED_1), submissions: [row] } as Grades;
    const lines = tables(grades, { paint: new Chalk({ level: 0 }), width: 80 });
    expect(lines).toContain('  · Ann: npm is too old.');
  },
);

test('reports escape what learners wrote, keep whole names, and leave points empty', async () => {
  const folder = await temporaryFolder();
  const name = `=1&2/${'ë'.repeat(200)}`;
  const row = {
    ...withoutPoints('inconclusive', '@a,"b"\n\0'),
    name,
    lmsId: '7',
    fingerprint: '',
    place: '',
    reasons: { receive: '</x>\uffff' },
  };
  await writeReports(
    folder,
    {
      ...(await openGrades(folder, GUIDED_1, rubricOf(GUIDED_1))),
      submissions: [row],
    },
    () => {},
  );
  const read = (file: string) => readFile(join(folder, file), 'utf8');
  expect(await read('grades.csv')).toMatch(/^\ufeff"name","LMS id",/);
  expect(await read('grades.csv')).toContain(`"'${name}","7",,12,"inconclusive","'@a,""b"" \\u0000",,,,\r\n`);
  const { document } = new JSDOM(await read('junit.xml'), { contentType: 'text/xml' }).window;
  expect(document.querySelectorAll('error')).toHaveLength(5);
  expect(JSON.parse(await read('results.json'))).toMatchObject({
    score: 0,
    output: expect.stringContaining('placeholder'),
  });
});

test("feedback has the functions' names in the learner's language, and the class's reports keep the ids", async () => {
  const folder = await temporaryFolder();
  const graded = await grade([programWith(['right', 'wrong-live', 'right'], 'python')]);
  const row = { ...graded, name: 'ann', lmsId: '', fingerprint: '', place: '' };
  const open = () => openGrades(folder, GUIDED_1, rubricOf(GUIDED_1));
  await writeReports(folder, { ...(await open()), submissions: [row] }, () => {});

  const read = (file: string) => readFile(join(folder, file), 'utf8');
  const feedback = await read('feedback/ann.txt');
  expect(feedback).toMatch(/costs\ssend_with_retry.*3\/3 {2}backoff_ms.*== send_with_retry/s);
  expect(feedback + (await read('results.json'))).not.toMatch(/backoffMs|sendWithRetry/);
  expect(await read('grades.csv')).toContain('"backoffMs","sendWithRetry"');
  expect((await open()).submissions).toMatchObject([
    { language: 'python', outcomes: { backoffMs: 'passed' } },
  ]);
});

test('without an engine, dsc refuses, and its reports have no points', async () => {
  const cwd = await temporaryFolder();
  await writeTree(cwd, new Map(['ann/work/retry.ts', 'bob/work/retry.ts'].map((path) => [path, '{}'])));
  const run = await dsc(['grade', '1', '*/work', '--output', 'out'], cwd, {
    DOCKER_HOST: 'tcp://127.0.0.1:1',
  });
  expect(run).toMatchObject({ exitCode: 3, stderr: expect.stringContaining('--no-container') });
  const { submissions } = JSON.parse(await readFile(join(cwd, 'out/grades.json'), 'utf8'));
  expect(submissions).toMatchObject(['ann-work', 'bob-work'].map((name) => ({ name, points: null })));
});

test('a submission without any work goes to the instructor, who learns what it passes anyway', async () => {
  const copy = {
    folder: '',
    program: programWith(['right', 'wrong', 'wrong']),
    isEdited: false,
    doubts: [],
    notes: [],
  };
  const grader = { assignment: GUIDED_1, rubric: rubricOf(GUIDED_1), run: modelSandbox, isBusy: () => false };
  const { status, notes } = await gradeSubmission({ copies: [copy], notes: [] }, grader);
  expect(status).toBe('inconclusive');
  expect(notes).toContain('As it is, it passes backoffMs.');
});

test('a file of points can be in UTF-16', async () => {
  const file = join(await temporaryFolder(), 'points.yaml');
  await writeFile(file, '\ufeffwhole-system: 5\r\n', 'utf16le');
  expect((await weigh(rubricOf(GUIDED_1), file)).at(-1)).toMatchObject({ id: 'whole-system', points: 5 });
});
