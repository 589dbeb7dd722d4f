/** The failure that the README shows. The README says what the bug and the command are, and dsc supplies the report. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Alteration, alter } from '../../accuracy/alteration.ts';
import { packagePath } from '../../src/machine/package-root.ts';

export const SESSION = 8;
export const TERMINAL = { columns: 80, rows: 30 };

const FILE = 'consensus/election.ts';
const README = packagePath('README.md');
const BLOCKS =
  /<!-- failure: .*?```diff\n(?<diff>.*?)\n```.*?`(?<command>npx dsc .*?)`.*?```text\n(?<report>.*?)\n```/s;

export interface Failure {
  /** From our solution to the wrong one. */
  diff: string;
  /** `npx dsc verify ...` */
  command: string;
  report: string;
}

/** @throws Error if the README lacks one of the parts */
export async function readFailure(): Promise<Failure> {
  const found = BLOCKS.exec(await readFile(README, 'utf8'));
  if (!found) throw new Error('README.md needs a diff, a command, and a report below <!-- failure: ... -->');
  return found.groups as unknown as Failure;
}

/** Replaces the report in the README. */
export async function writeReport(report: string): Promise<void> {
  const [readme, old] = [await readFile(README, 'utf8'), await readFailure()];
  await writeFile(
    README,
    readme.replace(old.report, () => report),
  );
}

/**
 * Puts the bug into a workspace that has the session's solution.
 * @throws Error if the diff no longer fits the solution
 */
export async function addBug(workspace: string, failure: Failure): Promise<void> {
  const file = join(workspace, 'typescript', FILE);
  await writeFile(file, alter(bugOf(failure), await readFile(file, 'utf8')));
}

/** The README's diff, as a change to our solution in TypeScript. */
export function bugOf({ diff }: Failure): Alteration {
  const without = (sign: string) =>
    diff
      .split('\n')
      .filter((line) => !line.startsWith(sign))
      .map((line) => line.slice(1))
      .join('\n');
  return { id: "the README's diff", file: FILE, replace: [[without('+'), without('-')]] };
}
