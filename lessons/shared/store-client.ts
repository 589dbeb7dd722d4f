import type { CallOptions, CheckContext, NodeResponse, UncheckedJson } from '../../src/verify/authoring.ts';
import { brief } from './brief.ts';
import { decided, UNAVAILABLE } from './repeat-until.ts';

/** The checker as a client of a key-value store on several nodes. `Options` are the options of a request. */
export abstract class StoreClient<Options> {
  protected readonly context: CheckContext;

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
    const found =
      response.status === 404 ? "says that there's no such key" : `returns ${brief(response.body?.value)}`;
    const impact = `${key} should be ${brief(value)}, but ${node} ${found}`;
    this.context.expectStatus(response, 200, what, impact);
    this.context.expectEqual(
      response.body?.value,
      value,
      `the value that ${what} returns`,
      undefined,
      impact,
    );
    return response.body;
  }

  /** Reads a key that must not exist. The response must come before long. */
  async expectGone(node: string, key: string, why: string): Promise<void> {
    const what = `${this.describe('GET', node, key)} (${why})`;
    const response = await decided(this.context, what, [200, 404], () => this.get(node, key));
    this.context.expectStatus(response, 404, what);
    this.context.expectEqual(response.body?.error, 'no_such_key', `the error of ${what}`);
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
      impact: `${key} = ${brief(value)} was acknowledged, but ${node} still returns ${brief(body?.value ?? status)}`,
      about: { message: response },
      conclusive: true,
    });
    return response;
  }

  protected send(
    node: string,
    method: string,
    key: string,
    body: unknown,
    options: Options = {} as Options,
  ): Promise<NodeResponse> {
    const { path, ...callOptions } = this.request(key, options);
    return this.context.node(node).call(method, path, body, callOptions);
  }

  protected describe(method: string, node: string, key: string, options: Options = {} as Options): string {
    return `${method} ${this.request(key, options).path} at ${node}`;
  }
}
