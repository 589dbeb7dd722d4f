import type { ArmedInterceptor, DirectedRule, Interceptor } from './protocol.ts';
import { seededRandom } from './random.ts';

/** Random numbers, 0 <= x < 1, that decide whether a message is lost, and how long it travels. */
export interface Draws {
  loss: number;
  travel: number;
}

/** What happens to a message. */
export interface Effect {
  lost: false | 'cut' | 'lost';
  /** Additional travel time, ms. */
  delayMs: number;
}

/** An interceptor and what it has caught, which stays available after the interceptor has been disarmed. */
export interface InterceptorState {
  readonly id: number;
  readonly interceptor: Interceptor;
  /** The `seq` of each message it has acted on. */
  readonly caught: number[];
  /** The number of messages it has acted on or will act on. */
  taken: number;
  armed: boolean;
}

const MAX_INTERCEPTORS = 500;

/** The active rules and interceptors. Decides what happens to messages, but doesn't carry it out. */
export class FaultTable {
  /** In the order they were set. */
  #rules: DirectedRule[] = [];
  /** For each direction, all its rules combined. */
  #inForce = new Map<string, DirectedRule>();
  readonly #interceptors = new Map<number, InterceptorState>();
  readonly #generators = new Map<string, () => number>();
  #seed: number;
  #lastInterceptor = 0;

  constructor(seed: number) {
    this.#seed = seed;
  }

  /** A rule for each direction, which combines all its faults. */
  get rules(): DirectedRule[] {
    return [...this.#inForce.values()];
  }

  /** Sets a rule, replacing any earlier rule for the same fault and direction. */
  setRule(rule: DirectedRule): void {
    const { fault, from, to } = rule;
    const isOther = (other: DirectedRule) => other.fault !== fault || other.from !== from || other.to !== to;
    this.#enforce([...this.#rules.filter(isOther), rule]);
  }

  /** Removes all of a fault's rules. @returns the removed rules */
  removeFault(fault: string): DirectedRule[] {
    const removed = this.#rules.filter((rule) => rule.fault === fault);
    this.#enforce(this.#rules.filter((rule) => rule.fault !== fault));
    return removed;
  }

  /** Removes all rules and disarms every interceptor. */
  clear(): void {
    this.#enforce([]);
    for (const set of this.#interceptors.values()) set.armed = false;
  }

  #enforce(rules: DirectedRule[]): void {
    this.#rules = rules;
    this.#inForce = new Map();
    for (const { fault: _, ...rule } of rules) {
      const key = direction(rule.from, rule.to);
      this.#inForce.set(key, { ...this.#inForce.get(key), ...rule });
    }
  }

  isCut(from: string, to: string): boolean {
    return this.#inForce.get(direction(from, to))?.cut === true;
  }

  isSlow(from: string, to: string): boolean {
    return (this.#inForce.get(direction(from, to))?.delayMs ?? 0) > 0;
  }

  /** Decides what happens to a message that's sent now. */
  effect(from: string, to: string, draws: Draws): Effect {
    const { cut = false, loss = 0, delayMs = 0 } = this.#inForce.get(direction(from, to)) ?? {};
    return { lost: cut ? 'cut' : draws.loss < loss && 'lost', delayMs };
  }

  /** Resets the random numbers of every link. */
  reseed(seed: number): void {
    this.#seed = seed;
    this.#generators.clear();
  }

  /**
   * Draws the random numbers for a link's next request and its response. Each link has its own generator, and
   * draws the same number of values for each message. So with the same seed, a link's nth message always gets
   * the same values, no matter what the rules are or what happens on other links.
   */
  drawFor(from: string, to: string): { request: Draws; response: Draws } {
    const link = direction(from, to);
    let random = this.#generators.get(link);
    if (!random) {
      random = seededRandom(this.#seed, link);
      this.#generators.set(link, random);
    }
    // The order of the draws defines what a seed does, so the unused one has to stay.
    const draw = () => ({ loss: random(), unused: random(), travel: random() });
    return { request: draw(), response: draw() };
  }

  setInterceptor(interceptor: Interceptor): InterceptorState {
    const set = { id: ++this.#lastInterceptor, interceptor, caught: [], taken: 0, armed: true };
    this.#interceptors.set(set.id, set);
    this.#interceptors.delete(this.#lastInterceptor - MAX_INTERCEPTORS);
    return set;
  }

  get armedInterceptors(): ArmedInterceptor[] {
    return [...this.#interceptors.values()]
      .filter(({ armed, caught, interceptor: { times } }) => armed && (times === 0 || caught.length < times))
      .map(({ id, interceptor }) => ({ id, interceptor }));
  }

  interceptor(id: number): InterceptorState | undefined {
    return this.#interceptors.get(id);
  }

  removeInterceptor(id: number): void {
    this.#interceptors.delete(id);
  }

  /** Finds the oldest armed interceptor for this request, and counts the request as taken. */
  findInterceptor(from: string, to: string, path: string, body: Buffer): InterceptorState | undefined {
    for (const set of this.#interceptors.values()) {
      const { interceptor } = set;
      const spent = interceptor.times !== 0 && set.taken >= interceptor.times;
      if (!set.armed || spent || interceptor.from !== from || interceptor.to !== to) continue;
      if (interceptor.path !== undefined && !path.startsWith(interceptor.path)) continue;
      if (interceptor.contains !== undefined && !body.includes(interceptor.contains)) continue;
      set.taken++;
      return set;
    }
    return undefined;
  }
}

/** A map key for one direction. */
export function direction(from: string, to: string): string {
  return JSON.stringify([from, to]);
}
