/** Measures how soon the loop responds to a save. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import type { Language } from '../src/course/lessons/languages.ts';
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
      const saves = await timeSaves(workspace, session, lang === 'ts' ? 'typescript' : 'python');
      const [first, all] = [median(saves.map(({ first }) => first)), median(saves.map(({ all }) => all))];
      return [
        ['the function that was saved', withLimit(first, seconds, { atMost: lang === 'ts' ? 300 : 600 })],
        ['all functions', withLimit(all, seconds, { atMost: lang === 'ts' ? 1_000 : 2_000 })],
      ];
    }),
  );
  return [
    `From saving a correct solution to its verdict. Each time is the median of ${SAVES} saves.`,
    ...tables,
  ];
}

/** @returns for each save, the ms until the first verdict, and until all functions have theirs */
async function timeSaves(workspace: string, session: number, language: Language) {
  const functions = await loadFunctions(session, language);
  const path = join(workspace, language, exerciseFile(functions[0]!.file, language));
  const child = spawn(process.execPath, [DSC, 'verify', '--watch', '--simulated'], { cwd: workspace });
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
    const saves: { first: number; all: number }[] = [];
    while (saves.length < SAVES) {
      await printed('whenever you save');
      output = '';
      const began = performance.now();
      await appendFile(path, '\n');
      await printed('✔');
      const first = performance.now() - began;
      await printed(...functions.map(({ id }) => ` ${id}`));
      saves.push({ first, all: performance.now() - began });
    }
    return saves;
  } finally {
    child.kill('SIGINT');
    await once(child, 'exit');
  }
}
