/** Layout never changes what dsc reads in a learner's code, or their points. `steady-blame.test.ts` covers blame and hints. */
import { describe, expect, test } from 'vitest';
import { deriveTree, solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { missingImports } from '../../../src/course/derive/imports.ts';
import type { Sources } from '../../../src/course/derive/our-versions.ts';
import { loadTasks } from '../../../src/course/derive/tasks.ts';
import { exerciseFile, type Language } from '../../../src/course/lessons/languages.ts';
import { loadLesson, loadLessons } from '../../../src/course/lessons/sessions.ts';
import { readStatements } from '../../../src/course/source/statements.ts';
import { isOnlyReformatted } from '../../../src/course/workspace/formatting.ts';
import { GUIDED } from '../../../src/course/workspace/track.ts';
import { loadAssignment } from '../../../src/grade/assignment.ts';
import { findClaims } from '../../../src/grade/judging/guided.ts';
import { GradeInconclusive, idsWith, Judge } from '../../../src/grade/judging/judge.ts';
import { judgePhase } from '../../../src/grade/sandboxes/phase.ts';
import { toProgram } from '../../../src/grade/uploads/copy.ts';
import { TwoVersions } from '../../../src/verify/functions/explaining/two-versions.ts';
import { STYLES } from '../../support/restyle.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const tasks = await loadTasks(await loadLessons());

/** The files with exercises, each as it is in its own session. */
async function exerciseFiles(language: Language, kind: 'starter' | 'snapshot'): Promise<Sources> {
  const files = new Map<string, string>();
  for (const { session, file } of tasks) {
    const path = exerciseFile(file, language);
    files.set(path, (await deriveTree(language, { session, kind })).get(path)!);
  }
  return files;
}

describe.each(Object.values(STYLES))('after $name', ({ language, apply }) => {
  const functions = tasks.map(({ name, file }) => ({ id: name, file }));

  test('every file has the same statements and imports', async () => {
    // Some formatters sort imports.
    const keysOf = (source: string) =>
      readStatements(source, language).flatMap(({ kind, depth, key }) =>
        kind === 'import' ? [] : depth + key,
      );
    const ours = await exerciseFiles(language, 'snapshot');
    for (const [path, text] of await apply(ours)) {
      expect.soft(keysOf(text), path).toEqual(keysOf(ours.get(path)!));
      expect.soft(missingImports(text, ours.get(path)!, language), path).toBe('');
    }
  });

  test("no starter counts as the learner's work", async () => {
    const starter = await exerciseFiles(language, 'starter');
    for (const [path, text] of await apply(starter))
      expect.soft(isOnlyReformatted(text, starter.get(path)!, language), path).toBe(true);
  });

  test('every stub is recognized, and can be replaced', async () => {
    const starter = await exerciseFiles(language, 'starter');
    const ours = await exerciseFiles(language, 'snapshot');
    const theirs = await apply(starter);
    const swapped = new TwoVersions(theirs, ours, functions, language).withOurs(functions);
    const after = new TwoVersions(swapped.ok ? swapped.changed : theirs, ours, functions, language);
    expect(functions.filter((each) => !after.definitionOf(each, 'theirs'))).toEqual([]);
    expect(after.differing()).toEqual([]);
  });
});

const assignment = await loadAssignment(await loadLesson(2), GUIDED);

const IN_SECONDS = {
  typescript: ['now, this.#settings.leaseMs)', 'now, this.#settings.leaseMs * 1000)'],
  python: ['now, self._settings.lease_ms)', 'now, self._settings.lease_ms * 1000)'],
} as const;

/** Session 2 with a mistake in `lease`, which three other functions run into. */
async function withWrongLease(language: Language, change = (broker: string) => broker): Promise<Sources> {
  const files = new Map(await solutionOf(language, 2));
  const path = exerciseFile('workqueue/broker', language);
  const [right, wrong] = IN_SECONDS[language];
  return files.set(path, change(files.get(path)!.replace(right, wrong)));
}

async function earnedBy(files: Sources, language: Language): Promise<string[]> {
  const judge = new Judge(async (request) =>
    judgePhase({ ...request, session: 2 }, { workspace: await temporaryFolder(), user: undefined }, () => ''),
  );
  return idsWith('passed', await findClaims(toProgram(language, files), assignment, judge));
}

test.each([STYLES.nextLine, STYLES.shortLines])(
  'after $name, a mistake costs only its function',
  async ({ language, apply }) => {
    const files = await apply(await withWrongLease(language));
    expect(await earnedBy(files, language)).toEqual(['enqueue', 'complete', 'fail', 'expireLeases']);
  },
);

test("there's no verdict if a function can't be replaced with ours", async () => {
  const files = await withWrongLease('typescript', (broker) =>
    broker.replace('async lease(', "async ['lease']("),
  );
  const earned = earnedBy(files, 'typescript');
  await expect(earned).rejects.toThrow(GradeInconclusive);
  await expect(earned).rejects.toThrow("didn't find lease in workqueue/broker.ts");
});

test.for([
  ['typescript', 'async lease(', 'async forgotten() {\n  async lease('],
  ['python', '    async def lease(', '    async df lease('],
] as const)(
  'in %s, a syntax error that hides a function still gets a grade',
  async ([language, right, wrong]) => {
    const files = await withWrongLease(language, (broker) => broker.replace(right, wrong));
    expect(await earnedBy(files, language)).toEqual([]);
  },
);
