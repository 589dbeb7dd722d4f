import { Agent, request as httpRequest, type IncomingMessage } from 'node:http';
import { endToEnd, hasHeader, headerValue, withHeader } from './headers.ts';
import { lookup } from './resolve.ts';

/** Larger bodies are refused. Nodes have smaller limits, so callers normally hit those first. */
const MAX_BODY_BYTES = 8 * 1024 * 1024;

/** More than a node's own server accepts. */
export const MAX_HEADER_BYTES = 64 * 1024;

/** A complete request or response. */
interface Whole {
  /** Alternating names and values. */
  headers: string[];
  body: Buffer;
}

export interface WholeRequest extends Whole {
  method: string;
  path: string;
}

export interface WholeResponse extends Whole {
  status: number;
  statusText: string;
}

const METHODS_WITHOUT_BODY = new Set(['GET', 'HEAD', 'DELETE', 'OPTIONS', 'TRACE']);

// Uses a new connection for each message. With reused ones, a broken connection could affect other messages.
const agent = new Agent({ keepAlive: false, lookup });

/**
 * Sends a request to the callee and waits for the complete response, without a timeout.
 * @param target the callee's URL
 * @param options.onConnected called when the callee has accepted the connection; if it returns false, nothing is sent
 * @param options.signal stops waiting
 * @throws Error if the callee refused or broke the connection, or the signal aborted
 */
export function deliver(
  target: URL,
  request: WholeRequest,
  options: { onConnected: () => boolean; signal: AbortSignal },
): Promise<WholeResponse> {
  return new Promise((resolve, reject) => {
    const outgoing = httpRequest({
      host: target.hostname.replace(/^\[|\]$/g, ''),
      port: target.port || 80,
      method: request.method,
      path: request.path,
      headers: forwardedHeaders(target, request),
      agent,
      signal: options.signal,
      maxHeaderSize: MAX_HEADER_BYTES,
    });
    outgoing.on('error', reject);
    outgoing.on('socket', (socket) => {
      socket.once('connect', () => {
        if (!options.onConnected()) outgoing.destroy(new Error('cut'));
      });
    });
    outgoing.on('response', (incoming) => {
      readBody(incoming)
        .then((body) => resolve(wholeResponse(incoming, body, request.method)))
        .catch((error) => {
          outgoing.destroy();
          reject(error);
        });
    });
    outgoing.end(request.body);
  });
}

/** The body is larger than 8 MiB. */
export class BodyTooLarge extends Error {}

/**
 * Reads the complete body of a request or response.
 * @throws BodyTooLarge if it exceeds 8 MiB, or another Error if the connection broke
 */
export function readBody(incoming: IncomingMessage): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    incoming.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes <= MAX_BODY_BYTES) chunks.push(chunk);
      else reject(new BodyTooLarge());
    });
    incoming.on('end', () => resolve(Buffer.concat(chunks)));
    incoming.on('error', reject);
    incoming.on('close', () => {
      if (!incoming.readableEnded) reject(new Error('connection broken'));
    });
  });
}

function forwardedHeaders(target: URL, { headers, method, body }: WholeRequest): string[] {
  const host = headerValue(headers, 'host') ?? '';
  // A website's name stays, so that the node can refuse it (DNS rebinding).
  const forwarded = withHeader(endToEnd(headers), 'Host', /\.[a-z]/i.test(host) ? host : target.host);
  const framed = hasHeader(forwarded, 'content-length');
  if (framed || (body.length === 0 && METHODS_WITHOUT_BODY.has(method))) return forwarded;
  return [...forwarded, 'Content-Length', String(body.length)];
}

function wholeResponse(incoming: IncomingMessage, body: Buffer, method: string): WholeResponse {
  const headers = endToEnd(incoming.rawHeaders);
  const status = incoming.statusCode ?? 0;
  const bodiless = method === 'HEAD' || status === 204 || status === 304;
  // A chunked response is forwarded in one piece.
  if (!bodiless && !hasHeader(headers, 'content-length')) {
    headers.push('Content-Length', String(body.length));
  }
  return { status, statusText: incoming.statusMessage ?? '', headers, body };
}
