import type { CallOptions, UncheckedJson } from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { decided } from '../shared/repeat-until.ts';
import { StoreClient } from '../shared/store-client.ts';

export const LEVELS = ['eventual', 'session', 'quorum', 'strong'] as const;
export type Level = (typeof LEVELS)[number];
export type Ack = 'one' | 'majority' | 'all';

/** The options of a request. The store has a default for each. */
export interface RequestOptions {
  /** From session 5 on. */
  level?: Level;
  ack?: Ack;
  /** Default: scaleTimeout(5000) ms. */
  timeoutMs?: number;
}

/** What the response to a successful read or write says. */
export interface Entry {
  key: string;
  value: unknown;
  version: number;
  servedBy: string;
}

/** The store of sessions 3 to 5. It also checks the shape of every successful response. */
export class KeyValues extends StoreClient<RequestOptions> {
  protected override request(
    key: string,
    { level, ack, ...options }: RequestOptions,
  ): { path: string } & CallOptions {
    const query = [...(level ? [`consistency=${level}`] : []), ...(ack ? [`ack=${ack}`] : [])];
    return { ...options, path: pathOf(key) + (query.length > 0 ? `?${query.join('&')}` : '') };
  }

  override async write(node: string, key: string, value: unknown, options?: RequestOptions): Promise<Entry> {
    const body = await super.write(node, key, value, options);
    return this.#readEntry(body, key, this.describe('PUT', node, key, options));
  }

  override async expectValue(
    node: string,
    key: string,
    value: unknown,
    why: string,
    options?: RequestOptions,
  ): Promise<Entry> {
    const body = await super.expectValue(node, key, value, why, options);
    return this.#readEntry(body, key, this.describe('GET', node, key, options));
  }

  /** Reads a key that must exist. The response must come before long. */
  async read(node: string, key: string): Promise<Entry> {
    const what = this.describe('GET', node, key);
    const response = await decided(this.context, what, 200, () => this.get(node, key));
    return this.#readEntry(response.body, key, what);
  }

  #readEntry(body: UncheckedJson, key: string, what: string): Entry {
    const problem =
      body?.key !== key
        ? `its "key" is ${brief(body?.key)}`
        : !('value' in body)
          ? 'it has no "value"'
          : !Number.isInteger(body.version)
            ? `its "version" is ${brief(body.version)}`
            : typeof body.servedBy !== 'string'
              ? `its "servedBy" is ${brief(body.servedBy)}`
              : undefined;
    this.context.expect(problem === undefined, () => ({
      expected: `${what} returns key, value, version (a whole number), and servedBy`,
      seen: `${problem}: ${brief(body)}`,
    }));
    return body;
  }
}

/** The path of a key. */
export function pathOf(key: string): string {
  return `/${encodeURIComponent(key)}`;
}
