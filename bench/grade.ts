/** Grades a small class twice, which also shows that a regrade gives the same points. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { solutionOf } from '../src/course/derive/derive-tree.ts';
import { LANGUAGES } from '../src/course/lessons/languages.ts';
import { createWorkspace } from '../src/course/workspace/workspace.ts';
import type { withTotals } from '../src/grade/reports.ts';
import { createTemporaryFolder, removeFolder, writeTree } from '../src/machine/files/files.ts';
import { writeSubmission } from '../test/support/submissions.ts';
import { median } from './median.ts';
import { figures, seconds } from './table.ts';
import { DSC } from './workspace.ts';

/** The quickest one to verify. */
const SESSION = 6;

const CLASS_SIZE = 10;

const KINDS = Object.entries({
  correct: { solved: Infinity },
  partial: { solved: 1 },
  broken: { solved: Infinity, append: '((' },
  starter: {},
});

/** @returns the lines of the report @throws AssertionError if the regrade differs */
export async function measureGrade(): Promise<string[]> {
  const root = createTemporaryFolder('bench');
  const dsc = (...words: string[]) =>
    spawnSync(process.execPath, [DSC, ...words, '--json'], { cwd: root, encoding: 'utf8' }).stdout;
  // Each run has a new folder for its reports, or else it would keep the earlier rows.
  const grade = (...words: string[]) =>
    (
      JSON.parse(dsc('grade', `${SESSION}`, '--output', randomUUID(), ...words)) as ReturnType<
        typeof withTotals
      >
    ).submissions;
  try {
    const guided = await writeClass(root);
    // This builds the image.
    grade(guided.find((name) => name.endsWith('starter'))!);
    const gradeAll = () =>
      [...grade(...guided), ...grade('scratch', '--from-scratch')].map(({ reasons: _, ...rest }) => rest);
    const first = stopwatch(gradeAll);
    const second = stopwatch(gradeAll);
    assert.deepEqual(second.result, first.result);
    const withPoints = first.result.filter(({ points }) => points !== null).length;
    return [
      `The ${CLASS_SIZE} submissions are correct, partial, broken, and untouched, in both languages, and one is from scratch. ${withPoints} got points, which were the same in two runs.`,
      '',
      ...figures([[`\`dsc grade ${SESSION}\``, seconds(median([first.ms, second.ms]))]]),
    ];
  } finally {
    await removeFolder(root);
  }
}

/** @returns the names of the guided submissions */
async function writeClass(root: string): Promise<string[]> {
  const names: string[] = [];
  for (let number = 0; number < CLASS_SIZE - 1; number++) {
    const [kind, work] = KINDS[number % KINDS.length]!;
    const language = LANGUAGES[number % 3 === 2 ? 1 : 0]!;
    names.push(`${number}-${language}-${kind}`);
    await writeSubmission(join(root, names.at(-1)!), { session: SESSION, language, ...work });
  }
  const scratch = await createWorkspace(join(root, 'scratch'), ['typescript'], { fromScratch: true });
  await writeTree(join(scratch, 'chat'), await solutionOf('typescript', SESSION));
  return names;
}

function stopwatch<Result>(work: () => Result): { result: Result; ms: number } {
  const began = performance.now();
  return { result: work(), ms: performance.now() - began };
}
