/** The opening handshake of a WebSocket (RFC 6455, section 4). The simulation needs Node's HTTP for nothing else. */
import type { Socket } from 'node:net';
import { EventEmitter } from 'events/events.js';

const BLANK_LINE = '\r\n\r\n';

type OnHead = (startLine: string[], headers: Record<string, string>, rest: Buffer) => void;

/** Reads up to the first blank line, and then leaves the socket to its next reader. */
function onHead(socket: Socket, listener: OnHead): void {
  let text = '';
  const read = (chunk: Buffer) => {
    text += chunk.toString('latin1');
    const length = text.indexOf(BLANK_LINE);
    if (length < 0) return;
    Object.assign(socket.off('data', read), { readableFlowing: null });
    const fields = [...text.slice(0, length).matchAll(/\n([^:]+): *(.*)/g)];
    listener(
      text.split(/\s/, 2),
      Object.fromEntries(fields.map(([, name, value]) => [name!.toLowerCase(), value!])),
      Buffer.from(text.slice(length + BLANK_LINE.length), 'latin1'),
    );
  };
  socket.on('data', read);
}

function request({ createConnection, host, port, path, headers, timeout }: Record<string, any>) {
  const socket: Socket = createConnection();
  const fields = Object.entries({ ...headers, Host: `${host}:${port}` }).map((field) => field.join(': '));
  const sent = Object.assign(new EventEmitter(), {
    socket,
    setHeader() {},
    end: () => socket.write([`GET ${path} HTTP/1.1`, ...fields].join('\r\n') + BLANK_LINE),
    abort: () => socket.destroy(),
  });
  const fail = (error = new Error('socket hang up')) => sent.emit('error', error);
  socket.on('error', fail).on('end', fail);
  if (timeout) socket.setTimeout(timeout, () => sent.emit('timeout'));
  onHead(socket, ([, status], headers, rest) => {
    const response = { statusCode: Number(status), headers };
    if (response.statusCode !== 101) return sent.emit('response', response);
    sent.emit('upgrade', response, socket.off('error', fail).off('end', fail), rest);
  });
  return sent;
}

function createServer() {
  const server = new EventEmitter();
  server.on('connection', (socket: Socket) => {
    socket.on('error', () => socket.destroy());
    onHead(socket, ([method, url], headers, rest) => {
      if (!server.emit('upgrade', { method, url, headers, socket }, socket, rest)) socket.destroy();
    });
  });
  return server;
}

export const http = { request, createServer, Agent: class {} };
