import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packagePath } from '../../src/machine/package-root.ts';
import { type BaseImages, ensureBaseImages } from '../../src/stack/docker/base-images.ts';
import { type DockerEngine, findEngine } from '../../src/stack/docker/engine.ts';
import { removeVolumes } from '../../src/stack/docker/remove.ts';
import { DockerRuntime } from '../../src/stack/docker/runtime.ts';
import { freePorts } from '../../src/stack/ports.ts';
import { Stack } from '../../src/stack/stack.ts';

export const REPOSITORY = packagePath();
export const COMPOSE_FILE = join(REPOSITORY, 'compose/00-messages/docker-compose.yml');
export const NODES = ['node1', 'node2', 'node3'];

/** The engine for these tests. Throws if there's none. */
export async function requireEngine(): Promise<DockerEngine> {
  const engine = await findEngine(process.env);
  if (!engine.found) throw new Error(`these tests need a Docker engine: ${engine.why}`);
  return engine;
}

let projects = 0;

/** A unique name for a Compose project. */
export function uniqueProject(): string {
  return `dsc-test-${process.pid}-${++projects}`;
}

/** A Compose project with the three message nodes, on its own ports. It can be removed without a trace. */
export class DockerProject {
  readonly engine: DockerEngine;
  readonly project = uniqueProject();
  readonly home: string;
  readonly ports: number[];
  readonly variables: Record<string, string>;
  readonly runtime: DockerRuntime;

  private constructor(engine: DockerEngine, images: BaseImages, home: string, ports: number[]) {
    this.engine = engine;
    this.home = home;
    this.ports = ports;
    this.runtime = new DockerRuntime(engine, this.project, home);
    this.variables = {
      ...images.variables,
      COMPOSE_PROJECT_NAME: this.project,
      ...Object.fromEntries(ports.map((port, index) => [`NODE${index + 1}_PORT`, String(port)])),
    };
  }

  static async make(): Promise<DockerProject> {
    const engine = await requireEngine();
    const images = await ensureBaseImages(engine, ['node'], { report: () => {} });
    const home = await mkdtemp(join(tmpdir(), 'dsc-docker-'));
    return new DockerProject(engine, images, home, await freePorts(3));
  }

  stack(variables: Record<string, string> = {}): Promise<Stack> {
    return Stack.create({
      home: this.home,
      composeFile: COMPOSE_FILE,
      variables: { ...this.variables, ...variables },
      runtime: () => this.runtime,
      report: () => {},
    });
  }

  leftovers(): Promise<string[]> {
    return leftoversOf(this.engine, this.project);
  }

  async remove(): Promise<void> {
    await this.runtime.remove();
    await removeData(this.engine, this.project);
    await rm(this.home, { recursive: true, force: true });
  }
}

/** Deletes the volumes that outlast a project's nodes. */
export function removeData(engine: DockerEngine, project: string): Promise<void> {
  return removeVolumes(engine, (volume) => volume.project === project);
}

/** The names of the volumes on which three nodes keep a session's data. */
export function sessionVolumes(project: string, session: number): string[] {
  return NODES.map((node) => `${project}_${node}-data-dsc-session-${session}`);
}

/** The names of a project's containers, networks, volumes, and images. */
export async function leftoversOf({ docker }: DockerEngine, project: string): Promise<string[]> {
  const found = await Promise.all(
    [`dsc.project=${project}`, `com.docker.compose.project=${project}`].map(async (label) => {
      const filters = { label: [label] };
      const [containers, networks, volumes, images] = await Promise.all([
        docker.listContainers({ all: true, filters }),
        docker.listNetworks({ filters }),
        docker.listVolumes({ filters }),
        docker.listImages({ filters }),
      ]);
      return [
        ...containers.flatMap(({ Names }) => Names),
        ...networks.map(({ Name }) => Name),
        ...(volumes.Volumes ?? []).map(({ Name }) => Name),
        ...images.map(({ Id, RepoTags }) => RepoTags?.[0] ?? Id),
      ];
    }),
  );
  return [...new Set(found.flat())].sort();
}
