/** The request that a sandbox reads, and the report that it prints. Each is one line of JSON. */

import * as v from 'valibot';
import type { Language } from '../../course/lessons/languages.ts';
import type { Track } from '../../course/workspace/track.ts';
import { FROM_SCRATCH, GUIDED, onCall } from '../../course/workspace/track.ts';
import { parseJson } from '../../machine/json.ts';
import { printable } from '../../machine/printable.ts';
import type { Outcome } from '../../verify/outcome.ts';

/** The code to judge. */
export interface Program {
  /** Undefined for a program built from scratch, whose files determine its language. */
  language: Language | undefined;
  /** Each file's path, with `/`, and its content in base64. */
  files: [string, string][];
  /** The functions to replace with our versions. The sandbox does that, because hostile code could stall the parser. */
  ours?: string[];
  /** Set if it's a fix for this incident. Then the scenario and the settings are among its files. */
  incident?: string;
}

/** One phase of `dsc verify`, for some of a session's checks. */
export interface PhaseRequest extends Program {
  phase: 'virtual' | 'live';
  session: number;
  /** The checks and functions to judge. Functions have their TypeScript names in both languages. */
  ids: string[];
  seed: number;
}

/** A program without one of the course's languages is built from scratch. */
export function trackOfProgram({ language, incident }: Program): Track {
  if (incident) return onCall(incident);
  return language ? GUIDED : FROM_SCRATCH;
}

export const CreditSchema = v.picklist(['passed', 'failed', 'inconclusive', 'not-judged']);

/**
 * What an outcome means for a grade. `inconclusive` is worth another try, and then needs a person. `not-judged` can't be
 * judged this way at all, so it neither passes nor fails.
 */
export type Credit = v.InferOutput<typeof CreditSchema>;

export function creditFor(outcome: Outcome): Credit {
  switch (outcome.kind) {
    case 'passed':
      return 'passed';
    case 'to-write':
    case 'to-build':
    case 'not-started':
    case 'wrong-function':
    case 'broken':
      return 'failed';
    case 'inconclusive':
      return 'inconclusive';
    case 'not-judged':
      return outcome.reason === 'not-reached' ? 'inconclusive' : 'not-judged';
  }
}

export type PhaseReport = v.InferOutput<typeof PhaseReportSchema>;

const PhaseReportSchema = v.object({
  /** By the ids in the request. */
  outcomes: v.record(v.string(), CreditSchema),
  /** What `dsc verify` says about the first check that didn't pass. */
  feedback: v.string(),
  /** The runtime's error, if the code imports a package, a file, or a name that doesn't exist. */
  missingImport: v.optional(v.string()),
  /** Set if a function of `ours` isn't in its file, so that nothing was judged: `lease in workqueue/broker.ts`. */
  notSwapped: v.optional(v.string()),
  /** Whether the code didn't load, or used a name that doesn't exist. */
  hasCrashed: v.optional(v.boolean()),
  /** Whether the sandbox's machine was overloaded. With Docker Desktop, that's a VM rather than the host. */
  wasBusy: v.optional(v.boolean()),
  /** Whether something went wrong with the machine, which can make outcomes inconclusive. */
  hadMachineProblem: v.optional(v.boolean()),
  /** The id of a stage that failed in virtual time, but might pass on live nodes. */
  unconfirmed: v.optional(v.string()),
});

/** In characters. */
const MAX_FEEDBACK = 20_000;
const MAX_ERROR = 200;

/**
 * Reads the last line of a phase's output. In virtual time, the submission itself could have written it.
 * @returns undefined unless there's an outcome for each id; any others are left out
 */
export function parseReport(output: string, ids: readonly string[]): PhaseReport | undefined {
  const report = parseJson(output.trimEnd().split('\n').at(-1)!, PhaseReportSchema).value;
  if (!report || !ids.every((id) => id in report.outcomes)) return undefined;
  return {
    ...report,
    outcomes: Object.fromEntries(ids.map((id) => [id, report.outcomes[id]!])),
    feedback: printable(report.feedback.slice(-MAX_FEEDBACK), false),
    unconfirmed: ids.find((id) => id === report.unconfirmed),
    missingImport: report.missingImport?.slice(0, MAX_ERROR),
    notSwapped: report.notSwapped?.slice(0, MAX_ERROR),
  };
}

/** A machine is busy if things take more than this many times as long as usual. */
export const BUSY_SLOWNESS = 2;
