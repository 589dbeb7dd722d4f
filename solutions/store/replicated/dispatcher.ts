import { HttpError } from '../../shared/http-error.ts';
import type { Fields, Heartbeat, Replicate, RequestVote, Sync, SyncResponse } from './messages.ts';
import type { ReplicationProtocol } from './protocol.ts';
import type { Replica } from './replica.ts';
import type { RpcMessage } from './rpc.ts';
import { noLeader } from './unavailable.ts';

/** Handles a message, and returns the data for the response. Throws HttpError. */
type Handler = (term: number, from: string, data: Fields) => Promise<Fields> | Fields;

/** Passes each message from another node to the method that handles it. */
export class Dispatcher {
  readonly #replica: Replica;
  readonly #protocol: ReplicationProtocol;
  readonly #handlers: ReadonlyMap<string, Handler>;
  /** The last term that's known to be on disk. */
  #termOnDisk: number;

  constructor(replica: Replica, protocol: ReplicationProtocol) {
    this.#replica = replica;
    this.#protocol = protocol;
    this.#termOnDisk = replica.state.term;
    this.#handlers = new Map<string, Handler>([
      ['RequestVote', (term, from, data) => protocol.onRequestVote(term, from, data as RequestVote)],
      ['Heartbeat', (term, from, data) => protocol.onHeartbeat(term, from, data as Heartbeat)],
      ['Replicate', (term, from, data) => protocol.onReplicate(term, from, data as Replicate)],
      ['Sync', (_term, _from, data) => this.#onSync(data as Sync)],
      ['LastLogIndex', () => protocol.onLastLogIndex()], // @since 5
    ]);
  }

  /** Receives a message that `parseRpc` has checked, and returns the response. Throws HttpError. */
  async receive({ type, term, from, to, data }: RpcMessage): Promise<RpcMessage> {
    const { state } = this.#replica;
    const handle = this.#handlers.get(type);
    if (handle === undefined) throw new HttpError(400, 'bad_request', `There's no message type "${type}".`);
    this.#protocol.onTerm(term);
    const answer = await handle(term, from, data);
    // The response has this node's term, so that must be on disk.
    while (this.#termOnDisk < state.term) {
      const current = state.term;
      await state.sync();
      this.#termOnDisk = current;
    }
    return { type: `${type}Response`, term: state.term, from: to, to: from, data: answer };
  }

  /** Message `Sync`: a follower asks for what it's missing. */
  #onSync({ from }: Sync): SyncResponse {
    const { state, log, keyValues } = this.#replica;
    if (state.role !== 'leader') throw noLeader(`${state.nodeId} doesn't lead.`);
    return { entries: log.batchFrom(from), commitIndex: keyValues.commitIndex };
  }
}
