import type { Trial } from '../../src/verify/check.ts';
import { below, type Dice, oneOf, shuffled } from './dice.ts';

/** What can happen to individual requests between two nodes. */
const MISHAPS = ['lose-request', 'lose-response', 'hold-request', 'hold-response'] as const;
const MAX_MISHAPS = 4;
const LOSS = 0.3;
const MAX_DELAY_MS = 150;
/** How long to wait when asking a node whether it leads, ms. It may be paused. */
const IMPATIENCE_MS = 20;

export interface NemesisOptions {
  /** Called as soon as a node is back. */
  onRestart?: (node: string) => Promise<unknown>;
  /**
   * The path of the nodes' own messages, which can arrive twice. By default, any request can. Set this if nodes forward clients'
   * requests, because HTTP never sends those twice.
   */
  ownPath?: string;
}

/**
 * Injects one random fault after another, on nodes and on the links between them. The trial's seed decides
 * which.
 */
export class Nemesis {
  readonly #trial: Trial;
  readonly #nodes: readonly string[];
  readonly #dead = new Set<string>();
  readonly #faults: readonly (() => Promise<unknown>)[];
  readonly #onRestart: (node: string) => Promise<unknown>;
  /** The random numbers of the next fault. */
  #dice: Dice;
  /** The node that the next fault hits, or undefined if any node will do. */
  #victim: string | undefined;

  constructor(
    trial: Trial,
    nodes: readonly string[],
    { onRestart = async () => {}, ownPath = '/' }: NemesisOptions = {},
  ) {
    const { faults, wire } = trial;
    this.#trial = trial;
    this.#dice = trial;
    this.#nodes = nodes;
    this.#onRestart = onRestart;
    this.#faults = [
      () => this.#kill(this.#node()),
      () => this.#restartDead(),
      () => this.#cutPower(),
      () => faults.pause(this.#node()),
      () => faults.isolate(this.#node()),
      () => faults.partition(this.#halves()),
      () => faults.cut(...this.#link()),
      () => faults.loss(LOSS, this.#node()),
      () => faults.delay(this.#dice.random() * MAX_DELAY_MS, this.#node()),
      () => faults.heal(),
      () => faults.heal(),
      () => {
        const [from, to] = this.#link();
        return wire.trap({
          from,
          to,
          action: oneOf(this.#dice, MISHAPS),
          times: 1 + below(this.#dice, MAX_MISHAPS),
        });
      },
      () => {
        const [from, to] = this.#link();
        const times = 1 + below(this.#dice, MAX_MISHAPS);
        return wire.trap({ from, to, path: ownPath, action: 'duplicate', times });
      },
    ];
  }

  /** @param pauseMs the longest time between two faults */
  async rage(faults: number, pauseMs: number): Promise<void> {
    for (let n = 1; n <= faults; n++) {
      const step = `fault ${n}`;
      if (this.#trial.leavesOut(step)) continue;
      this.#dice = { random: () => this.#trial.random(step) };
      // Half of the faults hit the leader, because those matter most.
      this.#victim = below(this.#dice, 2) === 0 ? await this.#leader() : undefined;
      await oneOf(this.#dice, this.#faults)();
      await this.#trial.elapse(this.#dice.random() * pauseMs);
    }
  }

  /** Heals all links, and brings all nodes back. */
  async end(): Promise<void> {
    await this.#trial.faults.heal();
    await this.#restartDead();
  }

  /** The node that leads in the latest term, if there is one. */
  async #leader(): Promise<string | undefined> {
    const options = { timeoutMs: IMPATIENCE_MS };
    const requests = this.#nodes.map((node) =>
      this.#trial.node(node).try('GET', '/health', undefined, options),
    );
    const responses = (await Promise.all(requests)).map(({ response }) => response?.body);
    const leaders = responses.filter((health) => health?.role === 'leader');
    return leaders.sort((a, b) => b.term - a.term)[0]?.id;
  }

  async #kill(node: string): Promise<void> {
    if (this.#dead.has(node)) return;
    this.#dead.add(node);
    await this.#trial.faults.kill(node);
  }

  async #restartDead(): Promise<void> {
    const dead = [...this.#dead];
    this.#dead.clear();
    const restart = async (node: string) => {
      await this.#trial.faults.restart(node);
      await this.#onRestart(node);
    };
    await Promise.all(dead.map(restart));
  }

  /** Kills all nodes at once, and starts them again. Only what's on disk survives. */
  async #cutPower(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => this.#kill(node)));
    await this.#restartDead();
  }

  #halves(): string[][] {
    const nodes = shuffled(this.#dice, this.#nodes);
    const middle = 1 + below(this.#dice, nodes.length - 1);
    return [nodes.slice(0, middle), nodes.slice(middle)];
  }

  /** Two different nodes. */
  #link(): [from: string, to: string] {
    const from = this.#node();
    return [
      from,
      oneOf(
        this.#dice,
        this.#nodes.filter((node) => node !== from),
      ),
    ];
  }

  #node(): string {
    return this.#victim ?? oneOf(this.#dice, this.#nodes);
  }
}
