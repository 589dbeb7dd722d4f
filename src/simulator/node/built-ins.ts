import crypto from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import http from 'node:http';
import { resolve } from 'node:path';
import { orUndefined } from '../../machine/or-undefined.ts';
import { type BuiltIns, builtInsOf } from '../world/built-ins.ts';
import { housekeepingOf } from '../world/files.ts';
import type { BytesHttp } from '../world/http.ts';
import type { Network } from '../world/network.ts';
import type { SimulatedProcess } from '../world/process.ts';
import { Server } from '../world/server.ts';
import { Socket } from '../world/socket.ts';
import type { World } from '../world/world.ts';
import { subtle } from './boundary.ts';
import { fetchOf } from './fetch.ts';

const { request, createServer } = http;

/**
 * Node's globals and modules, as a simulated process sees them when the world runs in Node.
 * @param options.folder where its relative paths begin
 * @param options.lookMs how long it takes to read the clock, ms; defaults to the time it takes a node
 */
export function nodeBuiltInsOf(
  world: World,
  process: SimulatedProcess,
  { folder = '.', lookMs }: { folder?: string; lookMs?: number },
): BuiltIns {
  const { network } = world;
  const bytes = bytesHttpOf(network, process);
  const { globals, modules } = builtInsOf(world, process, {
    outside: outsideOf(folder),
    housekeeping: housekeepingOf,
    bytes,
    lookMs,
  });
  const random = { ...modules.crypto, subtle };
  const connect = (...args: unknown[]) =>
    new Socket(network, process).connect(args[0] as number, ...args.slice(1));
  const net = {
    connect,
    createConnection: connect,
    createServer: (...args: unknown[]) =>
      new Server(network, process, args.find((arg) => typeof arg === 'function') as (socket: Socket) => void),
    Socket: socketOf(network, process),
  };
  return {
    globals: {
      ...globals,
      fetch: fetchOf(network, process),
      crypto: Object.create(crypto.webcrypto, Object.getOwnPropertyDescriptors(random)),
    },
    modules: { ...modules, net, crypto: random },
  };
}

/** Node's own HTTP, on simulated connections. */
function bytesHttpOf(network: Network, process: SimulatedProcess): BytesHttp {
  return {
    request: (options, onResponse) => {
      const { createConnection = ({ port }) => new Socket(network, process).connect({ port: port ?? 80 }) } =
        options;
      return request(
        {
          ...(options as http.RequestOptions),
          createConnection: (() => createConnection(options)) as never,
        },
        onResponse as never,
      ) as never;
    },
    serve: (socket, server) => {
      const reader = createServer({ keepAliveTimeout: 0 });
      reader.on('request', (incoming, response) => server.emit('request', incoming, response));
      if (server.listenerCount('upgrade') > 0) {
        reader.on('upgrade', (incoming, stream, head) => server.emit('upgrade', incoming, stream, head));
      }
      reader.emit('connection', socket);
    },
  };
}

/** The program's own files. Reading them takes no virtual time. */
function outsideOf(folder: string) {
  // Reading a terminal or a pipe would block.
  const read = (path: string) => (statSync(path).isFile() ? readFileSync(path) : undefined);
  // To a simulated node, a file that dsc can't read doesn't exist.
  return {
    resolve: (path: string) => resolve(folder, path),
    read: (path: string) => orUndefined(() => read(path)),
    list: (path: string) => orUndefined(() => readdirSync(path)),
  };
}

/** A process's `net.Socket`. For `instanceof`, sockets that were created elsewhere count, too. */
function socketOf(network: Network, process: SimulatedProcess) {
  return class extends Socket {
    constructor(options?: object) {
      super(network, process, options);
    }

    static override [Symbol.hasInstance](value: unknown): boolean {
      return value instanceof Socket;
    }
  };
}
