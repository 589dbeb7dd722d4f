import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import type Dockerode from 'dockerode';
import { programFile } from '../../machine/bundle/programs.ts';
import { isBundled } from '../../machine/package-root.ts';
import type { ComposeModel } from '../compose/model.ts';
import type { Placement } from '../runtime.ts';
import type { WireClient } from '../wire/client.ts';
import type { WireConfig } from '../wire/protocol.ts';
import { buildSharedImage } from './build.ts';
import { CAPPED_LOG } from './definition.ts';
import type { Engine } from './engine.ts';
import { DockerProblem } from './errors.ts';
import { filesBelow, type ImageFile } from './image-files.ts';
import { hasImage } from './listing.ts';
import { readLog } from './logs.ts';
import { names, OFFICIAL_IMAGES, ROLE_LABEL } from './names.ts';

/** How long to wait for the wire's first response, ms. */
const WIRE_WITHIN_MS = 20_000;

/**
 * Builds the wire's image, unless this version already exists. All projects share it.
 * @returns its name
 */
export async function wireImage(engine: Engine, model: ComposeModel, signal?: AbortSignal): Promise<string> {
  const base =
    model.services.map(({ build }) => build?.args.NODE_IMAGE).find((image) => image) ?? OFFICIAL_IMAGES.node;
  const program = programFile('wire');
  const main = basename(program);
  // The bundled wire is one file. From its sources, it needs its whole folder.
  const files = await filesBelow(dirname(program), 'wire/', (name) => isBundled && name !== main);
  const dockerfile = [
    `FROM ${base}`,
    'WORKDIR /wire',
    'COPY package.json .',
    'COPY wire .',
    'USER 10001:10001',
    `ENTRYPOINT ["node", "${main}"]`,
    '',
  ].join('\n');
  const hash = createHash('sha256').update(dockerfile);
  for (const file of files) if ('from' in file) hash.update(file.path).update(await readFile(file.from));
  const name = `dsc-wire:${hash.digest('hex').slice(0, 12)}`;
  if (await hasImage(engine, name)) return name;
  const context: ImageFile[] = [{ path: 'package.json', text: '{ "type": "module" }\n' }, ...files];
  await buildSharedImage(engine, name, context, {
    what: 'the wire',
    labels: { 'dsc.wire': '1' },
    dockerfile,
    signal,
  });
  return name;
}

/** The wire's container. It doesn't have Compose's labels, so `docker compose ps` shows only the nodes. */
export function wireDefinition(
  project: string,
  image: string,
  placement: Placement & Required<Pick<Placement, 'control'>>,
  options: { hostIp: string; labels: Record<string, string> },
): Dockerode.ContainerCreateOptions & { Labels: Record<string, string> } {
  const { control, links } = placement;
  const port = `${control.listenPort}/tcp`;
  const network = names.network(project);
  const definition = {
    name: names.wire(project),
    Image: image,
    Env: [`WIRE_CONFIG=${JSON.stringify({ control, links } satisfies WireConfig)}`],
    ExposedPorts: { [port]: {} },
    HostConfig: {
      ...CAPPED_LOG,
      Init: true,
      ReadonlyRootfs: true,
      CapDrop: ['ALL'],
      SecurityOpt: ['no-new-privileges:true'],
      Tmpfs: { '/tmp': '' },
      Memory: 256 * 1024 * 1024,
      PidsLimit: 128,
      NetworkMode: network,
      PortBindings: { [port]: [{ HostIp: options.hostIp, HostPort: new URL(control.url).port }] },
    },
    NetworkingConfig: { EndpointsConfig: { [network]: { Aliases: ['wire'] } } },
  };
  const hash = createHash('sha256').update(JSON.stringify(definition)).digest('hex');
  return { ...definition, Labels: { ...options.labels, [ROLE_LABEL]: 'wire', 'dsc.hash': hash } };
}

/** @throws DockerProblem `docker-wire` with the wire's output if it exits or doesn't respond */
export async function waitForWire(container: Dockerode.Container, wire: WireClient): Promise<void> {
  const deadline = performance.now() + WIRE_WITHIN_MS;
  while (!(await wire.alive())) {
    const { State } = await container.inspect();
    if (State.Running && performance.now() < deadline) {
      await new Promise((resolve) => setTimeout(resolve, 25));
      continue;
    }
    const printed = (await readLog(container)).map(({ text }) => text).filter((text) => text.trim() !== '');
    throw new DockerProblem("The proxy between the nodes didn't start.", {
      code: 'docker-wire',
      why: [State.Running ? "It isn't responding." : 'It exited.', ...printed.slice(-15)].join('\n  '),
      fix: 'Restart Docker.',
    });
  }
}
