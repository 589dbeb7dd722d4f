import { readdirSync, readFileSync } from 'node:fs';
import { type Alteration, mutantsOf, nameOf, type Of } from '../../accuracy/alteration.ts';
import type { Catches } from '../../accuracy/catches.ts';
import { checkLink } from '../../src/book/pages/links.ts';
import { exerciseFile } from '../../src/course/lessons/languages.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { sessionFolder } from '../../src/course/lessons/sessions.ts';
import { lineAt } from '../../src/course/source/outline.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { anchorsOfBook } from './checks.ts';
import { problemAt } from './problem-at.ts';

/** Every mutant must have an id of its own and be caught by a check, and if it links to the book, that heading must exist. */
export async function checkMutants(session: number, catches: Catches): Promise<Problem[]> {
  const problems: Problem[] = [];
  const mutants = await mutantsOf(session);
  for (const [first, second] of Map.groupBy(mutants, nameOf).values()) {
    if (!second) continue;
    problems.push(problemWith(first!, 'mutants', `two mutants have the id ${second.id}: rename one`));
  }
  for (const mutant of mutants.filter((each) => !catches.has(nameOf(each)))) {
    const command = `npm run accuracy -- mutants --session ${session} --only ${mutant.id} --write`;
    const message = `no check is known to catch ${mutant.id} in ${mutant.language}: ${command}`;
    problems.push(problemWith(mutant, 'mutants', message));
  }
  const anchors = await anchorsOfBook();
  for (const mutant of mutants) {
    const { chapter } = mutant;
    const broken = chapter && checkLink({ target: chapter, line: 0 }, '', anchors);
    if (!broken) continue;
    const message = `${broken}: correct "chapter" here, or the page in book/src`;
    problems.push(problemWith(mutant, 'mutants', message));
  }
  return problems;
}

/**
 * A problem at an alteration's entry. Both languages use the same ids, so the entry is also recognized by its file.
 * @param folder in `accuracy/`
 */
export function problemWith(
  { id, session, language }: Of<Alteration>,
  folder: string,
  message: string,
): Problem {
  const idLine = `id: '${id}'`;
  const own = `accuracy/${folder}/${sessionFolder(session)}.ts`;
  // Some variants serve several sessions, and have files of their own.
  const shared = readdirSync(packagePath('accuracy', folder)).filter((name) => !name.startsWith('session-'));
  const extension = exerciseFile('', language);
  const entry = new RegExp(`${idLine},(?:(?!file: ).)*file: '[^']*\\${extension}'`, 's');
  for (const file of [own, ...shared.map((name) => `accuracy/${folder}/${name}`)]) {
    const text = readFileSync(packagePath(file), 'utf8');
    const index = text.search(entry);
    if (index >= 0) return { file, line: lineAt(text, index), message };
  }
  // An entry can name its file through a constant.
  return problemAt(own, idLine, message, `export const ${language}`);
}
