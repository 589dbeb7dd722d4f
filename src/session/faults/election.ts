/**
 * Watches the election that follows a fault. It reads only `/health`, because a program doesn't have to print
 * traces, and a stack that was started by hand has no proxy.
 */
import { sleep } from '../../machine/wait.ts';
import { faultView } from '../../observe/fault-view.ts';
import type { NodeStatus } from '../../stack/bare-stack.ts';
import type { Stack } from '../../stack/stack.ts';
import type { Leader } from './choose-victim.ts';

/** How often each node is asked, and how long dsc keeps watching after the shortest election timeout, ms. */
const ASK_EVERY_MS = 40;
const WATCH_MS = 3_000;

/**
 * dsc doesn't wait for an election timeout of this many ms or more. The book's experiments set such timeouts, so
 * that the next command runs before the election.
 */
const LONG_TIMEOUT_MS = 5_000;

export interface RoleChange {
  /** When dsc saw it, ms after the fault. */
  afterMs: number;
  node: string;
  term: number;
  kind: 'starts-election' | 'leads' | 'follows' | 'steps-down';
}

type ElectionResult =
  | { kind: 'elected'; leader: Leader; afterMs: number }
  | { kind: 'no-majority'; majority: number; running: number }
  | { kind: 'not-watched'; electionMinMs: number }
  | { kind: 'no-leader'; watchedMs: number };

export interface Election {
  oldLeader: Leader;
  changes: RoleChange[];
  result: ElectionResult;
}

export class ElectionWatch {
  readonly #stack: Stack;
  readonly #oldLeader: Leader;
  readonly #began = performance.now();
  readonly #stop = new AbortController();
  readonly #changes: RoleChange[] = [];
  readonly #polling: Promise<unknown>;

  /** Starts to watch. Call this right before the fault, because an election can be over before Docker confirms a kill. */
  constructor(stack: Stack, oldLeader: Leader, nodes: readonly NodeStatus[]) {
    this.#stack = stack;
    this.#oldLeader = oldLeader;
    this.#polling = Promise.all(nodes.map((node) => this.#poll(node)));
  }

  /** Waits until a new leader has its followers, or the signal aborts. Gives up after a few seconds, or after `withinMs`. */
  async finish(signal: AbortSignal, withinMs = Infinity): Promise<Election> {
    const voters = await votersByNode(this.#stack);
    const timeouts = [...voters.keys()]
      .filter((node) => node !== this.#oldLeader.node)
      .map((node) => Number(this.#stack.environmentOf(node).ELECTION_MIN_MS) || 0);
    const electionMinMs = Math.min(...timeouts);
    const waitMs = electionMinMs < LONG_TIMEOUT_MS ? electionMinMs + WATCH_MS : 0;
    const deadline = this.#elapsedMs + Math.min(waitMs, withinMs);
    while (this.#elapsedMs < deadline && !signal.aborted && !this.#isSettled(voters))
      await sleep(ASK_EVERY_MS, signal);
    const result = this.#result(voters, electionMinMs);
    return { oldLeader: this.#oldLeader, changes: [...this.#changes], result };
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#polling;
  }

  get #elapsedMs(): number {
    return Math.round(performance.now() - this.#began);
  }

  get #winner(): RoleChange | undefined {
    return this.#changes.find(({ kind }) => kind === 'leads');
  }

  async #poll({ name, health: before }: NodeStatus): Promise<void> {
    const { signal } = this.#stop;
    while (!signal.aborted) {
      const health = await this.#stack.health(name);
      const hasChanged = ['role', 'term', 'leader'].some((field) => health?.[field] !== before?.[field]);
      if (health && hasChanged) this.#takeHealth(name, health);
      await sleep(ASK_EVERY_MS, signal);
    }
  }

  #takeHealth(node: string, health: Record<string, unknown>): void {
    const { role, leader } = health;
    const term = Number(health.term ?? 0);
    const old = this.#oldLeader;
    const add = (kind: RoleChange['kind']) => {
      const isKnown = this.#changes.some((it) => it.node === node && it.term === term && it.kind === kind);
      if (!isKnown) this.#changes.push({ afterMs: this.#elapsedMs, node, term, kind });
    };
    if (term < old.term) return;
    if (node === old.node && term === old.term) {
      if (role === 'follower') add('steps-down');
      return;
    }
    // A candidate often wins between two polls.
    if (role === 'candidate' || (role === 'leader' && term > old.term)) add('starts-election');
    if (role === 'leader') add('leads');
    if (role === 'follower' && this.#winner && leader === this.#winner.node) add('follows');
  }

  #isSettled(voters: Voters): boolean {
    if (!this.#winner) return false;
    const decided = this.#changes.filter(({ kind }) => kind === 'leads' || kind === 'follows');
    return (voters.get(this.#winner.node) ?? []).every((voter) => decided.some(({ node }) => node === voter));
  }

  #result(voters: Voters, electionMinMs: number): ElectionResult {
    if (this.#winner) {
      const { node, term, afterMs } = this.#winner;
      return { kind: 'elected', leader: { node, term }, afterMs };
    }
    const majority = Math.floor(this.#stack.services.length / 2) + 1;
    const connected = Math.max(0, ...[...voters.values()].map(({ length }) => length));
    if (connected < majority) return { kind: 'no-majority', majority, running: voters.size };
    if (electionMinMs >= LONG_TIMEOUT_MS) return { kind: 'not-watched', electionMinMs };
    return { kind: 'no-leader', watchedMs: this.#elapsedMs };
  }
}

/** For each running node, the running nodes that it can exchange messages with, including itself. */
type Voters = ReadonlyMap<string, readonly string[]>;

async function votersByNode(stack: Stack): Promise<Voters> {
  const { services } = stack;
  const states = await Promise.all(services.map((node) => stack.state(node)));
  const running = services.filter((_, index) => states[index]!.status === 'running');
  const cuts = (await stack.faults.ledger()).flatMap((fault) => faultView(fault, services).cuts ?? []);
  const isCut = (one: string, other: string) =>
    one !== other && cuts.some((link) => link.includes(one) && link.includes(other));
  return new Map(running.map((node) => [node, running.filter((other) => !isCut(node, other))]));
}
