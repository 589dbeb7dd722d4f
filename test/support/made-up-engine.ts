import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { posix } from 'node:path';
import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { ContainerCreateOptions } from 'dockerode';
import { extract } from 'tar-stream';
import { onTestFinished, vi } from 'vitest';
import { tarOf } from '../../src/stack/docker/image-files.ts';
import { createControl } from '../../src/stack/proxy/control.ts';
import { Network } from '../../src/stack/proxy/network.ts';
import { temporaryFolder } from './temporary-folder.ts';

type Reply = [status: number, body?: unknown];

interface Container {
  definition: ContainerCreateOptions;
  isRunning: boolean;
  /** What responds at its published port. */
  server?: Server | undefined;
}

/** A container's side of an attached connection. */
export interface Attached {
  print(text: string, to?: 'stdout' | 'stderr'): void;
  exit(): void;
}

/** Speaks enough of Docker's API to start nodes and to grade. It runs nothing, and records what dsc asks for. */
export class MadeUpEngine {
  /** Every container that was asked for, even if it has been removed since. */
  readonly created: ContainerCreateOptions[] = [];
  /** The containers that exist, by id. */
  readonly containers = new Map<string, Container>();
  /** The labels of each volume, by its name. A test can add `content`, which is then in a file there. */
  readonly volumes = new Map<string, Record<string, string>>();
  /** The context of each build, as a tar file. */
  readonly builds: Buffer[] = [];
  readonly pulls: { image: string; login: unknown }[] = [];
  hasImage = (_name: string) => true;
  /** If it's set, every build fails with this message. */
  buildError: string | undefined;
  /** The same, for writing into a container. */
  unpackError: string | undefined;
  /** Whether a build reports one step, and then nothing more. */
  buildsHang = false;
  /** The `Connection` header of each build's request. */
  readonly buildConnections: (string | undefined)[] = [];
  /** What it says about itself. */
  version: object = { Version: '28.5.2' };
  info: object = {};
  /** Called with each line that an attached container reads, except the first. */
  onInput = (_line: string, container: Attached) => container.exit();

  /**
   * Starts an engine that dsc finds until the test ends.
   * @param host a name for this machine, or the path of a socket
   */
  static async start(host = '127.0.0.1'): Promise<MadeUpEngine> {
    const engine = new MadeUpEngine();
    const server = createServer(async (request, response) => {
      const [status, body] = await engine.#respond(request, await buffer(request));
      if (engine.buildsHang && request.url.startsWith('/build')) response.write('{"stream":"Step 1"}\n');
      else if (Buffer.isBuffer(body))
        response.writeHead(status, { 'content-type': 'application/x-tar' }).end(body);
      else response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    });
    server.on('upgrade', (_request, socket, head) => engine.#attach(socket, head));
    const isSocket = host.startsWith('/');
    await once(server.listen(isSocket ? { path: host } : { host: '127.0.0.1', port: 0 }), 'listening');
    const { port } = server.address() as AddressInfo;
    vi.stubEnv('DOCKER_HOST', isSocket ? `unix://${host}` : `tcp://${host}:${port}`);
    vi.stubEnv('DOCKER_CONFIG', await temporaryFolder());
    vi.stubEnv('DSC_OFFLINE', undefined);
    // Otherwise, the user's own dsc would learn about these stacks.
    vi.stubEnv('XDG_CACHE_HOME', await temporaryFolder());
    onTestFinished(() => {
      vi.unstubAllEnvs();
      server.close().closeAllConnections();
      for (const container of engine.containers.values()) stop(container);
    });
    return engine;
  }

  /** Stops all containers, as a reboot does. */
  reboot(): void {
    for (const container of this.containers.values()) stop(container);
  }

  async #respond({ method, url = '', headers }: IncomingMessage, body: Buffer): Promise<Reply> {
    const { pathname, searchParams } = new URL(url, 'http://engine');
    const [, kind, name = '', action = ''] = pathname.split('/');
    switch (`${method} ${pathname}`) {
      case 'GET /version':
        return [200, { ...this.version, Arch: process.arch }];
      case 'GET /info':
        return [200, { ...this.info, NCPU: 1, MemTotal: 2 ** 32 }];
      case 'POST /build':
        this.builds.push(body);
        this.buildConnections.push(headers.connection);
        return [200, { error: this.buildError }];
      case 'POST /images/create': {
        const login = JSON.parse(
          Buffer.from(String(headers['x-registry-auth'] ?? ''), 'base64').toString() || '{}',
        );
        this.pulls.push({ image: searchParams.get('fromImage')!, login });
        return [200, {}];
      }
      case 'POST /containers/create': {
        const definition: ContainerCreateOptions = JSON.parse(String(body));
        const Id = String(this.created.push(definition));
        this.containers.set(Id, { definition, isRunning: false });
        return [201, { Id }];
      }
      case 'GET /containers/json':
        // Docker Desktop can list the ports as null.
        return [
          200,
          [...this.containers].map(([Id, { definition }]) => ({
            Id,
            Labels: definition.Labels,
            Ports: null,
          })),
        ];
      case 'POST /volumes/create': {
        const { Name, Labels } = JSON.parse(String(body));
        if (!this.volumes.has(Name)) this.volumes.set(Name, Labels);
        return [201, { Name }];
      }
      case 'GET /volumes':
        return [200, { Volumes: [...this.volumes].map(([Name, Labels]) => ({ Name, Labels })) }];
      case 'GET /images/json':
      case 'GET /networks':
        return [200, []];
    }
    if (kind === 'containers' && action === 'update') {
      Object.assign(this.containers.get(name)!.definition.HostConfig!, JSON.parse(String(body)));
      return [200, {}];
    }
    if (kind === 'containers' && action === 'archive' && method === 'PUT')
      return this.#unpack(name, searchParams.get('path')!, body);
    if (kind === 'containers' && action === 'archive') return this.#archive(name, searchParams.get('path')!);
    if (kind === 'containers') return this.#onContainer(name, method === 'DELETE' ? 'remove' : action);
    if (kind === 'volumes' && method === 'DELETE') {
      const isInUse = [...this.containers.values()].flatMap(bindsOf).some(([volume]) => volume === name);
      if (isInUse) return [409, { message: 'volume is in use' }];
      return [this.volumes.delete(name) ? 204 : 404];
    }
    if (kind === 'images' && method === 'GET') {
      const image = pathname.slice('/images/'.length, -'/json'.length);
      return this.hasImage(image) ? [200, { Id: image }] : [404, {}];
    }
    return [action === 'tag' ? 201 : 200, {}];
  }

  async #onContainer(Id: string, action: string): Promise<Reply> {
    const container = this.containers.get(Id);
    if (!container) return [404, {}];
    const { definition, isRunning } = container;
    if (action === 'logs') return [200];
    if (action === 'json') {
      const State = { Running: isRunning, Status: isRunning ? 'running' : 'exited', ExitCode: 0 };
      const { HostConfig } = definition;
      const Mounts = HostConfig?.Binds?.map((bind) => ({ Name: bind.split(':')[0] }));
      const NetworkSettings = { Ports: HostConfig?.PortBindings };
      return [200, { Id, State, Config: definition, HostConfig, Mounts, NetworkSettings }];
    }
    if (action === 'start') await start(container);
    else stop(container);
    if (action === 'remove') this.containers.delete(Id);
    return [204];
  }

  async #archive(id: string, path: string): Promise<Reply> {
    const [volume] =
      bindsOf(this.containers.get(id)!).find(([, target]) => `${path}/`.startsWith(`${target}/`)) ?? [];
    const text = volume && this.volumes.get(volume)?.content;
    return [200, await buffer(tarOf(text ? [{ path: `${posix.basename(path)}/file`, text }] : []))];
  }

  async #unpack(id: string, path: string, archive: Buffer): Promise<Reply> {
    if (this.unpackError) return [500, { message: this.unpackError }];
    for await (const entry of extract().end(archive)) {
      const folder = posix.dirname(posix.join(path, entry.header.name));
      const [volume] = bindsOf(this.containers.get(id)!).find(([, target]) => target === folder) ?? [];
      const content = String(await buffer(entry));
      if (volume) this.volumes.get(volume)!.content = content;
    }
    return [200];
  }

  #attach(socket: Duplex, head: Buffer): void {
    socket.write('HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n');
    socket.unshift(head);
    const attached: Attached = {
      print(text, to = 'stdout') {
        const header = Buffer.from([to === 'stdout' ? 1 : 2, 0, 0, 0, 0, 0, 0, 0]);
        header.writeUInt32BE(Buffer.byteLength(text), 4);
        socket.write(Buffer.concat([header, Buffer.from(text)]));
      },
      exit: () => void socket.end(),
    };
    // dsc hangs up on a container that exceeds a limit.
    socket.on('error', () => {});
    const lines = createInterface(socket).on('error', () => {});
    lines.once('line', () => lines.on('line', (line) => this.onInput(line, attached)));
  }
}

/** At its published port, the proxy's container has the real controls, and a node's says that it's healthy. */
async function start(container: Container): Promise<void> {
  container.isRunning = true;
  const { Env = [], HostConfig } = container.definition;
  const [published] = Object.values<{ HostPort: string }[]>(HostConfig?.PortBindings ?? {}).flat();
  if (!published) return;
  const { PROXY_CONFIG, NODE_ID, CLUSTER_ID } = Object.fromEntries(Env.map((pair) => pair.split(/=(.*)/s)));
  const proxy = PROXY_CONFIG && JSON.parse(PROXY_CONFIG);
  container.server = proxy
    ? createControl(new Network(proxy.links, 1), proxy.control.token)
    : createServer((_, response) => response.end(JSON.stringify({ id: NODE_ID, cluster: CLUSTER_ID })));
  await once(container.server.listen(Number(published.HostPort), '127.0.0.1'), 'listening');
}

function bindsOf({ definition }: Container): string[][] {
  return definition.HostConfig?.Binds?.map((bind) => bind.split(':')) ?? [];
}

function stop(container: Container): void {
  container.isRunning = false;
  container.server?.close().closeAllConnections();
  container.server = undefined;
}
