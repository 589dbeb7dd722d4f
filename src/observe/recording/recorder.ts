import { appendFile, type FileHandle, mkdir, open, rm } from 'node:fs/promises';
import { rethrowIfBug } from '../../machine/bugs.ts';
import { dateStamp } from '../../machine/files/date-stamp.ts';
import { withChecksum } from '../../machine/files/json-file.ts';
import { isProblem } from '../../verify/outcome.ts';
import type { VerifyResult } from '../../verify/result.ts';
import type { VerifyEvent } from '../../verify/run.ts';
import { clusterOf, type Observed, StackObserver } from '../live/stack-observer.ts';
import type { ClusterEvent, RecordedEvent, RunEvent } from '../model/events.ts';
import { runFile, runIds, runsFolder } from './run-file.ts';

/** Older runs are deleted. */
const MAX_RUNS = 20;

/** The maximum number of events about the nodes to keep for a failed check. */
const MAX_EVENTS = 3_000;

/** Once a run's file has this many bytes, only verdicts are added. */
const MAX_BYTES = 24 * 1024 * 1024;

const STATES: ReadonlySet<string> = new Set(['nodes', 'faults', 'system']);

/**
 * Records a run of `dsc verify`, so that other commands can follow it now and replay it later. The events of
 * the checks are written immediately. What the nodes do is kept in memory, and written only if a check
 * doesn't pass.
 */
export class RunRecorder {
  readonly id: string;
  readonly #file: FileHandle;
  readonly #observer: StackObserver;
  readonly #ended = new AbortController();
  #recent: ClusterEvent[] = [];
  /** The last states before the recent events. */
  readonly #before = new Map<string, ClusterEvent>();
  #bytes = 0;
  #writing: Promise<void> = Promise.resolve();
  readonly #watching: Promise<void>;
  #finished = false;

  private constructor(id: string, file: FileHandle, observed: Observed) {
    this.id = id;
    this.#file = file;
    const see = (event: ClusterEvent) => this.#see(event);
    this.#observer = new StackObserver(observed, see, this.#ended.signal, { isOfCheck: true });
    this.#watching = this.#observer.run();
    // `end` throws it.
    this.#watching.catch(() => {});
  }

  /** Starts a recording. */
  static async begin(workspace: string, observed: Observed): Promise<RunRecorder> {
    const { id, file } = await create(workspace);
    const recorder = new RunRecorder(id, file, observed);
    recorder.#write([{ type: 'cluster', at: Date.now(), cluster: clusterOf(observed) }]);
    return recorder;
  }

  /** Receives the run's events, for `RunOptions.onEvent`. */
  readonly handle = (event: VerifyEvent): void => {
    if (event.type === 'phase-finished') return;
    if (event.type === 'note') {
      this.#write([event]);
      return;
    }
    const runEvent: RunEvent = { type: 'verify', at: Date.now(), run: this.id, event };
    if (event.type === 'check-started') this.#forget(runEvent.at);
    if (event.type === 'finished') this.#finished = true;
    if (event.type === 'check-finished' && isProblem(event.result.outcome)) this.#writeRecent(runEvent);
    else this.#write([runEvent]);
  };

  /** Writes what's left, and ends the recording. @throws a bug in dsc that happened while it observed the nodes */
  async end(): Promise<void> {
    if (!this.#finished)
      this.#write([{ type: 'verify', at: Date.now(), run: this.id, event: { type: 'ended' } }]);
    try {
      await this.#writing.finally(() => this.#ended.abort());
      await this.#watching;
    } finally {
      await this.#file.close();
    }
  }

  #see(event: ClusterEvent): void {
    if (event.type === 'cluster') return;
    this.#recent.push(event);
    if (this.#recent.length > 2 * MAX_EVENTS) this.#keep(this.#recent.slice(-MAX_EVENTS));
  }

  /** Once a new check starts, only the last states still matter. */
  #forget(before: number): void {
    this.#writing = this.#writing.then(() => this.#keep(this.#recent.filter(({ at }) => at >= before)));
  }

  /** Keeps these events, and the last states before them. */
  #keep(kept: ClusterEvent[]): void {
    const those = new Set(kept);
    for (const event of this.#recent) {
      if (STATES.has(event.type) && !those.has(event)) this.#before.set(event.type, event);
    }
    this.#recent = kept;
  }

  /** Writes what the nodes did, and then the verdict. */
  #writeRecent(verdict: RunEvent): void {
    this.#writing = this.#writing.then(async () => {
      await this.#observer.pollMessages().catch(rethrowIfBug);
      const seen = [...this.#before.values(), ...withLatestOfMessages(this.#recent).slice(-MAX_EVENTS)];
      seen.sort((a, b) => a.at - b.at);
      await this.#append(this.#bytes > MAX_BYTES ? [verdict] : [...seen, verdict]);
    });
  }

  #write(events: ClusterEvent[]): void {
    this.#writing = this.#writing.then(() => this.#append(events));
  }

  async #append(events: readonly ClusterEvent[]): Promise<void> {
    const text = events.map((event) => `${withChecksum(event)}\n`).join('');
    this.#bytes += text.length;
    // A full disk must not stop the verification, because the verdict doesn't need the recording.
    await this.#file.appendFile(text).catch(() => {});
  }
}

/** Keeps only the last event about each message. */
function withLatestOfMessages(events: readonly ClusterEvent[]): ClusterEvent[] {
  const last = new Map<number, ClusterEvent>();
  for (const event of events) if (event.type === 'message') last.set(event.seq, event);
  return events.filter((event) => event.type !== 'message' || last.get(event.seq) === event);
}

/**
 * Records a run that's already over.
 * @param cluster what happened in the cluster, perhaps in virtual time
 * @returns its id for `dsc replay`
 */
export async function keepRun(
  workspace: string,
  cluster: readonly RecordedEvent[],
  result: VerifyResult,
): Promise<string> {
  const created = await create(workspace);
  await using file = created.file;
  const { id } = created;
  const at = Date.now();
  const { session, runtime, seed, results } = result;
  const judged = results.filter(({ outcome }) => outcome.kind !== 'not-judged');
  const verify: VerifyEvent[] = [
    {
      type: 'started',
      session,
      runtime,
      seed,
      checks: results.map(({ id, property }) => ({ id, property })),
    },
    ...judged.map((check): VerifyEvent => ({ type: 'check-finished', result: check })),
    { type: 'finished', result },
  ];
  const runEvents = verify.map((event) => ({ type: 'verify', at, run: id, event }));
  const lines = [...cluster, ...runEvents].map((event) => `${withChecksum(event)}\n`);
  await file.appendFile(lines.join(''));
  return id;
}

/** Adds an event to the newest recording, which has ended. That's the one that the panel shows. */
export async function addToLastRun(workspace: string, event: RunEvent['event']): Promise<void> {
  const [id] = await runIds(workspace);
  if (id) await addToRun(workspace, id, [{ type: 'verify', at: Date.now(), run: id, event }]);
}

/** Adds events to a recording that has ended. */
export async function addToRun(
  workspace: string,
  id: string,
  events: readonly RecordedEvent[],
): Promise<void> {
  await appendFile(runFile(workspace, id), events.map((event) => `${withChecksum(event)}\n`).join(''));
}

/**
 * Creates a file with an unused name, because two runs can start in the same second. Deletes all but the last
 * 20 runs.
 */
async function create(workspace: string): Promise<{ id: string; file: FileHandle }> {
  await mkdir(runsFolder(workspace), { recursive: true });
  for (const old of (await runIds(workspace)).slice(MAX_RUNS - 1)) {
    await rm(runFile(workspace, old), { force: true });
  }
  for (let count = 1; ; count++) {
    const id = count === 1 ? dateStamp() : `${dateStamp()}-${count}`;
    try {
      return { id, file: await open(runFile(workspace, id), 'ax') };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}
