import { type CheckContext, type FakePeerResponse, isPreVote } from '../../src/verify/authoring.ts';
import type { Health, Message } from '../shared/cluster.ts';
import { playPeer } from '../shared/fake-peer.ts';
import { NODE_UNDER_TEST } from '../shared/peer.ts';
import { preVoteTerm } from '../shared/pre-vote.ts';
import { type LogEntry, StoreCluster } from './cluster.ts';

/** The data of a `Replicate`. */
export interface Replicate {
  prevIndex: number;
  prevTerm: number;
  entries: LogEntry[];
}

/** The data of a response to a leader's message. */
type Reply = { ok: boolean; lastLogIndex: number };

/**
 * The checker in the role of all other nodes of the store, which aren't running. They vote for node1 and accept its
 * heartbeats. The check decides what they do with its entries.
 */
export class Followers {
  readonly names: readonly string[];
  /** With undefined there's no response, and with a promise it's late. */
  onReplicate: (message: Message<Replicate>) => Reply | undefined | Promise<Reply | undefined> = (message) =>
    this.handle(message);
  readonly #context: CheckContext;
  /** By follower: the terms of the entries in its log. */
  readonly #logs: ReadonlyMap<string, number[]>;
  /** Set once the followers refuse everything. Resolves when they may respond. */
  #refusing: Promise<void> | undefined;

  private constructor(context: CheckContext, names: readonly string[]) {
    this.#context = context;
    this.names = names;
    this.#logs = new Map(names.map((name) => [name, []]));
  }

  static async play(context: CheckContext, names: readonly string[]): Promise<Followers> {
    const followers = new Followers(context, names);
    for (const to of names) await playPeer(context, to, '/_rpc', (message) => followers.#respond(message));
    return followers;
  }

  /** Adds the entries of a `Replicate` to its recipient's log if they fit, like a correct follower. */
  handle({ to, data: { prevIndex, prevTerm, entries } }: Pick<Message<Replicate>, 'to' | 'data'>): Reply {
    const terms = this.#logs.get(to)!;
    if (prevIndex > 0 && terms[prevIndex - 1] !== prevTerm) return { ok: false, lastLogIndex: terms.length };
    for (const { index, term } of entries)
      if (terms[index - 1] !== term) terms.splice(index - 1, Infinity, term);
    return { ok: true, lastLogIndex: terms.length };
  }

  /** From now on, they're a term ahead of node1, and refuse its messages as soon as `released` has resolved. */
  refuseAll(released: Promise<void>): void {
    this.#refusing = released;
  }

  /** Waits until node1 leads in a term later than this one. Returns what it says about itself. */
  leads(after = 0): Promise<Health> {
    const cluster = new StoreCluster(this.#context);
    return this.#context.eventually(
      `${NODE_UNDER_TEST}, which gets the votes of the others, leads`,
      async () => {
        const health = await cluster.health(NODE_UNDER_TEST);
        return health?.role === 'leader' && health.term > after && health;
      },
      { about: { nodes: [NODE_UNDER_TEST], fields: { type: 'RequestVote' } } },
    );
  }

  async #respond(message: Message | undefined): Promise<FakePeerResponse | undefined> {
    if (!message) return undefined;
    const { type, term, from, to } = message;
    const reply = (data: object | undefined, inTerm = term) =>
      data && { status: 200, body: { type: `${type}Response`, term: inTerm, from: to, to: from, data } };
    if (this.#refusing) {
      await this.#refusing;
      if (type === 'RequestVote' || isPreVote(message)) return reply({ granted: false }, term + 1);
      return reply({ ok: false, lastLogIndex: this.#logs.get(to)!.length }, term + 1);
    }
    if (isPreVote(message))
      return reply({ ...message.data, granted: true }, await preVoteTerm(this.#context, this.names, message));
    if (type === 'RequestVote') return reply({ granted: true });
    if (type === 'Replicate') return reply(await this.onReplicate(message));
    return reply({ ok: true, lastLogIndex: this.#logs.get(to)!.length });
  }
}
