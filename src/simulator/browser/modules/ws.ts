import type { ServerWebSocket } from '../server-web-socket.ts';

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
