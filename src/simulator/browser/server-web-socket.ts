import { now } from '../../stack/proxy/clock.ts';
import type { Network as LinkProxy } from '../../stack/proxy/network.ts';
import type { ProxyMessage } from '../../stack/proxy/protocol.ts';
import type { BytesHttp } from '../world/http.ts';
import { Buffer } from './modules/buffer.ts';
import { type Place, WebSocketEnd } from './web-socket.ts';

const SWITCHING_PROTOCOLS = 101;

/** The server's end of a WebSocket, which begins as an HTTP request. */
export class ServerWebSocket extends WebSocketEnd {
  readonly #request: ProxyMessage;

  /** @param request the client's, in the proxy's record */
  constructor(place: Place, proxy: LinkProxy, request: ProxyMessage) {
    super(place, proxy);
    this.#request = request;
  }

  /** The path of the request, with its query. */
  get url(): string {
    return this.#request.path;
  }

  /** Responds to the request. From then on, both ends can send. */
  open(): void {
    const request = this.#request;
    Object.assign(request, { respondedAt: now(), status: SWITCHING_PROTOCOLS });
    this.travel(request, () => {
      Object.assign(request, { returnedAt: now(), outcome: 'responded' });
      this.deliverToPeer((client) => {
        client.readyState = 1;
        client.emit('open');
      });
    });
  }
}

/** Lets a page's HTTP servers accept WebSockets. */
export const WEB_SOCKETS: BytesHttp = {
  serve: (socket, server) => {
    const { url } = socket as unknown as ServerWebSocket;
    server.emit('upgrade', { url, headers: {} }, socket, Buffer.alloc(0));
  },
};

/** As much of the `ws` package as the chat's servers need. */
export class WebSocketServer {
  handleUpgrade(
    _request: unknown,
    socket: ServerWebSocket,
    _head: unknown,
    accept: (socket: ServerWebSocket) => void,
  ): void {
    socket.open();
    accept(socket);
  }
}
