import { isDeepStrictEqual } from 'node:util';
import type { CheckContext, Step } from '../../src/verify/authoring.ts';
import { brief } from './brief.ts';
import type { LogCluster } from './cluster.ts';
import { entryWords, type Position } from './position.ts';

/** The node under test when the checker plays all other nodes, which aren't running. */
export const NODE_UNDER_TEST = 'node1';

/** The settings of a node that never starts an election by itself. */
export const noElections = {
  ELECTION_MIN_MS: '600000',
  ELECTION_MAX_MS: '600000',
} as const;

/** What a leader's message contains besides its entries. */
export interface AppendOptions {
  /** Default: the peer's term. */
  term?: number;
  from?: string;
  leaderCommit?: number;
}

/** node1's response to a candidate. */
export interface Vote {
  granted: boolean;
  term: number;
  step: Step;
}

/** node1's response to a leader. */
export interface Appended {
  success: boolean;
  term: number;
}

/**
 * The checker, speaking to node1 in place of node2 and node3. Its terms and indexes continue from what node1
 * already has.
 */
export abstract class Peer<Entry extends Position, Response extends Appended = Appended> {
  protected readonly context: CheckContext;
  protected readonly cluster: LogCluster<Entry>;
  /** A later term than any that node1 had seen when they met. */
  readonly term: number;
  /** Where node1's log ended at that time. */
  readonly end: Position;
  /** The candidate that got node1's vote in each term, as `expectVote` saw it. */
  readonly #votes = new Map<number, { candidate: string; step: Step }>();

  protected constructor(context: CheckContext, cluster: LogCluster<Entry>, term: number, end: Position) {
    this.context = context;
    this.cluster = cluster;
    this.term = term;
    this.end = end;
  }

  /** The last message that this peer has sent to node1, with its response. */
  get lastSent(): Step {
    return this.cluster.lastSent(NODE_UNDER_TEST);
  }

  /** Sends entries that follow `prev`, as the leader of a term. */
  abstract append(prev: Position, entries: readonly Entry[], options?: AppendOptions): Promise<Response>;

  protected abstract entry(position: Position, key: string): Entry;

  /** A response as a report shows it, with the contract's names for its fields. */
  protected describe(response: Response): string {
    return brief(response);
  }

  /** Creates entries that follow `after`, one for each term. */
  entries<const Terms extends readonly number[]>(
    after: number,
    terms: Terms,
    mark: string,
  ): { -readonly [N in keyof Terms]: Entry } {
    const entries = terms.map((term, n) => {
      const index = after + 1 + n;
      return this.entry({ index, term }, `${mark}-${index}-${term}`);
    });
    return entries as { -readonly [N in keyof Terms]: Entry };
  }

  /** Like append, but node1 must say yes. `what` names the message: "two entries that follow its log". */
  expectAccepted(
    what: string,
    prev: Position,
    entries: readonly Entry[],
    options?: AppendOptions,
  ): Promise<Response> {
    return this.#expectAppended(true, what, prev, entries, options);
  }

  /** Like append, but node1 must say no. */
  expectRefused(
    what: string,
    prev: Position,
    entries: readonly Entry[],
    options?: AppendOptions,
  ): Promise<Response> {
    return this.#expectAppended(false, what, prev, entries, options);
  }

  async #expectAppended(
    success: boolean,
    what: string,
    prev: Position,
    entries: readonly Entry[],
    options?: AppendOptions,
  ): Promise<Response> {
    const response = await this.append(prev, entries, options);
    this.context.expect(response.success === success, {
      expected: `${NODE_UNDER_TEST} ${success ? 'accepts' : 'refuses'} ${what}`,
      seen: `it ${success ? 'refused' : 'accepted'}: ${this.describe(response)}`,
      shownBy: [this.lastSent],
    });
    return response;
  }

  /** Asks for a vote as a candidate whose log ends at `last`. */
  async askForVote(term: number, last: Position, from = 'node2'): Promise<Vote> {
    const data = { lastLogIndex: last.index, lastLogTerm: last.term };
    const response = await this.cluster.send({ type: 'RequestVote', term, from, to: NODE_UNDER_TEST, data });
    // Session 4 calls it `granted`, and Raft calls it `voteGranted`.
    const { granted, voteGranted } = response.data;
    return { granted: (granted ?? voteGranted) === true, term: response.term, step: this.lastSent };
  }

  /**
   * Like askForVote, but the request has to be considered. A node that stays with its leader forgets that leader in a
   * restart, and is then asked again. (Raft paper, section 6)
   */
  async requestVoteWithRetry(term: number, last: Position, from?: string): Promise<Vote> {
    const vote = await this.askForVote(term, last, from);
    if (vote.granted || vote.term >= term || !(await this.cluster.health(NODE_UNDER_TEST))?.leader)
      return vote;
    await this.context.faults.restart(NODE_UNDER_TEST);
    return this.askForVote(term, last, from);
  }

  /** Asks for a vote, which node1 must grant or refuse. Returns the term of the response. */
  async expectVote(
    granted: boolean,
    term: number,
    from: string,
    why: string,
    last: Position = this.end,
  ): Promise<number> {
    const vote = await this.requestVoteWithRetry(term, last, from);
    const earlier = this.#votes.get(term);
    if (vote.granted) this.#votes.set(term, { candidate: from, step: vote.step });
    if (vote.granted === granted) return vote.term;
    const expected = `in term ${term}, ${NODE_UNDER_TEST} ${granted ? 'votes' : "doesn't vote"} for ${from}, ${why}`;
    const seen = vote.granted ? 'it did' : "it didn't";
    if (vote.granted && earlier && earlier.candidate !== from) {
      const impact = `${NODE_UNDER_TEST} votes for both ${earlier.candidate} and ${from} in term ${term}, so both could win`;
      this.context.broken({ expected, seen, impact, shownBy: [earlier.step, vote.step] });
    }
    return this.context.broken({ expected, seen, shownBy: [vote.step] });
  }

  /** Reads node1's log after an index. */
  logAfter(index: number): Promise<Entry[]> {
    return this.cluster.log(NODE_UNDER_TEST, index + 1);
  }

  /** Since it first met this peer, node1 must have added exactly these entries. `when` is for the explanation: "after a gap". */
  async expectLog(entries: readonly Entry[], when: string): Promise<void> {
    const part = this.end.index > 0 ? ` from entry ${this.end.index + 1} on` : '';
    const what = `${when}, the log of ${NODE_UNDER_TEST}${part}`;
    const log = await this.logAfter(this.end.index);
    const wrong = [...entries, undefined].findIndex((entry, n) => !isDeepStrictEqual(entry, log[n]));
    const index = this.end.index + wrong + 1;
    this.context.expectEqual(log, entries, what, {
      impact:
        log.length < entries.length
          ? `${NODE_UNDER_TEST}'s log lacks an entry that a leader has sent it`
          : undefined,
      shownBy: [
        this.cluster.lastRead(
          NODE_UNDER_TEST,
          `${entryWords(index, log[wrong])}, instead of ${entryWords(index, entries[wrong])}`,
        ),
      ],
    });
  }
}
