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
export type Emit = (event: string, ...details: unknown[]) => void;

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
  readonly #emit: Emit;
  #delivered = 0;

  constructor(socket: Socket, emit: Emit) {
    this.#socket = socket;
    this.#emit = emit;
    let failure: string | null = null;
    socket.on('data', (data: Buffer) => emit('received', data.toString('latin1')));
    socket.on('end', () => emit('ended'));
    socket.on('error', (error: NodeJS.ErrnoException) => {
      failure = error.code ?? 'ECONNRESET';
    });
    socket.on('close', () => emit('closed', failure));
  }

  send(text: string): void {
    this.#socket.write(Buffer.from(text, 'latin1'), (error) => {
      if (error) return;
      this.#delivered += text.length;
      if (this.#delivered < SOCKET_ROOM / 2) return;
      this.#emit('room', this.#delivered);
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

  constructor(arrived: ArrivedRequest, emit: Emit) {
    this.#arrived = arrived;
    arrived.onAbandoned = () => emit('closed', null);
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
    this.#arrived.breakOff(this.#sent);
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
  readonly #emit: Emit;
  #sent = '';
  #exchange: DirectRequest | undefined;
  /** Takes over if the program doesn't speak plain HTTP. */
  #socket: SocketConnection | undefined;

  constructor(network: Network, process: SimulatedProcess, port: number, emit: Emit) {
    this.#network = network;
    this.#process = process;
    this.#port = port;
    this.#emit = emit;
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
      this.#socket = new SocketConnection(socket, this.#emit);
      return void this.#socket.send(sent);
    }
    this.#exchange = new DirectRequest(this.#network, this.#process, request, {
      responded: (response) => this.#emit('received', responseText(response)),
      failed: () => this.#emit('closed', 'ECONNRESET'),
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
