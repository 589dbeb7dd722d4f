import { readFile } from 'node:fs/promises';
import { packagePath } from '../../src/machine/package-root.ts';

/** What the README's section "Start" has in its blocks: the commands in order, and the output that it shows. */
export async function readStart(): Promise<{ commands: string[]; output: string[] }> {
  const readme = await readFile(packagePath('README.md'), 'utf8');
  const [section] = /^## Start$.*?^## /ms.exec(readme)!;
  const blocks = [...section.matchAll(/^```(\w*)\n(.*?)\n```/gms)];
  const linesIn = (wanted: string) =>
    blocks.flatMap(([, info, text]) => (info === wanted ? text!.split('\n') : []));
  return { commands: linesIn(''), output: linesIn('text') };
}
