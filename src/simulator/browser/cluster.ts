import type { ClientHistory } from '../../course/incidents/incident.ts';
import { parseBody } from '../../machine/parse-body.ts';
import { Queue } from '../../machine/queue.ts';
import type { Screen } from '../../scenario/chat-screen.ts';
import type { Request } from '../../scenario/request-items.ts';
import { CALL_WITHIN_MS, type Driver, interceptorFor, Runner } from '../../scenario/runner.ts';
import { type Action, badStep, CLIENT, parseStep } from '../../scenario/step.ts';
import { definitionOf } from '../../stack/faults/fault.ts';
import { Faults, type LinkFaults } from '../../stack/faults/faults.ts';
import { type FaultInForce, lostReplies } from '../../stack/faults/in-force.ts';
import { PassingLedger } from '../../stack/faults/ledger.ts';
import { findLinks, instrumented } from '../../stack/links.ts';
import type { ProxyMessage } from '../../stack/proxy/protocol.ts';
import type { Placement } from '../../stack/runtime.ts';
import { SimulatedRuntime, type SimulatedService, type StateChange } from '../runtime.ts';
import { EPOCH } from '../world/clock.ts';
import { ClientRequest } from '../world/http-client.ts';
import type { WholeResponse } from '../world/network.ts';
import type { CompiledProgram } from '../world/program-process.ts';
import { World } from '../world/world.ts';
import { Host } from './host.ts';
import { PageProcess, type Wait } from './page-process.ts';

/** What a cluster's run depends on, besides the reader. Plain JSON. */
export interface ClusterPlan {
  seed: number;
  services: SimulatedService[];
  /** Those who use a chat. Each of them runs the course's own client. */
  people?: SimulatedService[];
  /** The least and the most time that the proxy adds to a message, ms. Default: long enough to be seen. */
  travelMs?: readonly [number, number];
}

/** Something that a reader does, as the words of a scenario's step. */
export interface Command {
  do: string;
  args: string[];
}

/** How long a message takes from one node to another, ms. */
const TRAVEL_MS = [15, 30] as const;

/** A cluster that runs in a page, one event at a time. Between two calls, nothing happens. */
export class PageCluster {
  readonly #services: readonly SimulatedService[];
  readonly #people: readonly SimulatedService[];
  readonly #world: World;
  readonly #host: Host;
  readonly #runtime: SimulatedRuntime;
  readonly #nodes = new Map<string, PageProcess>();
  readonly #faults: Faults;
  /** People aren't nodes: a node that's cut off from the others still has its clients. */
  readonly #faultsOfPeople: Faults;
  readonly #driver: Driver;
  readonly #runner: Runner;
  readonly #asks = new Queue();
  /** Known once the cluster has started. */
  #placement!: Placement;

  constructor({ seed, services, people = [], travelMs = TRAVEL_MS }: ClusterPlan, program: CompiledProgram) {
    this.#services = services;
    this.#people = people;
    this.#world = new World(seed);
    this.#host = new Host(this.#world);
    const makeNode = (world: World, { name }: SimulatedService, output: string[]) => {
      const node = new PageProcess(world, name, program, output, this.#runtime.network!);
      this.#nodes.set(name, node);
      return node;
    };
    this.#runtime = new SimulatedRuntime(this.#world, makeNode, { travelMs });
    const ledger = new PassingLedger();
    const start = (name: string) => this.#start(name);
    const faultsAmong = (all: readonly SimulatedService[]) => {
      const names = all.map(({ name }) => name);
      return new Faults(this.#runtime, this.#links(), names, ledger, start);
    };
    this.#faults = faultsAmong(services);
    this.#faultsOfPeople = faultsAmong([...services, ...people]);
    this.#driver = this.#createDriver();
    this.#runner = new Runner(this.#driver);
  }

  /** Starts all nodes. */
  async start(): Promise<void> {
    const services = [...this.#services, ...this.#people];
    const ofClient = this.#services.map(({ name }) => ({ from: CLIENT, to: name, port: 0 }));
    await this.#host.run(async () => {
      this.#placement = await this.#runtime.place({ services }, [...findLinks({ services }), ...ofClient]);
      await this.#runtime.startProxy(undefined, this.#placement);
      for (const { name } of services) await this.#start(name);
    });
  }

  /** Virtual ms since the cluster began. */
  get now(): number {
    return this.#world.scheduler.now;
  }

  /** The messages with a greater `seq`, oldest first. The proxy keeps them up to date while they travel. */
  messages(after: number): ProxyMessage[] {
    return this.#runtime.network!.record.after(after);
  }

  /** When nodes started, paused, resumed, and ended. */
  get changes(): readonly StateChange[] {
    return this.#runtime.changes;
  }

  /** When each node's data was last deleted, epoch ms. */
  get wipedAt(): Readonly<Record<string, number>> {
    return this.#runtime.wipedAt;
  }

  /** The lines that each node has printed. To save memory, a reader can remove them. */
  get outputs(): ReadonlyMap<string, string[]> {
    return this.#runtime.outputs;
  }

  /** The active faults, and then the replies that are going to get lost. */
  async faults(): Promise<FaultInForce[]> {
    const ofClient = this.#runner.repliesToLose.map((interceptor, index) => ({
      id: -1 - index,
      interceptor,
    }));
    const armed = [...this.#runtime.network!.faults.armedInterceptors, ...ofClient].map(
      ({ id, interceptor }) => ({
        id,
        interceptor: { ...interceptor, injectedAt: EPOCH + this.now },
      }),
    );
    return [...(await this.#faults.ledger()), ...lostReplies(armed)];
  }

  /** What the reader's client and the people have seen so far. */
  seen(): Promise<ClientHistory> {
    return this.#runner.seen();
  }

  /** See `Host.turn`. */
  turn(until: number): Promise<boolean> {
    return this.#host.turn(until);
  }

  /** Moves the clock, without running events. @param moment virtual ms */
  passTo(moment: number): void {
    this.#world.scheduler.passTo(moment);
  }

  /** @throws UserError if a command makes no sense */
  check({ do: verb, args }: Command): Action {
    const step = parseStep([verb, ...args].join(' '), this.#driver);
    if (step.kind === 'wait') throw badStep('Here, you wait by letting the cluster run.');
    return step;
  }

  /** Does what the reader wants. What follows from that takes virtual time. */
  async do(command: Command): Promise<void> {
    await this.#host.run(() => this.#runner.perform(this.check(command)));
  }

  #createDriver(): Driver {
    const people = this.#people.map(({ name }) => name);
    return {
      nodes: this.#services.map(({ name }) => name),
      people,
      now: () => this.now,
      inject: (fault) => {
        const isPersonal = definitionOf(fault)
          .nodes(fault)
          .some((name) => people.includes(name));
        return (isPersonal ? this.#faultsOfPeople : this.#faults).inject(fault);
      },
      heal: () => this.#faults.heal(),
      resume: (name) => this.#faults.resume(name),
      restart: async (names, wipe) => {
        for (const name of names) {
          await this.#runtime.kill(name);
          if (wipe) await this.#runtime.wipeData(name);
          await this.#start(name);
        }
      },
      fireElectionTimer: (node) => this.#runtime.fireElectionTimer(node),
      intercept: (interceptor) => this.#runtime.network!.faults.setInterceptor(interceptor),
      send: (node, request, isReplyLost) => {
        const loss = interceptorFor({ kind: 'lose-reply', from: node, to: CLIENT, path: '/' });
        if (isReplyLost) this.#driver.intercept(loss);
        return this.#call(node, request);
      },
      say: (person, text) => this.#nodes.get(person)?.postMessage(text),
      screenOf: (person) => this.ask(person, '/screen') as Promise<Screen | undefined>,
    };
  }

  /**
   * Asks a node for something, without any effect on the run: it takes no time, and no random numbers.
   * @returns undefined if the node can't respond right now
   */
  ask(node: string, path: string): Promise<unknown> {
    return this.#asks.run(() => this.#ask(node, path));
  }

  async #ask(node: string, path: string): Promise<unknown> {
    const { scheduler, network } = this.#world;
    const listener = network.listenerOn(Number(new URL(this.#placement.nodes[node]!).port));
    let response: WholeResponse | undefined;
    const { now } = scheduler;
    await this.#host.run(() =>
      listener?.serve({
        request: { method: 'GET', url: path, headers: ['host', node], body: Buffer.alloc(0) },
        respond: (whole) => {
          response = whole;
        },
        breakOff: () => {},
        onAbandoned: () => {},
      }),
    );
    // Its program might have looked at the clock, which moves it.
    scheduler.now = now;
    return response?.status === 200 ? JSON.parse(response.body.toString()) : undefined;
  }

  /** The files of a node, by relative path. */
  disk(node: string): Promise<Map<string, Buffer>> {
    return this.#runtime.readData(node);
  }

  /** The timers that a node has started. Empty if it doesn't run. */
  waits(node: string): Wait[] {
    const process = this.#nodes.get(node);
    return process?.isAlive ? [...process.waits] : [];
  }

  async #start(name: string): Promise<void> {
    const service = [...this.#services, ...this.#people].find((candidate) => candidate.name === name)!;
    await this.#runtime.start(undefined, instrumented(service, this.#placement.links), this.#placement);
    await this.#faults.forget(name);
  }

  #call(node: string, { body = '', ...head }: Request): ReturnType<Driver['send']> {
    const link = this.#placement.links.find(({ from, to }) => from === CLIENT && to === node)!;
    const options = { ...head, port: link.listenPort, timeout: CALL_WITHIN_MS };
    const request = new ClientRequest(this.#world.network, this.#host, options);
    return new Promise((resolve) => {
      request.on('error', () => resolve(undefined));
      request.on('timeout', () => request.destroy());
      request.on('response', async (response) => {
        let text = '';
        for await (const chunk of response) text += chunk;
        resolve({ status: response.statusCode, headers: response.headers, body: parseBody(text) });
      });
      request.end(body);
    });
  }

  /** The proxy's faults, without its control API. */
  #links(): LinkFaults {
    const network = () => this.#runtime.network!;
    return {
      setRule: async (rule) => network().faults.setRule(rule),
      undo: async (fault) => network().undo(fault),
      heal: async () => network().heal(),
      armedInterceptors: async () => network().faults.armedInterceptors,
    };
  }
}
