/** Measures how soon the loop responds to a save. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import { exerciseFile } from '../src/course/lessons/languages.ts';
import { until } from '../src/machine/wait.ts';
import { loadFunctions } from '../src/verify/functions/load-functions.ts';
import { median } from './median.ts';
import { eachSession } from './sessions.ts';
import { type Figure, seconds, withLimit } from './table.ts';
import { DSC, inWorkspace } from './workspace.ts';

const SAVES = 3;

/** @returns the lines of the report */
export async function measureWatch(): Promise<string[]> {
  const tables = await eachSession((session, lang) =>
    inWorkspace({ session, lang, runtime: 'process' }, async (workspace): Promise<Figure[]> => {
      await writeSolution(workspace, session);
      const language = lang === 'ts' ? 'typescript' : 'python';
      const functions = await loadFunctions(session, language);
      const file = join(workspace, language, exerciseFile(functions[0]!.file, language));
      const names = functions.map(({ id }) => ` ${id}`);
      const [first = 0, all = 0] = await timeSaves(workspace, file, ['--simulated'], [['✔'], names]);
      const [pass = 0] = await timeSaves(workspace, file, [], [[' checks passed in ']]);
      return [
        ['the function that was saved', withLimit(first, seconds, { atMost: lang === 'ts' ? 300 : 600 })],
        ['all functions', withLimit(all, seconds, { atMost: lang === 'ts' ? 1_000 : 2_000 })],
        ['a whole pass, with live nodes as processes', seconds(pass)],
      ];
    }),
  );
  return [
    `From saving a correct solution to its verdict. Each time is the median of ${SAVES} saves.`,
    ...tables,
  ];
}

/**
 * @param moments each is the moment when all of its texts have been printed
 * @returns for each of those, the median of the ms since the save
 */
async function timeSaves(
  workspace: string,
  file: string,
  flags: string[],
  moments: string[][],
): Promise<number[]> {
  const child = spawn(process.execPath, [DSC, 'verify', '--watch', ...flags], { cwd: workspace });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (text) => {
      output += text;
    });
  }
  const printed = (...texts: string[]) =>
    until(() => texts.every((text) => output.includes(text)), {
      withinMs: 60_000,
      what: texts.join(),
      everyMs: 5,
    });
  try {
    const times = moments.map((): number[] => []);
    for (let save = 0; save < SAVES; save++) {
      await printed('whenever you save');
      output = '';
      const began = performance.now();
      await appendFile(file, '\n');
      for (const [index, texts] of moments.entries()) {
        await printed(...texts);
        times[index]!.push(performance.now() - began);
      }
    }
    return times.map(median);
  } finally {
    child.kill('SIGINT');
    await once(child, 'exit');
  }
}
