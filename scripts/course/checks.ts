import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { mutantsOf, nameOf } from '../../accuracy/alteration.ts';
import type { Catches } from '../../accuracy/catches.ts';
import { anchorsOf, checkLink } from '../../src/book/pages/links.ts';
import { listPages } from '../../src/book/pages/list-pages.ts';
import { inline } from '../../src/cli/output/inline.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { loadLesson, sessionFolder } from '../../src/course/lessons/sessions.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { loadFunctions } from '../../src/verify/functions/load-functions.ts';
import { loadChecks, loadStages } from '../../src/verify/load-checks.ts';
import { problemAt } from './problem-at.ts';

/** Every check must link to a heading in the book, and either catch a mutant or say why it's there. */
export async function checkChecks(session: number, catches: Catches): Promise<Problem[]> {
  const anchors = await anchorsOfBook();
  const caughtBy = new Set((await mutantsOf(session)).map((mutant) => catches.get(nameOf(mutant))?.check));
  const folder = sessionFolder(session);
  return (await loadChecks(session)).flatMap(({ id, chapter, worthKeeping }) => {
    const file = `lessons/${folder}/checks/${id}.ts`;
    const broken = checkLink({ target: chapter, line: 0 }, '', anchors);
    const problems = broken
      ? [problemAt(file, chapter, `${broken}: correct "chapter" here, or the page in book/src`)]
      : [];
    if (!caughtBy.has(id) && !worthKeeping) {
      const command = `npm run accuracy -- mutants --session ${session} --only <id> --write`;
      const add = `add one to accuracy/mutants/${folder}.ts, then ${command}`;
      problems.push(
        problemAt(
          file,
          `id: '`,
          `no mutant is caught by this check: ${add}; or say in "worthKeeping" why it's there`,
        ),
      );
    }
    return problems;
  });
}

/** What fits on a screen of 80 by 24, along with the check's property and what dsc saw. */
const STAGE = { task: 300, lines: 8, columns: 74 };

/** Every stage must name a section of the contract that begins with its task, and has an example. */
export async function checkStages(session: number): Promise<Problem[]> {
  const file = `lessons/${sessionFolder(session)}/checks/order.ts`;
  return (await loadStages(session, 'project')).flatMap(({ id, chapter, stage, randomRuns }) => {
    const { task, example } = stage!;
    const isTooBig = example.length > STAGE.lines || example.some(({ length }) => length > STAGE.columns);
    const problems = [
      !task && 'there is no heading with this { #anchor }',
      /^[`|-]{3}|^[|-] /.test(task) && 'it must begin with a paragraph',
      inline(task).length > STAGE.task && `its first paragraph has more than ${STAGE.task} characters`,
      task && example.length === 0 && id !== 'bad-day' && !randomRuns && 'it has no `exchange` block',
      isTooBig && `its exchange must fit in ${STAGE.lines} lines of ${STAGE.columns} columns`,
    ];
    return problems.flatMap((problem) => (problem ? problemAt(file, id, `${chapter}: ${problem}`) : []));
  });
}

/** Every exercise must have functions that are judged on their own and link to a heading in the book. */
export async function checkFunctions(session: number): Promise<Problem[]> {
  const anchors = await anchorsOfBook();
  const file = `lessons/${sessionFolder(session)}/functions/order.ts`;
  const functions = await loadFunctions(session, 'typescript');
  const { exercises } = await loadLesson(session);
  const missing = exercises.filter(({ id }) => functions.every(({ exercise }) => exercise !== id));
  return [
    ...missing.map(({ id }) => ({
      file,
      line: 1,
      message: `the exercise ${id} has no function: describe one in this folder, and list it here`,
    })),
    ...functions.flatMap(({ id, chapter }) => {
      const broken = checkLink({ target: chapter, line: 0 }, '', anchors);
      const own = file.replace(
        'order',
        id.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
      );
      // A function of an earlier session is reported there.
      return broken && existsSync(packagePath(own))
        ? [problemAt(own, chapter, `${broken}: correct "chapter" here, or the page in book/src`)]
        : [];
    }),
  ];
}

/** Read once, because every session needs them. */
let anchors: Promise<Map<string, Set<string>>> | undefined;

/** The anchors of every page, by its path below `book/src`. */
export function anchorsOfBook(): Promise<Map<string, Set<string>>> {
  anchors ??= readAnchors();
  return anchors;
}

async function readAnchors(): Promise<Map<string, Set<string>>> {
  const anchors = new Map<string, Set<string>>();
  for (const { path } of await listPages()) {
    anchors.set(path, anchorsOf(await readFile(packagePath('book', 'src', path), 'utf8')));
  }
  return anchors;
}
