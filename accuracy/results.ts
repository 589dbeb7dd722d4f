/** The results of the latest runs with `--write`. They have one entry per line, so `git diff` shows what has changed. */
import { readFile, writeFile } from 'node:fs/promises';
import { availableSessions } from '../src/course/lessons/sessions.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { mutantsOf, nameOf } from './alteration.ts';
import type { Catch, Catches } from './catches.ts';

/** How many generated mutants are caught, make no difference that anyone can see, or survive. */
export interface Fates {
  caught: number;
  equivalent: number;
  survived: number;
}

/** What catches each listed mutant. Survivors have no entry. */
export function readCatches(): Promise<Catches> {
  return read<Catch>('mutants');
}

/** Writes the catches in the order of the lists, without those of mutants that no longer exist. */
export async function writeCatches(catches: Catches): Promise<void> {
  const mutants = (await Promise.all((await availableSessions()).map(mutantsOf))).flat();
  const names = mutants.map(nameOf).filter((name) => catches.has(name));
  await write('mutants', new Map(names.map((name) => [name, catches.get(name)])));
}

/** The stage that catches each wrong patch of a finished project, by its name. Survivors have no entry. */
export function readProjectCatches(): Promise<Map<string, string>> {
  return read<string>('projects');
}

/** Writes the catches in the order of these projects, without those of patches that no longer exist. */
export async function writeProjectCatches(
  catches: ReadonlyMap<string, string>,
  projects: readonly { name: string }[],
): Promise<void> {
  const caught = projects.filter(({ name }) => catches.has(name));
  await write('projects', new Map(caught.map(({ name }) => [name, catches.get(name)])));
}

/** The fates of the generated mutants, by session and language: `1 typescript`. */
export function readFates(): Promise<Map<string, Fates>> {
  return read<Fates>('generated');
}

/** Replaces the fates of these sessions and languages, and keeps the others. */
export async function updateFates(fates: ReadonlyMap<string, Fates>): Promise<void> {
  await write('generated', new Map([...(await readFates()), ...fates]));
}

/**
 * Compares what a run has found with what's recorded. Results that the run hasn't looked at don't count.
 * @param words what follows `npm run accuracy --` to record these results again, without `--write`
 * @returns a message that lists the differences; undefined if there are none
 */
export function describeStale<Result>(
  recorded: ReadonlyMap<string, Result>,
  found: ReadonlyMap<string, Result>,
  words: readonly string[],
): string | undefined {
  const differences = [...found].flatMap(([name, result]) => {
    const before = JSON.stringify(recorded.get(name)) ?? 'nothing';
    const now = JSON.stringify(result);
    return before === now ? [] : `  ${name}: recorded ${before}, found ${now}`;
  });
  if (differences.length === 0) return undefined;
  return [
    'These results in accuracy/results are stale:',
    ...differences.sort(),
    'If you expected these changes, record them, and commit the files:',
    `  npm run accuracy -- ${words.join(' ')} --write`,
    '  npm run derive',
  ].join('\n');
}

async function read<Result>(name: string): Promise<Map<string, Result>> {
  return new Map(Object.entries(JSON.parse(await readFile(fileOf(name), 'utf8'))));
}

async function write(name: string, results: ReadonlyMap<string, unknown>): Promise<void> {
  const lines = [...results].map(([key, result]) => `  ${JSON.stringify(key)}: ${JSON.stringify(result)}`);
  await writeFile(fileOf(name), `{\n${lines.join(',\n')}\n}\n`);
}

function fileOf(name: string): string {
  return packagePath('accuracy', 'results', `${name}.json`);
}
