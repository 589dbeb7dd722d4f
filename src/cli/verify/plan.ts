import { randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  formatLanguages,
  type Language,
  nodeLanguages,
  parseLanguages,
  parseProgramLanguage,
} from '../../course/lessons/languages.ts';
import { loadLessons, sessionNumber } from '../../course/lessons/sessions.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { RuntimeName } from '../../stack/runtime.ts';
import type { Check } from '../../verify/check.ts';
import { canBeLive, type Wanted } from '../../verify/decide.ts';
import type { FunctionCheck } from '../../verify/functions/function-check.ts';
import { isCalled, loadFunctions } from '../../verify/functions/load-functions.ts';
import { loadChecks, loadStages } from '../../verify/load-checks.ts';
import type { VerifyEvent } from '../../verify/run.ts';
import type { VerifyResult } from '../../verify/verdict.ts';
import { commandLine, type OptionsOf } from '../program/program.ts';
import { findTarget, otherLanguage, type SessionTarget, solutionTarget } from '../session/session-target.ts';
import { findCheck, unknownCheck } from './find-check.ts';

/** Follows a run, and gets its verdict. */
export interface Display {
  show(event: VerifyEvent): void;
  verdict(verified: { result: VerifyResult; run: string | undefined; healed: string[] }): void;
}

/** What the options of a `dsc verify` mean in this workspace. */
export interface Plan extends Wanted {
  target: SessionTarget;
  /** Whether the code is the course's solution, rather than the learner's. */
  solution: boolean;
  /** The learner's functions that are judged on their own. */
  functions: readonly FunctionCheck[];
  /** Whether the loop has left out the stages before the one that failed last time. */
  isResumed?: boolean;
  /** Shows the run, which otherwise is printed. */
  display?: Display;
  /** Whether to continue after a check that doesn't pass. */
  all: boolean;
  /** Decides all random choices of the run. */
  seed: number;
  /** How many seeds to try in virtual time, starting with `seed`. */
  seeds: number;
  /** Undefined for that of the running nodes, or the last one requested. */
  runtime: RuntimeName | undefined;
  /** Whether to print the result as JSON. */
  json: boolean;
  /** Where a JUnit report goes, if one was requested. */
  junit: 'stdout' | { file: string } | undefined;
  /** The command as it was typed, but without its checks: `dsc verify 3 --runtime process`. */
  command: string;
  /** The same with `--live` or `--simulated`, if that was typed. It repeats what this run has found. */
  again: string;
  /** The flags that other commands need to be about the same code and nodes. */
  flags: Pick<OptionsOf<'verify'>, 'lang' | 'runtime'>;
}

/**
 * Finds the session, the functions, and the checks. The name of a check or function is enough to find its
 * session, so it can come first. Each word can have several names, separated by commas.
 * @throws UserError if there's no such session or check, or its code is missing
 */
export async function planVerify(options: OptionsOf<'verify'>, cwd: string): Promise<Plan> {
  const { session: first, check, only = [] } = options;
  const named = first !== undefined && sessionNumber(first) !== undefined;
  const ids = [...(first === undefined || named ? [] : [first]), ...check, ...only]
    .flatMap((text) => text.split(','))
    .filter((id) => id !== '');
  const session = named || ids.length === 0 ? first : await sessionOf(ids[0]!, cwd);
  const target = options.solution ? await solutionTarget(cwd, session) : await findTarget(cwd, session);
  useLanguages(target, options.lang);
  if (!options.solution) requireCode(target);
  const { number } = target.lesson;
  const allChecks = await checksFor(target, options.solution === true && ids.length > 0);
  const allFunctions = target.fromScratch ? [] : await loadFunctions(number, target.languages[0]!);
  const isKnown = (name: string) =>
    allChecks.some(({ id }) => id === name) || allFunctions.some((each) => isCalled(each, name));
  const unknown = ids.find((id) => !isKnown(id));
  if (unknown !== undefined) {
    throw unknownCheck(
      unknown,
      number,
      [...allFunctions, ...allChecks].map(({ id }) => id),
    );
  }
  const whole = ids.length === 0;
  const checks = allChecks.filter(({ id }) => whole || ids.includes(id));
  const functions = allFunctions.filter((each) => whole || ids.some((name) => isCalled(each, name)));
  const { solution, lang, runtime, live, simulated, output } = options;
  const typed = { session: String(number), solution, lang, runtime };
  if (live && !checks.some(canBeLive))
    throw needsVirtualTime(ids[0]!, commandLine('verify', { ...typed, check: ids }));
  return {
    target,
    solution: solution === true,
    functions,
    checks,
    whole,
    all: options.all === true,
    seed: options.seed ?? randomInt(1_000_000),
    seeds: options.seeds ?? 1,
    onlySimulated: options.simulated === true,
    runtime,
    json: options.json === true,
    junit: options.reporter && (output ? { file: resolve(cwd, output) } : 'stdout'),
    command: commandLine('verify', typed),
    again: commandLine('verify', { ...typed, live, simulated }),
    flags: { lang, runtime },
  };
}

/** @param withSteps whether a guided run can name a step, too, to try it on our solution */
async function checksFor(
  { lesson, workspace, fromScratch }: SessionTarget,
  withSteps: boolean,
): Promise<Check[]> {
  if (!fromScratch) {
    const steps = withSteps ? (await loadStages(lesson.number)).filter(({ isStep }) => isStep) : [];
    return [...steps, ...(await loadChecks(lesson.number))];
  }
  const { sessions } = await readProgress(workspace);
  const open = (await loadLessons()).find(
    ({ system, number }) => system === lesson.system && number < lesson.number && !sessions[number]?.passedAt,
  );
  return loadStages(lesson.number, open?.number);
}

function needsVirtualTime(check: string, fix: string): UserError {
  return new UserError(`${check} can't be judged on live nodes.`, {
    code: 'needs-virtual-time',
    why: 'It takes many runs with random choices. On live nodes, that would take minutes.',
    fix,
    exitCode: ExitCode.usage,
  });
}

async function sessionOf(check: string, cwd: string): Promise<string> {
  const workspace = await findWorkspace(cwd);
  const progress = workspace === undefined ? undefined : await readProgress(workspace);
  return String((await findCheck(check, progress?.session ?? 0, undefined, progress?.fromScratch)).session);
}

/**
 * Applies `--lang`, if it was typed.
 * @throws UserError `other-language` if the program from scratch isn't in that language
 */
export function useLanguages(target: SessionTarget, typed: string | undefined): void {
  if (!typed) return;
  if (!target.fromScratch) target.languages = parseLanguages(typed);
  else if (parseProgramLanguage(typed) !== nodeLanguages(target)[0]) throw otherLanguage(target, typed);
}

/** @throws UserError `no-code` if the learner hasn't started the session in these languages */
export function requireCode({ code, languages, lesson, fromScratch }: SessionTarget): void {
  const folderOf = (language: Language) => join(code[language], fromScratch ? '' : lesson.system);
  const missing = languages.find((language) => !existsSync(folderOf(language)));
  if (missing === undefined) return;
  throw new UserError(`There's no code for session ${lesson.number} here yet.`, {
    code: 'no-code',
    why: `${folderOf(missing)} is missing.`,
    fix: `dsc start session-${lesson.number} ${fromScratch ? '--from-scratch' : `--lang ${formatLanguages([missing])}`}`,
    exitCode: ExitCode.usage,
  });
}
