/** The judge's nodes, fitted to a figure, where WebSockets carry whole frames and timers can be seen. */
import { Duplex } from 'node:stream';
// @ts-expect-error: the package's types leave these two out.
import { Receiver, Sender } from 'ws';
import { notingTimers, type Wait } from '../../simulator/browser/page-process.ts';
import {
  type ServerWebSocket,
  WEB_SOCKETS,
  WebSocketServer,
} from '../../simulator/browser/server-web-socket.ts';
import { NodeProcess } from '../../simulator/node/node-process.ts';
import { PythonProcess } from '../../simulator/python/process.ts';
import { httpOf } from '../../simulator/world/http.ts';
import type { Surroundings } from '../../simulator/world/program-process.ts';
import type { Socket } from '../../simulator/world/socket.ts';

export class TypeScriptNode extends NodeProcess {
  readonly waits = new Set<Wait>();

  protected override surroundings(common: Record<string, unknown>): Surroundings {
    const { globals, moduleOf } = super.surroundings(common);
    const { createServer } = httpOf(this.world.network, this, WEB_SOCKETS);
    Object.assign(moduleOf('http') as object, { createServer });
    const timers = notingTimers(this, globals as never);
    // `util.promisify` looks for a member of the function.
    Object.setPrototypeOf(timers.setTimeout, globals.setTimeout as object);
    Object.assign(globals, timers);
    return { globals, moduleOf: (name) => (name === 'ws' ? { WebSocketServer } : moduleOf(name)) };
  }
}

/** Source: RFC 6455, section 1.2. */
const HANDSHAKE = [
  'Host: localhost',
  'Upgrade: websocket',
  'Connection: Upgrade',
  'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==',
  'Sec-WebSocket-Version: 13',
].join('\r\n');

const BLANK_LINE = '\r\n\r\n';
const TEXT_FRAME = { fin: true, opcode: 1, mask: true, generateMask: () => {} };

export class PythonNode extends PythonProcess {
  /** Its timers are inside Python. */
  readonly waits = new Set<Wait>();

  /** Python's library reads and writes bytes, so this turns frames into bytes and back. */
  protected override bytesOf(accepted: Socket): Socket {
    const end = accepted as unknown as ServerWebSocket;
    const frames = new Receiver()
      .on('message', (text: Buffer) => end.send(String(text)))
      .on('conclude', (code: number, reason: Buffer) => end.close(code, String(reason)));
    let isOpen = false;
    const write = (bytes: Buffer, _: unknown, done: () => void) => {
      if (!isOpen) end.open();
      frames.write(isOpen ? bytes : bytes.subarray(bytes.indexOf(BLANK_LINE) + BLANK_LINE.length));
      isOpen = true;
      done();
    };
    const socket = new Duplex({ read() {}, write }).on('close', () => end.terminate());
    socket.push(`GET ${end.url} HTTP/1.1\r\n${HANDSHAKE}${BLANK_LINE}`);
    end.on('message', (text) => socket.push(Buffer.concat(Sender.frame(String(text), TEXT_FRAME))));
    end.on('close', () => socket.destroy());
    return Object.assign(socket, { remotePort: 0, destroySoon: () => socket.destroy() }) as never;
  }
}
