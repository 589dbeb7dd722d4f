/** A run of checks, on simulated or live nodes: what it's given, what it reports, and its loop. */
import { type Language, type Languages, nodeLanguages } from '../course/lessons/languages.ts';
import type { Lesson } from '../course/lessons/lesson.ts';
import type { BareStack } from '../stack/bare-stack.ts';
import type { WireMessage } from '../stack/wire/protocol.ts';
import type { NoteEvent } from '../systems/events.ts';
import type { Check, Property, Simulation } from './check.ts';
import { helpWith } from './report/help.ts';
import { findToWrite } from './report/to-write.ts';
import type { Patience } from './trial/patience.ts';
import { type CheckResult, type NotJudged, type VerifyResult, verdictOf } from './verdict.ts';

export type VerifyEvent =
  | {
      type: 'started';
      session: number;
      runtime: string;
      seed: number;
      checks: { id: string; promise: string }[];
    }
  | { type: 'check-started'; id: string; promise: string }
  /** The nodes that the current check needs are responding, and all others are stopped. */
  | { type: 'nodes-ready'; services: readonly string[] }
  | { type: 'check-finished'; result: CheckResult }
  /** A fault or note from a check, as it happens. */
  | NoteEvent
  | { type: 'finished'; result: VerifyResult };

/** The options for a run of checks, on simulated or live nodes. */
export interface RunOptions extends Languages {
  lesson: Lesson;
  checks: readonly Check[];
  /** Whether the learner writes the whole program, so that it has none of our functions or files. */
  fromScratch?: boolean;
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
  stack: BareStack;
  patience: Patience;
  /** Whether the check goes on with the nodes and the data of the one before. */
  keepsNodes?: boolean;
  /** What only virtual time can do. */
  simulation?: Simulation;
  /** Called after each attempt, with what the check's own clients sent and got. */
  onRequests?: (requests: WireMessage[]) => void;
}

/** The result of judging a promise. */
export type Judgment = Omit<CheckResult, keyof Property>;

/** Why a promise has no judgment. */
export type NoJudgment = Omit<NotJudged, 'id' | 'promise'>;

export const NOT_REACHED: NoJudgment = { reason: 'not-reached', why: "An earlier promise isn't kept yet." };

/** What differs between virtual time and live nodes. */
export interface Judge<Judged extends Property> {
  runtime: string;
  patience: Patience;
  /** Whether a promise has to wait for a later run, given this run's results so far. */
  waits?(promise: Judged, earlier: readonly CheckResult[]): boolean;
  /** @param earlier the run's results so far */
  judge(promise: Judged, earlier: readonly CheckResult[]): Promise<Judgment | NoJudgment>;
  /** Whether the run ends with this result. */
  endsRun(result: CheckResult): boolean;
}

/**
 * Judges the promises in order, and reports each result as soon as it's known.
 * @throws the signal's reason if it aborts
 */
export async function judgeInOrder<Judged extends Property>(
  promises: readonly Judged[],
  { runtime, patience, waits, judge, endsRun }: Judge<Judged>,
  options: RunOptions,
): Promise<VerifyResult> {
  const { lesson, languages, code, seed, onEvent, signal } = options;
  const began = performance.now();
  const names = promises.map(({ id, promise }) => ({ id, promise }));
  onEvent({ type: 'started', session: lesson.number, runtime, seed, checks: names });
  const results: CheckResult[] = [];
  const notJudged: NotJudged[] = [];
  let isOver = false;
  for (const each of promises) {
    const { id, promise, chapter, stage } = each;
    if (isOver || waits?.(each, results)) {
      notJudged.push({ id, promise, ...NOT_REACHED });
      continue;
    }
    signal.throwIfAborted();
    onEvent({ type: 'check-started', id, promise });
    const judgment = await judge(each, results);
    if ('reason' in judgment) {
      notJudged.push({ id, promise, ...judgment });
      continue;
    }
    const { failure } = judgment;
    const result: CheckResult = {
      id,
      promise,
      chapter: failure?.chapter ?? chapter,
      hints: helpWith(each, failure, languages),
      ...(stage && { stage }),
      ...judgment,
    };
    const toWrite = failure?.unwritten && (await findToWrite(failure.unwritten, { lesson, languages, code }));
    if (toWrite) result.toWrite = toWrite;
    results.push(result);
    onEvent({ type: 'check-finished', result });
    isOver = endsRun(result);
  }
  const ms = performance.now() - began;
  const result: VerifyResult = {
    session: lesson.number,
    title: lesson.title,
    runtime,
    languages: [...nodeLanguages(options)],
    seed,
    verdict: verdictOf({ results, notJudged }),
    passed: false,
    ms,
    patience: patience.factor,
    results,
    acts: [{ runtime, checks: results.length, ms }],
    notJudged,
    needLive: [],
  };
  onEvent({ type: 'finished', result });
  return result;
}
