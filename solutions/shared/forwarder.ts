import { randomUUID } from 'node:crypto';
import { request as httpRequest } from 'node:http';
import type { Config } from './config.ts';
import { connections } from './connections.ts';
import { HttpError } from './http-error.ts';
import type { HttpAnswer, HttpRequest } from './http-server.ts';
import { describeRequest, type Trace } from './trace.ts';

/** Headers to pass on with a request and its response, in lowercase. */
const PASSED_ON = ['x-session-token', 'x-client-id', 'x-request-id'];

/** Passes a client's request on to the node that should serve it. */
export class Forwarder {
  readonly #config: Config;
  readonly #trace: Trace;
  readonly timeoutMs: number;

  constructor(config: Config, trace: Trace, timeoutMs: number) {
    this.#config = config;
    this.#trace = trace;
    this.timeoutMs = timeoutMs;
  }

  // ANCHOR: forward
  /**
   * Forwards a request unchanged, and returns the response unchanged. The header X-Forwarded-By keeps the
   * request from being forwarded again.
   *
   * @param to a node named in PEERS
   * @throws HttpError 504 `timeout` if there was no response, although the request may have been carried out
   */
  async forward(to: string, request: HttpRequest): Promise<HttpAnswer> {
    const { nodeId: from, clusterId } = this.#config;
    const id = randomUUID();
    const { method, target } = request;
    const message = describeRequest(undefined, { id, from, to, method, path: target });
    this.#trace.message('send', message);
    try {
      const url = this.#config.peers.get(to) ?? '';
      const about = { 'x-message-id': id, 'x-message-from': from, 'x-cluster-id': clusterId };
      return await exchange(url, request, { 'x-forwarded-by': from, ...about }, this.timeoutMs);
    } catch (error) {
      this.#trace.message('timeout', { ...message, summary: (error as Error).message });
      throw new HttpError(504, 'timeout', `${to} hasn't responded. It may have carried out the request.`);
    }
  }
  // ANCHOR_END: forward
}

/** Sends a request once. Rejects if the connection fails or the time is up. */
function exchange(
  url: string,
  { method, target, headers, rawBody }: HttpRequest,
  own: Record<string, string>,
  timeoutMs: number,
): Promise<HttpAnswer> {
  return new Promise((resolve, reject) => {
    const request = httpRequest(url, {
      method,
      path: target,
      agent: connections,
      headers: { ...passedOn(headers), ...own, 'content-length': rawBody.length },
      signal: AbortSignal.timeout(timeoutMs),
    });
    request.on('error', reject);
    request.on('response', async (response) => {
      try {
        const chunks: Buffer[] = [];
        for await (const chunk of response as AsyncIterable<Buffer>) chunks.push(chunk);
        const text = Buffer.concat(chunks).toString();
        const body = text === '' ? undefined : JSON.parse(text);
        resolve({ status: response.statusCode ?? 0, body, headers: passedOn(response.headers) });
      } catch (error) {
        reject(error);
      }
    });
    request.end(rawBody);
  });
}

function passedOn(headers: HttpRequest['headers']): Record<string, string> {
  const found = PASSED_ON.flatMap((name) =>
    headers[name] === undefined ? [] : [[name, String(headers[name])]],
  );
  return Object.fromEntries(found);
}
