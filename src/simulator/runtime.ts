import type { Server } from 'node:http';
import type { Service } from '../stack/compose/model.ts';
import type { NamedLink } from '../stack/links.ts';
import { Network } from '../stack/proxy/network.ts';
import type { ProxyMessage } from '../stack/proxy/protocol.ts';
import { createProxy } from '../stack/proxy/proxy.ts';
import type { ListenAddress, LogLine, LogOptions, NodeState, Placement, Runtime } from '../stack/runtime.ts';
import { splitOffTrace } from '../stack/split-trace.ts';
import { EPOCH } from './world/clock.ts';
import type { SimulatedProcess } from './world/process.ts';
import type { World } from './world/world.ts';

/** How many of a node's newest lines a check reads. As on live nodes, more would take seconds. */
const MAX_PRINTED = 50_000;

/** How long a process takes to start, ms. Instant starts would hide bugs. */
const START_MS = [100, 400] as const;

/** How often to check whether a node has ended, ms. */
const POLL_EVERY_MS = 5;

/** How much CPU time an event takes, ms. It only counts for a node that's been slowed down. */
const EVENT_MS = 0.1;

const FIRST_PORT = 20_000;

/** What a simulated node needs of its service. */
export type SimulatedService = Pick<Service, 'name' | 'command' | 'environment'>;

/** A simulated node in either language. */
export interface SimulatedNode extends SimulatedProcess {
  /** Runs the program from its beginning. */
  run(args: string[], env: Record<string, string>): void;
  /** Sends SIGTERM. */
  terminate(): void;
}

/** A node started, paused, resumed, or ended. */
export interface StateChange {
  /** Epoch ms. */
  at: number;
  node: string;
  status: 'running' | 'paused' | 'exited';
}

/** The messages, output, and states of all nodes in one run. */
export interface Recording {
  /** The messages between nodes, oldest first; see `ProxyClient.messages`. */
  messages: ProxyMessage[];
  /** The lines that each node printed. */
  output: Record<string, string[]>;
  states: StateChange[];
}

/** Creates a node that hasn't started yet. It adds the lines it prints to `output`. */
export type MakeNode = (world: World, service: SimulatedService, output: string[]) => SimulatedNode;

interface Options {
  /** Serves the proxy's control API. Without it, faults have to use `network`. */
  createControl?: (network: Network, token: string) => Server;
  /** See `Network`. */
  travelMs?: readonly [number, number];
}

/** Runs the services of a stack in a simulated world, under its virtual clock. */
export class SimulatedRuntime implements Runtime {
  readonly name = 'simulated';
  readonly changes: StateChange[] = [];
  /** When each service's data was last deleted, epoch ms. */
  readonly wipedAt: Record<string, number> = {};
  /** The lines that each service has printed, across restarts. */
  readonly outputs = new Map<string, string[]>();
  readonly #world: World;
  readonly #makeNode: MakeNode;
  readonly #nodes = new Map<string, SimulatedNode>();
  /** All processes that have run, oldest first. */
  readonly #started: SimulatedNode[] = [];
  /** Each node's `ELECTION_MAX_MS`. */
  readonly #longestTimeouts = new Map<string, number>();
  readonly #options: Options;
  #network: Network | undefined;

  constructor(world: World, makeNode: MakeNode, options: Options = {}) {
    this.#world = world;
    this.#makeNode = makeNode;
    this.#options = options;
  }

  /** The proxy's state. Undefined until it has started. */
  get network(): Network | undefined {
    return this.#network;
  }

  async prepare(): Promise<void> {}

  async place(model: { services: readonly SimulatedService[] }, named: NamedLink[]): Promise<Placement> {
    let port = FIRST_PORT;
    const nodes = Object.fromEntries(model.services.map(({ name }) => [name, `http://${name}:${++port}`]));
    const listener = () => ({ url: `http://proxy:${++port}`, listenHost: 'proxy', listenPort: port });
    const links = named.map(({ from, to }) => ({ from, to, target: nodes[to]!, ...listener() }));
    return { nodes, links, moved: [], control: { ...listener(), token: 'simulated' } };
  }

  /** Here, the proxy runs inside dsc, and its servers listen in the simulated world. */
  async startProxy(_model: unknown, { links, control }: Placement): Promise<void> {
    const { createControl, travelMs } = this.#options;
    const network = new Network(links, this.#world.seed, travelMs);
    this.#network = network;
    for (const link of links) createProxy(link, network).listen(link.listenPort);
    createControl?.(network, control!.token).listen(control!.listenPort);
  }

  /** What has happened in the run so far. */
  recording(): Recording {
    const messages = this.#network?.record.after(0) ?? [];
    const output = [...this.outputs].map(([node, lines]) => [node, lines.flatMap(splitOffTrace)]);
    return { messages, output: Object.fromEntries(output), states: this.changes };
  }

  async start(_model: unknown, service: SimulatedService, placement: Placement): Promise<void> {
    const { name, command, environment } = service;
    await this.kill(name);
    const node = this.#makeNode(this.#world, service, this.#outputOf(name));
    this.#nodes.set(name, node);
    this.#longestTimeouts.set(name, Number(environment.ELECTION_MAX_MS ?? 0));
    this.#started.push(node);
    this.#note(name, 'running');
    node.onEnd(() => this.#note(name, 'exited'));
    const { host, port } = this.toldToListen(service, placement);
    const env = { ...environment, HOST: host, PORT: String(port), DATA_DIR: dataOf(name) };
    const [least, most] = START_MS;
    node.after(least + node.random() * (most - least), () => node.run(command, env));
    if (this.#world.disk.interrupts.delete(name))
      this.#interrupt(node, () => this.start(_model, service, placement));
  }

  /** Cuts the power during one of the syncs that a node makes before it listens, if it makes any. */
  #interrupt(node: SimulatedNode, restart: () => Promise<void>): void {
    const { disk, network } = this.#world;
    node.onEnd(() => disk.onSync.delete(node.name));
    disk.onSync.set(node.name, (isBlocking) => {
      if (network.portsOf(node).length > 0 || node.random() < 0.5) return;
      disk.onSync.delete(node.name);
      const putBack = isBlocking ? disk.remember(dataOf(node.name)) : undefined;
      node.after(0, () => {
        node.end(null, 'SIGKILL');
        putBack?.();
        disk.crash(dataOf(node.name));
        void restart();
      });
    });
  }

  toldToListen({ name }: SimulatedService, placement: Placement): ListenAddress {
    const { hostname, port } = new URL(placement.nodes[name]!);
    return { host: hostname, port: Number(port) };
  }

  async listening(service: string): Promise<string[]> {
    const node = this.#nodes.get(service);
    return node ? this.#world.network.portsOf(node).map((port) => `${service}:${port}`) : [];
  }

  async kill(service: string): Promise<void> {
    const node = this.#nodes.get(service);
    if (!node?.isAlive) return;
    node.end(null, 'SIGKILL');
    this.#world.disk.crash(dataOf(service));
  }

  async terminate(service: string, graceMs: number): Promise<{ exitCode: number | null; ms: number }> {
    const node = this.#nodes.get(service);
    const began = performance.now();
    if (!node?.isAlive) return { exitCode: null, ms: 0 };
    node.resume();
    node.terminate();
    while (node.isAlive && performance.now() - began < graceMs) {
      await new Promise((resolve) => setTimeout(resolve, POLL_EVERY_MS));
    }
    await this.kill(service);
    return { exitCode: node.exit!.exitCode, ms: performance.now() - began };
  }

  async pause(service: string): Promise<void> {
    const node = this.#nodes.get(service);
    if (!node?.isAlive) return;
    node.pause();
    this.#note(service, 'paused');
  }

  async resume(service: string): Promise<void> {
    const node = this.#nodes.get(service);
    if (!node?.isAlive) return;
    node.resume();
    this.#note(service, 'running');
  }

  /** Moves a node's monotonic clock ahead by its longest election timeout. */
  fireElectionTimer(service: string): void {
    this.#nodes.get(service)?.jumpAhead(this.#longestTimeouts.get(service) ?? 0);
  }

  async slow(service: string, share: number): Promise<void> {
    const node = this.#nodes.get(service);
    if (node) node.eventMs = share < 1 ? EVENT_MS / share : 0;
  }

  async state(service: string): Promise<NodeState> {
    const node = this.#nodes.get(service);
    if (!node) return { status: 'absent' };
    if (node.exit) return { status: 'exited', ...node.exit };
    return { status: node.isPaused ? 'paused' : 'running' };
  }

  async states(): Promise<Record<string, NodeState>> {
    const states: Record<string, NodeState> = {};
    for (const name of this.#nodes.keys()) states[name] = await this.state(name);
    return states;
  }

  async *logs(service: string, { tail }: LogOptions): AsyncIterable<LogLine> {
    const times = this.#started.flatMap(({ name, printedAt }) => (name === service ? printedAt : []));
    const lines = this.#outputOf(service).map((text, n) => ({ node: service, at: EPOCH + times[n]!, text }));
    yield* tail === undefined ? lines : lines.slice(-tail);
  }

  async markLog(service: string): Promise<number> {
    return this.#outputOf(service).length;
  }

  async printedSince(service: string, mark: number | string): Promise<string[]> {
    return this.#outputOf(service).slice(Number(mark)).slice(-MAX_PRINTED);
  }

  async readData(service: string): Promise<Map<string, Buffer>> {
    const files = this.#world.disk.below(dataOf(service));
    return new Map([...files].map(([path, { content }]) => [path, Buffer.from(content)]));
  }

  async writeData(service: string, path: string, content: Buffer): Promise<void> {
    this.#world.disk.write(`${dataOf(service)}/${path}`, content);
  }

  async wipeData(service: string): Promise<void> {
    this.#world.disk.wipe(dataOf(service));
    this.wipedAt[service] = EPOCH + this.#world.scheduler.now;
  }

  async remove(): Promise<void> {
    for (const service of this.#nodes.keys()) await this.kill(service);
  }

  #note(node: string, status: StateChange['status']): void {
    this.changes.push({ at: EPOCH + this.#world.scheduler.now, node, status });
  }

  #outputOf(service: string): string[] {
    const output = this.outputs.get(service) ?? [];
    this.outputs.set(service, output);
    return output;
  }
}

function dataOf(service: string): string {
  return `/data/${service}`;
}
