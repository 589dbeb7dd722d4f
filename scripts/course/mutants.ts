import { alter, mutantsOf, nameOf, variantsOf } from '../../accuracy/alteration.ts';
import type { Catches } from '../../accuracy/catches.ts';
import { checkLink } from '../../src/book/pages/links.ts';
import { deriveTree } from '../../src/course/derive/derive-tree.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { sessionFolder } from '../../src/course/lessons/sessions.ts';
import { anchorsOfBook } from './checks.ts';
import { problemAt } from './problem-at.ts';

/**
 * Every mutant and variant must match its solution. Every mutant must be caught by a check, and if it links to the
 * book, that heading must exist.
 */
export async function checkMutants(session: number, catches: Catches): Promise<Problem[]> {
  const problems: Problem[] = [];
  const trees = {
    typescript: await deriveTree('typescript', { session, kind: 'snapshot' }),
    python: await deriveTree('python', { session, kind: 'snapshot' }),
  };
  const mutants = await mutantsOf(session);
  for (const [folder, alterations] of Object.entries({ mutants, variants: await variantsOf(session) })) {
    for (const alteration of alterations) {
      try {
        alter(alteration, trees[alteration.language].get(alteration.file) ?? '');
      } catch (error) {
        const message = `${(error as Error).message.replaceAll('\n', '\\n')}: correct "replace" here`;
        problems.push(problemAt(fileOf(folder, session), `id: '${alteration.id}'`, message));
      }
    }
  }
  for (const mutant of mutants.filter((each) => !catches.has(nameOf(each)))) {
    const command = `npm run accuracy -- mutants --session ${session} --only ${mutant.id} --write`;
    const message = `no check is known to catch ${mutant.id} in ${mutant.language}: ${command}`;
    problems.push(problemAt(fileOf('mutants', session), `id: '${mutant.id}'`, message));
  }
  const anchors = await anchorsOfBook();
  for (const { id, chapter } of mutants) {
    const broken = chapter && checkLink({ target: chapter, line: 0 }, '', anchors);
    if (!broken) continue;
    const message = `${broken}: correct "chapter" here, or the page in book/src`;
    problems.push(problemAt(fileOf('mutants', session), `id: '${id}'`, message));
  }
  return problems;
}

function fileOf(folder: string, session: number): string {
  return `accuracy/${folder}/${sessionFolder(session)}.ts`;
}
