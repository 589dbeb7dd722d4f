import type { Config } from '../shared/config.ts';
import { HttpServer, type Route } from '../shared/http-server.ts';
import { Trace } from '../shared/trace.ts';
import { Chat } from './chat.ts';
import { clientRoutes } from './client-api.ts';
import { ClientSockets, type Listener } from './client-sockets.ts';
import type { ChatContext } from './context.ts';
import {
  type ClientFrame,
  errorFrame,
  FrameError,
  isName,
  parseFrame,
  type ServerFrame,
  toText,
} from './frames.ts';
import { Journal } from './journal.ts';
import { messageRoutes } from './message-api.ts';
import { pageRoutes } from './page-files.ts';
import { serverRoutes } from './server-api.ts';
import { Servers } from './servers.ts';
import type { ChatSettings } from './settings.ts';
import { CLOSE_CODES, type Socket } from './web-socket.ts';

/** A chat server, with its HTTP and WebSocket interface. */
export class ChatServer {
  readonly #config: Config;
  readonly #settings: ChatSettings;
  readonly #trace: Trace;
  readonly #sockets: ClientSockets;
  readonly #startedAt = performance.now();
  readonly #timers: NodeJS.Timeout[] = [];
  /** For each client, resolves when its frames so far have been handled. */
  readonly #turns = new WeakMap<Socket, Promise<void>>();
  /** Set before the first client connects. */
  #chat!: Chat;
  #server: HttpServer | undefined;
  #journal: Journal | undefined; // @since 7

  constructor(config: Config, settings: ChatSettings) {
    this.#config = config;
    this.#settings = settings;
    this.#trace = new Trace(config);
    this.#sockets = new ClientSockets((socket) => this.#accept(socket));
  }

  /** Starts accepting clients, and starts everything else that the chat needs. */
  async start(): Promise<void> {
    const { journal, records } = await Journal.open(this.#config.dataDir); // @since 7
    this.#journal = journal; // @since 7
    const context: ChatContext = {
      config: this.#config,
      settings: this.#settings,
      trace: this.#trace,
      // @since 7
      servers: new Servers(this.#config, this.#trace, this.#settings.publishTimeoutMs),
      journal,
      records,
      // @end
    };
    this.#chat = new Chat(context);
    const routes: Route[] = [
      { method: 'GET', path: '/health', handle: () => ({ status: 200, body: this.health() }) },
      ...pageRoutes(),
      ...clientRoutes(this.#chat),
      ...messageRoutes(this.#chat), // @since 7
      ...serverRoutes(context, this.#chat), // @since 7
    ];
    this.#server = new HttpServer(this.#config, this.#trace, routes, this.#sockets.upgrade);
    await this.#server.start();
    this.#trace.say('has started');
    this.#chat.start((ms, work) => this.#every(ms, work));
    // @since 7
    this.#trace.event('state', { status: 'started', messages: records.length });
    // ~ this.#trace.event('state', { status: 'started' });
    // @end
  }

  /** Closes the clients' connections, finishes the open requests, and releases everything. */
  async stop(): Promise<void> {
    for (const timer of this.#timers) clearInterval(timer);
    await Promise.all([this.#server?.stop(), this.#sockets.close()]);
    await this.#journal?.close(); // @since 7
  }

  /** Sends a frame to a client. */
  send(socket: Socket, frame: ServerFrame): void {
    socket.send(toText(frame));
  }

  /** Reads a client's frame, and passes it to the chat. If either step fails, the client gets an `error`. */
  async receive(socket: Socket, data: Uint8Array, isBinary: boolean): Promise<void> {
    let frame: ClientFrame | undefined;
    try {
      if (isBinary) throw new FrameError('bad_frame', 'A frame must be text, not binary.');
      frame = parseFrame(data);
      this.#traceFrame(socket, frame);
      if (frame.type === 'ping') await this.#handle(socket, frame);
      else await this.#handleInTurn(socket, frame);
    } catch (error) {
      this.send(socket, errorFrame(error, frame));
    }
    if (socket.isOpen) this.#chat.afterFrame(socket);
  }

  health(): Record<string, unknown> {
    return {
      id: this.#config.nodeId,
      status: 'ok',
      role: 'server',
      ...this.#chat.health(),
      uptimeMs: Math.round(performance.now() - this.#startedAt),
    };
  }

  #accept(socket: Socket): Listener | undefined {
    if (!isName(socket.userId)) {
      socket.close(CLOSE_CODES.noUserId, 'say who you are: /ws?userId=...');
      return undefined;
    }
    this.#chat.onConnect(socket);
    return {
      onFrame: (data, isBinary) => this.receive(socket, data, isBinary),
      onClose: () => this.#chat.onClose(socket),
    };
  }

  #traceFrame({ userId }: Socket, frame: ClientFrame): void {
    if (!this.#config.tracesClients || frame.type === 'ping') return;
    const content = frame.type === 'message' ? `: ${frame.content}` : '';
    this.#trace.client(frame.type, `by ${userId} in ${frame.roomId}${content}`);
  }

  /** Handles a client's frames one at a time, in the order they arrived. */
  #handleInTurn(socket: Socket, frame: ClientFrame): Promise<void> {
    const previous = this.#turns.get(socket) ?? Promise.resolve();
    const turn = previous.then(() => this.#handle(socket, frame));
    const settled = turn.catch(() => {});
    this.#turns.set(socket, settled);
    return turn;
  }

  async #handle(socket: Socket, frame: ClientFrame): Promise<void> {
    if (!socket.isOpen) return;
    switch (frame.type) {
      case 'ping':
        return this.#chat.onPing(socket);
      case 'join':
        return this.#chat.onJoin(socket, frame.roomId, frame.after);
      case 'leave':
        return this.#chat.onLeave(socket, frame.roomId);
      case 'message': {
        const { roomId, content, clientMessageId } = frame;
        return this.#chat.onMessage(socket, { roomId, userId: socket.userId, content, clientMessageId });
      }
    }
  }

  /** Does something at regular intervals. Errors are reported, and don't stop the server. */
  #every(ms: number, work: () => unknown): void {
    const guarded = async () => {
      try {
        await work();
      } catch (error) {
        console.error(error);
      }
    };
    this.#timers.push(setInterval(guarded, ms));
  }
}
