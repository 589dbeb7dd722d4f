import type { Config } from '../../shared/config.ts';
import { HttpError } from '../../shared/http-error.ts';
import { anyField, objectBody, stringField } from '../../shared/json-body.ts';
import { NoAnswer, type PeerAnswer } from '../../shared/rpc-client.ts';
import { wholeNumber } from './entry.ts';
import {
  type Fields,
  type FollowerResponse,
  type Heartbeat,
  type LastLogIndexResponse,
  parseData,
  type Replicate,
  type RequestVote,
  type RequestVoteResponse,
  type Sync,
  type SyncResponse,
} from './messages.ts';

/** By message type: the data of a request, and of its response. */
interface Calls {
  RequestVote: { request: RequestVote; response: RequestVoteResponse };
  Heartbeat: { request: Heartbeat; response: FollowerResponse };
  Replicate: { request: Replicate; response: FollowerResponse };
  Sync: { request: Sync; response: SyncResponse };
  LastLogIndex: { request: Fields; response: LastLogIndexResponse }; // @since 5
}

// ANCHOR: rpc-message
/**
 * What one node sends to another: `POST /_rpc`. The response has the same format, and its type ends in
 * `Response`.
 */
export interface RpcMessage {
  type: string;
  /** The sender's term. */
  term: number;
  from: string;
  to: string;
  data: Fields;
}
// ANCHOR_END: rpc-message

/** Sends a message once. Throws NoAnswer if there's no response in time. */
export type Send = (message: RpcMessage) => Promise<PeerAnswer>;

/** The other nodes. */
export class Peers {
  readonly names: readonly string[];
  /** How many nodes make up a majority: 2 out of 3, for example. */
  readonly majority: number;
  readonly #nodeId: string;
  readonly #send: Send;
  readonly #seeTerm: (term: number) => void;

  /** @param seeTerm called with the term in every response */
  constructor(config: Config, send: Send, seeTerm: (term: number) => void) {
    this.names = [...config.peers.keys()];
    this.majority = Math.floor((this.names.length + 1) / 2) + 1;
    this.#nodeId = config.nodeId;
    this.#send = send;
    this.#seeTerm = seeTerm;
  }

  /**
   * Asks another node and waits for its response.
   *
   * @param term this node's term when it decided to ask
   * @throws NoAnswer if there was no response in time, or the other node couldn't read the message
   */
  async call<Type extends keyof Calls>(
    to: string,
    type: Type,
    term: number,
    data: Calls[Type]['request'],
  ): Promise<Calls[Type]['response']> {
    const message: RpcMessage = { type, term, from: this.#nodeId, to, data };
    const { status, body } = await this.#send(message);
    if (status !== 200) throw new NoAnswer(`${to} responded with ${status}`);
    try {
      const answer = parseRpc(body, to, this.#nodeId);
      this.#seeTerm(answer.term);
      return answer.data as Calls[Type]['response'];
    } catch (error) {
      if (error instanceof HttpError) throw new NoAnswer(`${to} sent a malformed response: ${error.message}`);
      throw error;
    }
  }
}

/** Reads a message, which must be from `from` (one or several nodes) and for `to`. Throws HttpError 400. */
export function parseRpc(body: unknown, from: string | readonly string[], to: string): RpcMessage {
  const fields = objectBody(body);
  const message = {
    type: stringField(fields, 'type'),
    term: wholeNumber(fields, 'term'),
    from: stringField(fields, 'from'),
    to: stringField(fields, 'to'),
    data: objectBody(anyField(fields, 'data')),
  };
  if (message.to !== to) {
    throw new HttpError(400, 'wrong_node', `This message is for "${message.to}", but this is ${to}.`);
  }
  if (![from].flat().includes(message.from)) {
    throw new HttpError(400, 'bad_request', `"from" is "${message.from}", which isn't in PEERS.`);
  }
  return { ...message, data: parseData(message.type, message.data) };
}
