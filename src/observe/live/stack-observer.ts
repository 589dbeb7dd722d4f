import { type AnyLanguage, languageOf } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { type Track, titleOf } from '../../course/workspace/track.ts';
import { rethrowIfBug } from '../../machine/bugs.ts';
import { Queue } from '../../machine/queue.ts';
import { sleep } from '../../machine/wait.ts';
import type { NodeStatus } from '../../stack/bare-stack.ts';
import type { LogLine } from '../../stack/runtime.ts';
import type { Stack } from '../../stack/stack.ts';
import type { Violation } from '../../systems/display.ts';
import {
  CLIENT,
  clientEvent,
  isPending,
  type LogEvent,
  messageEvent,
  progressOf,
  traceEvent,
} from '../../systems/events.ts';
import { MessageReader } from '../../systems/message-reader.ts';
import { journalIn, type Probe } from '../../systems/probe.ts';
import { hasLeaders, type SystemView, systemNamed } from '../../systems/systems.ts';
import { parseTrace, type TraceLine } from '../../systems/trace-line.ts';
import { faultView } from '../fault-view.ts';
import { ClusterModel } from '../model/cluster-model.ts';
import type { Cluster, ClusterEvent } from '../model/events.ts';
import { roleIn } from '../model/known-nodes.ts';
import { moreIn, type NodeView } from '../model/node-view.ts';
import type { Answers } from '../model/safety-record.ts';
import { violationsIn } from '../model/violations.ts';
import { HttpAsker } from './http-asker.ts';
import { hasChangedSince, SafetyWatch } from './safety-watch.ts';

/** The stack to observe, and its session. */
export interface Observed {
  stack: Stack;
  lesson: Lesson;
  track: Track;
  /** The language of each service, in order. If there are more services, the rest use the last one. */
  languages: readonly AnyLanguage[];
}

export interface ObserveOptions {
  /** How many messages to look at each time. If there are more, only their number is reported. */
  maxMessages?: number;
  /** Set for the recording of a check, which records its own requests. Its replay finds the safety violations. */
  isOfCheck?: boolean;
}

export const POLL_EVERY_MS = 400;

/** Nodes spend at most 1/25 of their time on our requests. */
const GENTLE = 25;
const LONGEST_PAUSE_MS = 5_000;

/** With longer pauses between two polls, a table is visibly behind the drawing next to it, ms. */
const NOTICEABLE_PAUSE_MS = 1_500;

const MAX_MESSAGES = 400;
const MAX_TEXT = 1_024;

/** How many pending messages to look at again in one poll. If there are more, they take turns. */
const MAX_PENDING = 150;

/** How many lines of each node's output are reported at first. */
const FIRST_LINES = 10;

/**
 * Events that a busy node traces thousands of times, and how many of them are reported per second and node.
 */
const OFTEN: ReadonlySet<string> = new Set(['apply', 'deliver', 'send', 'recv']);
const MAX_FREQUENT_LINES = 20;

/** How many requests from clients are reported per second and node. The rest are only counted. */
const MAX_REQUESTS = 50;

/** How many lines of a node's output are reported per second. */
const MAX_LINES = 200;

/** Longer lines are cut off after this many characters. */
const LONGEST_LINE = 400;

/** What's reported about a stack as a whole. */
export function clusterOf({ stack, lesson, languages, track }: Observed): Cluster {
  return {
    session: lesson.number,
    title: titleOf({ lesson, track }),
    system: lesson.system,
    runtime: stack.runtimeName,
    project: stack.project,
    services: stack.services,
    languages: stack.services.map((_, index) => languageOf(languages, index)),
    proxied: stack.placement.control !== undefined,
  };
}

/** The broken rules that any screen has proved, and those that the nodes' answers prove right now. */
export async function violationsNow(observed: Observed, signal: AbortSignal): Promise<Violation[]> {
  const { system, number } = observed.lesson;
  if (!hasLeaders(system, number) && !systemNamed(system).violations) return [];
  const model = new ClusterModel();
  model.cluster = clusterOf(observed);
  await new StackObserver(observed, (event) => model.handle(event), signal).pollOnce();
  return violationsIn(model);
}

/**
 * Observes a stack without disturbing it, and reports events. If a node, the proxy, or the engine doesn't
 * respond, it tries again later.
 */
export class StackObserver {
  readonly #observed: Observed;
  readonly #emit: (event: ClusterEvent) => void;
  readonly #signal: AbortSignal;
  readonly #options: ObserveOptions;
  /**
   * Both remember earlier responses, so they're replaced once a node might have other code or data. Nothing that they
   * know is older than `since`, epoch ms.
   */
  #asking: { asker: HttpAsker; probe: Probe<SystemView>; since: number } | undefined;
  readonly #safety: SafetyWatch | undefined;
  readonly #messageReader: MessageReader;
  /** The last reported state of each type. */
  readonly #emitted = new Map([['violations', JSON.stringify({ violations: [] })]]);
  /** The last poll of the nodes, what their /health said, and when it began, epoch ms. */
  #polled: { nodes: NodeView[]; health: Map<string, Record<string, unknown>>; at: number } | undefined;
  #lastSeq = -1;
  #lastClientSeq = 0;
  /** How many requests from clients were skipped since the last poll for messages. */
  #skipped = 0;
  /** The last reported progress of each pending message, by `seq`. Those that were looked at last come last. */
  readonly #pending = new Map<number, string>();
  /** Makes sure that only one poll for messages runs at a time. */
  readonly #polls = new Queue();

  /** @param signal stops it */
  constructor(
    observed: Observed,
    emit: (event: ClusterEvent) => void,
    signal: AbortSignal,
    options: ObserveOptions = {},
  ) {
    this.#observed = observed;
    this.#emit = (event) => {
      if (!signal.aborted) emit(event);
    };
    this.#signal = signal;
    this.#options = options;
    const { system, number } = observed.lesson;
    this.#messageReader = new MessageReader(system, number);
    if (hasLeaders(system, number) && !options.isOfCheck)
      this.#safety = new SafetyWatch(observed.stack, system);
  }

  /**
   * Reports events until the signal aborts.
   * @throws a bug in dsc, as soon as it happens. The caller still has to abort the signal.
   */
  async run(): Promise<void> {
    const track = this.#observed.track.label;
    this.#emit({
      type: 'cluster',
      at: Date.now(),
      cluster: clusterOf(this.#observed),
      ...(track && { track }),
    });
    await Promise.all([
      this.#repeat(() => this.#pollNodes()),
      this.#repeat(() => this.#pollFaults()),
      this.#repeat(() => this.pollMessages()),
      this.#repeat(() => this.#pollSystem()),
      ...this.#observed.stack.services.map((node) => this.#repeat(() => this.#followLog(node))),
    ]);
  }

  /** Reports the state of the nodes and of their system once. */
  async pollOnce(): Promise<void> {
    await this.#pollNodes();
    await this.#pollSystem();
  }

  /** Reports the messages that the nodes have sent so far. */
  pollMessages(): Promise<void> {
    return this.#polls.run(() => this.#emitMessages());
  }

  /**
   * Keeps polling until the signal aborts, even if a poll fails, unless that's a bug in dsc.
   * @param poll returns how long to leave the nodes alone, ms, or nothing
   */
  async #repeat(poll: () => Promise<unknown>): Promise<void> {
    while (!this.#signal.aborted) {
      const pauseMs = await poll().catch(rethrowIfBug);
      await sleep(Math.max(POLL_EVERY_MS, Number(pauseMs ?? 0)), this.#signal);
    }
  }

  async #pollNodes(): Promise<void> {
    const { stack, languages } = this.#observed;
    // The checks move the nodes to other ports.
    if (!this.#options.isOfCheck) await stack.reload();
    // The states are read first. Waiting for a silent node's /health takes a while.
    const at = Date.now();
    const status = await stack.status();
    const health = new Map(
      status.flatMap((node) => (node.health ? [[node.name, node.health] as const] : [])),
    );
    // Something besides dsc might have restarted a node that didn't respond last time.
    if ([...health.keys()].some((name) => !this.#polled?.health.has(name))) this.#asking = undefined;
    const nodes = status.map((node, index) => nodeView(node, languageOf(languages, index)));
    this.#polled = { nodes, health, at };
    this.#emitState('nodes', { nodes }, at);
    await this.#checkSafety({ nodes }, at);
  }

  /** @param at no later than when the nodes gave these answers, epoch ms */
  async #checkSafety(answers: Answers, at: number): Promise<void> {
    if (this.#safety) this.#emitState('violations', { violations: await this.#safety.add(answers, at) });
  }

  async #pollFaults(): Promise<void> {
    const { stack } = this.#observed;
    const faults = await stack.faults.inForce();
    this.#emitState('faults', { faults: faults.map((fault) => faultView(fault, stack.services)) });
  }

  /** @returns how long to leave the nodes alone, ms */
  async #pollSystem(): Promise<number> {
    if (!this.#polled) return 0;
    const { nodes, health, at } = this.#polled;
    const { stack, lesson } = this.#observed;
    const { isOfCheck } = this.#options;
    const newProbe = () => systemNamed(lesson.system).probe(lesson.number);
    this.#asking ??= {
      asker: new HttpAsker((node) => stack.url(node), this.#signal),
      probe: newProbe(),
      since: at,
    };
    const asking = this.#asking;
    if (!isOfCheck) await stack.reload();
    const isChecked = isOfCheck || stack.isLent;
    // Nothing records when such nodes are wiped, so a probe mustn't remember their entries.
    if ((isChecked || stack.isByHand) && hasLeaders(lesson.system, lesson.number)) asking.probe = newProbe();
    const { asker, probe, since } = asking;
    const journal = async (node: string) => (isOfCheck ? journalIn(await stack.readData(node)) : []);
    const isAsked = !isChecked || probe.askGivenCodeOnly;
    const view = isAsked
      ? await probe.poll({ nodes, health, asker, ...(isChecked && { journal }) })
      : undefined;
    if (!isChecked && !stack.isByHand && (await this.#hasChangedSince(since))) {
      this.#asking = undefined;
      return 0;
    }
    // A replay has to know how old a view is.
    if (isOfCheck) this.#emitted.delete('system');
    const pauseMs = Math.min(LONGEST_PAUSE_MS, GENTLE * asker.takeSpentMs());
    const isSlow = !isOfCheck && pauseMs > NOTICEABLE_PAUSE_MS;
    this.#emitState('system', view ? { view, ...(isSlow && { isSlow }) } : {});
    if (!isChecked) await this.#checkSafety({ view }, at);
    return pauseMs;
  }

  /** Whether any node has been started, wiped, or lent to the checks since a moment, epoch ms. */
  async #hasChangedSince(at: number): Promise<boolean> {
    const { stack } = this.#observed;
    const history = await stack.history();
    return !history || stack.services.some((node) => hasChangedSince(at, node, history));
  }

  async #emitMessages(): Promise<void> {
    const { stack } = this.#observed;
    if (this.#skipped > 0) this.#emit({ type: 'left-out', at: Date.now(), messages: this.#skipped });
    this.#skipped = 0;
    if (!stack.placement.control) return;
    const first = this.#lastSeq < 0;
    const most = first ? 50 : (this.#options.maxMessages ?? MAX_MESSAGES);
    const asked = new Map([...this.#pending].slice(0, MAX_PENDING));
    const preview = { most, text: MAX_TEXT, also: [...asked.keys()] };
    const messages = await stack.proxy.preview(Math.max(0, this.#lastSeq), preview);
    const newest = messages.at(-1)?.seq ?? 0;
    const oldestNew = messages.find(({ seq }) => seq > this.#lastSeq)?.seq;
    if (!first && oldestNew !== undefined && oldestNew > this.#lastSeq + 1) {
      this.#emit({ type: 'left-out', at: Date.now(), messages: oldestNew - this.#lastSeq - 1 });
    }
    this.#lastSeq = Math.max(0, this.#lastSeq, newest);
    for (const seq of asked.keys()) this.#pending.delete(seq);
    for (const message of messages) {
      const progress = progressOf(message);
      if (isPending(message)) this.#pending.set(message.seq, progress);
      if (progress !== asked.get(message.seq)) this.#emit(messageEvent(message, this.#messageReader));
    }
  }

  /** Follows what a node prints. */
  async #followLog(node: string): Promise<void> {
    const { stack } = this.#observed;
    const follow = { follow: true, signal: this.#signal, tail: FIRST_LINES };
    let second = 0;
    let often = 0;
    let lines = 0;
    let requests = 0;
    for await (const line of stack.logs(node, follow)) {
      const now = Math.floor(Date.now() / 1000);
      if (now !== second) {
        second = now;
        often = 0;
        lines = 0;
        requests = 0;
      }
      const trace = parseTrace(line.text);
      // A leader can step down between two polls.
      if (trace?.event === 'state' && trace.more.role === 'leader' && !stack.isByHand) {
        const at = Math.min(trace.ts - (await stack.clock.offset()).toleranceMs, Date.now());
        await this.#checkSafety({ nodes: [{ name: node, ...roleIn(trace.more) }] }, at);
      }
      if (trace?.event === 'recv' && trace.msg?.from === CLIENT && !this.#options.isOfCheck) {
        if (++requests > MAX_REQUESTS) this.#skipped += 1;
        else this.#emit(clientEvent(node, trace, --this.#lastClientSeq));
        continue;
      }
      const event = logEvent(line, trace, stack.placement.control !== undefined);
      if (!event) continue;
      if (OFTEN.has(event.trace ?? '') && ++often > MAX_FREQUENT_LINES) continue;
      if (++lines <= MAX_LINES) this.#emit(event);
      if (lines === MAX_LINES + 1) this.#emit({ ...event, text: '... some output was left out ...' });
    }
  }

  /** Reports states that have changed. */
  #emitState(type: 'nodes' | 'faults' | 'system' | 'violations', state: object, at = Date.now()): void {
    const text = JSON.stringify(state);
    if (this.#emitted.get(type) === text) return;
    this.#emitted.set(type, text);
    this.#emit({ type, at, ...state } as ClusterEvent);
  }
}

function nodeView({ name, url, state, health }: NodeStatus, language: string): NodeView {
  return {
    name,
    url,
    language,
    status: state.status,
    ...(state.status === 'exited' && { exitCode: state.exitCode }),
    ...('exceededBytes' in state && { isOutOfMemory: true }),
    responds: health !== undefined,
    ...roleIn(health ?? {}),
    more: moreIn(health ?? {}),
  };
}

/** @returns undefined for the trace of a message that the proxy reports, too */
function logEvent(
  { node, at, text }: LogLine,
  trace: TraceLine | undefined,
  proxied: boolean,
): LogEvent | undefined {
  if (!trace) return { type: 'log', at: at ?? Date.now(), node, text: text.slice(0, LONGEST_LINE) };
  if (proxied && (trace.event === 'send' || trace.event === 'recv')) return undefined;
  const event = traceEvent(node, trace);
  return { ...event, text: event.text.slice(0, LONGEST_LINE) };
}
