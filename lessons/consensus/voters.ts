import { type CheckContext, isPreVote, type UncheckedJson } from '../../src/verify/authoring.ts';
import type { Message } from '../shared/cluster.ts';
import { playPeer } from '../shared/fake-peer.ts';
import { NODE_UNDER_TEST } from '../shared/peer.ts';
import { preVoteTerm } from '../shared/pre-vote.ts';
import { RaftCluster } from './cluster.ts';
import { FollowerLog } from './follower-log.ts';
import type { AppendEntries, AppendResult, LogEntry, RequestVote, Status } from './messages.ts';
import { without } from './nodes.ts';

const CANDIDATE_WITHIN_MS = 4_000;
const LEADS_WITHIN_MS = 5_000;
const HEARTBEATS = 4;

/** A message from node1 to a node that the checker plays. */
export interface Received<Data> {
  message: Message<Data>;
  /** When node1 sent it, epoch ms. */
  sentAt: number;
}

/**
 * The response. `term` defaults to the message's. With undefined there's no response, and with a promise it's
 * late.
 */
type Reply<Data> = { term?: number; data: Data } | undefined;
type Responder<Asked, Data> = (received: Received<Asked>) => Reply<Data> | Promise<Reply<Data>>;

/**
 * The checker in the role of all other nodes, which aren't running. It gets the messages that node1 sends
 * them, and responds as the check tells it to. By default, all of them vote for node1 and accept what it
 * sends, like correct followers.
 */
export class Voters {
  readonly names: readonly string[];
  readonly votes: Received<RequestVote>[] = [];
  readonly appends: Received<AppendEntries>[] = [];
  /** What the peers have accepted from node1. */
  readonly logs: ReadonlyMap<string, FollowerLog>;
  onVote: Responder<RequestVote, { voteGranted: boolean }> = () => ({ data: { voteGranted: true } });
  onAppend: Responder<AppendEntries, AppendResult> = ({ message }) => ({ data: this.handle(message) });
  readonly #context: CheckContext;
  readonly #cluster: RaftCluster;

  private constructor(context: CheckContext, names: readonly string[]) {
    this.#context = context;
    this.#cluster = new RaftCluster(context, [NODE_UNDER_TEST]);
    this.names = names;
    this.logs = new Map(names.map((name) => [name, new FollowerLog()]));
  }

  /** @param log the entries that all of them already have */
  static async play(
    context: CheckContext,
    { names = without(NODE_UNDER_TEST) as readonly string[], log = [] as readonly LogEntry[] } = {},
  ): Promise<Voters> {
    const voters = new Voters(context, names);
    for (const follower of voters.logs.values()) follower.entries.push(...log);
    await Promise.all(
      names.map((to) =>
        playPeer(
          context,
          to,
          '/raft',
          async (message, sentAt) => message && voters.#respond({ message, sentAt }),
        ),
      ),
    );
    return voters;
  }

  /** Adds the entries of an AppendEntries to its recipient's log, like a correct follower. */
  handle({ to, data }: Message<AppendEntries>): AppendResult {
    return this.logs.get(to)!.handle(data);
  }

  /** Stops responding, except to pre-votes, or there would be no election to look at. */
  fallSilent(): void {
    this.onVote = () => undefined;
    this.onAppend = () => undefined;
  }

  /** Waits until node1 asks for votes in a term later than this one. */
  candidacy(after: number): Promise<Received<RequestVote>> {
    return this.#context.eventually(
      `${NODE_UNDER_TEST} asks for votes in a term after ${after}`,
      () => this.votes.find(({ message }) => message.term > after),
      { withinMs: CANDIDATE_WITHIN_MS, about: { nodes: [NODE_UNDER_TEST] } },
    );
  }

  /** Waits until node1 says that it leads. Returns its status. */
  leads(after = 0): Promise<Status> {
    let seen: Status | undefined;
    return this.#context.eventually(
      `${NODE_UNDER_TEST}, which gets the votes of the others, leads`,
      async () => {
        seen = await this.status();
        return seen.state === 'leader' && seen.currentTerm > after && seen;
      },
      {
        withinMs: LEADS_WITHIN_MS,
        seen: () => (seen ? `it is ${seen.state} in term ${seen.currentTerm}` : 'it is silent'),
        about: { nodes: [NODE_UNDER_TEST], fields: { type: 'RequestVote' } },
      },
    );
  }

  /** Waits until node1 leads, and has sent a few heartbeats to each of the others. */
  async expectHeartbeats(): Promise<void> {
    await this.leads();
    let counts: number[] = [];
    await this.#context.eventually(
      `${NODE_UNDER_TEST} sends each of the others ${HEARTBEATS} messages while it leads`,
      async () => {
        const { currentTerm } = await this.status();
        const sent = this.appends.filter(({ message }) => message.term === currentTerm);
        counts = this.names.map((name) => sent.filter(({ message }) => message.to === name).length);
        return counts.every((count) => count >= HEARTBEATS);
      },
      {
        seen: () => this.names.map((name, n) => `${name} got ${counts[n]}`).join(', '),
        about: { nodes: [NODE_UNDER_TEST] },
      },
    );
  }

  /** Waits until node1 leads, and has committed everything in its log. Returns its status. */
  leadsAndCommits(after = 0): Promise<Status> {
    return this.#context.eventually(
      `${NODE_UNDER_TEST} leads and has committed its first entry`,
      async () => {
        const status = await this.status();
        const isReady = status.state === 'leader' && status.commitIndex === status.lastLogIndex;
        return isReady && status.currentTerm > after && status;
      },
      { about: { nodes: [NODE_UNDER_TEST], fields: { type: 'AppendEntries' } } },
    );
  }

  status(): Promise<Status> {
    return this.#cluster.status(NODE_UNDER_TEST);
  }

  log(from = 1): Promise<LogEntry[]> {
    return this.#cluster.log(NODE_UNDER_TEST, from);
  }

  async #reply(received: Received<UncheckedJson>): Promise<Reply<unknown>> {
    if (isPreVote(received.message)) return this.#grantPreVote(received.message);
    if (received.message.type === 'RequestVote') {
      this.votes.push(received);
      return this.onVote(received);
    }
    if (received.message.type === 'AppendEntries') {
      this.appends.push(received);
      return this.onAppend(received);
    }
    // A message that isn't part of this course. All peers say yes.
    return { data: { voteGranted: true, success: true } };
  }

  async #grantPreVote(message: Message): Promise<Reply<unknown>> {
    const term = await preVoteTerm(this.#context, this.names, message);
    return { term, data: { ...message.data, voteGranted: true } };
  }

  async #respond(received: Received<UncheckedJson>) {
    const reply = await this.#reply(received);
    if (reply === undefined) return undefined;
    const { type, term, from, to } = received.message;
    const envelope = { type: `${type}Response`, term: reply.term ?? term, from: to, to: from };
    return { status: 200, body: { ...received.message, ...envelope, data: reply.data } };
  }
}
