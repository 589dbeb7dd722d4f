import type { Config } from '../shared/config.ts';
import { HttpServer, type Route } from '../shared/http-server.ts';
import { Trace } from '../shared/trace.ts';
import { clientRoutes } from './client-api.ts';
import { ClientSockets, type Listener } from './client-sockets.ts';
import { Clients } from './clients.ts';
import type { Socket } from './connection.ts';
import { Journal } from './journal.ts';
import type { ChatMessage } from './message.ts';
import { messageRoutes } from './message-api.ts';
import { pageRoutes } from './page-files.ts';
import { serverRoutes } from './server-api.ts';
import { Servers } from './servers.ts';
import type { ChatSettings } from './settings.ts';
import { Topics } from './topics.ts';

/** A chat server, with its HTTP and WebSocket interface. */
export class ChatServer {
  readonly #config: Config;
  readonly #settings: ChatSettings;
  readonly #trace: Trace;
  readonly #clients: Clients;
  readonly #sockets: ClientSockets;
  readonly #startedAt = performance.now();
  readonly #timers: NodeJS.Timeout[] = [];
  #server: HttpServer | undefined;
  readonly #servers: Servers; // @since 7
  #journal: Journal | undefined; // @since 7

  constructor(config: Config, settings: ChatSettings) {
    this.#config = config;
    this.#settings = settings;
    this.#trace = new Trace(config);
    this.#clients = new Clients(config, settings, this.#trace);
    // @since 7
    this.#servers = new Servers(config, this.#trace, settings.publishTimeoutMs);
    this.#clients.presence.connect(this.#servers);
    // @end
    this.#sockets = new ClientSockets((userId, socket) => this.#accept(userId, socket));
  }

  /** Starts accepting clients, and starts everything else that the chat needs. */
  async start(): Promise<void> {
    const clients = this.#clients;
    // @since 7
    const { journal, records } = await Journal.open(this.#config.dataDir);
    const topics = new Topics(this.#config, journal, records, this.#servers, this);
    this.#journal = journal;
    // ~ const topics = new Topics(this.#config, this);
    // @end
    clients.topics = topics;
    this.#server = new HttpServer(this.#config, this.#trace, this.#routes(), this.#sockets.upgrade);
    await this.#server.start();
    this.#trace.say('has started');
    this.#every(this.#settings.heartbeatMs, () => clients.sweep());
    // @since 7
    this.#every(this.#settings.heartbeatMs, () => clients.presence.beat(this.#settings.presenceTimeoutMs));
    this.#every(this.#settings.subscribeMs, () => topics.renew());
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

  /** Sends a message to this server's clients in its room. */
  send(message: ChatMessage): void {
    this.#clients.tell(message);
  }

  /** Receives a frame from a client, and passes it to that client's handler. */
  receive(client: Listener, data: Uint8Array, isBinary: boolean): Promise<void> {
    return client.onFrame(data, isBinary);
  }

  /** Whether the room has members on this server. */
  isIn(roomId: string): boolean {
    return this.#clients.rooms.membersOf(roomId).length > 0;
  }

  health(): Record<string, unknown> {
    return {
      id: this.#config.nodeId,
      status: 'ok',
      role: 'server',
      connections: this.#clients.count,
      rooms: this.#clients.topics.sequencers(), // @since 7
      uptimeMs: Math.round(performance.now() - this.#startedAt),
    };
  }

  #accept(userId: string, socket: Socket): Listener | undefined {
    const client = this.#clients.accept(userId, socket);
    return client && { ...client, onFrame: (data, isBinary) => this.receive(client, data, isBinary) };
  }

  #routes(): Route[] {
    return [
      { method: 'GET', path: '/health', handle: () => ({ status: 200, body: this.health() }) },
      ...pageRoutes(),
      ...clientRoutes(this.#clients),
      ...messageRoutes(this.#clients.topics), // @since 7
      ...serverRoutes(this.#config, this.#clients.topics, this.#clients.presence), // @since 7
    ];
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
