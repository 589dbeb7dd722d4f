import { mkdir } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { cacheFolder } from '../machine/files/cache-folder.ts';
import { withLock } from '../machine/files/lock.ts';
import { UserError } from '../machine/user-error.ts';
import { codeVersion } from './code-version.ts';
import type { ComposeModel, Service } from './compose/model.ts';
import { unknownNode } from './faults/fault-arguments.ts';
import { Faults, noWire } from './faults/faults.ts';
import { PassingLedger } from './faults/ledger.ts';
import { LedgerFile } from './faults/ledger-file.ts';
import { askHealth } from './health.ts';
import { findLinks, throughTheWire } from './links.ts';
import { portIsLost } from './ports.ts';
import { registerStack, unregisterStack } from './registry.ts';
import { removeRecords, removeRemains } from './remove-stacks.ts';
import type {
  ByHand,
  LogLine,
  LogOptions,
  NodeState,
  Placement,
  Report,
  Runtime,
  RuntimeName,
} from './runtime.ts';
import { type Output, outputFromNow } from './runtime.ts';
import { readStackRecord, type StackRecord, writeStackRecord } from './stack-record.ts';
import { type CodeError, findCodeError } from './startup/code-error.ts';
import type { StartingNode } from './startup/explain-failure.ts';
import { floodOf } from './startup/flood.ts';
import { OwnCode } from './startup/own-code.ts';
import { waitForNodes } from './startup/wait-for-nodes.ts';
import { WireClient } from './wire/client.ts';

export interface StackOptions {
  /** Where the stack keeps its record, its ledger of faults and, for processes, logs and data. */
  home: string;
  composeFile: string;
  variables: Record<string, string>;
  /** See `Stack.settings`. */
  settings?: Record<string, string>;
  /** Creates the runtime once the project's name is known. */
  runtime: (project: string) => Runtime | Promise<Runtime>;
  report: Report;
  /** Ends a build. */
  signal?: AbortSignal | undefined;
}

export interface NodeStatus {
  name: string;
  url: string;
  state: NodeState;
  /** What /health says; absent if the node doesn't respond. */
  health?: Record<string, unknown>;
}

/** Every dsc command of this user holds this lock while it chooses ports, which takes a few ms. */
const PLACING = { name: 'ports.lock', waitMs: 30_000 };

/** Held while the nodes are checked, and while a learner breaks something. A single fault takes only a moment. */
const BREAKING = { name: '.breaking.lock', waitMs: 1_000 };

/** The cluster described by a Compose file, on either runtime, with the wire between its nodes. */
export class Stack {
  readonly model: ComposeModel;
  readonly placement: Placement;
  readonly faults: Faults;
  /** The variables of the Compose file that the learner chose with `dsc start --set`. */
  readonly settings: Record<string, string>;
  readonly #wire: WireClient | undefined;
  readonly #runtime: Runtime;
  /** Undefined for a stack that doesn't outlive this process. */
  readonly #home: string | undefined;
  /** What each node has printed since it started. */
  readonly #outputs = new Map<string, Output>();
  readonly #started: StackRecord['started'];
  readonly #code: Record<string, string>;
  #overrides: Readonly<Record<string, Readonly<Record<string, string>>>> = {};

  private constructor(
    home: string | undefined,
    model: ComposeModel,
    { placement, started, settings = {}, code = {} }: Omit<StackRecord, 'runtime' | 'model'>,
    runtime: Runtime,
  ) {
    this.#home = home;
    this.model = model;
    this.#started = started;
    this.#code = code;
    this.settings = settings;
    this.#runtime = runtime;
    this.placement = placement;
    const { control } = placement;
    this.#wire = control && new WireClient(control.url, control.token);
    const ledger = home === undefined ? new PassingLedger() : new LedgerFile(home);
    this.faults = new Faults(runtime, this.#wire, this.services, ledger, (node) => this.start(node));
  }

  /**
   * Prepares a stack and starts its wire, but no nodes.
   * @throws UserError if the Compose file, the code, or the machine doesn't allow it
   */
  static async create(options: StackOptions): Promise<Stack> {
    const { home, composeFile, variables, settings = {}, report } = options;
    await mkdir(home, { recursive: true });
    const { readCompose } = await import('./compose/read-compose.ts');
    const model = await readCompose(composeFile, {
      environment: { ...process.env, ...settings, ...variables },
    });
    const runtime = await options.runtime(model.project);
    await removeRemains(home);
    await registerStack({ project: model.project, home, runtime: runtime.name });
    try {
      const code = await versionsOf(model.services);
      await runtime.prepare(model, report, options.signal);
      const place = async () => {
        const placement = await runtime.place(model, findLinks(model));
        await new Stack(home, model, { placement, started: {} }, runtime).#save();
        return placement;
      };
      // Each dsc command records its choice before the next one looks for free ports.
      const placement = await withLock(cacheFolder(), 'start', place, PLACING);
      report('starting the proxy between the nodes');
      await runtime.startWire(model, placement);
      const stack = new Stack(home, model, { placement, started: {}, settings, code }, runtime);
      await stack.#save();
      return stack;
    } catch (error) {
      await runtime.remove();
      await removeRecords(home);
      await unregisterStack(model.project);
      throw error;
    }
  }

  /**
   * The stack that an earlier command started in this home folder. Undefined if there is none, if its record
   * is damaged, or if the folder is a copy of the stack's actual home. If `docker compose` has replaced any of its
   * containers since, it counts as started by hand.
   * @param makeRuntime creates the runtime that the stack runs on
   */
  static async open(
    home: string,
    makeRuntime: (name: RuntimeName, project: string) => Runtime | Promise<Runtime>,
  ): Promise<Stack | undefined> {
    const record = await readStackRecord(home);
    if (!record) return undefined;
    const { model } = record;
    // Its home folder might have moved. For a stack of processes, the keeper notices that.
    if (record.runtime === 'docker') await registerStack({ project: model.project, home, runtime: 'docker' });
    const runtime = await makeRuntime(record.runtime, model.project);
    const stack = new Stack(home, model, record, runtime);
    const byHand = (await runtime.startedByHand?.()) ?? {};
    if (Object.keys(byHand).length === 0) return stack;
    await stack.faults.forgetReplaced(byHand);
    return new Stack(
      home,
      model,
      { ...record, placement: withoutWire(record.placement.nodes, byHand) },
      runtime,
    );
  }

  /**
   * A stack that was started by hand with `docker compose`, as the Compose file describes it. It has no wire, so its
   * links can't be broken, but everything else works.
   */
  static async adopt(
    home: string,
    found: { composeFile: string; variables: Record<string, string>; runtime: Runtime },
  ): Promise<Stack> {
    const { composeFile, variables, runtime } = found;
    await mkdir(home, { recursive: true });
    const { readCompose } = await import('./compose/read-compose.ts');
    const model = await readCompose(composeFile, { environment: { ...process.env, ...variables } });
    const nodes = model.services.map(({ name, ports }) => [name, `http://127.0.0.1:${ports[0]?.host}`]);
    const placement = withoutWire(Object.fromEntries(nodes), (await runtime.startedByHand?.()) ?? {});
    return new Stack(home, model, { placement, started: {} }, runtime);
  }

  /** A stack without a home folder, which later commands can't find. Its wire must already be running. */
  static passing(model: ComposeModel, placement: Placement, runtime: Runtime): Stack {
    return new Stack(undefined, model, { placement, started: {} }, runtime);
  }

  /** The wire between the nodes. @throws UserError if the stack was started by hand and has none */
  get wire(): WireClient {
    return this.#wire ?? noWire();
  }

  /** Whether it was started with `docker compose`, so that there's no wire that could break its links. */
  get isByHand(): boolean {
    return this.#wire === undefined;
  }

  /**
   * Whether the wire responds: false after the machine has restarted, or if the stack has no wire.
   * @throws UserError `wire-silent` if it takes so long that dsc can't tell
   */
  async wireResponds(): Promise<boolean> {
    return this.#wire !== undefined && (await this.#wire.isThere());
  }

  get services(): string[] {
    return this.model.services.map((service) => service.name);
  }

  get runtimeName(): RuntimeName {
    return this.#runtime.name;
  }

  /** The name of the Compose file's folder: `00-messages`. */
  get name(): string {
    return basename(dirname(this.model.file));
  }

  get project(): string {
    return this.model.project;
  }

  /** @throws UserError if there's no such service */
  url(service: string): string {
    const url = this.placement.nodes[service];
    if (url) return url;
    throw unknownNode(service, this.services);
  }

  /**
   * Overrides variables of the Compose file in nodes that this dsc command starts from now on.
   * @param environment by service; `{}` removes all overrides
   */
  override(environment: Readonly<Record<string, Readonly<Record<string, string>>>>): void {
    this.#overrides = environment;
  }

  /** Rebuilds the code after a change. Running nodes keep the old code until they're restarted. */
  async prepare(report: Report, signal?: AbortSignal): Promise<void> {
    const code = await versionsOf(this.model.services);
    await this.#runtime.prepare(this.model, report, signal);
    Object.assign(this.#code, code);
  }

  /** The nodes whose files have changed since they were started. Empty for nodes that were started by hand. */
  async withOldCode(): Promise<string[]> {
    if (this.isByHand) return [];
    const now = await versionsOf(this.model.services);
    return this.services.filter((name) => name in this.#code && this.#code[name] !== now[name]);
  }

  /**
   * Makes exactly these services run with exactly these settings, and waits until each responds to /health. A service
   * that already runs that way is left alone, unless `fresh` restarts all of them with empty data. With
   * `wait: false`, this returns as soon as they have started.
   * @throws NodeDidNotStart if a node exits or doesn't respond
   */
  async run(
    services: readonly string[],
    settings: Readonly<Record<string, string>> = {},
    options: { fresh?: boolean; wait?: boolean; signal?: AbortSignal } = {},
  ): Promise<void> {
    const states = await this.#runtime.states();
    const needsStart = (name: string) =>
      options.fresh ||
      states[name]?.status !== 'running' ||
      JSON.stringify(this.#started[name]) !== JSON.stringify(settings);
    const changing = this.services.map(async (name) => {
      const wanted = services.includes(name);
      if (wanted && !needsStart(name)) return;
      await this.#runtime.kill(name);
      if (options.fresh) await this.#runtime.wipeData(name);
      if (wanted) await this.#start(name, settings);
      else delete this.#started[name];
    });
    // Wait for all of them even if one fails: a node that's still starting would escape the cleanup.
    await Promise.allSettled(changing);
    await Promise.all(changing);
    await this.#save();
    if (options.wait !== false) await this.#ready(services, options.signal);
  }

  /** Starts or restarts a service, with its previous settings unless new ones are given. */
  async start(name: string, settings?: Readonly<Record<string, string>>): Promise<void> {
    this.url(name);
    await this.#start(name, settings ?? this.#started[name] ?? {});
    await this.#save();
    await this.#ready([name]);
  }

  /**
   * Kills the node if it's running, and starts it again; `wipe` empties its DATA_DIR in between. Waits until the node
   * responds.
   */
  async restart(
    name: string,
    options: { wipe?: boolean; settings?: Record<string, string> } = {},
  ): Promise<void> {
    this.url(name);
    await this.#runtime.kill(name);
    if (options.wipe) await this.#runtime.wipeData(name);
    await this.start(name, options.settings);
  }

  /** Sends SIGTERM, and SIGKILL after `graceMs`. */
  terminate(name: string, graceMs: number): Promise<{ exitCode: number | null; ms: number }> {
    return this.#runtime.terminate(name, graceMs);
  }

  state(name: string): Promise<NodeState> {
    return this.#runtime.state(name);
  }

  /** See `portIsLost`. */
  async hasLostPort(name: string): Promise<boolean> {
    return portIsLost(this.url(name), await this.#runtime.state(name));
  }

  /**
   * A node's URL, for a command that's about to talk to it.
   * @throws UserError if there's no such node, or if it's down and another program would respond in its place
   */
  async ownUrl(name: string): Promise<string> {
    const url = this.url(name);
    if (!(await this.hasLostPort(name))) return url;
    throw new UserError(`${name} isn't running.`, {
      code: 'port-lost',
      why: `Another program is listening at its address, ${url}.`,
      fix: `dsc chaos restart ${name}`,
    });
  }

  /**
   * Does something that other dsc commands mustn't disturb by breaking or healing nodes.
   * @param command see `withLock`
   * @throws UserError `workspace-busy` if another command is doing such a thing, and isn't done within a moment
   */
  undisturbed<T>(command: string, work: () => Promise<T>): Promise<T> {
    return this.#home === undefined ? work() : withLock(this.#home, command, work, BREAKING);
  }

  /** What /health returns; undefined if no correct response arrives in time. */
  async health(name: string, timeoutMs = 500): Promise<Record<string, unknown> | undefined> {
    const { CLUSTER_ID } = this.#service(name).environment;
    const health = await askHealth(this.url(name), timeoutMs, CLUSTER_ID);
    return health.ok ? health.says : undefined;
  }

  /** The current status of every node. */
  async status(): Promise<NodeStatus[]> {
    const states = await this.#runtime.states();
    return Promise.all(
      this.services.map(async (name) => {
        const state = states[name] ?? { status: 'absent' };
        const health = state.status === 'running' ? await this.health(name) : undefined;
        return { name, url: this.url(name), state, ...(health && { health }) };
      }),
    );
  }

  logs(name: string, options: LogOptions = {}): AsyncIterable<LogLine> {
    this.url(name);
    return this.#runtime.logs(name, options);
  }

  /** What a node prints from now on, across restarts. */
  outputFromNow(name: string): Promise<Output> {
    return outputFromNow(this.#runtime, name);
  }

  /** How fast a node is flooding its log; undefined if it isn't. Takes a moment to measure. */
  flood(name: string): Promise<string | undefined> {
    return floodOf(this.#runtime, name);
  }

  /** The error in a node's own code that the node reported in these lines. */
  async codeError(name: string, lines: readonly string[]): Promise<CodeError | undefined> {
    const { build } = this.#service(name);
    return build && findCodeError(lines, await OwnCode.of(build));
  }

  readData(name: string): Promise<Map<string, Buffer>> {
    return this.#runtime.readData(name);
  }

  writeData(name: string, path: string, content: Buffer): Promise<void> {
    return this.#runtime.writeData(name, path, content);
  }

  /** Removes the stack and everything that it created. */
  async remove(): Promise<void> {
    await this.#runtime.remove();
    if (this.#home === undefined) return;
    await removeRecords(this.#home);
    await unregisterStack(this.project);
  }

  async #start(name: string, settings: Readonly<Record<string, string>>): Promise<void> {
    const definition = this.#definition(this.#service(name), settings);
    this.#outputs.set(name, await this.outputFromNow(name));
    // A process reads its files when it starts, but a container gets those of the last build.
    if (this.runtimeName === 'process') Object.assign(this.#code, await versionsOf([definition]));
    await this.#runtime.start(this.model, definition, this.placement);
    this.#started[name] = { ...settings };
    await this.faults.forget(name);
  }

  #service(name: string): Service {
    const service = this.model.services.find((candidate) => candidate.name === name)!;
    return { ...service, environment: { ...service.environment, ...this.#overrides[name] } };
  }

  #definition(service: Service, settings: Readonly<Record<string, string>>): Service {
    const wired = throughTheWire(service, this.placement.links);
    return { ...wired, environment: { ...wired.environment, ...settings } };
  }

  #ready(names: readonly string[], signal?: AbortSignal): Promise<void> {
    const moveIfPortIsLost = async (name: string) => {
      const isLost = await this.hasLostPort(name);
      if (isLost) {
        await this.#start(name, this.#started[name] ?? {});
        await this.#save();
      }
      return isLost;
    };
    return waitForNodes(names, { node: (name) => this.#starting(name), moveIfPortIsLost }, signal);
  }

  async #starting(name: string): Promise<StartingNode> {
    const service = this.#service(name);
    return {
      runtime: this.#runtime,
      service,
      url: this.url(name),
      configured: this.#runtime.toldToListen(service, this.placement),
      output: this.#outputs.get(name) ?? (await this.outputFromNow(name)),
    };
  }

  /** Skips stacks that were started by hand: they're the learner's, and dsc finds them in the engine. */
  async #save(): Promise<void> {
    const { name: runtime } = this.#runtime;
    if (!this.#wire || this.#home === undefined) return;
    const { model, placement, settings } = this;
    await writeStackRecord(this.#home, {
      runtime,
      model,
      placement,
      settings,
      started: this.#started,
      code: this.#code,
    });
  }
}

/** The `codeVersion` of each service that's built from a folder, by name. */
async function versionsOf(services: readonly Service[]): Promise<Record<string, string>> {
  const versions: Record<string, string> = {};
  for (const [folder, same] of Map.groupBy(services, ({ build }) => build?.context)) {
    const version = folder && (await codeVersion(folder));
    if (version) for (const { name } of same) versions[name] = version;
  }
  return versions;
}

/** @param urls where the nodes are expected; a container that was started by hand knows better */
function withoutWire(urls: Placement['nodes'], byHand: Readonly<Record<string, ByHand>>): Placement {
  const nodes = Object.entries(urls).map(([name, url]) => [name, byHand[name]?.url ?? url]);
  return { nodes: Object.fromEntries(nodes), links: [], moved: [] };
}
