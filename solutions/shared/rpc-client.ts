import { randomUUID } from 'node:crypto';
import { request as httpRequest } from 'node:http';
import type { Config } from './config.ts';
import { connections } from './connections.ts';
import { describeRequest, type Trace } from './trace.ts';

export interface PeerAnswer {
  status: number;
  /** Parsed JSON, or undefined if the response has no body. */
  body: any;
}

/** No complete response arrived in time. The peer may have carried out the request, or may never have seen it. */
export class NoAnswer extends Error {}

/** Sends requests to other nodes, and never retries: the result is a response or a NoAnswer. */
export class RpcClient {
  readonly #config: Config;
  readonly #trace: Trace;

  constructor(config: Config, trace: Trace) {
    this.#config = config;
    this.#trace = trace;
  }

  // ANCHOR: post
  /**
   * Posts JSON to a peer and waits for the response, whatever its status.
   *
   * @param to a peer named in PEERS
   * @param timeoutMs how long to wait for the whole response
   * @throws NoAnswer if the connection fails or the time is up
   */
  async post(to: string, path: string, body: unknown, timeoutMs: number): Promise<PeerAnswer> {
    const url = this.#config.peers.get(to);
    if (url === undefined) throw new Error(`${to} isn't in PEERS`);
    const { nodeId: from, clusterId } = this.#config;
    const id = randomUUID();
    const message = describeRequest(body, { id, from, to, method: 'POST', path });
    this.#trace.message('send', message);
    try {
      const headers = { 'x-message-id': id, 'x-message-from': from, 'x-cluster-id': clusterId };
      return await exchange(url + path, headers, body, timeoutMs);
    } catch (error) {
      this.#trace.message('timeout', { ...message, summary: (error as Error).message });
      throw error;
    }
  }
  // ANCHOR_END: post
}

function exchange(
  url: string,
  headers: Record<string, string>,
  body: unknown,
  timeoutMs: number,
): Promise<PeerAnswer> {
  const bytes = Buffer.from(JSON.stringify(body));
  return new Promise((resolve, reject) => {
    // ANCHOR: time-limit
    const request = httpRequest(url, {
      method: 'POST',
      agent: connections,
      headers: { ...headers, 'content-type': 'application/json', 'content-length': bytes.length },
    });
    const fail = (reason: string) => {
      clearTimeout(timer);
      reject(new NoAnswer(reason));
      request.destroy();
    };
    const timer = setTimeout(
      () => fail(`no response within ${Math.round(timeoutMs)} ms`),
      Math.max(1, timeoutMs),
    );
    request.on('error', (error) => fail(error.message));
    // ANCHOR_END: time-limit
    request.on('response', async (response) => {
      try {
        const chunks: Buffer[] = [];
        for await (const chunk of response as AsyncIterable<Buffer>) chunks.push(chunk);
        const text = Buffer.concat(chunks).toString();
        const answer = { status: response.statusCode ?? 0, body: text === '' ? undefined : JSON.parse(text) };
        clearTimeout(timer);
        resolve(answer);
      } catch (error) {
        fail(`the response was cut off or isn't JSON: ${(error as Error).message}`);
      }
    });
    request.end(bytes);
  });
}
