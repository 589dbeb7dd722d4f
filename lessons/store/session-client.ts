import type { CheckContext, NodeResponse } from '../../src/verify/authoring.ts';
import { KeyValues, type RequestOptions } from './key-values.ts';

/** A client that carries its session token from each response to the next request, whichever node that goes to. */
export class SessionClient extends KeyValues {
  /** What it has seen so far, as the store encodes it. */
  token: string | undefined;

  /** @param token the token to start with, from another client */
  constructor(context: CheckContext, token?: string) {
    super(context);
    this.token = token;
  }

  protected override request(key: string, options: RequestOptions) {
    const request = super.request(key, options);
    return this.token === undefined ? request : { ...request, headers: { 'x-session-token': this.token } };
  }

  protected override async send(
    node: string,
    method: string,
    key: string,
    body: unknown,
    options?: RequestOptions,
  ): Promise<NodeResponse> {
    const response = await super.send(node, method, key, body, options);
    this.token = response.headers['x-session-token'] ?? this.token;
    return response;
  }
}
