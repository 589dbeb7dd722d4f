import type Dockerode from 'dockerode';
import { UserError } from '../../machine/user-error.ts';
import { isNode } from '../compose/model.ts';
import { freePorts } from '../ports.ts';
import { NO_PORT, type NodeContainer, type NodeState } from '../runtime.ts';
import { requireCgroups } from './cgroups.ts';
import { containerPort, splitOnce } from './definition.ts';
import type { DockerEngine } from './engine.ts';
import { isPortTaken, unless } from './errors.ts';
import { listContainers } from './listing.ts';
import { nodeName, PROJECT_LABEL, ROLE_LABEL } from './names.ts';
import { hostUrl } from './place.ts';
import { removeContainer } from './remove.ts';

/** How many times to try to create a container if its host port keeps getting taken. */
const PORT_ATTEMPTS = 5;

/** runc sometimes fails to freeze very busy processes, but succeeds a moment later. */
const PAUSE_ATTEMPTS = 5;

/** The CPU period, µs. The kernel refuses limits below 1% of it. */
const CPU_PERIOD = 100_000;
const SMALLEST_SHARE = 0.01;

/** The exit codes that an init process uses to report which signal killed its child. */
const SIGNALS: Readonly<Record<number, string>> = {
  134: 'SIGABRT',
  137: 'SIGKILL',
  139: 'SIGSEGV',
  143: 'SIGTERM',
};

/** Finds, starts, and stops the containers of one project. All operations are idempotent. */
export class DockerContainers {
  readonly #engine: DockerEngine;
  readonly #docker: Dockerode;
  readonly #project: string;

  constructor(engine: DockerEngine, project: string) {
    this.#engine = engine;
    this.#docker = engine.docker;
    this.#project = project;
  }

  /** The nodes' containers, whether dsc or any version of `docker compose` started them. */
  nodes(): Promise<Dockerode.ContainerInfo[]> {
    return this.withLabels(this.#nodeLabels());
  }

  /** Sorted by name. Leaves out services that aren't nodes. */
  async describeNodes(): Promise<NodeContainer[]> {
    const listed = await listContainers(this.#engine, this.#nodeLabels());
    const found = await Promise.all(listed.map(({ Id }) => unless([404], this.get(Id).inspect())));
    return found
      .flatMap((details) => (details ? this.#describe(details) : []))
      .filter(isNode)
      .sort((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }));
  }

  async find(node: string): Promise<Dockerode.ContainerInfo | undefined> {
    const listed = await listContainers(this.#engine, this.#nodeLabels());
    const [found] = await this.#withStates(listed.filter(({ Labels }) => nodeName(Labels) === node));
    return found;
  }

  async inspect(service: string): Promise<Dockerode.ContainerInspectInfo | undefined> {
    const found = await this.find(service);
    return found && unless([404], this.get(found.Id).inspect());
  }

  get(id: string): Dockerode.Container {
    return this.#docker.getContainer(id);
  }

  async withLabels(labels: string[]): Promise<Dockerode.ContainerInfo[]> {
    return this.#withStates(await listContainers(this.#engine, labels));
  }

  /** Asks for each one's state, because Docker's list can still say "running" after a kill or a wait has returned. */
  async #withStates(containers: Dockerode.ContainerInfo[]): Promise<Dockerode.ContainerInfo[]> {
    const withState = async (listed: Dockerode.ContainerInfo) => {
      const details = await unless([404], this.get(listed.Id).inspect());
      return details ? [{ ...listed, State: details.State.Status }] : [];
    };
    return (await Promise.all(containers.map(withState))).flat();
  }

  /** A container that was never started counts as absent. */
  async stateOf(found: Dockerode.ContainerInfo): Promise<NodeState> {
    if (found.State === 'running' || found.State === 'paused') return { status: found.State };
    const state = found.State === 'created' ? undefined : await unless([404], this.get(found.Id).inspect());
    if (!state) return { status: 'absent' };
    const { ExitCode, OOMKilled } = state.State;
    const signal = SIGNALS[ExitCode] ?? null;
    const exit = { status: 'exited', exitCode: signal ? null : ExitCode, signal } as const;
    const exceededBytes = OOMKilled && signal === 'SIGKILL' && state.HostConfig.Memory;
    return exceededBytes ? { ...exit, exceededBytes } : exit;
  }

  /**
   * Creates and starts a container. If another program has taken its host port in the meantime, chooses
   * another port.
   * @param define returns the definition with the current port
   * @param move called with the new port
   */
  async createAndStart(
    define: () => Dockerode.ContainerCreateOptions,
    move: (port: number) => void,
  ): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      const container = await this.#create(define());
      try {
        await container.start();
        return;
      } catch (error) {
        await removeContainer(this.#engine, container.id);
        if (!isPortTaken(error) || attempt === PORT_ATTEMPTS) throw error;
        const [port = 0] = await freePorts(1);
        move(port);
      }
    }
  }

  /** Restarts the container, without a CPU limit. */
  async restart(found: Dockerode.ContainerInfo): Promise<void> {
    await this.kill(found);
    const container = this.get(found.Id);
    const { HostConfig } = await container.inspect();
    if ((HostConfig.CpuQuota ?? 0) > 0) await this.limit(found.Id, 1);
    await unless([304], container.start());
  }

  async kill(found: Dockerode.ContainerInfo): Promise<void> {
    if (!isAlive(found)) return;
    const container = this.get(found.Id);
    await unless([304, 404, 409], container.kill());
    const state = (await unless([404], container.inspect()))?.State;
    if (!state?.Running) return;
    // Some engines don't kill paused containers.
    await unless([304, 404, 409, 500], container.unpause());
    await unless([304, 404, 409], container.kill());
    await unless([404], container.wait());
  }

  /** Sends SIGTERM, and SIGKILL after `graceMs`. @returns how long the container took to exit, ms */
  async terminate(found: Dockerode.ContainerInfo, graceMs: number): Promise<number> {
    const container = this.get(found.Id);
    // A paused process can't exit on its own.
    if (found.State === 'paused') await unless([304, 404, 409, 500], container.unpause());
    const began = performance.now();
    const timeout = AbortSignal.timeout(graceMs);
    const ended = container.wait({ abortSignal: timeout }).catch((error: unknown) => {
      if (!timeout.aborted && !(error as { statusCode?: number }).statusCode) throw error;
    });
    await unless([304, 404, 409], container.kill({ signal: 'SIGTERM' }));
    await ended;
    if (timeout.aborted) await this.kill(found);
    const noticed = performance.now();
    return Math.max(0, Math.min(noticed, await this.#exitedAt(container)) - began);
  }

  /**
   * The engine reports an exit only after its own cleanup, which mustn't count as the node's time.
   * @returns the moment as `performance.now()`, because the engine's clock can differ from ours
   */
  async #exitedAt(container: Dockerode.Container): Promise<number> {
    const details = await unless([404], container.inspect());
    // Podman can take seconds to tell its time.
    if (!details || this.#engine.product === 'Podman') return performance.now();
    const { SystemTime } = await this.#docker.info();
    const agoMs = Date.parse(SystemTime) - Date.parse(details.State.FinishedAt);
    return performance.now() - (agoMs || 0);
  }

  /** @throws DockerProblem if the engine can't pause any container */
  async pause(id: string): Promise<void> {
    for (let left = PAUSE_ATTEMPTS; ; left--) {
      try {
        await unless([304, 404, 409], this.get(id).pause());
        return;
      } catch (error) {
        if (left > 1 && /unable to freeze/.test(String(error))) continue;
        await requireCgroups(this.#engine);
        throw error;
      }
    }
  }

  /** Limits a container to this share of one CPU. 1 removes the limit. */
  async limit(id: string, share: number): Promise<void> {
    // Without cgroups, an engine can accept a limit, and then ignore it.
    if (share < 1) await requireCgroups(this.#engine);
    const quota = share >= 1 ? -1 : Math.round(Math.max(share, SMALLEST_SHARE) * CPU_PERIOD);
    if (this.#engine.product === 'Docker') {
      await this.get(id).update({ CpuPeriod: CPU_PERIOD, CpuQuota: quota });
      return;
    }
    // Podman 4 can do this only through its own API.
    const request = {
      method: 'POST',
      path: `/v4.3.0/libpod/containers/${id}/update?`,
      options: { _query: {}, _body: { cpu: { period: CPU_PERIOD, quota } } },
      statusCodes: { 200: true, 201: true },
    };
    await new Promise((resolve, reject) => {
      this.#docker.modem.dial(request, (error, result) => (error ? reject(error) : resolve(result)));
    });
  }

  /** @throws UserError if a container that isn't a node of this project already has the name */
  async #create(definition: Dockerode.ContainerCreateOptions): Promise<Dockerode.Container> {
    const created = await unless([409], this.#docker.createContainer(definition));
    if (created) return created;
    throw new UserError(`There's already a container called ${definition.name}.`, {
      code: 'docker-name-taken',
      why: 'Neither dsc nor docker compose created it for this project.',
      fix: `docker rm -f ${definition.name}`,
    });
  }

  #describe({ Config, HostConfig, NetworkSettings, State }: Dockerode.ContainerInspectInfo): NodeContainer {
    const environment = Object.fromEntries((Config.Env ?? []).map((pair) => splitOnce(pair, '=')));
    const bindings = State.Running ? NetworkSettings.Ports : HostConfig.PortBindings;
    const port = Number(bindings?.[`${containerPort({ environment, ports: [] })}/tcp`]?.[0]?.HostPort);
    return {
      name: nodeName(Config.Labels),
      environment,
      createdBy: ROLE_LABEL in Config.Labels ? 'dsc' : 'compose',
      since: Date.parse(State.StartedAt),
      url: port > 0 ? hostUrl(this.#engine, port) : NO_PORT,
    };
  }

  #nodeLabels(): string[] {
    return [`${PROJECT_LABEL}=${this.#project}`, 'com.docker.compose.oneoff=False'];
  }
}

export function isAlive({ State }: Dockerode.ContainerInfo): boolean {
  return State === 'running' || State === 'paused' || State === 'restarting';
}
