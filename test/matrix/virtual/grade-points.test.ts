import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { alter, mutantsOf } from '../../../accuracy/alteration.ts';
import { shard } from '../../../accuracy/shard.ts';
import { deriveTree, solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { findFunction, type Sources } from '../../../src/course/derive/our-versions.ts';
import { exerciseFile } from '../../../src/course/lessons/languages.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { GUIDED } from '../../../src/course/workspace/track.ts';
import { loadAssignment } from '../../../src/grade/assignment.ts';
import { findClaims } from '../../../src/grade/judging/guided.ts';
import { idsWith, Judge } from '../../../src/grade/judging/judge.ts';
import { judgePhase } from '../../../src/grade/sandboxes/phase.ts';
import { toProgram } from '../../../src/grade/uploads/copy.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test.for([
  [1, 'python'],
  [8, 'typescript'],
] as const)(
  'in session %i in %s, fixing a real mistake never costs another function its points',
  async ([session, language]) => {
    const assignment = await loadAssignment(await loadLesson(session), GUIDED);
    const { tasks } = assignment;
    const solution = await solutionOf(language, session);
    const judge = new Judge(async (request) =>
      judgePhase({ ...request, session }, { workspace: await temporaryFolder(), user: undefined }, () => ''),
    );
    const textsIn = (sources: Sources) =>
      tasks.map(({ name, file }) => findFunction(sources, { id: name, file }, language)?.text ?? '');
    const ours = textsIn(solution);
    const earnedBy = async (texts: readonly string[]) => {
      const files = new Map(solution);
      for (const [index, { file }] of tasks.entries()) {
        const path = exerciseFile(file, language);
        files.set(
          path,
          files.get(path)!.replace(ours[index]!, () => texts[index]!),
        );
      }
      return idsWith('passed', await findClaims(toProgram(language, files), assignment, judge));
    };

    const stubs = textsIn(await deriveTree(language, { session, kind: 'starter' }));
    const mutants = (await mutantsOf(session))
      .filter((mutant) => mutant.language === language)
      .map((mutant) =>
        textsIn(new Map(solution).set(mutant.file, alter(mutant, solution.get(mutant.file)!))),
      );
    const anyVersions = tasks.map((_, index) =>
      fc.oneof(
        fc.constant(stubs[index]!),
        fc.constantFrom(...new Set(mutants.map((texts) => texts[index]!))),
      ),
    );
    const anyOrder = fc.shuffledSubarray([...tasks.keys()], { minLength: tasks.length });
    const property = fc.asyncProperty(fc.tuple(...anyVersions), anyOrder, async (versions, order) => {
      const texts = [...versions];
      let before = await earnedBy(texts);
      for (const fixed of order) {
        texts[fixed] = ours[fixed]!;
        const after = await earnedBy(texts);
        // In a cluster, one mistake can hide another.
        const functions = before.filter((id) => id !== 'whole-system');
        expect(after).toEqual(expect.arrayContaining([...functions, tasks[fixed]!.name]));
        before = after;
      }
      expect(before).toContain('whole-system');
    });
    await fc.assert(property, { numRuns: 1, seed: shard(), endOnFailure: true });
  },
);
