import { parseBody } from '../../machine/parse-body.ts';
import { httpRequest, NoResponse } from '../../stack/http.ts';
import { now } from '../../stack/proxy/clock.ts';
import type { ProxyMessage } from '../../stack/proxy/protocol.ts';
import { CLIENT, responseWords } from '../../systems/events.ts';
import type { CallOptions, NodeClient, NodeResponse, Silence } from '../check.ts';
import type { CheckRecord } from './check-record.ts';
import { PropertyBroken, TooLate } from './endings.ts';

/** Maps each `Silence.kind` to the proxy's name for that outcome. */
const OUTCOMES = { refused: 'unreachable', timeout: 'abandoned', broken: 'reset' } as const;

/** The types of a web page's files. All other bodies have to be JSON. */
const PAGE = /html|javascript|css/;

/**
 * A node as a client sees it. Each call is one request on its own connection, and is kept for the timeline.
 */
export class RecordingClient implements NodeClient {
  readonly name: string;
  readonly #address: () => string;
  readonly #record: CheckRecord;
  readonly #timeoutMs: number;
  readonly #signal: AbortSignal;
  readonly #headers: Record<string, string>;

  /**
   * @param address returns the node's current URL, because its port can change when it restarts
   * @param record where each call is recorded
   * @param timeoutMs the default timeout, in ms
   * @param headers sent with every request
   */
  constructor(
    name: string,
    address: () => string,
    record: CheckRecord,
    timeoutMs: number,
    signal: AbortSignal,
    headers: Record<string, string> = {},
  ) {
    this.name = name;
    this.#address = address;
    this.#record = record;
    this.#timeoutMs = timeoutMs;
    this.#signal = signal;
    this.#headers = headers;
  }

  get url(): string {
    return this.#address();
  }

  async call(method: string, path: string, body?: unknown, options?: CallOptions): Promise<NodeResponse> {
    const message = this.#send(method, path, body, options);
    const { response, silence } = await this.#request(message, body, options);
    if (response) return response;
    const Broken = silence.kind === 'timeout' ? TooLate : PropertyBroken;
    throw new Broken({
      expected: `${this.name} responds to ${method} ${path}`,
      seen: silence.arrived ?? responseWords(message),
      impact: `a client's ${method} ${path} to ${this.name} ${describeSilence(silence)}`,
      shownBy: [message],
      evidence: body === undefined ? [] : [`request: ${JSON.stringify(body)}`],
    });
  }

  async try(
    method: string,
    path: string,
    body?: unknown,
    options?: CallOptions,
  ): ReturnType<NodeClient['try']> {
    return this.#request(this.#send(method, path, body, options), body, options);
  }

  #send(method: string, path: string, body: unknown, { raw }: CallOptions = {}): ProxyMessage {
    const text = raw?.toString() ?? JSON.stringify(body) ?? '';
    return this.#record.send({ from: CLIENT, to: this.name, method, path, body: text });
  }

  /** Sends a recorded request, and adds to its record how it ended. */
  async #request(
    message: ProxyMessage,
    body: unknown,
    options: CallOptions = {},
  ): ReturnType<NodeClient['try']> {
    const began = performance.now();
    try {
      const {
        status,
        headers,
        body: bytes,
      } = await httpRequest(message.method, this.url + message.path, {
        body: options.raw ?? (body === undefined ? undefined : message.body),
        headers: {
          ...(body !== undefined && { 'content-type': 'application/json' }),
          ...this.#headers,
          ...options.headers,
        },
        timeoutMs: options.timeoutMs ?? this.#timeoutMs,
        signal: options.hangUp ? AbortSignal.any([this.#signal, options.hangUp]) : this.#signal,
      });
      const text = bytes.toString('utf8');
      const at = now();
      Object.assign(message, {
        status,
        response: text,
        respondedAt: at,
        returnedAt: at,
        outcome: 'responded',
      });
      const ms = performance.now() - began;
      const parsed = text === '' ? null : parseBody(text);
      const isPage = PAGE.test(headers['content-type'] ?? '') && !/^[{[]/.test(text);
      if (parsed === text && status < 300 && !isPage) this.#record.malformed = message;
      return { response: { seq: message.seq, status, headers, body: parsed, ms } };
    } catch (error) {
      if (!(error instanceof NoResponse)) throw error;
      if (error.kind === 'aborted') this.#signal.throwIfAborted();
      const kind = error.kind === 'aborted' ? 'timeout' : error.kind;
      Object.assign(message, { returnedAt: now(), outcome: OUTCOMES[kind] });
      return { silence: { seq: message.seq, kind, ms: performance.now() - began, arrived: error.arrived } };
    }
  }
}

function describeSilence({ kind, ms, arrived }: Silence): string {
  if (arrived) return 'gets no complete response';
  if (kind === 'timeout') return `gets no response within ${(ms / 1000).toFixed(1)} s`;
  return kind === 'refused' ? 'finds nothing listening there' : 'ends with a broken connection';
}
