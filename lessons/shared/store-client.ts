import type {
  CallOptions,
  CheckContext,
  NodeResponse,
  Step,
  UncheckedJson,
} from '../../src/verify/authoring.ts';
import { brief } from './brief.ts';
import { decided, UNAVAILABLE } from './repeat-until.ts';

/** The checker as a client of a key-value store on several nodes. `Options` are the options of a request. */
export abstract class StoreClient<Options> {
  protected readonly context: CheckContext;
  /** The acknowledged writes, oldest first. */
  readonly #writes: NodeResponse[] = [];

  constructor(context: CheckContext) {
    this.context = context;
  }

  /** The path and options of a request for this key. */
  protected abstract request(key: string, options: Options): { path: string } & CallOptions;

  put(node: string, key: string, value: unknown, options?: Options): Promise<NodeResponse> {
    return this.send(node, 'PUT', key, { value }, options);
  }

  get(node: string, key: string, options?: Options): Promise<NodeResponse> {
    return this.send(node, 'GET', key, undefined, options);
  }

  remove(node: string, key: string, options?: Options): Promise<NodeResponse> {
    return this.send(node, 'DELETE', key, undefined, options);
  }

  /**
   * Puts a value, which must succeed before long. Repeats it while there's no leader, because a second put
   * does no harm.
   */
  async write(node: string, key: string, value: unknown, options?: Options): Promise<UncheckedJson> {
    const what = this.describe('PUT', node, key, options);
    return (await decided(this.context, what, 200, () => this.put(node, key, value, options))).body;
  }

  /** The last write that was acknowledged, as a step of a failure. */
  get lastWrite(): Step {
    return this.#writes.at(-1);
  }

  /** Deletes a key, which must succeed before long. Returns the body. */
  async erase(node: string, key: string): Promise<UncheckedJson> {
    const what = this.describe('DELETE', node, key);
    return (await decided(this.context, what, 200, () => this.remove(node, key))).body;
  }

  /** Reads a key, which must return this value before long. Returns the whole body. */
  async expectValue(
    node: string,
    key: string,
    value: unknown,
    why: string,
    options?: Options,
  ): Promise<UncheckedJson> {
    const what = `${this.describe('GET', node, key, options)} (${why})`;
    const response = await decided(this.context, what, [200, 404], () => this.get(node, key, options));
    const impact = `${key} should be ${brief(value)}, but ${node} ${describeRead(response)}`;
    const after = this.#writeOf(key, value);
    this.context.expectStatus(response, 200, what, { status: 404, impact, after });
    this.context.expectEqual(response.body?.value, value, `the value that ${what} returns`, {
      impact,
      shownBy: [...after, response],
    });
    return response.body;
  }

  /** Reads a key that must not exist. The response must come before long. */
  async expectGone(node: string, key: string, why: string): Promise<void> {
    const what = `${this.describe('GET', node, key)} (${why})`;
    const response = await decided(this.context, what, [200, 404], () => this.get(node, key));
    this.context.expectStatus(response, 404, what);
    this.context.expectEqual(response.body?.error, 'no_such_key', `the error of ${what}`, {
      shownBy: [response],
    });
  }

  /** Reads a key, which must return this value, a 503, or a 504. Any other value is stale. */
  async expectValueOrNothing(
    node: string,
    key: string,
    value: unknown,
    why: string,
    options?: Options,
  ): Promise<NodeResponse> {
    const response = await this.get(node, key, options);
    const { status, body } = response;
    this.context.expect(UNAVAILABLE.includes(status) || (status === 200 && body?.value === value), {
      expected: `${this.describe('GET', node, key, options)} (${why}) returns ${JSON.stringify(value)}, or 503 or 504, and nothing older`,
      seen: `${status} ${brief(body)}`,
      impact: [200, 404].includes(status)
        ? `${key} = ${brief(value)} was acknowledged, but ${node} ${describeRead(response)}`
        : undefined,
      shownBy: [...this.#writeOf(key, value), response],
      conclusive: true,
    });
    return response;
  }

  protected async send(
    node: string,
    method: string,
    key: string,
    body: unknown,
    options: Options = {} as Options,
  ): Promise<NodeResponse> {
    const { path, ...callOptions } = this.request(key, options);
    const response = await this.context.node(node).call(method, path, body, callOptions);
    if (method !== 'GET' && response.status === 200) this.#writes.push(response);
    return response;
  }

  /** The write that gave the key this value, if this client sent it. */
  #writeOf(key: string, value: unknown): Step[] {
    return this.#writes.filter(({ body }) => body?.key === key && body.value === value).slice(-1);
  }

  protected describe(method: string, node: string, key: string, options: Options = {} as Options): string {
    return `${method} ${this.request(key, options).path} at ${node}`;
  }
}

function describeRead({ status, body }: NodeResponse): string {
  return status === 404 ? "says that there's no such key" : `returns ${brief(body?.value)}`;
}
