import { readFile } from 'node:fs/promises';
import { packagePath } from '../../machine/package-root.ts';
import { fence, foldedCommands } from './code.ts';
import { terminalBlock } from './code-block.ts';
import type { Directive } from './directive.ts';

/** `{{#example 02-store}}`: the commands in `examples/02-store/README.md`, and what they print, folded. */
export const example: Directive<Promise<string>> = {
  html: async ({ argument }) => foldedCommands(terminalBlock(await readExample(argument))),
  markdown: async ({ argument }) => foldedCommands(fence('console', await readExample(argument))),
  terminal: async ({ argument }) => fence('console', await readExample(argument)),
};

/**
 * The first console block in an example's README. A line is a command after `$`, an instruction in parentheses, or output.
 * @throws Error if there's no such README or block
 */
export async function readExample(name: string): Promise<string> {
  const readme = await readFile(packagePath('examples', name, 'README.md'), 'utf8');
  const block = /^```console\n(.*?)\n```$/ms.exec(readme)?.[1];
  if (block === undefined) throw new Error(`examples/${name}/README.md has no console block`);
  return block;
}
