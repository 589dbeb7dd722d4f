import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { BareStack } from '../../stack/bare-stack.ts';
import { seededRandom } from '../../stack/proxy/random.ts';
import type { Output } from '../../stack/runtime.ts';
import { listWords } from '../../systems/display.ts';
import type {
  Check,
  CheckContext,
  ClientSocket,
  EventuallyOptions,
  Explanation,
  FailureDetails,
  Faults,
  NodeClient,
  NodeResponse,
  Simulation,
  StatusHarm,
  VirtualFaults,
} from '../check.ts';
import { NOT_IMPLEMENTED } from '../report/not-implemented.ts';
import type { MessageStep } from '../report/steps.ts';
import type { Run } from '../run.ts';
import { FIRST_DEEP_SEED } from '../seeds.ts';
import { CheckProxy } from './check-proxy.ts';
import { CheckRecord } from './check-record.ts';
import { openClientSocket } from './client-socket.ts';
import { describeDifference } from './difference.ts';
import { CheckEnded, CheckInconclusive, PropertyBroken, TooLate } from './endings.ts';
import { RecordingClient } from './node-client.ts';
import { recordedFaults, recordedVirtualFaults } from './recorded-faults.ts';
import { scaledSettings, type TimeoutScale } from './timeout-scale.ts';

const CALL_TIMEOUT_MS = 5_000;
const EVENTUALLY_WITHIN_MS = 10_000;
/** How many times the limit of `eventually` can start over. */
const MAX_EXTENSIONS = 8;
const TERMINATE_WITHIN_MS = 10_000;
const MAX_EVIDENCE = 12;

/** A check context on live or simulated nodes. `end` undoes its faults, but keeps `record` for explaining a failure. */
export class StackContext implements CheckContext {
  readonly check: Check;
  readonly stack: BareStack;
  readonly services: readonly string[];
  readonly settings: Readonly<Record<string, string>>;
  readonly faults: Faults;
  readonly virtual: VirtualFaults | undefined;
  readonly isDeep: boolean;
  readonly proxy: CheckProxy;
  readonly record: CheckRecord;
  /** When the nodes had started and the check itself began, in epoch ms; undefined before that. */
  begunAt: number | undefined;
  readonly #timeoutScale: TimeoutScale;
  /** The seed of the whole run. The check's random numbers depend only on this and its id. */
  readonly #seed: number;
  readonly #streams = new Map<string, () => number>();
  readonly #features = new Map<string, boolean>();
  readonly #simulation: Simulation | undefined;
  readonly #ended = new AbortController();
  readonly #signal: AbortSignal;
  readonly #outputs = new Map<string, Output>();
  #movesBefore = Number.POSITIVE_INFINITY;
  #count = 0;

  /** @param signal aborts anything that's still waiting */
  constructor(check: Check, { stack, timeoutScale, seed, simulation, onEvent }: Run, signal: AbortSignal) {
    this.check = check;
    this.stack = stack;
    this.services = check.services;
    this.settings = scaledSettings(check, timeoutScale);
    this.record = new CheckRecord(onEvent);
    this.faults = recordedFaults(stack, this.record);
    this.virtual = simulation && recordedVirtualFaults(simulation, this.record);
    this.isDeep = seed >= FIRST_DEEP_SEED && check.deepSeeds !== undefined;
    this.#timeoutScale = timeoutScale;
    this.#seed = seed;
    this.#simulation = simulation;
    this.#signal = AbortSignal.any([signal, this.#ended.signal]);
    const isStopped = (node: string) => !this.services.includes(node) || this.record.stopped.has(node);
    this.proxy = new CheckProxy(stack, this.#signal, isStopped);
  }

  /**
   * Starts the nodes, with empty data if `fresh` is set. Their output is kept from the start, but the proxy's messages
   * only once they're running.
   */
  async begin(fresh: boolean, signal: AbortSignal): Promise<void> {
    const marks = this.services.map(async (service) => {
      this.#outputs.set(service, await this.stack.outputFromNow(service));
    });
    await Promise.all(marks);
    await this.stack.run(this.services, this.settings, { fresh, signal });
    this.begunAt = Date.now();
    this.#movesBefore = this.stack.placement.moved.length;
    await this.proxy.begin();
    await this.stack.proxy.seed(Math.floor(this.random() * 2 ** 31));
  }

  /**
   * The node, if any, whose port another program took while it was down. That program might have responded in
   * its place.
   */
  async lostPort(): Promise<{ node: string; port: number } | undefined> {
    const [moved] = this.stack.placement.moved.slice(this.#movesBefore);
    if (moved) return { node: moved.service, port: moved.wanted };
    for (const node of this.services) {
      if (await this.stack.hasLostPort(node))
        return { node, port: Number(new URL(this.stack.url(node)).port) };
    }
    return undefined;
  }

  /** Stops the fake peers and undoes the faults. The next run of the stack starts killed nodes again. */
  async end(): Promise<void> {
    this.#ended.abort(new CheckEnded());
    await this.proxy.end().finally(() => this.stack.faults.heal());
  }

  node(name: string): NodeClient {
    const timeoutMs = this.scaleTimeout(CALL_TIMEOUT_MS);
    this.stack.url(name); // Throws if there is no such node.
    return new RecordingClient(name, () => this.stack.url(name), this.record, timeoutMs, this.#signal);
  }

  connect(node: string, path: string, name: string): Promise<ClientSocket> {
    const url = this.stack.url(node) + path;
    const timeoutMs = this.scaleTimeout(CALL_TIMEOUT_MS);
    return openClientSocket({ name, node, url, record: this.record, timeoutMs, signal: this.#signal });
  }

  async tryConnect(node: string, path: string, name: string): Promise<ClientSocket | undefined> {
    try {
      return await this.connect(node, path, name);
    } catch (error) {
      if (error instanceof PropertyBroken) return undefined;
      throw error;
    }
  }

  broken(how: FailureDetails): never {
    throw new PropertyBroken(this.#withEvidence(how));
  }

  expect(condition: boolean, how: FailureDetails | (() => FailureDetails)): asserts condition {
    if (!condition) this.broken(typeof how === 'function' ? how() : how);
  }

  expectStatus(response: NodeResponse, statuses: number | number[], what: string, harm?: StatusHarm): void {
    const { status, body } = response;
    const wanted = [statuses].flat();
    if (wanted.includes(status)) return;
    const mismatch = {
      expected: `${what} gets a ${wanted.join(' or ')}`,
      seen: `${status} ${JSON.stringify(body)}`,
      inWords: `${what} gets a ${status} instead of a ${wanted.join(' or ')}`,
    };
    if (harm?.status === status)
      this.broken({ ...mismatch, impact: harm.impact, shownBy: [...(harm.after ?? []), response] });
    const impact = status >= 500 ? `${what} fails with a ${status}` : undefined;
    this.broken({ ...mismatch, impact, shownBy: [response] });
  }

  expectEqual(actual: unknown, expected: unknown, what: string, explanation?: Explanation): void {
    this.expect(isDeepStrictEqual(actual, expected), () => ({
      ...describeDifference(actual, expected, what),
      ...explanation,
    }));
  }

  lastRequest(node: string, route: string, containing = ''): MessageStep | undefined {
    return this.record.messages.findLast(({ to, method, path, body, returnedAt }) => {
      const isOnRoute = to === node && `${method} ${path.split('?')[0]}` === route;
      return isOnRoute && returnedAt !== null && body.includes(containing);
    });
  }

  async eventually<T>(
    what: string,
    probe: () => Promise<T | undefined | null | false> | T | undefined | null | false,
    options: EventuallyOptions = {},
  ): Promise<T> {
    const withinMs = this.scaleTimeout(options.withinMs ?? EVENTUALLY_WITHIN_MS);
    const began = this.#awakeMs();
    let deadline = began + withinMs;
    let extensions = MAX_EXTENSIONS;
    let isSoon = true;
    let pauseMs = 10;
    for (;;) {
      this.#signal.throwIfAborted();
      if (isSoon && this.#awakeMs() > began + withinMs / 4) {
        isSoon = false;
        // Don't keep waiting for code that isn't written yet.
        if (await this.#meetsStub()) {
          deadline = 0;
          extensions = 0;
        }
      }
      const late = this.#awakeMs() > deadline;
      // Asked before the last probe, or the nodes could catch up in between.
      const isSettled = late && (await options.isSettled?.());
      const value = await probe();
      if (value !== undefined && value !== null && value !== false) return value;
      if (late && extensions > 0 && options.isTrying?.()) {
        extensions -= 1;
        deadline += withinMs;
      } else if (late) {
        const how = this.#withEvidence(describeWait(what, this.#awakeMs() - began, options));
        throw isSettled ? new PropertyBroken({ ...how, conclusive: true }) : new TooLate(how);
      }
      await this.#wait(pauseMs);
      pauseMs = Math.min(100, pauseMs * 1.5);
    }
  }

  async holds(
    what: string,
    probe: () => Promise<FailureDetails | undefined>,
    options: { forMs: number },
  ): Promise<void> {
    const deadline = this.#awakeMs() + options.forMs;
    for (;;) {
      const isLast = this.#awakeMs() >= deadline;
      const breach = await probe();
      if (breach) this.broken({ ...breach, expected: breach.expected || what });
      if (isLast) return;
      await this.#wait(25);
    }
  }

  elapse(ms: number): Promise<void> {
    return this.#wait(ms);
  }

  inconclusive(why: string, next: string): never {
    throw new CheckInconclusive(why, next);
  }

  fact(text: string): void {
    this.record.facts.push(text);
  }

  note(text: string): void {
    this.record.note(text);
  }

  scaleTimeout(ms: number): number {
    return Math.round(ms * this.#timeoutScale.factor);
  }

  get slackMs(): number {
    return this.#timeoutScale.slackMs;
  }

  unique(prefix: string): string {
    // A live node could keep data from earlier checks outside DATA_DIR.
    const run = this.#simulation ? '' : this.record.began.toString(36).slice(-5);
    return `${prefix}-${run}${++this.#count}`;
  }

  random(stream = ''): number {
    let random = this.#streams.get(stream);
    if (!random) {
      random = seededRandom(this.#seed, `${this.check.id} ${stream}`.trim());
      this.#streams.set(stream, random);
    }
    return random();
  }

  leavesOut(step: string): boolean {
    return this.#simulation?.leavesOut(step) ?? false;
  }

  turnsOn(feature: string, oneIn = 2): boolean {
    if (this.isDeep && !this.#features.has(feature)) {
      const turn = Math.floor(seededRandom(Math.floor(this.#seed / oneIn), feature)() * oneIn);
      this.#features.set(feature, this.#seed % oneIn === turn && !this.leavesOut(feature));
    }
    return this.#features.get(feature) ?? false;
  }

  /** A line that names the features that are turned on, if there are any. */
  describeFeatures(): string[] {
    const on = [...this.#features].flatMap(([feature, isOn]) => (isOn ? feature : []));
    return on.length > 0 ? [`this bad day had ${listWords(on)}`] : [];
  }

  afterMessages(count: number): Promise<void> {
    if (!this.#simulation) throw new Error(`${this.check.id} can only run in virtual time`);
    return this.#simulation.afterMessages(count);
  }

  readData(node: string): Promise<Map<string, Buffer>> {
    return this.stack.readData(node);
  }

  async writeData(node: string, path: string, content: Buffer): Promise<void> {
    this.record.fault(`dsc changed ${path} on ${node}`, node);
    await this.stack.writeData(node, path, content);
  }

  async terminate(node: string): Promise<{ exitCode: number | null; ms: number; isBySignal: boolean }> {
    this.record.shutdown(node);
    const ending = await this.stack.terminate(node, this.scaleTimeout(TERMINATE_WITHIN_MS));
    const state = await this.stack.state(node);
    const isBySignal = state.status === 'exited' && state.signal === 'SIGTERM';
    return { ms: ending.ms, exitCode: isBySignal ? 143 : ending.exitCode, isBySignal };
  }

  async output(node: string): Promise<string[]> {
    return (await this.#outputs.get(node)?.()) ?? [];
  }

  /** Whether a node has reached an exercise that isn't written yet. */
  async #meetsStub(): Promise<boolean> {
    const outputs = await Promise.all(this.services.map((node) => this.output(node)));
    return outputs.flat().some((line) => NOT_IMPLEMENTED.test(line));
  }

  #withEvidence(how: FailureDetails): FailureDetails {
    const evidence = [...this.record.notes, ...(how.evidence ?? [])].slice(-MAX_EVIDENCE);
    return { ...how, evidence: [...evidence, ...this.describeFeatures()] };
  }

  /** A monotonic clock that leaves out skipped virtual time, in ms. */
  #awakeMs(): number {
    return performance.now() - this.record.skippedMs;
  }

  async #wait(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.#signal }).catch(() => this.#signal.throwIfAborted());
  }
}

/** The failure of `eventually`. A wait that ends proves no "never", so the impact says how long it lasted. */
function describeWait(expected: string, waitedMs: number, options: EventuallyOptions): FailureDetails {
  const { hints } = options;
  const waited = `${(waitedMs / 1000).toFixed(1)} s`;
  const seen = options.seen?.() ?? `it still hadn't happened after ${waited}`;
  const about = typeof options.about === 'function' ? options.about() : options.about;
  const how = { expected, seen, about, ...(hints && { hints }) };
  const impact = typeof options.impact === 'function' ? options.impact() : options.impact;
  const shownBy = options.shownBy?.();
  return shownBy ? { ...how, shownBy, impact: impact && `after ${waited}, ${impact}` } : how;
}
