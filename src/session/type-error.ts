/** After a run that didn't pass, asks TypeScript's compiler about the code in question. No verdict depends on it. */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { findDefinition } from '../course/derive/our-versions.ts';
import { exerciseFile } from '../course/lessons/languages.ts';
import { lineAt } from '../course/source/outline.ts';
import { nodePackagePath } from '../course/workspace/node-packages.ts';
import { ownFiles } from '../course/workspace/plumbing.ts';
import { programKind } from '../course/workspace/programs.ts';
import { rethrowIfBug } from '../machine/bugs.ts';
import { readText } from '../machine/files/files.ts';
import { addToLastRun } from '../observe/recording/recorder.ts';
import { loadFunctions } from '../verify/functions/load-functions.ts';
import { sameName } from '../verify/functions/names.ts';
import { blameOf } from '../verify/outcome.ts';
import { type CheckResult, type CompilerError, toTypeCheck } from '../verify/result.ts';
import type { SessionTarget } from './session-target.ts';
import type { SessionResult } from './verify-session.ts';

/** The learner's tsconfig.json can be changed or missing, and it covers more files than are needed. */
const OPTIONS = [
  ['--ignoreConfig', '--noEmit', '--skipLibCheck', '--allowImportingTsExtensions'],
  ['--pretty', 'false', '--module', 'preserve', '--target', 'esnext', '--lib', 'esnext', '--types', 'node'],
].flat();

/** The compiler needs less than a second. After this many ms, the report does without it. */
const GIVE_UP_MS = 15_000;

const DIAGNOSTIC = /^(.+?)\((\d+),(\d+)\): error TS\d+: (.*)$/gm;

interface Diagnostic {
  /** In the code's folder, with `/` on every system. */
  file: string;
  line: number;
  column: number;
  message: string;
}

/** An inclusive range of lines in a file. */
interface Lines {
  file: string;
  first: number;
  last: number;
}

/**
 * Finds the first type error in the failing function, or in a project's own files, and adds it to the run's recording.
 * @returns undefined if there's none, if the compiler isn't installed or fails, or if the signal aborts
 */
export async function findTypeError(
  { result, run }: Pick<SessionResult, 'result' | 'run'>,
  target: SessionTarget,
  signal: AbortSignal,
): Promise<CompilerError | undefined> {
  const check = toTypeCheck(result);
  if (!check || !target.languages.includes('typescript')) return undefined;
  const folder = target.code.typescript;
  const suspects = await suspectsFor(check, target).catch(rethrowIfBug);
  if (!suspects?.length) return undefined;
  const found = await firstErrorIn(suspects, folder, signal).catch(rethrowIfBug);
  if (!found) return undefined;
  const place = `${join(folder, found.file)}:${found.line}`;
  const error = { check: check.id, place, message: found.message };
  if (run) await addToLastRun(target.workspace, { type: 'type-error', error }).catch(rethrowIfBug);
  return error;
}

/** The code in which a type error might explain this result. */
async function suspectsFor(check: CheckResult, target: SessionTarget): Promise<Lines[]> {
  const { workspace, lesson, track, code } = target;
  if (track.hasExercises) return suspectFunctions(check, target);
  if (programKind(workspace, lesson) !== 'project') return [];
  const files = await ownFiles(code.typescript, lesson.project!, 'typescript');
  return files.map((file) => ({ file, first: 1, last: Infinity }));
}

/** The function that's to blame, or that couldn't be judged. If there's none, all that the learner has written. */
async function suspectFunctions(
  { id, outcome }: CheckResult,
  { lesson, code }: SessionTarget,
): Promise<Lines[]> {
  const blame = blameOf(outcome);
  // The mistake is in provided code, or in a mixed cluster's Python.
  if (blame && (!blame.culprit || !blame.place.startsWith(code.typescript))) return [];
  const all = await loadFunctions(lesson.number, 'typescript');
  const named = all.find((each) => sameName(each.id, blame?.culprit?.id ?? id));
  const suspects: Lines[] = [];
  for (const each of named ? [named] : all) {
    const file = exerciseFile(each.file, 'typescript');
    const source = (await readText(join(code.typescript, file))) ?? '';
    const definition = findDefinition(source, each.id, 'typescript');
    if (definition) suspects.push({ file, first: definition.line, last: lineAt(source, definition.to) });
  }
  return suspects;
}

/**
 * An error counts only if it's one both with and without `strict`. With it, the compiler objects to code that works,
 * such as a parameter without a type. Without it, it narrows fewer types, and so rejects code that an editor accepts.
 */
async function firstErrorIn(
  suspects: readonly Lines[],
  folder: string,
  signal: AbortSignal,
): Promise<Diagnostic | undefined> {
  const files = [...new Set(suspects.map(({ file }) => file))];
  const isSuspect = ({ file, line }: Diagnostic) =>
    suspects.some((each) => each.file === file && each.first <= line && line <= each.last);
  const lenient = (await compile(['--strict', 'false', ...files], folder, signal)).filter(isSuspect);
  if (lenient.length === 0) return undefined;
  const placeOf = ({ file, line, column }: Diagnostic) => `${file}:${line}:${column}`;
  const places = new Set(lenient.map(placeOf));
  const strict = await compile(['--strict', 'true', ...files], folder, signal);
  return strict.find((each) => places.has(placeOf(each)));
}

/** @throws Error if the compiler, which is an optional dependency, isn't installed */
async function compile(args: readonly string[], cwd: string, signal: AbortSignal): Promise<Diagnostic[]> {
  const command = [join(nodePackagePath('typescript'), 'bin', 'tsc'), ...OPTIONS, ...args];
  const options = { cwd, signal, timeout: GIVE_UP_MS, windowsHide: true };
  // Its exit code doesn't matter: if it can't run, it prints no diagnostics.
  const output = await new Promise<string>((resolve) => {
    execFile(process.execPath, command, options, (_error, stdout) => resolve(stdout));
  });
  return [...output.matchAll(DIAGNOSTIC)].map(([, file, line, column, message]) => ({
    file: file!,
    line: Number(line),
    column: Number(column),
    message: message!,
  }));
}
