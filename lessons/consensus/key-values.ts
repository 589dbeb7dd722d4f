import { isDeepStrictEqual } from 'node:util';
import type { CallOptions, NodeResponse } from '../../src/verify/authoring.ts';
import { decided } from '../shared/repeat-until.ts';
import { StoreClient } from '../shared/store-client.ts';
import { RaftCluster } from './cluster.ts';

/** A client that numbers its requests, so that each takes effect once, however many times it's sent. */
export interface Numbered {
  client: string;
  request: number;
}

/** The options of a request. */
export interface RequestOptions {
  numbered?: Numbered;
  /** Default: scaleTimeout(5000) ms. */
  timeoutMs?: number;
}

/** The store of session 10. */
export class KeyValues extends StoreClient<RequestOptions> {
  protected override request(
    key: string,
    { numbered, ...options }: RequestOptions,
  ): { path: string } & CallOptions {
    return { ...options, path: pathOf(key), ...(numbered && { headers: headersOf(numbered) }) };
  }

  /** @param expected null: the key must not exist */
  compareAndSet(
    node: string,
    key: string,
    expected: unknown,
    value: unknown,
    options?: RequestOptions,
  ): Promise<NodeResponse> {
    return this.send(node, 'PUT', key, { value, expected }, options);
  }

  append(node: string, key: string, text: string, options?: RequestOptions): Promise<NodeResponse> {
    return this.send(node, 'POST', key, { append: text }, options);
  }

  /** Reads the words that clients have appended to a key, each followed by a space. */
  async readWords(node: string, key: string): Promise<string[]> {
    const what = this.describe('GET', node, key);
    const { body } = await decided(this.context, what, 200, () => this.get(node, key));
    return String(body?.value).trim().split(' ');
  }

  /** Reads a value from a node's own copy, which may be stale. Returns undefined if there's no such key. */
  async local(node: string, key: string): Promise<unknown> {
    const path = `${pathOf(key)}?local=true`;
    const response = await this.context.node(node).call('GET', path);
    this.context.expectStatus(response, [200, 404], `GET ${path} at ${node}`);
    return response.status === 200 ? response.body?.value : undefined;
  }

  /** Waits until each of these nodes has this value in its own copy, or no such key if it's undefined. */
  async expectLocal(nodes: readonly string[], key: string, value: unknown, why: string): Promise<void> {
    let seen: unknown[] = [];
    await this.context.eventually(
      `GET ${pathOf(key)}?local=true at ${nodes.join(', ')} returns ${JSON.stringify(value) ?? 404} (${why})`,
      async () => {
        seen = await Promise.all(nodes.map((node) => this.local(node, key)));
        return seen.every((local) => isDeepStrictEqual(local, value));
      },
      {
        seen: () => nodes.map((node, n) => `${node}: ${JSON.stringify(seen[n]) ?? 404}`).join(', '),
        about: () => ({ nodes: nodes.filter((_, n) => !isDeepStrictEqual(seen[n], value)), values: [key] }),
        isSettled: () => this.#haveAppliedEverything(nodes),
      },
    );
  }

  async #haveAppliedEverything(nodes: readonly string[]): Promise<boolean> {
    const cluster = new RaftCluster(this.context);
    const statuses = await Promise.all(nodes.map((node) => cluster.status(node)));
    const end = Math.max(...statuses.map(({ lastLogIndex }) => lastLogIndex));
    return statuses.every(({ lastApplied }) => lastApplied === end);
  }
}

/** The path of a key. */
export function pathOf(key: string): string {
  return `/kv/${encodeURIComponent(key)}`;
}

/** The headers with which a client numbers its requests. */
export function headersOf({ client, request }: Numbered): Record<string, string> {
  return { 'x-client-id': client, 'x-request-id': String(request) };
}
