/** Runs the grading phases of one submission, and retries those that crash or are inconclusive. */

import { posix } from 'node:path';
import type { Grade } from '../points.ts';
import { withoutPoints } from '../points.ts';
import type { Credit, PhaseReport, PhaseRequest, Program } from '../sandboxes/protocol.ts';
import { truncatedList } from '../uploads/copy.ts';

/** The second seed is for checks whose situation never arose with the first. */
export const SEEDS = [1, 1001] as const;

/** Runs a phase in a new sandbox. @returns its report, or a sentence that says why there's none */
export type PhaseRunner = (request: Omit<PhaseRequest, 'session'>) => Promise<PhaseReport | string>;

/** The phases reached no verdict, possibly because the machine was busy. The message is a note for the instructor. */
export class GradeInconclusive extends Error {}

export class Judge {
  /** Whether the machine was overloaded during a phase that went wrong. */
  wasBusy = false;
  readonly #run: PhaseRunner;

  /** @param isBusy whether the machine is overloaded right now */
  constructor(run: PhaseRunner, isBusy = () => false) {
    this.#run = async (request) => {
      const report = await run(request);
      // In virtual time, a busy machine can only make a phase too slow.
      if (typeof report === 'string') this.wasBusy ||= isBusy();
      else if (request.phase === 'live' && !passesAll(report)) this.wasBusy ||= report.wasBusy || isBusy();
      return report;
    };
  }

  /**
   * Runs a phase, and retries it only if its sandbox returns no report.
   * @throws GradeInconclusive if that happens twice, or if a function can't be replaced with our version
   */
  async run(
    phase: PhaseRequest['phase'],
    program: Program,
    ids: string[],
    seed: number = SEEDS[0],
  ): Promise<PhaseReport> {
    if (ids.length === 0) return { outcomes: {}, feedback: '' };
    const request = { ...program, phase, ids, seed };
    const first = await this.#run(request);
    const report = typeof first === 'string' ? await this.#run(request) : first;
    if (typeof report === 'string') throw new GradeInconclusive(report);
    if (report.notSwapped) {
      throw new GradeInconclusive(
        `dsc didn't find ${report.notSwapped}, so it can't judge the other functions with our version of it. Put it back there, under that name.`,
      );
    }
    return report;
  }

  /**
   * Runs a phase in virtual time, and retries inconclusive checks with the second seed. The submission runs in the same
   * sandbox, as the same user, so it could forge the report.
   * @throws GradeInconclusive
   */
  async inVirtualTime(program: Program, ids: string[]): Promise<PhaseReport> {
    const first = await this.run('virtual', program, ids);
    const second = await this.run('virtual', program, idsWith('inconclusive', first), SEEDS[1]);
    const explained = hasFailed(second) && !hasFailed(first) ? second : first;
    return { ...explained, outcomes: { ...first.outcomes, ...second.outcomes } };
  }

  /**
   * Runs a phase on live nodes. They can be flaky, so a failure counts only if it happens twice. Once is inconclusive.
   * @throws GradeInconclusive
   */
  async live(program: Program, ids: string[]): Promise<PhaseReport> {
    const first = await this.run('live', program, ids);
    const again = [...idsWith('failed', first), ...idsWith('inconclusive', first)];
    const second = await this.run('live', program, again);
    const outcomes = { ...first.outcomes, ...second.outcomes };
    for (const id of again) {
      const failures = [first, second].filter((report) => report.outcomes[id] === 'failed');
      if (failures.length === 1) outcomes[id] = 'inconclusive';
    }
    return { ...second, outcomes, ...(first.hadMachineProblem && { hadMachineProblem: true }) };
  }
}

type Outcomes = Pick<PhaseReport, 'outcomes'>;

export function idsWith(credit: Credit, { outcomes }: Outcomes): string[] {
  return Object.keys(outcomes).filter((id) => outcomes[id] === credit);
}

export function hasFailed(report: Outcomes): boolean {
  return idsWith('failed', report).length > 0;
}

export function passesAll({ outcomes }: Outcomes): boolean {
  return Object.values(outcomes).every((credit) => credit === 'passed');
}

/** @throws GradeInconclusive if any outcome is inconclusive */
export function requireVerdicts(report: Outcomes): void {
  const open = idsWith('inconclusive', report);
  if (open.length > 0) throw new GradeInconclusive(`Two tries didn't decide ${truncatedList(open)}.`);
}

/** The grade of code that needs a file or a package that the grader doesn't have. @param error what its runtime said */
export function incomplete(error: string, { files }: Program): Grade {
  const words = error.split(/[^\w-]/);
  const isMiscapitalized = (path: string) => {
    const { name } = posix.parse(path);
    return !words.includes(name) && words.some((word) => word.toLowerCase() === name.toLowerCase());
  };
  const similar = files.map(([path]) => path).find(isMiscapitalized);
  const reason = similar
    ? `It has ${similar}, but imports that with other capitals, which works only on Windows and a Mac`
    : "It imports something that dsc didn't find, so a file or a package might be missing";
  return withoutPoints('inconclusive', `${reason} (${error}).`);
}
