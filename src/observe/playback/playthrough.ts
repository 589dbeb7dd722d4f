import type { ClientHistory, ImpactDetector } from '../../course/incidents/incident.ts';
import { LOOK_EVERY_MS } from '../../scenario/scenario.ts';
import { type Command, PageCluster } from '../../simulator/browser/cluster.ts';
import { EPOCH } from '../../simulator/world/clock.ts';
import type { CompiledProgram } from '../../simulator/world/program-process.ts';
import type { MessageEvent } from '../../systems/events.ts';
import { hasLeaders } from '../../systems/systems.ts';
import { faultView } from '../fault-view.ts';
import { ClusterModel } from '../model/cluster-model.ts';
import type { ClusterEvent } from '../model/events.ts';
import { SafetyRecord } from '../model/safety-record.ts';
import { PageObserver, type RunPlan } from './observer.ts';

/** Something that the reader does at a virtual moment. */
export interface Action extends Command {
  /** A whole number of virtual ms. Everything that's due by then happens first, so the moment is exact. */
  at: number;
}

/** The nodes' program. For an incident, it also says which impact to look for. */
export type PageProgram = CompiledProgram & { incident?: { impact: ImpactDetector } };

/** How long it takes to see that a message gets lost, ms. */
const LOSS_MS = 60;

/** How long to watch a node react to a message before the next stop, ms. */
const REACTION_MS = 4;

/** One pass through a run, from its beginning. With the same plan and the same actions, it's always the same. */
export class Playthrough {
  readonly model: ClusterModel;
  /** What the clients had seen at the last poll, or the last look for the impact. */
  seen: ClientHistory = { calls: [], people: [] };
  /** In an incident, the first impact that a client has seen. */
  impact: string | undefined;
  /** How many of the actions have happened. */
  done = 0;
  /** Until when messages that aren't routine are on their way, as far as is known, virtual ms. */
  busyUntil = 0;
  /** Moments that are worth a stop, because something has just changed. Virtual ms, in order. */
  readonly stops: number[] = [];
  readonly #cluster: PageCluster;
  readonly #observer: PageObserver;
  readonly #services: readonly string[];
  /** Absent if the system has no leaders. */
  readonly #safety: SafetyRecord | undefined;
  readonly #findImpact: ImpactDetector | undefined;
  /** When to look for the impact next, virtual ms. A chat's screen can show it for only a moment. */
  #lookAt: number;

  /** @param emit called with important news */
  static async begin(
    plan: RunPlan,
    program: PageProgram,
    emit?: (text: string) => void,
  ): Promise<Playthrough> {
    const cluster = new PageCluster(plan, program);
    await cluster.start();
    return new Playthrough(plan, program, cluster, emit);
  }

  private constructor(
    plan: RunPlan,
    { incident }: PageProgram,
    cluster: PageCluster,
    emit?: (text: string) => void,
  ) {
    this.#findImpact = incident?.impact;
    this.#lookAt = incident ? (plan.earliest ?? 0) : Number.POSITIVE_INFINITY;
    this.#cluster = cluster;
    this.#services = plan.about.services;
    this.#observer = new PageObserver(plan, cluster);
    const { system, session } = plan.about;
    if (hasLeaders(system, session)) this.#safety = new SafetyRecord(plan.about);
    this.model = new ClusterModel(emit);
    for (const event of this.#observer.beginning()) this.model.handle(event);
    this.#takeNews();
  }

  /** Virtual ms since the beginning. */
  get now(): number {
    return this.#cluster.now;
  }

  /** @throws UserError if a command makes no sense */
  check(command: Command): void {
    this.#cluster.check(command);
  }

  /** Whether a node responds right now. After a start, that takes a moment. */
  async responds(node: string): Promise<boolean> {
    return (await this.#cluster.ask(node, '/health')) !== undefined;
  }

  /**
   * Lets time pass.
   * @param to virtual ms
   * @param actions the reader's, in order
   * @param isEnough called after each event; stops early if it returns true
   */
  async advance(to: number, actions: readonly Action[], isEnough = () => false): Promise<void> {
    await this.#run(to, actions, isEnough);
    this.model.handle(this.#observer.timers());
  }

  /** Asks the nodes what they know, which takes a moment, but no virtual time. */
  async poll(): Promise<void> {
    for (const event of await this.#observer.poll(this.model.nodes)) this.model.handle(event);
    await this.#lookForImpact();
    // A reply that has got lost is no longer a fault.
    await this.#takeFaults();
    if (!this.#safety) return;
    const at = EPOCH + this.now;
    this.#safety.add(this.model, at, this.#cluster.wipedAt);
    this.model.handle({ type: 'violations', at, violations: this.#safety.violations });
  }

  async #run(to: number, actions: readonly Action[], isEnough: () => boolean): Promise<void> {
    for (;;) {
      const action = actions[this.done];
      const isDue = action !== undefined && action.at <= to;
      const until = Math.min(isDue ? action.at : to, this.#lookAt);
      if (await this.#cluster.turn(until)) {
        // A reader can jump over the moment at which a rule is broken, so the nodes are asked on the way.
        if (this.#takeNews() && this.#safety) await this.poll();
        if (isEnough()) return;
        continue;
      }
      this.#cluster.passTo(until);
      if (until === this.#lookAt) {
        this.#lookAt += LOOK_EVERY_MS;
        await this.#lookForImpact();
        continue;
      }
      if (!isDue) return;
      this.done += 1;
      await this.#do(action);
    }
  }

  async #lookForImpact(): Promise<void> {
    this.seen = await this.#cluster.seen();
    this.impact ??= this.#findImpact?.(this.seen);
  }

  async #do(action: Action): Promise<void> {
    await this.#cluster.do(action);
    this.#takeNews();
    await this.#takeFaults();
  }

  async #takeFaults(): Promise<void> {
    const faults = (await this.#cluster.faults()).map((fault) => faultView(fault, this.#services));
    this.model.handle({ type: 'faults', at: EPOCH + this.now, faults });
  }

  /** @returns whether anything has happened that's worth a stop */
  #takeNews(): boolean {
    const news = this.#observer.news();
    for (const event of news) {
      this.model.handle(event);
      if (isWorthAStop(event)) this.#stopSoon();
      if (event.type === 'message' && !event.routine)
        this.busyUntil = Math.max(this.busyUntil, endOf(event) - EPOCH);
    }
    return news.some(isWorthAStop);
  }

  /** What happens in quick succession is one stop. */
  #stopSoon(): void {
    const last = this.stops.at(-1) ?? Number.NEGATIVE_INFINITY;
    if (last >= this.now) this.stops.pop();
    this.stops.push(this.now + REACTION_MS);
  }
}

/** Until when there's something to see of a message, as far as is known, epoch ms. */
function endOf({ outcome, sentAt, respondedAt, dueAt = sentAt }: MessageEvent): number {
  return outcome.endsWith('-lost') ? (respondedAt ?? sentAt) + LOSS_MS : dueAt;
}

/** Whether a node has changed, or a message that isn't routine has arrived or got lost. */
function isWorthAStop(event: ClusterEvent): boolean {
  if (event.type !== 'message') return event.type === 'nodes';
  const { routine, deliveredAt, respondedAt, outcome } = event;
  return !routine && (outcome !== 'waiting' || (deliveredAt !== null && respondedAt === null));
}
