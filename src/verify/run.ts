import type { Language } from '../course/lessons/languages.ts';
import type { Lesson } from '../course/lessons/lesson.ts';
import type { FaultReference } from '../stack/faults/faults.ts';
import type { Stack } from '../stack/stack.ts';
import type { Check, Simulation } from './check.ts';
import type { Patience } from './trial/patience.ts';
import type { CheckResult, VerifyResult } from './verdict.ts';

export type VerifyEvent =
  | {
      type: 'started';
      session: number;
      runtime: string;
      seed: number;
      checks: { id: string; promise: string }[];
    }
  | { type: 'check-started'; id: string; promise: string }
  | { type: 'check-finished'; result: CheckResult }
  /** A fault or note from a check, as it happens; `at` in epoch ms. */
  | {
      type: 'noted';
      at: number;
      kind: 'fault' | 'note';
      node?: string;
      text: string;
      fault?: FaultReference;
    }
  | { type: 'finished'; result: VerifyResult };

/** The options for a run of checks, on simulated or live nodes. */
export interface RunOptions {
  lesson: Lesson;
  checks: readonly Check[];
  /** The nodes' languages, in order. The last one applies to all remaining nodes. */
  languages: readonly Language[];
  /** Absolute path of each language's code, so that errors can say where they are. */
  code: Readonly<Record<Language, string>>;
  seed: number;
  /** Continue after the first check that doesn't pass. */
  all: boolean;
  onEvent: (event: VerifyEvent) => void;
  signal: AbortSignal;
}

/** A run on the nodes of a stack. */
export interface Run extends RunOptions {
  stack: Stack;
  patience: Patience;
  /** What only virtual time can do. */
  simulation?: Simulation;
}
