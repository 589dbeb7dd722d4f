/**
 * SECURITY.md, "Grading": virtual time only makes claims, and live nodes decide.
 * unit/grade/grade.test.ts has the points for honest mistakes, and shows that a report is parsed with suspicion.
 */
import { describe, expect, test } from 'vitest';
import { solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { exerciseFile, LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { FROM_SCRATCH, GUIDED, onCall } from '../../../src/course/workspace/track.ts';
import { type Assignment, loadAssignment } from '../../../src/grade/assignment.ts';
import { gradeSubmission } from '../../../src/grade/judging/grade-submission.ts';
import { idsWith, type PhaseRunner } from '../../../src/grade/judging/judge.ts';
import { rubricOf, WHOLE_SYSTEM } from '../../../src/grade/rubric.ts';
import type { Program } from '../../../src/grade/sandboxes/protocol.ts';
import { toProgram } from '../../../src/grade/uploads/copy.ts';
import { OUR_SCENARIO } from '../../../src/on-call/incident-checks.ts';

type Request = Parameters<PhaseRunner>[0];

/** @param passes whether a sandbox reports this check or function as passed */
async function grade(
  assignment: Assignment,
  programs: Program[],
  passes: (id: string, request: Request) => boolean,
) {
  const requests: Request[] = [];
  const run: PhaseRunner = async (request) => {
    requests.push(request);
    const outcomes = request.ids.map((id) => [id, passes(id, request) ? 'passed' : 'failed']);
    return { outcomes: Object.fromEntries(outcomes), feedback: '' };
  };
  const copies = programs.map((program) => ({ folder: '', program, isEdited: true, doubts: [], notes: [] }));
  const grader = { assignment, rubric: rubricOf(assignment), run, isBusy: () => false };
  const found = await gradeSubmission({ copies, notes: [] }, grader);
  const live = requests.filter(({ phase }) => phase === 'live');
  return { status: found.status, earned: idsWith('passed', found), requests, live };
}

const textOf = ({ files }: Program, path: string) =>
  Buffer.from(new Map(files).get(path) ?? '', 'base64').toString();

/** The checks that live nodes can show. */
const liveIds = ({ checks }: Assignment) =>
  checks.flatMap(({ id, canRun }) => (canRun === 'virtual-only' ? [] : id));

const SESSION_2 = await loadLesson(2);
const GUIDED_2 = await loadAssignment(SESSION_2, GUIDED);
const GUIDED_1 = await loadAssignment(await loadLesson(1), GUIDED);
const NAMES = GUIDED_2.tasks.map(({ name }) => name);

describe.for(LANGUAGES)('on the guided track, in %s', (language) => {
  const fileOf = (name: string) =>
    exerciseFile(GUIDED_2.tasks.find((task) => task.name === name)!.file, language);
  const program = toProgram(language, new Map(NAMES.map((name) => [fileOf(name), 'theirs'])));
  const PLANTED = {
    typescript: "theirs\n;throw new Error('planted');\n",
    python: 'theirs\nraise ImportError("planted")\n',
  };
  const plantedIn = (request: Request) =>
    NAMES.filter((name) => textOf(request, fileOf(name)) === PLANTED[language]);
  /** The functions that a sandbox has in the learner's version. */
  const theirsIn = (request: Request) =>
    NAMES.filter(
      (name) => textOf(request, fileOf(name)).startsWith('theirs') && !request.ours?.includes(name),
    );
  /** Claims these items in virtual time, but not while their code can't load. */
  const claiming = (claims: string[]) => (id: string, request: Request) => {
    if (NAMES.includes(id)) return claims.includes(id) && !plantedIn(request).includes(id);
    return claims.includes(WHOLE_SYSTEM) && plantedIn(request).length === 0;
  };
  const orLive = (claims: string[]) => (id: string, request: Request) =>
    request.phase === 'live' || claiming(claims)(id, request);

  test.for(NAMES)('if only %s is claimed, live nodes run it with our versions of the rest', async (name) => {
    const { status, earned, live } = await grade(GUIDED_2, [program], orLive([name]));
    expect({ status, earned }).toEqual({ status: 'graded', earned: [name] });
    expect(live.map(({ ids }) => ids)).toEqual([liveIds(GUIDED_2)]);
    expect(theirsIn(live[0]!)).toEqual([name]);
    const solution = await solutionOf(language, 2);
    for (const file of NAMES.map(fileOf).filter((file) => file !== fileOf(name)))
      expect(textOf(live[0]!, file)).toBe(solution.get(file));
  });

  test.for([[[]], [NAMES.slice(0, 1)], [NAMES]])(
    'if the whole system and %j are claimed, live nodes run all of the submitted functions',
    async ([names]) => {
      const { live } = await grade(GUIDED_2, [program], orLive([...names!, WHOLE_SYSTEM]));
      expect(live.map(({ ids }) => ids)).toEqual([liveIds(GUIDED_2)]);
      expect(theirsIn(live[0]!)).toEqual(NAMES);
    },
  );

  test.for(NAMES)('a forger whose %s passes despite the planted error is named', async (name) => {
    for (const claims of [[name], NAMES]) {
      const forged = await grade(
        GUIDED_2,
        [program],
        (id, request) => id === name || orLive(claims)(id, request),
      );
      expect(forged).toMatchObject({ status: 'forged', earned: [] });
    }
  });

  test('so is one who forges only the whole system', async () => {
    for (const claims of [[], NAMES]) {
      const passes = (id: string, request: Request) => !NAMES.includes(id) || claiming(claims)(id, request);
      expect(await grade(GUIDED_2, [program], passes)).toMatchObject({ status: 'forged', earned: [] });
    }
  });

  test("a forged copy isn't hidden by an honest one", async () => {
    const forgery = { ...program, files: [...program.files, ['forgery', ''] as [string, string]] };
    const passes = (id: string, request: Request) =>
      new Map(request.files).has('forgery') || orLive([...NAMES, WHOLE_SYSTEM])(id, request);
    expect(await grade(GUIDED_2, [program, forgery], passes)).toMatchObject({ status: 'forged' });
  });

  test("code isn't called forged because a check passes without it", async () => {
    const passes = (id: string, request: Request) =>
      id === GUIDED_2.checks[0]!.id || orLive([...NAMES, WHOLE_SYSTEM])(id, request);
    expect(await grade(GUIDED_2, [program], passes)).toMatchObject({ status: 'graded' });
  });

  test.for(NAMES)('a forger who avoids the trap still loses %s if live nodes disprove it', async (wrong) => {
    for (const claims of [[wrong], NAMES, [...NAMES, WHOLE_SYSTEM]]) {
      const passes = (id: string, request: Request) => {
        if (request.phase === 'virtual') return claiming(claims)(id, request);
        return id !== liveIds(GUIDED_2).at(-1) || !theirsIn(request).includes(wrong);
      };
      const earned = claims.filter((id) => id !== wrong && id !== WHOLE_SYSTEM);
      expect(await grade(GUIDED_2, [program], passes)).toMatchObject({ status: 'graded', earned });
    }
  });
});

describe('from scratch', async () => {
  const assignment = await loadAssignment(SESSION_2, FROM_SCRATCH);
  const all = assignment.checks.map(({ id }) => id);
  const program = toProgram(undefined, new Map([['main.ts', 'theirs']]));

  test('live nodes repeat every claimed stage that they can show', async () => {
    const { live } = await grade(assignment, [program], () => true);
    expect(live).toMatchObject([{ ids: liveIds(assignment), files: program.files }]);
    expect(all.filter((id) => !live[0]!.ids.includes(id))).toContain('power-failure');
  });

  test('each claimed stage loses its point if live nodes fail it', async () => {
    for (const wrong of liveIds(assignment)) {
      const { earned } = await grade(
        assignment,
        [program],
        (id, { phase }) => phase === 'virtual' || id !== wrong,
      );
      expect(earned).toEqual(all.filter((id) => id !== wrong));
    }
  });

  test('a program that live nodes mostly disprove gets no points', async () => {
    const passes = (id: string, { phase }: Request) => phase === 'virtual' || id === all[0];
    expect(await grade(assignment, [program], passes)).toMatchObject({ status: 'inconclusive', earned: [] });
  });
});

describe('for an incident', async () => {
  const assignment = await loadAssignment(await loadLesson(1), onCall('session-1'));
  const paths = ['scenario.txt', 'settings.env', 'main.ts', 'main.py', 'lib/scenario.txt', 'scenario.txt.ts'];
  const program = {
    ...toProgram('typescript', new Map(paths.map((path) => [path, '']))),
    incident: 'session-1',
  };

  test('no code of theirs is in the sandbox that judges the scenario', async () => {
    const { requests } = await grade(assignment, [program], () => true);
    const forScenario = requests.filter(({ ids }) => ids.includes('reproduced'));
    expect(forScenario.map(({ files }) => files)).toEqual([[['scenario.txt', '']]]);
  });

  test("their code can't claim that the scenario reproduces it", async () => {
    const { earned } = await grade(assignment, [program], (_, { files }) => files.length > 1);
    expect(earned).toEqual(['fixed']);
  });

  test('live nodes repeat our scenario and the checks, and a fix that fails any of them loses its points', async () => {
    const { live } = await grade(assignment, [program], () => true);
    expect(live).toMatchObject([{ ids: expect.arrayContaining([OUR_SCENARIO, ...liveIds(GUIDED_1)]) }]);
    for (const wrong of live[0]!.ids) {
      const { earned } = await grade(
        assignment,
        [program],
        (id, { phase }) => phase === 'virtual' || id !== wrong,
      );
      expect(earned, wrong).toEqual(['reproduced']);
    }
  });
});
