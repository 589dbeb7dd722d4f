import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import type Dockerode from 'dockerode';
import { programFile } from '../../machine/bundle/programs.ts';
import { isBundled } from '../../machine/package-root.ts';
import type { ComposeModel } from '../compose/model.ts';
import type { ProxyClient } from '../proxy/client.ts';
import type { ProxyConfig } from '../proxy/protocol.ts';
import type { Placement } from '../runtime.ts';
import { buildSharedImage } from './build.ts';
import { CAPPED_LOG } from './definition.ts';
import type { DockerEngine } from './engine.ts';
import { DockerProblem } from './errors.ts';
import { filesBelow, type ImageFile } from './image-files.ts';
import { hasImage } from './listing.ts';
import { readLog } from './logs.ts';
import { names, OFFICIAL_IMAGES, ROLE_LABEL } from './names.ts';

/** How long to wait for the proxy's first response, ms. */
const PROXY_WITHIN_MS = 20_000;

/** What runc prints if AppArmor doesn't let it start a program with `no-new-privileges` (snapd's bug 1908448). */
const EXEC_REFUSED = /\bexec .*operation not permitted/;

/**
 * Builds the proxy's image, unless this version already exists. All projects share it.
 * @returns its name
 */
export async function proxyImage(
  engine: DockerEngine,
  model: ComposeModel,
  signal?: AbortSignal,
): Promise<string> {
  const base =
    model.services.map(({ build }) => build?.args.NODE_IMAGE).find((image) => image) ?? OFFICIAL_IMAGES.node;
  const program = programFile('proxy');
  const main = basename(program);
  // The bundled proxy is one file. From its sources, it needs its whole folder.
  const files = await filesBelow(dirname(program), 'proxy/', (name) => isBundled && name !== main);
  const dockerfile = [
    `FROM ${base}`,
    'WORKDIR /proxy',
    'COPY package.json .',
    'COPY proxy .',
    'USER 10001:10001',
    `ENTRYPOINT ["node", "${main}"]`,
    '',
  ].join('\n');
  const hash = createHash('sha256').update(dockerfile);
  for (const file of files) if ('from' in file) hash.update(file.path).update(await readFile(file.from));
  const name = `dsc-proxy:${hash.digest('hex').slice(0, 12)}`;
  if (await hasImage(engine, name)) return name;
  const context: ImageFile[] = [{ path: 'package.json', text: '{ "type": "module" }\n' }, ...files];
  await buildSharedImage(engine, name, context, {
    what: 'the proxy',
    labels: { 'dsc.proxy': '1' },
    dockerfile,
    signal,
  });
  return name;
}

/** The proxy's container. It doesn't have Compose's labels, so `docker compose ps` shows only the nodes. */
export function proxyDefinition(
  project: string,
  image: string,
  placement: Placement & Required<Pick<Placement, 'control'>>,
  options: { hostIp: string; labels: Record<string, string> },
): Dockerode.ContainerCreateOptions & { Labels: Record<string, string> } {
  const { control, links } = placement;
  const port = `${control.listenPort}/tcp`;
  const network = names.network(project);
  const definition = {
    name: names.proxy(project),
    Image: image,
    Env: [`PROXY_CONFIG=${JSON.stringify({ control, links } satisfies ProxyConfig)}`],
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
    NetworkingConfig: { EndpointsConfig: { [network]: { Aliases: ['dsc-proxy'] } } },
  };
  const hash = createHash('sha256').update(JSON.stringify(definition)).digest('hex');
  return { ...definition, Labels: { ...options.labels, [ROLE_LABEL]: 'proxy', 'dsc.hash': hash } };
}

/** @throws DockerProblem with the proxy's output if it exits or doesn't respond */
export async function waitForProxy(container: Dockerode.Container, proxy: ProxyClient): Promise<void> {
  const deadline = performance.now() + PROXY_WITHIN_MS;
  while (!(await proxy.alive())) {
    const { State } = await container.inspect();
    if (State.Running && performance.now() < deadline) {
      await new Promise((resolve) => setTimeout(resolve, 25));
      continue;
    }
    const printed = (await readLog(container)).map(({ text }) => text).filter((text) => text.trim() !== '');
    const refusal = printed.find((line) => EXEC_REFUSED.test(line));
    if (refusal) {
      throw new DockerProblem("This Docker engine can't run the course's containers.", {
        code: 'docker-exec-refused',
        why: `It says "${refusal.trim()}". Docker from Ubuntu's snap refuses containers with no-new-privileges, like ours.`,
        fix: 'If yours is that snap, install Docker with apt instead.',
      });
    }
    throw new DockerProblem("The proxy between the nodes didn't start.", {
      code: 'docker-proxy',
      why: [State.Running ? "It isn't responding." : 'It exited.', ...printed.slice(-15)].join('\n  '),
      fix: 'Restart Docker.',
    });
  }
}
