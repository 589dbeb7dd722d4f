import { readFile } from 'node:fs/promises';
import { packagePath } from '../../src/machine/package-root.ts';

/**
 * What a learner pastes from the README, in its order, and the first output that it shows. The commands in "Test" are
 * separate.
 */
export async function readReadme(): Promise<{
  commands: string[];
  testCommands: string[];
  output: string[];
}> {
  const readme = await readFile(packagePath('README.md'), 'utf8');
  const [forTests, inBlock] = /<!-- test-command -->\n```\n(.*?)\n```/s.exec(readme);
  const forLearners = readme.replace(forTests, '');
  const blocks = [...forLearners.matchAll(/^```(\w*)\n(.*?)\n```/gms)];
  const linesIn = (wanted: string) =>
    blocks.filter(([, info]) => info === wanted).map(([, , text]) => text!.split('\n'));
  return { commands: linesIn('').flat(), testCommands: inBlock.split('\n'), output: linesIn('text')[0]! };
}
