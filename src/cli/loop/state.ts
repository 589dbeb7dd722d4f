/** The state, events, and effects of the loop (dsc's watch mode). `step.ts` has the transitions. */

import type { Named } from '../../course/derive/our-versions.ts';
import type { Extension } from '../../course/lessons/lesson.ts';
import type { RunningCode } from '../../observe/model/events.ts';
import type { IncidentHints } from '../../on-call/incident-hints.ts';
import type { SessionPlan } from '../../session/plan.ts';
import type { SessionTarget } from '../../session/session-target.ts';
import type { SessionEvent, SessionResult } from '../../session/verify-session.ts';
import type { Violation } from '../../systems/display.ts';
import type { CheckResult, TypeErrors, VerifyResult } from '../../verify/result.ts';
import type { Hint } from '../commands/hint.ts';
import type { IncidentDocument } from '../on-call/documents.ts';
import type { OptionsOf } from '../program/program.ts';
import type { BrokenRun } from '../verify/impact-summary.ts';
import type { TaskDetails } from '../verify/task-details.ts';
import type { Activity } from './after-pass.ts';
import type { SavedFiles } from './edits.ts';
import type { LastRun, Snapshot } from './snapshot.ts';

export interface LoopState {
  readonly options: OptionsOf<'verify'>;
  /** Whether the terminal can show a menu. */
  readonly hasMenus: boolean;
  target: SessionTarget;
  /** Whether the learner has begun the session's extension in this loop, so that each run checks it. */
  isExtending: boolean;
  /** The extension in the latest plan, whether Enter began it or the command line named it. */
  extension?: Extension | undefined;
  /** False while something else, such as a debugger, has the terminal. No run begins then. */
  hasTerminal: boolean;
  run: RunPhase;
  /** The requested run that hasn't started yet, and the sentence that announces it. */
  due: { occasion: RunTrigger; news: string | undefined } | undefined;
  /** The stage at which the last run ended. The next save begins there, to show quickly whether a fix has worked. */
  stuckAt: { id: string; isLiveOnly: boolean } | undefined;
  /** The files as the last run found them. */
  files: SavedFiles;
  /** Whose code the nodes run. Undefined if there are none. */
  code?: RunningCode | undefined;
  /** The safety rules that they've broken, as far as `dsc top`, `dsc status`, or the panel has seen. */
  violations?: Violation[];
  /** Warnings that apply to every run. */
  lastingNotes: string[];
  view: View;
}

/** Why there's a run: the learner has come to this session, saved a file, or asked for it. */
export type RunTrigger = 'arrived' | 'saved' | 'asked';

type RunPhase =
  | { phase: 'idle' }
  | { phase: 'planning'; occasion: RunTrigger }
  /** A resumed run leaves out the stages before `stuckAt`. */
  | { phase: 'judging'; occasion: RunTrigger; snapshot: Snapshot; isResumed: boolean }
  /** The run has been canceled, but it hasn't cleaned up yet. */
  | { phase: 'canceling' };

/** What's on the screen. Each run begins with a new one. */
export interface View {
  /** Progress messages, shown until there's a verdict. */
  news: { text: string; isGood: boolean }[];
  /** What dsc is doing right now. */
  busy: string | undefined;
  /** The current phase: where it runs, its checks, and the functions that have passed so far. */
  phase: { runtime: string; ids: string[]; working: CheckResult[] };
  /** Warnings, shown below the verdict. */
  notes: string[];
  judged?: Judged;
  /** The last run, if it didn't pass. It's shown until this run gets past its problem, or has a verdict. */
  previous?: Judged | undefined;
  error?: unknown;
  impact?: ImpactSearch;
  /** What to do next, after a pass. */
  activity?: Activity;
  /** See `Activity`. It changes with the key, before the step is loaded. */
  stepsBack?: number;
  /** Whether the learner has gone to another step since that pass. */
  hasMovedOn?: boolean;
  /** Text that's shown in place of the verdict. Its lines are empty until they're loaded. */
  page?: { content: PageContent; lines: string[] } | undefined;
  /** A sentence with the address of what the learner has just opened. */
  link?: string;
  hasOpenedBrowser?: boolean;
}

/** A finished run. */
export interface Judged extends Delivered {
  snapshot: Snapshot;
  isResumed: boolean;
}

/** A run's result, with what the loop needs to show it. */
export interface Delivered extends SessionResult {
  /** The URL of the book's server, if it's running. */
  book: string | undefined;
  task?: TaskDetails | undefined;
}

/** The search for a bug's impact: a simulated run in which the learner's faulty function makes a check fail. */
export type ImpactSearch =
  /** Only the recorded runs are tried, or were tried in vain. The learner can ask for more. */
  | { state: 'trying-recorded' | 'not-in-recorded' }
  | { state: 'searching'; progress?: { run: number; of: number }; first?: BrokenRun }
  | ({ state: 'found'; run: string | undefined } & BrokenRun)
  | { state: 'nothing-found' }
  /** The code couldn't be run in a simulated cluster. */
  | { state: 'impossible' };

export type PageContent =
  | { name: 'hint'; hint?: Hint }
  | { name: 'solution'; hint: Hint }
  | { name: 'read'; place: string }
  | { name: 'more'; judged: Judged }
  /** The types and helpers for one of the learner's functions. */
  | { name: 'types'; of: Named }
  | { name: 'list' }
  | ({ name: 'incident' } & IncidentDocument)
  /** What the search for impact has found so far. */
  | { name: 'impact' };

export type LoopEvent =
  /** The loop has the terminal, for the first time or again. */
  | { type: 'shown' }
  | { type: 'key'; name: string }
  | { type: 'resized' }
  /** `names` is empty if it's not known which files have changed. With `compose-saved`, all are in `compose/`. */
  | { type: 'saved' | 'compose-saved'; names: string[] }
  | { type: 'progress-changed' }
  | { type: 'session-read'; target: SessionTarget }
  /** Some command has started, restarted, or removed nodes, or has seen them break a rule. */
  | { type: 'nodes-changed' }
  | { type: 'code-read'; code: RunningCode | undefined; violations?: Violation[] }
  | { type: 'polling'; why: string }
  | { type: 'planned'; snapshot: Snapshot }
  | { type: 'run-event'; event: SessionEvent }
  | { type: 'result'; delivered: Delivered }
  /** There's no result if the run was canceled, or ended with an error. */
  | { type: 'run-ended'; result: VerifyResult | undefined }
  | { type: 'type-errors'; errors: TypeErrors }
  | { type: 'impact'; search: ImpactSearch }
  | { type: 'activity-loaded'; activity: Activity }
  | { type: 'hint-taken'; hint: Hint }
  | { type: 'incident-hints-taken'; hints: IncidentHints }
  | { type: 'page-loaded'; content: PageContent; lines: string[] }
  | { type: 'book-found'; url: string }
  | { type: 'book-not-served'; place: string }
  /** An error that the learner can do something about. */
  | { type: 'error'; error: unknown };

export type Effect =
  /** Ends with `planned` or `run-ended`. */
  | { type: 'plan' }
  /** Ends with `run-ended`. */
  | { type: 'verify'; plan: SessionPlan; liveDelayMs: number }
  /** Cancels the run, and all that's being read for its screen. */
  | { type: 'cancel' }
  | { type: 'cancel-search' }
  | { type: 'save-last-run'; run: LastRun }
  | { type: 'find-type-errors'; delivered: Delivered }
  | { type: 'find-impact'; name: string; seed: number; runs: 'recorded' | 'all' }
  | { type: 'read-session' }
  | { type: 'read-code' }
  | { type: 'load-activity'; stepsBack: number }
  /** Loads it after a pause. */
  | { type: 'poll-activity'; stepsBack: number }
  | { type: 'skip-activity'; skip(): Promise<void> }
  | { type: 'take-hint'; id: string }
  | { type: 'take-incident-hints'; wanted: 'seen' | 'next' }
  | { type: 'load-page'; content: PageContent }
  /** Ends with `book-found` or `book-not-served`. */
  | { type: 'find-book'; place: string }
  | { type: 'open-browser'; url: string }
  /** Gives up the terminal. Unless the learner quits, `shown` follows. */
  | { type: 'leave'; to: Foreground | 'quit' };

/** Something that needs the terminal to itself. */
export type Foreground =
  | { name: 'activity'; activity: Activity }
  | { name: 'replay'; run: string; check: string }
  | { name: 'debug'; check: string; seed: number }
  | { name: 'choose-session' };

export function initialState(
  target: SessionTarget,
  options: OptionsOf<'verify'>,
  hasMenus: boolean,
): LoopState {
  return {
    options,
    hasMenus,
    target,
    isExtending: false,
    hasTerminal: false,
    run: { phase: 'idle' },
    due: { occasion: 'arrived', news: undefined },
    stuckAt: undefined,
    files: new Map(),
    lastingNotes: [],
    view: emptyView(),
  };
}

export function emptyView(): View {
  return { news: [], busy: 'Checking your code', phase: { runtime: '', ids: [], working: [] }, notes: [] };
}
