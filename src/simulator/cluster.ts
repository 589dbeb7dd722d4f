import { parseBody } from '../machine/parse-body.ts';
import { BareStack } from '../stack/bare-stack.ts';
import type { ComposeModel } from '../stack/compose/model.ts';
import { FROM_DSC, useTransport } from '../stack/http.ts';
import { findLinks } from '../stack/links.ts';
import { createControl } from '../stack/proxy/control.ts';
import { drive, enter } from './node/host.ts';
import { transportOf } from './node/transport.ts';
import { type MakeNode, type Recording, SimulatedRuntime } from './runtime.ts';
import type { World } from './world/world.ts';

/** The services of a Compose file in a simulated world, with the proxy between them. It's for one run. */
export class SimulatedCluster {
  readonly #world: World;
  readonly #model: ComposeModel;
  readonly #runtime: SimulatedRuntime;

  constructor(world: World, model: ComposeModel, makeNode: MakeNode) {
    this.#world = world;
    this.#model = model;
    this.#runtime = new SimulatedRuntime(world, makeNode, { createControl });
  }

  /**
   * Lets virtual time pass until the work is done, and then kills the nodes. The calling thread moves into the world,
   * and never gets its real timers back, so it should be a worker, with one run at a time.
   * @param work gets a stack whose nodes haven't started yet. If it uses real files, call `stopClockForFiles` first.
   * @throws LeftSimulation if a node does something that isn't simulated, and whatever the work throws
   */
  async run<T>(work: (stack: BareStack) => Promise<T>): Promise<T> {
    useTransport(transportOf(this.#world, enter(this.#world)));
    try {
      return await drive(this.#world, this.#createStack().then(work));
    } finally {
      await this.#runtime.remove();
    }
  }

  /** See `SimulatedRuntime`. */
  fireElectionTimer(node: string): void {
    this.#runtime.fireElectionTimer(node);
  }

  /**
   * Hands a GET request straight to a node. Unlike a message, it takes no time to travel, and no random numbers.
   * @param address the node's URL
   * @returns the response's body; undefined if there's no response with status 200 within this many virtual ms
   */
  ask(address: string, path: string, withinMs: number): Promise<unknown> {
    const { scheduler, network } = this.#world;
    const { host, port } = new URL(address);
    const listener = network.listenerOn(Number(port));
    const headers = ['host', host, ...Object.entries(FROM_DSC).flat()];
    return new Promise((resolve) => {
      const giveUp = () => resolve(undefined);
      scheduler.after(withinMs, undefined, giveUp);
      listener?.process.after(0, () => {
        listener.process.polledAt = scheduler.now;
        listener.serve({
          request: { method: 'GET', url: path, headers, body: Buffer.alloc(0) },
          respond: ({ status, body }) => resolve(status === 200 ? parseBody(body.toString()) : undefined),
          breakOff: giveUp,
          onAbandoned() {},
        });
      });
    });
  }

  /** What has happened so far. */
  recording(): Recording {
    return this.#runtime.recording();
  }

  async #createStack(): Promise<BareStack> {
    const placement = await this.#runtime.place(this.#model, findLinks(this.#model));
    await this.#runtime.startProxy(this.#model, placement);
    return new BareStack(this.#model, placement, this.#runtime);
  }
}
