import { httpRequest, NoResponse } from '../../stack/http.ts';
import { now } from '../../stack/wire/clock.ts';
import { parseBody } from '../../systems/message.ts';
import type { CallOptions, NodeClient, NodeResponse, Silence } from '../check.ts';
import { brief, type ClientCall, excerpt } from '../report/timeline.ts';
import { PromiseBroken, TooLate } from '../verdict.ts';

/**
 * A node as a client sees it. Each call is one request on its own connection, and is kept for the timeline.
 */
export class RecordingClient implements NodeClient {
  readonly name: string;
  readonly #address: () => string;
  readonly #calls: ClientCall[];
  readonly #timeoutMs: number;
  readonly #signal: AbortSignal;

  /**
   * @param address returns the node's current URL, because its port can change when it restarts
   * @param calls where each call is recorded
   * @param timeoutMs the default timeout, in ms
   */
  constructor(
    name: string,
    address: () => string,
    calls: ClientCall[],
    timeoutMs: number,
    signal: AbortSignal,
  ) {
    this.name = name;
    this.#address = address;
    this.#calls = calls;
    this.#timeoutMs = timeoutMs;
    this.#signal = signal;
  }

  get url(): string {
    return this.#address();
  }

  async call(method: string, path: string, body?: unknown, options?: CallOptions): Promise<NodeResponse> {
    const { response, silence } = await this.try(method, path, body, options);
    if (response) return response;
    const Broken = silence.kind === 'timeout' ? TooLate : PromiseBroken;
    throw new Broken({
      expected: `${this.name} responds to ${method} ${path}`,
      seen: describeSilence(silence),
      evidence: body === undefined ? [] : [`request: ${JSON.stringify(body)}`],
    });
  }

  async try(
    method: string,
    path: string,
    body?: unknown,
    options: CallOptions = {},
  ): Promise<{ response: NodeResponse; silence?: never } | { response?: never; silence: Silence }> {
    const call: ClientCall = { at: now(), node: this.name, method, path, body };
    this.#calls.push(call);
    const began = performance.now();
    try {
      const {
        status,
        headers,
        body: bytes,
      } = await httpRequest(method, this.url + path, {
        body: options.raw ?? (body === undefined ? undefined : JSON.stringify(body)),
        headers: { ...(body !== undefined && { 'content-type': 'application/json' }), ...options.headers },
        timeoutMs: options.timeoutMs ?? this.#timeoutMs,
        signal: this.#signal,
      });
      const text = bytes.toString('utf8');
      const response = {
        status,
        headers,
        body: text === '' ? null : parseBody(text),
        ms: performance.now() - began,
      };
      call.response = { status, body: excerpt(response.body ?? '') };
      this.#end(call, `${status}${brief(response.body)}`);
      return { response };
    } catch (error) {
      if (!(error instanceof NoResponse)) throw error;
      if (error.kind === 'aborted') throw this.#signal.reason;
      const silence: Silence = { kind: error.kind, ms: performance.now() - began };
      call.lost = true;
      this.#end(call, describeSilence(silence));
      return { silence };
    }
  }

  #end(call: ClientCall, outcome: string): void {
    call.endedAt = now();
    call.outcome = outcome;
  }
}

function describeSilence({ kind, ms }: Silence): string {
  if (kind === 'refused') return 'the connection was refused: nothing is listening there';
  if (kind === 'timeout') return `no response within ${Math.round(ms)} ms`;
  return 'the connection broke before the whole response arrived';
}
