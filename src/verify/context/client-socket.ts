import { randomBytes } from 'node:crypto';
import { connect, type NetConnectOpts, type Socket } from 'node:net';
import WebSocket from 'ws';
import { parseBody } from '../../machine/parse-body.ts';
import { FRAME } from '../../systems/events.ts';
import type { ClientSocket, Ending, Frame } from '../check.ts';
import type { MessageStep, Step } from '../report/steps.ts';
import type { CheckRecord, ClientMessage } from './check-record.ts';
import { PropertyBroken } from './endings.ts';

const TEXT = 0x1;
const FINAL = 0x80;
const MASKED = 0x80;
const LENGTH_FOLLOWS = 126;

export interface ClientSocketOptions {
  /** The client's name in the timeline. */
  name: string;
  node: string;
  /** The node's URL and path: `http://...`. */
  url: string;
  /** Where each frame is recorded. */
  record: CheckRecord;
  timeoutMs: number;
  signal: AbortSignal;
}

/**
 * Opens a WebSocket to a node. It sends only what the caller sends, and responses to the node's pings.
 * @throws PropertyBroken if it doesn't open in time
 */
export async function openClientSocket(options: ClientSocketOptions): Promise<ClientSocket> {
  const socket = new RecordingSocket(options);
  await socket.opened();
  return socket;
}

class RecordingSocket implements ClientSocket {
  readonly name: string;
  readonly node: string;
  readonly frames: Frame[] = [];
  ended: Ending | undefined;
  readonly #options: ClientSocketOptions;
  readonly #webSocket: WebSocket;
  #socket: Socket | undefined;

  constructor(options: ClientSocketOptions) {
    this.#options = options;
    this.name = options.name;
    this.node = options.node;
    this.#webSocket = new WebSocket(options.url.replace(/^http/, 'ws'), {
      perMessageDeflate: false,
      handshakeTimeout: options.timeoutMs,
      createConnection: ((to: NetConnectOpts) => this.#connect(to)) as typeof connect,
    });
    this.#webSocket.on('message', (data: Buffer) => this.#received(data.toString('utf8')));
    this.#webSocket.on('close', (code, reason) => this.#hasEnded(code, reason.toString('utf8')));
    // Every error is followed by `close`.
    this.#webSocket.on('error', () => {});
    options.signal.addEventListener('abort', () => this.#reset(), { once: true });
  }

  opened(): Promise<void> {
    const { name, node, url, signal } = this.#options;
    return new Promise((resolve, reject) => {
      const failed = (error: Error) => {
        if (signal.aborted) return reject(signal.reason);
        const expected = `${node} opens a WebSocket for ${name} at ${new URL(url).pathname}`;
        reject(new PropertyBroken({ expected, seen: error.message || 'the connection was refused' }));
      };
      this.#webSocket.once('open', () => {
        this.#webSocket.off('error', failed);
        resolve();
      });
      this.#webSocket.once('error', failed);
    });
  }

  get isOpen(): boolean {
    return this.#webSocket.readyState === WebSocket.OPEN;
  }

  send(frame: unknown): MessageStep {
    const text = JSON.stringify(frame);
    const sent = this.#record(this.name, this.node, text);
    if (this.isOpen) this.#webSocket.send(text);
    return sent;
  }

  sendRaw(data: string | Buffer, what: string): void {
    this.#record(this.name, this.node, '', what);
    if (this.isOpen) this.#webSocket.send(data);
  }

  cutInMidFrame(frame: unknown): Step {
    const bytes = clientFrame(Buffer.from(JSON.stringify(frame)));
    const sent = this.#record(this.name, this.node, JSON.stringify(frame), 'half of a frame, then cut');
    this.#socket?.write(bytes.subarray(0, bytes.length >> 1), () => this.#socket?.resetAndDestroy());
    return sent;
  }

  pauseReading(): Step {
    this.#webSocket.pause();
    return this.#options.record.clientDoes(this.name, 'stops reading');
  }

  resumeReading(): void {
    this.#options.record.clientDoes(this.name, 'reads again');
    this.#webSocket.resume();
  }

  cut(): Step {
    this.#reset();
    return this.#options.record.clientDoes(this.name, 'breaks its connection');
  }

  close(): Step {
    this.#webSocket.close(1000);
    return this.#options.record.clientDoes(this.name, 'closes its connection');
  }

  #reset(): void {
    if (this.ended) return;
    // A client that isn't reading wouldn't notice that the connection is gone.
    this.#webSocket.resume();
    this.#socket?.resetAndDestroy();
  }

  #connect(to: NetConnectOpts): Socket {
    const { host, port } = to as { host: string; port: number };
    this.#socket = connect({ host, port, noDelay: true });
    return this.#socket;
  }

  #received(text: string): void {
    const { seq, from, sentAt } = this.#record(this.node, this.name, text);
    this.frames.push({ seq, from, at: sentAt, body: parseBody(text) });
  }

  #hasEnded(code: number, reason: string): void {
    const how = code === 1006 ? 'the connection is gone' : `closes: ${code} ${reason}`.trimEnd();
    const { seq, from, sentAt } = this.#record(this.node, this.name, '', how);
    this.ended = { seq, from, at: sentAt, code, reason };
  }

  /** @param label names what isn't a whole frame */
  #record(from: string, to: string, body: string, label?: string): ClientMessage {
    const frame = { from, to, method: FRAME, path: '/ws', body, outcome: 'delivered' } as const;
    return this.#options.record.send({ ...frame, ...(label !== undefined && { label }) });
  }
}

/** A text frame of at most 64 KiB, masked as a client's frames must be. Source: RFC 6455, section 5.2. */
function clientFrame(payload: Buffer): Buffer {
  const short = payload.length < LENGTH_FOLLOWS;
  const header = Buffer.alloc(short ? 2 : 4);
  header[0] = FINAL | TEXT;
  header[1] = MASKED | (short ? payload.length : LENGTH_FOLLOWS);
  if (!short) header.writeUInt16BE(payload.length, 2);
  const mask = randomBytes(4);
  const masked = payload.map((byte, index) => byte ^ mask[index % 4]!);
  return Buffer.concat([header, mask, masked]);
}
