/**
 * A stage that runs a project's protocol directly, in many random clusters. This is what dsc and such a stage know about
 * each other. The runs themselves are in `lessons/random-runs/` and `python/simulation/random_runs/`.
 */
import type { Language } from '../../course/lessons/languages.ts';
import type { Place } from '../../simulator/index.ts';
import type { MessageOutcome } from '../../stack/proxy/protocol.ts';

export interface RandomRuns {
  /** The name of the adapter's module in Python. */
  adapter: 'raft' | 'store';
  /** The last thing that the session has taught. Later rules aren't checked. */
  topic: 'elections' | 'log' | 'reads';
  /** How many runs each of the check's seeds gets. */
  runs: Record<Language, number>;
  /** The learner's modules that the TypeScript adapter loads: `consensus/core`. */
  modules: readonly string[];
  /** The files of the plumbing that the runs do without. If the learner has changed one, a failure proves nothing. */
  replaces: readonly string[];
  /** The path at which real nodes get the messages. */
  path: string;
  /** By the name that a violation has. */
  rules: Readonly<Record<string, ProtocolRule>>;
  /** Plays one run in TypeScript. @returns undefined if no rule breaks */
  play(host: Host, limits: RunLimits): Promise<RuleViolation | undefined>;
}

/** An `Invariant` with its own section of the contract. */
export interface ProtocolRule {
  property: string;
  hint: string;
  chapter: string;
  /** What the contract demands, in its own words. */
  expected: string;
  /** Whether its timeline shows this request. */
  isAbout(request: object): boolean;
}

/** These only apply while dsc looks for a shorter run. */
export interface RunLimits {
  /** How many nodes there are. */
  size?: number;
  /** When the run ends, ms after it began. */
  untilMs?: number;
}

/** Virtual time, and processes that run the learner's TypeScript. */
export interface Host {
  /** Virtual ms since the run began. */
  readonly now: number;
  /** 0 <= x < 1, from the seed. */
  random(): number;
  after(ms: number, run: () => void): void;
  /** @param main runs in the new process, which has its own instance of each module */
  start(node: string, main: (load: <Module>(name: string) => Module) => void): HostProcess;
  /** Set this to hear from the run's processes. */
  listener: HostListener | undefined;
}

export interface HostProcess {
  readonly isAlive: boolean;
  after(ms: number, run: () => void): void;
  /** Drops its timers, so that its code never runs again. */
  stop(): void;
}

export interface HostListener {
  /** The node has handled an event, and all promises that it settled. */
  onIdle(node: string): void;
  onPrint(node: string, text: string): void;
  onError(node: string, error: unknown): void;
  /** The node is about to handle an event that never ended when dsc last tried it. */
  onEndless(node: string, places: Place[]): void;
}

export interface RuleViolation {
  rule: string;
  /** What happened, as a sentence without its period. */
  seen: string;
  /** The node that broke the rule. */
  node: string;
  size: number;
  /** Ms since the run began. */
  at: number;
  events: RunEvent[];
  /** An event that the timeline has to show, by its number, from 1. */
  cause?: number | undefined;
  /** An exception, or in TypeScript, any error whose stack has the code to look at. */
  error?: unknown;
  /** That code, innermost first, if it's already known. */
  places?: Place[];
}

/** Times are in ms since the run began. */
export type RunEvent = RunMessage | RunNote;

export interface RunMessage {
  type: 'message';
  at: number;
  from: string;
  to: string;
  /** As the real nodes would send them. */
  request: object;
  response?: object | null;
  outcome: MessageOutcome;
  /** When the last thing happened to it. */
  changedAt: number;
  /** What the network did to it, in words. */
  faults: string[];
}

export interface RunNote {
  type: 'start' | 'kill' | 'fault' | 'state' | 'note' | 'print';
  at: number;
  node: string;
  text: string;
  /** For a `state`: the role, the term, and the leader. For a `fault`: `cuts`, with a `RunCut` for every link that has one. */
  fields?: Record<string, unknown>;
}

/** `until` is when messages pass again, ms; null if they never do. */
export type RunCut = [from: string, to: string, until: number | null];
