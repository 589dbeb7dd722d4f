import { isDeepStrictEqual } from 'node:util';
import {
  type CheckContext,
  type Invariant,
  isPreVote,
  type MessageStep,
  requestOf,
  responseOf,
  type Step,
  type Subject,
} from '../../src/verify/authoring.ts';
import { brief } from './brief.ts';
import {
  COMMITTED_BY_MAJORITY,
  COMMITTED_IS_FINAL,
  ELECTED_BY_MAJORITY,
  LOGS_MATCH,
  ONE_LEADER,
  ONE_VOTE,
  REMEMBERS_VOTE,
} from './invariants.ts';
import { parseJson } from './parse-json.ts';
import { entryWords, type Position } from './position.ts';

/** How many terms there may have been before the check began, and how many entries were committed in them. */
const UNSEEN_TERMS = 2;
const FIRST_ENTRIES = 2;

/** What a node said about its term and vote at some time (epoch ms). */
export interface Statement {
  at: number;
  id: string;
  currentTerm: number;
  votedFor: string | null;
  response: MessageStep;
}

interface SentEntry {
  entry: Position;
  step: Step;
}

interface Commit {
  step: Step;
  /** Epoch ms. */
  sentAt: number;
  /**
   * Whether its sender already knew a later term's leader. A thread that sends to one peer can wake up with its old
   * term, and with a commit index that's about the later leader's log.
   */
  isLate: boolean;
}

/** What happened in a term, as far as the nodes' messages show. */
class Term {
  leader: string | undefined;
  /** The step in which the leader took over. */
  takeover: Step;
  /** When it sent its first message as the leader, epoch ms. */
  claimedAt: number | undefined;
  /** Each vote that has reached its candidate, and when it did, epoch ms. */
  readonly votes: { voter: string; candidate: string; at: number }[] = [];
  /** The entries that the leader sent, by index, and the first message that had them. */
  readonly entries = new Map<number, SentEntry>();
  /** Each index that the leader reported as committed, and the first message that did. Oldest first. */
  readonly commits = new Map<number, Commit>();
  /** Each time that a node said how far its log matches the leader's, and when it did, epoch ms. */
  readonly confirmations: { node: string; index: number; at: number }[] = [];
  /** By node: when it first sent or got one of the leader's messages, epoch ms. */
  readonly #reachedAt = new Map<string, number>();

  reach(node: string, at: number): void {
    this.#reachedAt.set(node, Math.min(at, this.#reachedAt.get(node) ?? at));
  }

  hasReached(node: string, by: number): boolean {
    return (this.#reachedAt.get(node) ?? Infinity) <= by;
  }

  /** The highest index that a majority of `size` nodes, with the leader, had confirmed by this time, epoch ms. */
  majorityIndex(size: number, by = Infinity): number {
    const highest = new Map<string, number>();
    for (const { node, index, at } of this.confirmations) {
      if (at <= by) highest.set(node, Math.max(index, highest.get(node) ?? 0));
    }
    return [...highest.values()].sort((a, b) => b - a)[Math.floor(size / 2) - 1] ?? 0;
  }
}

/**
 * Checks the properties of figure 3 in the Raft paper against every message that the nodes have sent each other
 * since the check began. Sessions 4 and 5 replicate in the same way, under different names.
 *
 * @param path the path at which nodes receive messages from other nodes
 * @param statements what nodes said, especially right after a restart
 */
export async function expectFigure3(
  context: CheckContext,
  path: string,
  statements: readonly Statement[] = [],
): Promise<void> {
  const settled = new Settled(context);
  const terms = new Map<number, Term>();
  const termOf = (number: number) => {
    if (!terms.has(number)) terms.set(number, new Term());
    return terms.get(number)!;
  };
  for (const sent of await context.proxy.messages({ path })) {
    const { body, response: returned, sentAt, deliveredAt, respondedAt, returnedAt } = sent;
    const message = parseJson(body);
    const response = parseJson(returned);
    if (!message) {
      // It's too long for the proxy to record, so only the response shows which entries were confirmed.
      if (response?.data?.success !== true) continue;
      const term = termOf(response.term);
      term.reach(sent.to, deliveredAt!);
      term.confirmations.push({ node: sent.to, index: response.data.matchIndex, at: respondedAt! });
      continue;
    }
    // A pre-vote binds no node, and it can name a term that no node has entered.
    if (isPreVote(message)) continue;
    const { type, term: number, from, to, data } = message;
    const term = termOf(number);
    const isGranted = (response?.data?.voteGranted ?? response?.data?.granted) === true;
    const vote = isGranted && response.term === number ? from : undefined;
    if (Number.isInteger(response?.term)) {
      expectRemembered(context, { at: respondedAt!, id: to, term: response.term, vote, sent }, statements);
    }
    const votes = type === 'RequestVote' ? [from, ...(vote ? [to] : [])] : [];
    for (const voter of votes) {
      settled.once(
        ONE_VOTE,
        `${voter}'s vote in term ${number}`,
        from,
        voter === from ? requestOf(sent) : sent,
        { nodes: [voter], fields: { type: 'RequestVote', term: number } },
        (before) => `${voter} votes for both ${before} and ${from} in term ${number}, so both could win`,
      );
      const arrivedAt = voter === from ? sentAt : returnedAt;
      if (arrivedAt !== null) term.votes.push({ voter, candidate: from, at: arrivedAt });
    }
    if (!['AppendEntries', 'Replicate', 'Heartbeat'].includes(type)) continue;
    const takeover = { node: from, state: { role: 'leader', term: number }, otherwise: requestOf(sent) };
    settled.once(
      ONE_LEADER,
      `the leader of term ${number}`,
      from,
      takeover,
      { nodes: [from, term.leader], fields: { term: number } },
      (before) => `${before} and ${from} both lead in term ${number}`,
    );
    term.leader = from;
    term.takeover ??= takeover;
    term.claimedAt ??= sentAt;
    const commitIndex = data.leaderCommit ?? data.commitIndex;
    term.reach(from, sentAt);
    if (deliveredAt !== null) term.reach(to, deliveredAt);
    if (!term.commits.has(commitIndex)) {
      const step = requestOf(sent, `committed up to entry ${commitIndex}`);
      const isLate = [...terms].some(([other, later]) => other > number && later.hasReached(from, sentAt));
      term.commits.set(commitIndex, { step, sentAt, isLate });
    }
    let previous = { index: data.prevLogIndex ?? data.prevIndex, term: data.prevLogTerm ?? data.prevTerm };
    for (const entry of data.entries ?? []) {
      const step = requestOf(sent, entryWords(entry.index, entry));
      settled.once(
        LOGS_MATCH,
        `entry ${entry.index} of term ${entry.term}`,
        { ...entry, after: previous.term },
        step,
        {
          fields: { index: entry.index },
        },
      );
      if (term.entries.get(entry.index)?.entry.term !== entry.term)
        term.entries.set(entry.index, { entry, step });
      previous = entry;
    }
    if (response?.data?.success === true)
      term.confirmations.push({ node: to, index: previous.index, at: respondedAt! });
  }
  const inOrder = [...terms].sort(([a], [b]) => a - b);
  expectLeadersComplete(context, inOrder);
  // If the proxy has dropped messages, a missing vote or confirmation may have been one of them.
  if (!context.proxy.isIncomplete) expectMajorities(context, inOrder);
}

/**
 * A node never forgets a term or a vote that it has told another node about, even if it has been killed
 * since.
 */
function expectRemembered(
  context: CheckContext,
  report: { at: number; id: string; term: number; vote: string | undefined; sent: MessageStep },
  statements: readonly Statement[],
): void {
  const { id, term, vote, sent } = report;
  for (const { at, currentTerm, votedFor, response } of statements.filter((each) => each.id === id)) {
    if (at <= report.at) continue;
    const isKept = currentTerm > term || (currentTerm === term && (!vote || votedFor === vote));
    context.expect(isKept, () => ({
      expected: `${id} remembers what it told another node: that it was in term ${term}${vote ? `, and voted for ${vote}` : ''}`,
      seen: `later, it was in term ${currentTerm}, and had voted for ${votedFor ?? 'no node'}`,
      impact: vote && `${id} votes for ${vote} in term ${term}, and then forgets it, so it could vote twice`,
      shownBy: [sent, responseOf(response, `currentTerm=${currentTerm} votedFor=${votedFor}`)],
      about: { nodes: [id], fields: { term } },
      invariant: REMEMBERS_VOTE,
      conclusive: true,
    }));
  }
}

/** Every committed entry is in the logs of all later leaders. */
function expectLeadersComplete(context: CheckContext, terms: readonly [number, Term][]): void {
  const committed = new Map<number, SentEntry & { by: number; commit: Step }>();
  for (const [number, { entries, commits }] of terms) {
    for (const [index, { entry, step }] of entries) {
      const known = committed.get(index);
      context.expect(known === undefined || known.entry.term === entry.term, () => ({
        expected: `entry ${index}, which the leader of term ${known!.by} had committed, stays the same: ${brief(known!.entry)}`,
        seen: `the leader of term ${number} has ${brief(entry)}`,
        impact: `entry ${index} was committed, and then the leader of term ${number} replaced it`,
        shownBy: [known!.step, known!.commit, step],
        about: { fields: { index } },
        invariant: COMMITTED_IS_FINAL,
        conclusive: true,
      }));
      if (known) continue;
      const [, commit] = [...commits].find(([upTo, { isLate }]) => index <= upTo && !isLate) ?? [];
      if (commit) committed.set(index, { entry, step, by: number, commit: commit.step });
    }
  }
}

/** Leaders are elected by a majority, and commit only what a majority has confirmed. */
function expectMajorities(context: CheckContext, terms: readonly [number, Term][]): void {
  const size = context.services.length;
  const isMajority = (nodes: readonly unknown[]) => nodes.length > size / 2;
  /** The highest index that a majority has confirmed in the terms so far. */
  let confirmed = FIRST_ENTRIES;
  for (const [place, [number, term]] of terms.entries()) {
    const { leader, takeover, claimedAt, votes, confirmations, commits } = term;
    confirmed = Math.max(confirmed, term.majorityIndex(size));
    if (!leader) continue;
    const inTime = votes.filter(({ candidate, at }) => candidate === leader && at <= claimedAt!);
    const voters = [...new Set(inTime.map(({ voter }) => voter))];
    context.expect(place < UNSEEN_TERMS || isMajority(voters), () => ({
      expected: `${leader}, which leads in term ${number}, was elected by more than half of ${size} nodes`,
      seen: `by then, it had the votes of ${voters.join(' and ') || 'no node'}`,
      impact: `${leader} leads in term ${number} with only ${voters.length} of ${size} votes`,
      about: {
        nodes: [leader],
        fields: { type: 'RequestVote', term: number },
      },
      shownBy: [takeover],
      invariant: ELECTED_BY_MAJORITY,
      conclusive: true,
    }));
    // In sessions 4 and 5, nodes also confirm entries in other ways.
    if (confirmations.length === 0) continue;
    for (const [commitIndex, { step, sentAt, isLate }] of commits) {
      const byThen = isLate ? terms.map(([, each]) => each.majorityIndex(size, sentAt)) : [];
      const safe = Math.max(confirmed, ...byThen);
      context.expect(commitIndex <= safe, () => ({
        expected: `${leader}, which leads in term ${number}, commits only what more than half of ${size} nodes have: up to entry ${safe}`,
        seen: `it told the others that everything up to entry ${commitIndex} was committed`,
        impact: `${leader} commits entry ${commitIndex} before a majority has confirmed it`,
        about: { nodes: [leader], fields: { index: commitIndex } },
        shownBy: [step],
        invariant: COMMITTED_BY_MAJORITY,
        conclusive: true,
      }));
    }
  }
}

/** Facts that can never change. */
class Settled {
  readonly #context: CheckContext;
  readonly #facts = new Map<string, { value: unknown; step: Step }>();

  constructor(context: CheckContext) {
    this.#context = context;
  }

  /**
   * @param what names the fact: "the leader of term 3"
   * @param step the step that showed it
   */
  once(
    invariant: Invariant,
    what: string,
    value: unknown,
    step: Step,
    about: Subject,
    impact?: (before: unknown) => string,
  ): void {
    if (!this.#facts.has(what)) this.#facts.set(what, { value, step });
    const { value: before, step: first } = this.#facts.get(what)!;
    // The fields of an entry can be in any order.
    this.#context.expect(isDeepStrictEqual(before, value), () => ({
      expected: `${what} never changes: ${brief(before)}`,
      seen: brief(value),
      impact: impact?.(before),
      about,
      shownBy: [first, step],
      invariant,
      conclusive: true,
    }));
  }
}
