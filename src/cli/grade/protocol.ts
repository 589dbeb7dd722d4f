/** What goes into a box, and what comes out. Each is one line of JSON. */
import type { Language } from '../../course/lessons/languages.ts';
import { printable } from '../output/printable.ts';

/** The code to judge. */
export interface Program {
  /** Undefined from scratch, where the Dockerfile says it. */
  language: Language | undefined;
  /** Each file's path, with `/`, and its content in base64. */
  files: [string, string][];
}

/** One act of `dsc verify`, for some of a session's promises. */
export interface ActRequest extends Program {
  act: 'virtual' | 'live';
  session: number;
  /** Functions have their TypeScript names in both languages. */
  ids: string[];
  seed: number;
}

const OUTCOMES = ['kept', 'broken', 'no-verdict', 'other-act'] as const;

/** `other-act`: this act can't judge the promise for this program. */
export type Outcome = (typeof OUTCOMES)[number];

export interface ActReport {
  /** By id. */
  outcomes: Record<string, Outcome>;
  /** What `dsc verify` says about the first promise that wasn't kept. */
  feedback: string;
  /** Whether a function isn't written yet. */
  isUnfinished?: boolean;
}

const MAX_FEEDBACK = 20_000;

/**
 * Reads the last line of an act's output. In virtual time, the submission itself could have written it.
 * @returns undefined unless there's an outcome for each id; any others are left out
 */
export function parseReport(output: string, ids: readonly string[]): ActReport | undefined {
  try {
    const { outcomes, feedback, isUnfinished } = JSON.parse(output.trimEnd().split('\n').at(-1)!);
    if (typeof feedback !== 'string' || !ids.every((id) => OUTCOMES.includes(outcomes[id]))) return undefined;
    return {
      outcomes: Object.fromEntries(ids.map((id) => [id, outcomes[id]])),
      feedback: printable(feedback.slice(-MAX_FEEDBACK), false),
      ...(isUnfinished === true && { isUnfinished }),
    };
  } catch {
    return undefined;
  }
}
