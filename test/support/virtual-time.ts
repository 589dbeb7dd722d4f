import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { writeSolution } from '../../src/course/derive/write-solution.ts';
import type { Language } from '../../src/course/lessons/languages.ts';
import { loadLesson } from '../../src/course/lessons/sessions.ts';
import { composeFile } from '../../src/course/workspace/compose-folder.ts';
import { GUIDED } from '../../src/course/workspace/track.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import type { Target } from '../../src/verify/engine.ts';
import type { FunctionCheck } from '../../src/verify/functions/function-check.ts';
import { loadFunctions } from '../../src/verify/functions/load-functions.ts';
import type { Code } from '../../src/verify/pool/code.ts';
import type { Setup } from '../../src/verify/pool/jobs.ts';
import { prepare } from '../../src/verify/pool/prepare.ts';
import type { Workers } from '../../src/verify/pool/workers.ts';
import { evidenceOf, outcomeWords } from '../../src/verify/report/wording.ts';
import type { VerifyResult } from '../../src/verify/result.ts';
import { verifySimulated } from '../../src/verify/virtual/virtual-phase.ts';
import { temporaryFolder } from './temporary-folder.ts';

interface Options {
  /** The nodes' languages, in order. The last one applies to all remaining nodes. Default: TypeScript. */
  languages?: readonly Language[];
  /** Changes a file in the first language. */
  change?: { file: string; by: (source: string) => string };
}

/** Our solution for a session, ready to be judged in virtual time. */
export async function simulatedSolution(session: number, options?: Options): Promise<Setup> {
  return prepare(await writtenSolution(session, options));
}

/** Judges functions in some code, without any checks. */
export function judgeFunctions(
  code: Code,
  functions: readonly FunctionCheck[],
  workers: Workers,
  seed = 1,
): Promise<VerifyResult> {
  const signal = new AbortController().signal;
  return verifySimulated({
    ...code,
    track: GUIDED,
    functions,
    checks: [],
    seed,
    all: true,
    afterRunaway: 'continue',
    onEvent: () => {},
    signal,
    workers,
  });
}

/** Our solution for a session, in a temporary folder. */
export async function writtenSolution(
  session: number,
  { languages = ['typescript'], change }: Options = {},
): Promise<Code & Target> {
  const folder = await temporaryFolder();
  await writeSolution(folder, session);
  const code = { typescript: join(folder, 'typescript'), python: join(folder, 'python') };
  if (change) {
    const path = join(code[languages[0]!], change.file);
    await writeFile(path, change.by(await readFile(path, 'utf8')));
  }
  const lesson = await loadLesson(session);
  return {
    lesson,
    track: GUIDED,
    languages,
    code,
    composeFile: composeFile(packagePath(), lesson),
  };
}

/** @returns what dsc says about each function that doesn't pass */
export async function complaintsAbout(code: Code, workers: Workers): Promise<string[][]> {
  const functions = await loadFunctions(code.lesson.number, code.languages[0]!);
  const { signal } = new AbortController();
  const run = { track: GUIDED, checks: [], inputs: 20, seed: 1, all: true, onEvent() {}, signal, workers };
  const { results } = await verifySimulated({ ...code, ...run, functions });
  expect(results).toHaveLength(functions.length);
  const others = results.filter(({ outcome }) => outcome.kind !== 'passed');
  return others.map(({ id, outcome }) => [id, ...outcomeWords(outcome), ...evidenceOf(outcome)]);
}
