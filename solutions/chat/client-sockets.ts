import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { refuseUpgrade } from '../shared/http-server.ts';
import { CLOSE_CODES, type Socket } from './web-socket.ts';

/** The maximum size of a frame, in bytes. */
const MAX_FRAME_BYTES = 64 * 1024;
/** The maximum number of a client's frames in progress. Beyond that, the server stops reading from it. */
const MAX_FRAMES_AT_WORK = 100;
/** How long a client has to respond when the server closes its connection, in ms. */
const GOODBYE_MS = 5000;
/** The same, but when the server is stopping. */
const LAST_GOODBYE_MS = 500;

/** Handles a client's frames. */
export interface Listener {
  /** Called when a frame arrives. Never rejects. */
  onFrame(data: Uint8Array, isBinary: boolean): Promise<void>;
  /** Called when the connection has ended. */
  onClose(): void;
}

/** Turns HTTP connections into WebSockets (RFC 6455), and serves them. */
export class ClientSockets {
  readonly #accept: (socket: Socket) => Listener | undefined;
  readonly #server = new WebSocketServer({ noServer: true, maxPayload: MAX_FRAME_BYTES });

  /** @param accept called for each new client; may close the socket at once and ignore its frames */
  constructor(accept: (socket: Socket) => Listener | undefined) {
    this.#accept = accept;
  }

  /** Called when a client wants to switch from HTTP to another protocol. Only `/ws` supports that. */
  readonly upgrade = (request: IncomingMessage, stream: Duplex, head: Buffer): void => {
    const [path, search] = (request.url ?? '').split('?', 2);
    if (path !== '/ws') {
      refuseUpgrade(stream, '404 Not Found');
      return;
    }
    const userId = new URLSearchParams(search).get('userId') ?? '';
    this.#server.handleUpgrade(request, stream, head, (webSocket) => this.#serve(userId, webSocket));
  };

  /** Closes all connections, and resolves when the last one is gone. */
  async close(): Promise<void> {
    for (const webSocket of this.#server.clients) {
      webSocket.close(CLOSE_CODES.serverStopping, 'the server is stopping');
    }
    const cutOff = setTimeout(() => {
      for (const webSocket of this.#server.clients) webSocket.terminate();
    }, LAST_GOODBYE_MS);
    await new Promise((resolve) => this.#server.close(resolve));
    clearTimeout(cutOff);
  }

  #serve(userId: string, webSocket: WebSocket): void {
    // If a frame violates the protocol or is too large, the library closes the connection by itself.
    webSocket.on('error', () => {});
    const socket = new ClientSocket(userId, webSocket);
    const listener = this.#accept(socket);
    if (listener === undefined) return;
    let atWork = 0;
    webSocket.on('message', async (data: Buffer, isBinary) => {
      if (++atWork === MAX_FRAMES_AT_WORK) webSocket.pause();
      await listener.onFrame(data, isBinary);
      if (atWork-- === MAX_FRAMES_AT_WORK) webSocket.resume();
    });
    webSocket.on('close', () => {
      socket.isOpen = false;
      listener.onClose();
    });
  }
}

class ClientSocket implements Socket {
  readonly userId: string;
  isOpen = true;
  readonly #webSocket: WebSocket;
  #bytesSinceHistory = 0; // @since 7

  constructor(userId: string, webSocket: WebSocket) {
    this.userId = userId;
    this.#webSocket = webSocket;
  }

  bufferedBytes(): number {
    // @since 7
    return Math.min(this.#webSocket.bufferedAmount, this.#bytesSinceHistory);
    // ~ return this.#webSocket.bufferedAmount;
    // @end
  }

  send(text: string): void {
    this.#bytesSinceHistory += Buffer.byteLength(text); // @since 7
    this.#webSocket.send(text, () => {});
  }

  // @since 7
  sendAndWait(text: string): Promise<void> {
    this.#bytesSinceHistory = 0;
    return new Promise((resolve) => this.#webSocket.send(text, () => resolve()));
  }

  // @end
  close(code: number, reason: string): void {
    this.isOpen = false;
    this.#webSocket.close(code, reason);
    setTimeout(() => this.#webSocket.terminate(), GOODBYE_MS).unref();
  }
}
