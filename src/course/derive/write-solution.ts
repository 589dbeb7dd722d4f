import { join } from 'node:path';
import { writeTree } from '../../machine/files/files.ts';
import { LANGUAGES } from '../lessons/languages.ts';
import { installNodePackages } from '../workspace/node-packages.ts';
import { solutionOf } from './derive-tree.ts';

/**
 * Writes the complete solution of a session, ready to run in every language: `<root>/typescript`,
 * `<root>/python`.
 * @param treeOf gives its files, such as `extendedSolution`
 * @throws Error if a solution's markers are wrong
 */
export async function writeSolution(root: string, session: number, treeOf = solutionOf): Promise<void> {
  for (const language of LANGUAGES) {
    const tree = await treeOf(language, session);
    await writeTree(join(root, language), tree);
  }
  await installNodePackages(root);
}
