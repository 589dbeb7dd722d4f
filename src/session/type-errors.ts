/** After a run that didn't pass, asks TypeScript's compiler about the code in question. No verdict depends on it. */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { nodePackagePath } from '../course/workspace/node-packages.ts';
import { rethrowIfBug } from '../machine/bugs.ts';
import { addToLastRun } from '../observe/recording/recorder.ts';
import { type TypeErrors, toTypeCheck } from '../verify/result.ts';
import type { SessionTarget } from './session-target.ts';
import { type Suspects, suspectsFor } from './type-suspects.ts';
import type { SessionResult } from './verify-session.ts';

/** The learner's tsconfig.json can be changed or missing, and it covers more files than are needed. */
const OPTIONS = [
  ['--ignoreConfig', '--noEmit', '--skipLibCheck', '--allowImportingTsExtensions'],
  ['--pretty', 'false', '--module', 'preserve', '--target', 'esnext', '--lib', 'esnext', '--types', 'node'],
].flat();

/** The compiler needs less than a second. After this many ms, the report does without it. */
const GIVE_UP_MS = 15_000;

/** How many errors a report shows. */
const MAX_ERRORS = 3;

const DIAGNOSTIC = /^(.+?)\((\d+),(\d+)\): error TS(\d+): (.*)$/gm;

/** The codes for a type that's only missing. 7052 isn't one: it's for brackets where a Map needs `get` or `set`. */
const IMPLICIT_ANY = /^7(?!052)\d{3}$/;

interface Diagnostic {
  /** In the code's folder, with `/` on every system. */
  file: string;
  line: number;
  column: number;
  message: string;
}

/**
 * Finds the type errors in the failing function and its helpers, or in the files of a project that the stage runs, and
 * adds them to the run's recording.
 * @returns undefined if there are none, if the compiler isn't installed or fails, or if the signal aborts
 */
export async function findTypeErrors(
  { result, run }: Pick<SessionResult, 'result' | 'run'>,
  target: SessionTarget,
  signal: AbortSignal,
): Promise<TypeErrors | undefined> {
  const check = toTypeCheck(result);
  if (!check || !target.languages.includes('typescript')) return undefined;
  const folder = target.code.typescript;
  const suspects = await suspectsFor(check, target).catch(rethrowIfBug);
  if (!suspects?.roots.length) return undefined;
  const found = await errorsIn(suspects, folder, signal).catch(rethrowIfBug);
  if (!found?.length) return undefined;
  const first = found
    .slice(0, MAX_ERRORS)
    .map(({ file, line, message }) => ({ file: join(folder, file), line, message }));
  const errors = { check: check.id, first, count: found.length };
  if (run) await addToLastRun(target.workspace, { type: 'type-errors', errors }).catch(rethrowIfBug);
  return errors;
}

/**
 * An error counts only if it's one both with and without `strict`. With it, the compiler objects to code that works,
 * such as a parameter without a type. Without it, it narrows fewer types, and so rejects code that an editor accepts.
 * @returns them in the order of the suspects. A message appears once, so that its repeats don't hide the others.
 */
async function errorsIn(
  { roots, lines }: Suspects,
  folder: string,
  signal: AbortSignal,
): Promise<Diagnostic[]> {
  const inSuspects = (all: readonly Diagnostic[]) =>
    lines.flatMap(({ file, first, last }) =>
      all.filter((each) => each.file === file && first <= each.line && each.line <= last),
    );
  const lenient = inSuspects(
    await compile(['--strict', 'false', '--noImplicitAny', ...roots], folder, signal),
  );
  if (lenient.length === 0) return [];
  const placeOf = ({ file, line, column }: Diagnostic) => `${file}:${line}:${column}`;
  const places = new Set(lenient.map(placeOf));
  const strict = inSuspects(await compile(['--strict', 'true', ...roots], folder, signal));
  const inBoth = strict.filter((each) => places.has(placeOf(each)));
  return [...Map.groupBy(inBoth, ({ message }) => message).values()].map(([first]) => first!);
}

/** @throws Error if the compiler, which is an optional dependency, isn't installed */
async function compile(args: readonly string[], cwd: string, signal: AbortSignal): Promise<Diagnostic[]> {
  const command = [join(nodePackagePath('typescript'), 'bin', 'tsc'), ...OPTIONS, ...args];
  const options = { cwd, signal, timeout: GIVE_UP_MS, windowsHide: true };
  // Its exit code doesn't matter: if it can't run, it prints no diagnostics.
  const output = await new Promise<string>((resolve) => {
    execFile(process.execPath, command, options, (_error, stdout) => resolve(stdout));
  });
  const errors = [...output.matchAll(DIAGNOSTIC)].filter(([, , , , code]) => !IMPLICIT_ANY.test(code!));
  return errors.map(([, file, line, column, , message]) => ({
    file: file!,
    line: Number(line),
    column: Number(column),
    message: message!,
  }));
}
