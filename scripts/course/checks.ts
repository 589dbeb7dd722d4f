import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { mutantsOf, nameOf } from '../../accuracy/alteration.ts';
import type { Catches } from '../../accuracy/catches.ts';
import { anchorsOf, checkLink } from '../../src/book/pages/links.ts';
import { listPages } from '../../src/book/pages/list-pages.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { loadLesson, sessionFolder } from '../../src/course/lessons/sessions.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { loadFunctions } from '../../src/verify/functions/load-functions.ts';
import { loadChecks } from '../../src/verify/load-checks.ts';
import { problemAt } from './problem-at.ts';

/** Every check must link to a heading in the book, and either catch a mutant or say why it's there. */
export async function checkChecks(session: number, catches: Catches): Promise<Problem[]> {
  const anchors = await anchorsOfBook();
  const caughtBy = new Set((await mutantsOf(session)).map((mutant) => catches.get(nameOf(mutant))?.check));
  const folder = sessionFolder(session);
  return (await loadChecks(session)).flatMap(({ id, chapter, stands }) => {
    const file = `lessons/${folder}/checks/${id}.ts`;
    const broken = checkLink({ target: chapter, line: 0 }, '', anchors);
    const problems = broken
      ? [problemAt(file, chapter, `${broken}: correct "chapter" here, or the page in book/src`)]
      : [];
    if (!caughtBy.has(id) && !stands) {
      const command = `npm run mutants -- --session ${session} --only <id> --write`;
      const add = `add one to accuracy/mutants/${folder}.ts, then ${command}`;
      problems.push(
        problemAt(
          file,
          `id: '`,
          `no mutant is caught by this check: ${add}; or say in "stands" why it's there`,
        ),
      );
    }
    return problems;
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
