import { now } from '../../stack/proxy/clock.ts';
import type { Network as LinkProxy } from '../../stack/proxy/network.ts';
import type { Network } from '../world/network.ts';
import type { SimulatedProcess } from '../world/process.ts';
import { Buffer } from './modules/buffer.ts';
import { ServerWebSocket } from './server-web-socket.ts';
import { WebSocketEnd } from './web-socket.ts';

/**
 * The `WebSocket` of browsers, for a process in a page's world.
 * @param network where the servers listen
 * @param proxy knows which server an address belongs to, and carries the frames
 */
export function webSocketOf(process: SimulatedProcess, network: Network, proxy: LinkProxy) {
  return class WebSocket extends WebSocketEnd {
    static readonly OPEN = 1;

    constructor(address: string) {
      const { port, pathname, search } = new URL(address);
      const { from, to, target } = proxy.links.find(({ listenPort }) => listenPort === Number(port))!;
      super({ process, from, to }, proxy);
      const opening = { from, to, method: 'GET', path: pathname + search };
      const request = proxy.record.enter(opening, Buffer.alloc(0) as never);
      this.travel(request, () => {
        const server = network.listenerOn(Number(new URL(target).port));
        if (!server || this.destroyed) {
          request.outcome = server ? 'reset' : 'unreachable';
          process.after(0, () => this.terminate());
          return;
        }
        request.deliveredAt = now();
        const socket = new ServerWebSocket({ process: server.process, from: to, to: from }, proxy, request);
        socket.peer = this;
        this.peer = socket;
        server.process.after(0, () => server.accept(socket as never));
      });
    }

    addEventListener(type: string, listener: (event: object) => void): void {
      this.on(type, (first, reason) => listener({ data: String(first), code: first, reason }));
    }
  };
}
