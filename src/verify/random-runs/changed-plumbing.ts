import { join } from 'node:path';
import { projectTree } from '../../course/derive/derive-tree.ts';
import { exerciseFile, languageOf } from '../../course/lessons/languages.ts';
import { readStatements } from '../../course/source/statements.ts';
import { readText } from '../../machine/files/files.ts';
import type { BrokenProperty, NotJudged } from '../outcome.ts';
import type { Code } from '../pool/code.ts';
import type { RandomRuns } from './random-runs.ts';

/**
 * Random runs do what our plumbing would. If the learner's differs in more than its layout, comments, and prints, a
 * failure might not happen in their real nodes.
 * @returns undefined if the failure counts
 */
export async function unlessOwnPlumbing(
  { seen }: BrokenProperty,
  { replaces }: RandomRuns,
  { lesson, languages, code }: Code,
): Promise<NotJudged | undefined> {
  const language = languageOf(languages, 0);
  const ours = await projectTree(language, lesson.project!);
  const codeOf = (source: string) =>
    readStatements(source, language).flatMap(({ kind, key }) => (kind === 'other' ? key : []));
  for (const file of replaces.map((name) => exerciseFile(name, language))) {
    const theirs = (await readText(join(code[language], file))) ?? '';
    if (codeOf(theirs).join() === codeOf(ours.get(file)!).join()) continue;
    const why = `This stage runs your protocol as our ${file} would, but yours is different. So it proves nothing that a run ended like this: ${seen}.`;
    return { kind: 'not-judged', reason: 'own-plumbing', why };
  }
  return undefined;
}
