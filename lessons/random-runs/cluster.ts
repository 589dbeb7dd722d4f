/**
 * One random run: clients and faults at first, and then a bare majority that has to make progress. It knows nothing about
 * a system except through its adapter.
 */
import type {
  Host,
  RandomRuns,
  RuleViolation,
  RunEvent,
  RunLimits,
  RunNote,
} from '../../src/verify/authoring.ts';
import { below, oneOf, shuffled } from '../shared/rng.ts';
import { chooseMix, LONG_MS, type Mix, TIMES } from './mix.ts';
import { Network } from './network.ts';
import {
  type Cluster,
  type Disk,
  type Entries,
  endOf,
  isBehind,
  Node,
  type Protocol,
  type Transition,
} from './node.ts';
import { RuleChecker } from './rules.ts';
import type { RuleName } from './texts.ts';

/** A healthy majority gets this long for an election, ms. Even bad luck takes only a fraction of it. */
const ELECTION_MS = 60_000;

/** How often the leader may change after the last fault. Old messages can still depose one. */
const LAST_LEADERS = 10;

/** How likely a fault is right after each of these, compared with one right after an election. */
const AIM: Record<Transition, number> = { elected: 1, deposed: 1, voted: 0.2, changed: 0.1, committed: 0.1 };

/** How likely a response that's held back is to arrive right after each of these. */
const RELEASE: Record<Transition, number> = {
  elected: 0.7,
  deposed: 0.3,
  voted: 0,
  changed: 0.1,
  committed: 0,
};

/** Connects one system's protocol to the cluster. */
export interface Adapter extends Entries {
  /** How long a leader may need for each entry that a follower lacks, ms. */
  catchUpMs: number;
  /** Starts the learner's code with what's on the node's disk. */
  start(cluster: RandomCluster, node: Node, load: <Module>(name: string) => Module): Protocol;
}

export class RandomCluster implements Cluster {
  readonly host: Host;
  readonly topic: RandomRuns['topic'];
  readonly mix: Mix;
  readonly ids: string[];
  readonly majority: number;
  readonly nodes = new Map<string, Node>();
  readonly disks = new Map<string, Disk>();
  readonly events: RunEvent[] = [];
  readonly rules: RuleChecker;
  readonly network: Network;
  phase: Cluster['phase'] = 'faults';
  readonly #adapter: Adapter;
  readonly #result = Promise.withResolvers<RuleViolation | undefined>();

  constructor(host: Host, adapter: Adapter, topic: RandomRuns['topic'], { size, untilMs }: RunLimits) {
    this.host = host;
    this.topic = topic;
    this.mix = chooseMix(host);
    this.ids = Array.from({ length: size ?? this.mix.size }, (_, n) => `node${n + 1}`);
    this.majority = Math.floor(this.ids.length / 2) + 1;
    this.rules = new RuleChecker(this, adapter);
    this.network = new Network(this, this.rules);
    this.#adapter = adapter;
    if (untilMs !== undefined) host.after(untilMs, () => this.#end(undefined));
    host.listener = {
      onIdle: (id) => this.rules.observe(this.nodes.get(id)!),
      onPrint: (id, text) => this.note('print', id, text),
      onError: (id, error) => this.fail('no-exception', id, String(error), { error }),
      onEndless: (id, places) => this.fail('no-endless-loop', id, `${id} is stuck in a loop`, { places }),
    };
  }

  /** @returns the first violation of a rule, if there is one */
  play(): Promise<RuleViolation | undefined> {
    this.#fillDisks();
    for (const id of this.ids) this.#start(id);
    this.#haveFaults()
      .then(() => this.#expectProgress())
      .then(() => this.#end(undefined), this.#result.reject);
    return this.#result.promise;
  }

  fail(rule: RuleName, node: string, seen: string, more = {}): void {
    if (this.phase === 'over') return;
    // The node's code goes on until it next waits, and mustn't change the record.
    const events = this.events.map((event) => ({ ...event }));
    this.#end({ rule, node, seen, size: this.ids.length, at: this.host.now, events, ...more });
  }

  note(type: RunNote['type'], node: string, text: string, fields = {}): void {
    this.events.push({ type, at: this.host.now, node, text, fields });
  }

  happens(probability: number): boolean {
    return probability > 0 && this.phase === 'faults' && this.host.random() < probability;
  }

  upTo(limit: number): number {
    return this.host.random() * limit;
  }

  /** Bugs hide right after a node has won, voted, or committed. So that's when faults, old responses, and reads come. */
  onTransition(node: Node, transition: Transition): void {
    const { host, mix } = this;
    if (this.phase !== 'faults') return;
    if (this.happens(AIM[transition] * mix.aimedFaults))
      host.after(this.upTo(2 * mix.latencyMs), () => this.#injectFault(node.id));
    this.network.release(node, RELEASE[transition]);
    if (transition === 'committed' && this.happens(mix.reads)) this.#ask(oneOf(host, this.ids), 'read');
    if (transition !== 'elected') return;
    if (this.happens(0.5)) this.#ask(node.id, 'read');
    if (!mix.hasComebacks) return;
    this.network.heal();
    const longestMs = oneOf(host, [2 * mix.latencyMs, 3 * TIMES.heartbeatMs, 3 * TIMES.heartbeatMs]);
    host.after(this.upTo(longestMs), () => this.#partition(node.id, this.majority, LONG_MS));
  }

  /** Leaves what two earlier leaders might have: each node has part of one log, and node1 may have a stale end. */
  #fillDisks(): void {
    const { firstTerm, logLength } = this.mix;
    const fromFirst = below(this.host, logLength + 1);
    const logOf = (length: number, lastOfFirstTerm: number) =>
      Array.from({ length }, (_, n) => this.#adapter.entry(n + 1, firstTerm + Number(n >= lastOfFirstTerm)));
    for (const id of this.ids) {
      const length = oneOf(this.host, [logLength, below(this.host, logLength + 1)]);
      const isStale = id === 'node1' && this.ids.length > 2 && this.happens(0.5);
      const log = logOf(length, isStale ? length : fromFirst);
      this.disks.set(id, { term: logLength > 0 ? firstTerm + 1 : 0, votedFor: null, log, commitIndex: 0 });
      this.rules.knowEntries(log);
    }
  }

  #start(id: string): void {
    if (this.phase === 'over' || this.nodes.has(id)) return;
    const process = this.host.start(id, (load) => {
      node.protocol = this.#adapter.start(this, node, load);
    });
    const node = new Node(id, process, this.disks.get(id)!, this.host.now);
    this.nodes.set(id, node);
    this.note('start', id, `${id} starts`);
  }

  #kill(id: string): void {
    this.nodes.get(id)?.process.stop();
    if (this.nodes.delete(id)) this.note('kill', id, `${id} killed`);
  }

  #ask(id: string, request: 'write' | 'read'): void {
    const node = this.nodes.get(id);
    if (this.topic !== 'elections') node?.process.after(this.upTo(2), () => node.protocol[request]());
  }

  async #haveFaults(): Promise<void> {
    const { writes, reads, randomFaults, turns } = this.mix;
    for (let turn = 0; turn < turns; turn++) {
      await this.#sleep(1 + this.upTo(2 * TIMES.heartbeatMs));
      let victim = oneOf(this.host, this.ids);
      for (const { id, status } of this.nodes.values()) {
        const share = status.role === 'leader' ? 1 : 0.1;
        while (this.happens(share * writes)) this.#ask(id, 'write');
        while (this.happens(share * reads)) this.#ask(id, 'read');
        if (status.role === 'leader' && this.happens(0.6)) victim = id;
      }
      if (this.happens(randomFaults)) this.#injectFault(victim);
    }
  }

  /** Each fault ends by itself. */
  #injectFault(id: string): void {
    if (this.phase !== 'faults') return;
    const kind = oneOf(this.host, this.mix.faults);
    const ms = kind === 'restart' ? 1 : Math.ceil(this.upTo(this.mix.longestFaultMs));
    const peers = this.ids.length - 1;
    if (kind === 'isolate') {
      this.#partition(id, peers, ms);
    } else if (kind === 'partition') {
      this.#partition(id, 1 + below(this.host, peers), ms);
    } else if (kind === 'cut') {
      const [from, to] = shuffled(this.host, [[id], this.#peersOf(id, 1 + below(this.host, peers))]);
      this.network.cut(from!, to!, ms);
      this.#noteCut(id, `nothing gets from ${from!.join(', ')} to ${to!.join(', ')} for ${ms} ms`);
    } else {
      this.#kill(id);
      this.host.after(ms, () => this.phase === 'faults' && this.#start(id));
    }
  }

  /** @param count how many nodes are on the other side */
  #partition(id: string, count: number, ms: number): void {
    if (this.phase !== 'faults') return;
    const others = this.#peersOf(id, count);
    const side = this.ids.filter((each) => !others.includes(each));
    this.network.cut(side, others, ms);
    this.network.cut(others, side, ms);
    this.#noteCut(id, `${side.join(', ')} cut off for up to ${ms} ms`);
  }

  #noteCut(id: string, text: string): void {
    this.note('fault', id, text, { cuts: this.network.cuts() });
  }

  #peersOf(id: string, count: number): string[] {
    const peers = this.ids.filter((peer) => peer !== id);
    return shuffled(this.host, peers).slice(0, count).sort();
  }

  /** A bare majority on a perfect network has to elect a leader, serve clients, and keep that leader. */
  async #expectProgress(): Promise<void> {
    this.phase = 'calm';
    this.network.heal();
    const members = shuffled(this.host, this.ids).slice(0, this.majority).sort();
    const others = this.ids.filter((id) => !members.includes(id));
    const names = members.join(', ');
    for (const id of members) this.#start(id);
    if (this.mix.minority === 'dead') {
      for (const id of others) this.#kill(id);
    } else {
      this.network.cut(members, others, Infinity);
      this.network.cut(others, members, Infinity);
    }
    this.#noteCut(members[0]!, `only ${names} are connected now`);
    const nodes = members.map((id) => this.nodes.get(id)!);
    const agreed = () => nodes.find(({ id, status }) => nodes.every((node) => node.follows(id, status.term)));
    for (let leaders = 0; leaders < LAST_LEADERS; leaders++) {
      if (!(await this.#waitFor(agreed, ELECTION_MS))) {
        this.fail('elects', mostUpToDate(nodes).id, `${names} agree on no leader in ${ELECTION_MS / 1000} s`);
        return;
      }
      if (await this.#servesAndStays(agreed()!, nodes)) return;
    }
    this.fail('keeps-leader', members[0]!, `${names} lose their leader ${LAST_LEADERS} times in a row`);
  }

  async #servesAndStays(leader: Node, nodes: Node[]): Promise<boolean> {
    const { term } = leader.status;
    const isDeposed = () => !leader.follows(leader.id, term);
    const ms = 2 * LONG_MS + this.mix.rpcTimeoutMs + leader.log.length * this.#adapter.catchUpMs;
    const expect = async (rule: RuleName, { id }: Node, act: string, isDone: () => boolean) => {
      const isInTime = await this.#waitFor(() => isDeposed() || isDone(), ms);
      if (!isInTime) this.fail(rule, id, `${id} hasn't ${act} after ${ms} ms`);
    };
    if (this.topic !== 'elections') {
      const index = leader.log.length + 1;
      this.#ask(leader.id, 'write');
      await expect('commits', leader, `committed entry ${index}`, () => leader.status.commitIndex >= index);
      for (const node of nodes) {
        await expect('applies', node, `applied entry ${index}`, () => node.protocol.hasApplied(index));
      }
    }
    if (this.topic === 'reads') {
      const { servedReads } = leader;
      await expect('serves-reads', leader, 'served a read', () => {
        if (leader.servedReads > servedReads) return true;
        // A read can time out behind a request from before the faults ended, so the client keeps asking.
        this.#ask(leader.id, 'read');
        return false;
      });
    }
    return !(await this.#waitFor(isDeposed, this.mix.quietMs));
  }

  /** @returns whether the condition came true in time */
  async #waitFor(condition: () => unknown, ms: number): Promise<boolean> {
    const deadline = this.host.now + ms;
    while (!condition() && this.host.now < deadline) await this.#sleep(TIMES.heartbeatMs / 2);
    return Boolean(condition());
  }

  /** Never ends if the run does. */
  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => {
      this.host.after(ms, () => {
        for (const node of this.nodes.values()) this.rules.checkTimers(node);
        if (this.phase !== 'over') resolve();
      });
    });
  }

  #end(violation: RuleViolation | undefined): void {
    this.phase = 'over';
    for (const { process } of this.nodes.values()) process.stop();
    this.#result.resolve(violation);
  }
}

/** The node that the others could always vote for. */
function mostUpToDate(nodes: readonly Node[]): Node {
  return nodes.reduce((best, node) => (isBehind(endOf(best.log), endOf(node.log)) ? node : best));
}
