import { UserError } from '../../machine/user-error.ts';
import { httpRequest, NoResponse } from '../http.ts';
import type { ArmedInterceptor, DirectedRule, Interceptor, ProxyMessage } from './protocol.ts';
import type { Preview } from './record.ts';

/** How long to wait for a response, in addition to `waitMs`, ms. */
const RESPONSE_WITHIN_MS = 10_000;

/**
 * A typed client for the proxy's control API. Every method throws UserError `proxy-silent` if the proxy doesn't
 * respond.
 */
export class ProxyClient {
  readonly #url: string;
  readonly #token: string;

  /**
   * @param url the control API's URL
   * @param token the token that the proxy was started with
   */
  constructor(url: string, token: string) {
    this.#url = url;
    this.#token = token;
  }

  /**
   * Whether this proxy is listening, rather than nothing or another program. A slow proxy counts.
   * @throws UserError `proxy-silent` if something accepts the request, but doesn't respond
   */
  async isThere(): Promise<boolean> {
    try {
      return Array.isArray(await this.rules());
    } catch (error) {
      const { cause } = error as Error;
      if (cause instanceof NoResponse && cause.kind === 'timeout') throw error;
      return false;
    }
  }

  /** Like `isThere`, for callers that ask until it is. Never throws. */
  alive(): Promise<boolean> {
    return this.isThere().catch(() => false);
  }

  /** The active rules, one for each direction. */
  async rules(): Promise<DirectedRule[]> {
    const { rules } = await this.#call<{ rules: DirectedRule[] }>('GET', '/rules');
    return rules;
  }

  /** Sets a rule, replacing any earlier rule for the same fault and direction. */
  async setRule(rule: DirectedRule): Promise<void> {
    await this.#call('PUT', '/rules', rule);
  }

  /** Removes all rules and interceptors, and releases held messages. Connections whose messages were lost are closed. */
  async heal(): Promise<void> {
    await this.#call('DELETE', '/rules');
  }

  /** Removes a fault's rules. Other faults on the same links stay active. */
  async undo(fault: string): Promise<void> {
    await this.#call('DELETE', `/rules?${new URLSearchParams({ fault })}`);
  }

  addInterceptor(interceptor: Interceptor): Promise<{ id: number }> {
    return this.#call('POST', '/interceptors', interceptor);
  }

  /** The interceptors that can still catch a message, oldest first. */
  async armedInterceptors(): Promise<ArmedInterceptor[]> {
    const { armed } = await this.#call<{ armed: ArmedInterceptor[] }>('GET', '/interceptors');
    return armed;
  }

  /** An interceptor, and the `seq` of each message it has caught. @throws UserError if it was removed */
  interceptor(id: number): Promise<{ interceptor: Interceptor; caught: number[] }> {
    return this.#call('GET', `/interceptors/${id}`);
  }

  /** Releases the messages that an interceptor holds. The interceptor stays active. */
  async releaseInterceptor(id: number): Promise<void> {
    await this.#call('POST', `/interceptors/${id}/release`);
  }

  /** Removes an interceptor and releases its messages. */
  async removeInterceptor(id: number): Promise<void> {
    await this.#call('DELETE', `/interceptors/${id}`);
  }

  /**
   * The next message to this node that a `fake-peer` interceptor caught.
   * @param waitMs how long to wait for one, up to 30 s
   * @returns undefined if no message was caught in time
   */
  nextFakePeerCall(to: string, waitMs: number): Promise<ProxyMessage | undefined> {
    const query = new URLSearchParams({ to, waitMs: String(waitMs) });
    return this.#call('GET', `/fake-peer?${query}`, undefined, waitMs);
  }

  /**
   * Responds to a fake peer call in the node's place.
   * @param response the status, and optionally a body, which can be any JSON value
   * @returns false if the call is over: it already got a response, was healed, or is older than 30 s
   */
  async respondAsFakePeer(seq: number, response: { status: number; body?: unknown }): Promise<boolean> {
    const path = `/fake-peer/${seq}`;
    const reply = await this.#send('POST', path, response, RESPONSE_WITHIN_MS);
    if (reply.status !== 404) this.#read('POST', path, reply);
    return reply.status !== 404;
  }

  /** The recorded messages (up to 5,000) whose `seq` is greater than `after`, oldest first. */
  async messages(after: number): Promise<ProxyMessage[]> {
    const { messages } = await this.#call<{ messages: ProxyMessage[] }>('GET', `/messages?after=${after}`);
    return messages;
  }

  /**
   * The newest messages after this `seq`, with truncated bodies. Cheap enough to poll.
   * @param preview how much to return; `also` has the `seq` of earlier messages to return again
   */
  async preview(after: number, { most, text, also }: Preview): Promise<ProxyMessage[]> {
    const query = new URLSearchParams({
      after: String(after),
      most: String(most),
      text: String(text),
      also: also.join(','),
    });
    const { messages } = await this.#call<{ messages: ProxyMessage[] }>('GET', `/messages?${query}`);
    return messages;
  }

  /** Redirects every link to this node to another address, such as `http://127.0.0.1:8082`. */
  async retarget(to: string, target: string): Promise<void> {
    await this.#call('PUT', '/targets', { to, target });
  }

  /** Resets the proxy's random numbers. @param seed a whole number */
  async seed(seed: number): Promise<void> {
    await this.#call('PUT', '/seed', { seed });
  }

  async #call<T>(method: string, path: string, body?: unknown, waitMs = 0): Promise<T> {
    const reply = await this.#send(method, path, body, waitMs + RESPONSE_WITHIN_MS);
    return this.#read(method, path, reply) as T;
  }

  #read(method: string, path: string, { status, text }: { status: number; text: string }): unknown {
    if (status >= 200 && status < 300) return text === '' ? undefined : JSON.parse(text);
    throw new UserError(`The proxy refused ${method} ${path}.`, {
      code: status === 401 ? 'proxy-foreign' : 'proxy-refused',
      why: status === 401 ? `Another proxy is listening on ${this.#url}.` : `It returned ${status}: ${text}`,
      fix: 'dsc stop, then dsc start.',
    });
  }

  async #send(
    method: string,
    path: string,
    body: unknown,
    timeoutMs: number,
  ): Promise<{ status: number; text: string }> {
    try {
      const response = await httpRequest(method, `${this.#url}${path}`, {
        body: body === undefined ? undefined : JSON.stringify(body),
        headers: { Authorization: `Bearer ${this.#token}` },
        timeoutMs,
      });
      return { status: response.status, text: response.body.toString('utf8') };
    } catch (error) {
      if (error instanceof NoResponse) throw proxySilent(this.#url, error);
      throw error;
    }
  }
}

function proxySilent(url: string, cause: NoResponse): UserError {
  return new UserError("The proxy isn't responding.", {
    code: 'proxy-silent',
    why: `To break links, dsc uses a proxy between the nodes. Its control address is ${url}. ${cause.message}.`,
    fix: cause.kind === 'timeout' ? 'dsc stop, then dsc start.' : 'dsc chaos restart starts it again.',
    cause,
  });
}
