import { gather } from '../gather.ts';
import type { LastLogIndexResponse } from './messages.ts';
import type { NodeState } from './node-state.ts';
import type { ReplicationLog } from './replication-log.ts';
import type { Peers } from './rpc.ts';
import { noQuorum } from './unavailable.ts';

/** Asks a majority of the nodes, no matter which one leads. */
export class Quorum {
  readonly #state: NodeState;
  readonly #log: ReplicationLog;
  readonly #peers: Peers;

  constructor(state: NodeState, log: ReplicationLog, peers: Peers) {
    this.#state = state;
    this.#log = log;
    this.#peers = peers;
  }

  /** The highest index in the logs of a majority. Throws HttpError 503 `no_quorum`. */
  async lastLogIndex(): Promise<number> {
    const { names, majority } = this.#peers;
    const ask = async (peer: string) => {
      const answer = await this.#peers.call(peer, 'LastLogIndex', this.#state.term, {});
      return answer.lastLogIndex;
    };
    const enough = (answers: number) => answers + 1 >= majority;
    const answers = await gather(names, ask, enough);
    if (!enough(answers.size)) throw noQuorum('Too few nodes reported how long their logs are.');
    return Math.max(this.#log.lastIndex, ...answers.values());
  }

  /** Message `LastLogIndex`: how long this node's log is. */
  async onLastLogIndex(): Promise<LastLogIndexResponse> {
    await this.#log.sync();
    return { lastLogIndex: this.#log.lastIndex };
  }
}
