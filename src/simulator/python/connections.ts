import { DirectRequest } from '../world/exchange.ts';
import type { ArrivedRequest, Network } from '../world/network.ts';
import type { SimulatedProcess } from '../world/process.ts';
import { Socket } from '../world/socket.ts';
import { readRequest, readResponse, responseText } from './http-bytes.ts';

/** How many bytes a program can send before any have been delivered. After that, it has to wait. */
export const SOCKET_ROOM = 64 * 1024;

/** Effectively no limit, for messages that are sent whole. */
export const WHOLE_ROOM = Number.MAX_SAFE_INTEGER;

/**
 * Tells the program what happens to the connection: an event from python/simulation/channel.py, without the
 * connection's number.
 */
export type Tell = (event: string, ...details: unknown[]) => void;

/** A program's end of a connection. Bytes are passed as text, one character per byte. */
export interface Connection {
  send(text: string): void;
  /** Nothing more will be sent. */
  end(): void;
  /** Closes it after everything has been sent. */
  close(): void;
  abort(): void;
  pause(): void;
  resume(): void;
}

/** A connection that carries bytes, for WebSockets and anything else that isn't plain HTTP. */
export class SocketConnection implements Connection {
  readonly #socket: Socket;
  readonly #tell: Tell;
  #delivered = 0;

  constructor(socket: Socket, tell: Tell) {
    this.#socket = socket;
    this.#tell = tell;
    let failure: string | null = null;
    socket.on('data', (data: Buffer) => tell('received', data.toString('latin1')));
    socket.on('end', () => tell('ended'));
    socket.on('error', (error: NodeJS.ErrnoException) => {
      failure = error.code ?? 'ECONNRESET';
    });
    socket.on('close', () => tell('closed', failure));
  }

  send(text: string): void {
    this.#socket.write(Buffer.from(text, 'latin1'), (error) => {
      if (error) return;
      this.#delivered += text.length;
      if (this.#delivered < SOCKET_ROOM / 2) return;
      this.#tell('room', this.#delivered);
      this.#delivered = 0;
    });
  }

  end(): void {
    this.#socket.end();
  }

  close(): void {
    this.#socket.destroySoon();
  }

  abort(): void {
    this.#socket.destroy();
  }

  pause(): void {
    this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }
}

/** A server's end of a connection whose request arrived whole. */
export class ServerConnection implements Connection {
  readonly #arrived: ArrivedRequest;
  #sent = '';

  constructor(arrived: ArrivedRequest, tell: Tell) {
    this.#arrived = arrived;
    arrived.onAbandoned = () => tell('closed', null);
  }

  send(text: string): void {
    this.#sent += text;
    this.#respond(false);
  }

  end(): void {
    this.#respond(true);
  }

  close(): void {
    this.#respond(true);
    this.abort();
  }

  abort(): void {
    // Does nothing if a response has been sent.
    this.#arrived.breakOff();
  }

  pause(): void {}

  resume(): void {}

  #respond(isOver: boolean): void {
    const response = readResponse(this.#sent, this.#arrived.request.method, isOver);
    if (response) this.#arrived.respond(response);
  }
}

/** A program's connection to a server. Its requests are sent whole, if possible. */
export class ClientConnection implements Connection {
  readonly #network: Network;
  readonly #process: SimulatedProcess;
  readonly #port: number;
  readonly #tell: Tell;
  #sent = '';
  #exchange: DirectRequest | undefined;
  /** Takes over if the program doesn't speak plain HTTP. */
  #socket: SocketConnection | undefined;

  constructor(network: Network, process: SimulatedProcess, port: number, tell: Tell) {
    this.#network = network;
    this.#process = process;
    this.#port = port;
    this.#tell = tell;
  }

  send(text: string): void {
    if (this.#socket) return void this.#socket.send(text);
    this.#sent += text;
    const request = readRequest(this.#sent);
    if (!request) return;
    const sent = this.#sent;
    this.#sent = '';
    if (request === 'other') {
      const socket = new Socket(this.#network, this.#process, { allowHalfOpen: true }).connect(this.#port);
      this.#socket = new SocketConnection(socket, this.#tell);
      return void this.#socket.send(sent);
    }
    this.#exchange = new DirectRequest(this.#network, this.#process, request, {
      connected: () => {},
      responded: (response) => this.#tell('received', responseText(response)),
      failed: () => this.#tell('closed', 'ECONNRESET'),
    });
    this.#exchange.send(this.#port);
  }

  end(): void {
    this.#socket?.end();
  }

  close(): void {
    this.#exchange?.abandon();
    this.#socket?.close();
  }

  abort(): void {
    this.#exchange?.abandon();
    this.#socket?.abort();
  }

  pause(): void {
    this.#socket?.pause();
  }

  resume(): void {
    this.#socket?.resume();
  }
}
