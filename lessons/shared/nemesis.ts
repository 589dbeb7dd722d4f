import {
  type CheckContext,
  CLIENT,
  lookAt,
  type RandomChoices,
  type RandomFault,
  randomFaultsOn,
  type UncheckedJson,
} from '../../src/verify/authoring.ts';
import { below, oneOf, type RandomSource, shuffled, streamOf } from './rng.ts';
import { silence, slowDown } from './swarm.ts';

/** What can happen to individual requests between two nodes. */
const MESSAGE_FAULTS = ['lose-request', 'lose-response', 'hold-request', 'hold-response'] as const;
const MAX_MESSAGE_FAULTS = 4;
const MAX_DELAY_MS = 150;
/** How long to wait when asking a node whether it leads, ms. It may be paused. */
const SHORT_TIMEOUT_MS = 20;
/** How soon a healthy node has to serve a request, ms, and how often that time starts over during an election. */
const PROGRESS_WITHIN_MS = 15_000;
const ELECTION_EXTENSIONS = 3;

export interface NemesisOptions {
  /** Called as soon as a node is back. */
  onRestart?: (node: string) => Promise<unknown>;
  /**
   * The path of the nodes' own messages, which can arrive twice. By default, any request can. Set this if nodes forward clients'
   * requests, because HTTP never sends those twice.
   */
  ownPath?: string;
  /** The node that all others send their requests to, if they have no links between them. */
  hub?: string;
}

/** A fault, and the feature that a deep seed has to turn on for it. Without one, every seed has it. */
type Kind = [inject: () => Promise<unknown>, feature?: string];

/**
 * Injects one random fault after another, on nodes and on the links between them. The check context's seed decides
 * which. A deep seed leaves out some kinds, so that the others happen more often, and has a few more.
 */
export class Nemesis {
  readonly #context: CheckContext;
  readonly #nodes: readonly string[];
  readonly #dead = new Set<string>();
  readonly #slowDisks = new Set<string>();
  readonly #options: NemesisOptions;
  /** The random numbers of the next fault. */
  #rng: RandomSource;
  /** The node that the next fault hits, or undefined if any node will do. */
  #victim: string | undefined;

  constructor(context: CheckContext, nodes: readonly string[], options: NemesisOptions = {}) {
    this.#context = context;
    this.#rng = context;
    this.#nodes = nodes;
    this.#options = options;
  }

  /** @param pauseMs the longest time between two faults */
  async injectFaults(faults: number, pauseMs: number): Promise<void> {
    const context = this.#context;
    const kinds = this.#kinds();
    const isOn = ([, feature]: Kind) => !context.isDeep || !feature || context.turnsOn(feature);
    for (let n = 1; n <= faults; n++) {
      if (!this.#begins(`fault ${n}`)) continue;
      // Half of the faults hit the leader, because those matter most.
      this.#victim = below(this.#rng, 2) === 0 ? leaderOf(await this.#healths()) : undefined;
      // Picking from all kinds keeps this fault the same when another kind is left out.
      let kind = oneOf(this.#rng, kinds);
      while (!isOn(kind)) kind = oneOf(this.#rng, kinds);
      await kind[0]();
      await context.elapse(this.#rng.random() * pauseMs);
    }
    if (this.#nodes.length < 3 || !context.turnsOn('combined faults')) return;
    for (const n of [1, 2]) if (this.#begins(`combined fault ${n}`)) await this.#switchMajority(pauseMs);
    if (this.#begins('combined fault 3')) await this.#killInMidRequest(pauseMs);
  }

  /**
   * Makes just enough nodes healthy, while the others stay out of reach for good, and expects each healthy one to
   * serve a request. That's TigerBeetle's liveness mode: faults that end would hide a node that waits for a dead one.
   * Only deep seeds do this.
   *
   * @param what the success: "a write succeeds"
   * @param request tries once, and returns whether it succeeded
   * @param options healthy: which nodes, or how many; by default, a majority
   */
  async expectProgress(
    what: string,
    request: (node: string, healthy: readonly string[]) => Promise<boolean>,
    { healthy: wanted = this.#majority }: { healthy?: number | readonly string[] } = {},
  ): Promise<void> {
    if (!this.#context.isDeep) return;
    // First, dead nodes stay dead. Then the leader that has just served goes missing.
    for (const round of typeof wanted === 'number' && wanted < this.#nodes.length ? [1, 2] : [1]) {
      if (!this.#begins(`progress ${round}`)) continue;
      const first = round === 1 ? [...this.#dead] : [];
      const leader = leaderOf(await this.#healths()) ?? [];
      const order = [...new Set(first.concat(leader, shuffled(this.#rng, this.#nodes)))];
      const chosen = typeof wanted === 'number' ? order.slice(-wanted) : wanted;
      const healthy = this.#nodes.filter((node) => chosen.includes(node));
      await this.#heal();
      await this.#takeAway(order.filter((node) => !healthy.includes(node)));
      await this.#restart(healthy);
      for (const node of healthy) await this.#expectServed(what, node, healthy, request);
    }
  }

  /** Heals all links and disks, and brings all nodes back. */
  async end(): Promise<void> {
    await this.#heal();
    await this.#restart();
  }

  #kinds(): Kind[] {
    const context = this.#context;
    const { proxy } = context;
    const { ownPath = '/' } = this.#options;
    const times = () => 1 + below(this.#rng, MAX_MESSAGE_FAULTS);
    const drawn = ({ draw, feature }: RandomFault): Kind => [() => this.#inject(draw), feature];
    const ofNodes = randomFaultsOn('nodes')
      .map(drawn)
      .toSpliced(1, 0, [() => this.#restart()], [() => this.#cutPower(), 'power failures']);
    const ofLinks: Kind[] = [
      ...randomFaultsOn('links').map(drawn),
      [() => this.#heal()],
      [() => this.#heal()],
      [
        () => proxy.intercept({ ...this.#ends(), action: oneOf(this.#rng, MESSAGE_FAULTS), times: times() }),
        'bad links',
      ],
      [
        () => proxy.intercept({ ...this.#ends(), path: ownPath, action: 'duplicate', times: times() }),
        'bad links',
      ],
    ];
    const kinds = [...ofNodes, ...(this.#nodes.length > 1 ? ofLinks : [[() => this.#heal()] satisfies Kind])];
    if (!context.isDeep || !context.virtual) return kinds;
    return [...kinds, [() => this.#slowDown(this.#node())], [() => silence(context), 'long silences']];
  }

  #inject(draw: RandomFault['draw']): Promise<unknown> {
    const choices: RandomChoices = {
      node: () => this.#node(),
      link: () => this.#link(),
      halves: () => this.#halves(),
      delayMs: () => this.#rng.random() * MAX_DELAY_MS,
    };
    const fault = draw(choices);
    return fault.kind === 'kill' ? this.#kill(fault.node) : this.#context.faults.inject(fault);
  }

  /** Whether this step takes place. If so, it gets its own random numbers. */
  #begins(step: string): boolean {
    this.#rng = streamOf(this.#context, step);
    return !this.#context.leavesOut(step);
  }

  get #majority(): number {
    return Math.floor(this.#nodes.length / 2) + 1;
  }

  async #expectServed(
    what: string,
    node: string,
    healthy: readonly string[],
    request: (node: string, healthy: readonly string[]) => Promise<boolean>,
  ): Promise<void> {
    const names = new Intl.ListFormat('en').format(healthy);
    const when = healthy.length > 1 ? `${names} are up and can reach each other` : `${node} is up`;
    let healths: UncheckedJson[] = [];
    let extensions = ELECTION_EXTENSIONS;
    const probe = async () => {
      if (await request(node, healthy)) return true;
      healths = await this.#healths(healthy);
      return false;
    };
    await this.#context.eventually(`${what} at ${node}, because ${when}`, probe, {
      withinMs: PROGRESS_WITHIN_MS,
      impact: `${node} still doesn't serve its clients, although ${when}`,
      shownBy: () => [lookAt(CLIENT, `gives up on ${node}`)],
      about: { nodes: [node, ...this.#nodes.filter((other) => !healthy.includes(other))] },
      // Votes can split many times in a row.
      isTrying: () => healths.some((health) => health?.role === 'candidate') && extensions-- > 0,
    });
  }

  /** What these nodes say about themselves, unless they're silent. */
  async #healths(nodes = this.#nodes): Promise<UncheckedJson[]> {
    const context = this.#context;
    const options = { timeoutMs: context.virtual ? SHORT_TIMEOUT_MS : context.slackMs };
    const requests = nodes.map((node) => context.node(node).try('GET', '/health', undefined, options));
    return (await Promise.all(requests)).map(({ response }) => response?.body);
  }

  /**
   * A bare majority goes on alone, often with one slow disk, until it loses power. Then the nodes that were away
   * return, with as few of the others as make a majority. Whatever those few have forgotten is gone.
   */
  async #switchMajority(pauseMs: number): Promise<void> {
    await this.end();
    await this.#context.elapse(pauseMs);
    const leader = (this.#rng.random() < 0.75 && leaderOf(await this.#healths())) || [];
    const order = [...new Set([leader, shuffled(this.#rng, this.#nodes)].flat())];
    const away = order.slice(this.#majority);
    await this.#takeAway(away);
    if (this.#context.virtual && this.#rng.random() < 0.75) {
      this.#context.virtual.slowDisk(order[0]!, pauseMs / 4);
      this.#slowDisks.add(order[0]!);
    }
    await this.#context.elapse((0.5 + this.#rng.random()) * pauseMs);
    await Promise.all(this.#nodes.map((node) => this.#kill(node)));
    await this.#heal();
    await this.#restart([...away, ...order.slice(0, this.#majority - away.length)]);
    await this.#context.elapse(pauseMs);
  }

  /** The leader's messages arrive, but it dies before it hears back. Whatever it was working on is half done. */
  async #killInMidRequest(pauseMs: number): Promise<void> {
    const from = leaderOf(await this.#healths());
    if (!from) return;
    await this.end();
    await this.#context.elapse(pauseMs / 4);
    for (const to of this.#nodes.filter((node) => node !== from))
      await this.#context.proxy.intercept({ from, to, action: 'lose-response', times: 0 });
    await this.#context.elapse(pauseMs / 4);
    await this.#kill(from);
    await this.#context.elapse(pauseMs);
  }

  /** Puts nodes out of reach. At most one of them is silent, because a correct node may ask its peers in turn. */
  async #takeAway(nodes: readonly string[]): Promise<void> {
    const { pause, isolate } = this.#context.faults;
    const kill = (node: string) => this.#kill(node);
    for (const [n, node] of nodes.filter((each) => !this.#dead.has(each)).entries()) {
      await (n === 0 ? oneOf(this.#rng, [kill, pause, isolate]) : kill)(node);
    }
  }

  async #slowDown(node: string): Promise<void> {
    if (await slowDown(this.#context, [node])) this.#slowDisks.add(node);
  }

  #speedUp(node: string): void {
    if (this.#slowDisks.delete(node)) this.#context.virtual?.slowDisk(node, 0);
  }

  async #heal(): Promise<void> {
    for (const node of this.#slowDisks) this.#speedUp(node);
    await this.#context.faults.heal();
  }

  async #kill(node: string): Promise<void> {
    if (this.#dead.has(node)) return;
    this.#dead.add(node);
    await this.#context.faults.kill(node);
  }

  /** Starts those of these nodes that are dead. */
  async #restart(nodes: readonly string[] = [...this.#dead]): Promise<void> {
    const dead = nodes.filter((node) => this.#dead.delete(node));
    const restart = async (node: string) => {
      this.#speedUp(node);
      await this.#context.faults.restart(node);
      await this.#options.onRestart?.(node);
    };
    await Promise.all(dead.map(restart));
  }

  /** Kills all nodes at once, and starts them again. Only what's on disk survives. */
  async #cutPower(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => this.#kill(node)));
    await this.#restart();
  }

  #halves(): string[][] {
    const nodes = shuffled(this.#rng, this.#nodes);
    const middle = 1 + below(this.#rng, nodes.length - 1);
    return [nodes.slice(0, middle), nodes.slice(middle)];
  }

  /** Two different nodes. */
  #link(): [from: string, to: string] {
    const from = this.#node();
    const { hub } = this.#options;
    if (hub) return [from === hub ? this.#nodes.find((node) => node !== hub)! : from, hub];
    return [
      from,
      oneOf(
        this.#rng,
        this.#nodes.filter((node) => node !== from),
      ),
    ];
  }

  #ends(): { from: string; to: string } {
    const [from, to] = this.#link();
    return { from, to };
  }

  #node(): string {
    return this.#victim ?? oneOf(this.#rng, this.#nodes);
  }
}

/** The node that leads in the latest term, if there is one. */
function leaderOf(healths: readonly UncheckedJson[]): string | undefined {
  return healths.filter((health) => health?.role === 'leader').sort((a, b) => b.term - a.term)[0]?.id;
}
