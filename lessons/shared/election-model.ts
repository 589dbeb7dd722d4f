/** A model of one node's term, vote, and election timer (Raft paper, figure 2), with random peers to try it against. */
import {
  type CheckContext,
  type FakePeerResponse,
  type Hints,
  isPreVote,
} from '../../src/verify/authoring.ts';
import { Cluster, type Message } from './cluster.ts';
import { NO_LEADER, playPeer } from './fake-peer.ts';
import { NODE_UNDER_TEST, type Peer } from './peer.ts';
import { EMPTY_LOG, type Position } from './position.ts';
import { below, oneOf, type RandomSource, shuffled, streamOf } from './rng.ts';
import { stageCheck } from './stages.ts';

const PEERS = ['node2', 'node3'] as const;
const MIN_MS = 300;
const MAX_MS = 400;
const ROUNDS = { virtual: 40, live: 14 };
const STEPS_WHILE_LATE = 10;

/** An election that begins this soon after a message might have been under way already, ms. */
const UNDER_WAY_MS = 60;
/** Timers can be this early, ms. */
const EARLY_MS = 20;
/** How long node1 gets to act on a response, and how much later node3 responds to a pre-vote, ms. */
const MOMENT_MS = 20;
/** On a real machine, a stall can make a correct timer look wrong, but hardly this many times in a row. */
const LIVE_TRIES = 3;

const TIMER: Hints = [
  'Which messages restart the election timer, and which must leave it running?',
  "Restart it for every message from the current leader, even one that doesn't fit the log, and for a vote that you grant. Don't restart it for an earlier leader, or for a vote that you refuse.",
];

/** What differs between the store's protocol and Raft's. */
interface Dialect {
  /** Where nodes post their messages. */
  path: string;
  meet(context: CheckContext): Promise<Peer<Position>>;
  /** The `data` of a response to a RequestVote. */
  vote(isGranted: boolean): object;
  /** The `data` of a response that refuses a leader's message. */
  refusal: object;
}

/** The stage that runs this model. */
export function anyPeers(dialect: Dialect) {
  return stageCheck({
    id: 'any-peers',
    property:
      'Whatever its peers say, and however late, a node keeps its term, its vote, and its timer right',
    hints: [
      'A response can be several terms old when it arrives. What has changed since its request left?',
      "Compare a response's term with the node's term now, not with the request's. Count a vote only while the node is still a candidate in the term in which it asked.",
    ],
    services: [NODE_UNDER_TEST],
    seeds: 2,
    settings: {
      HEARTBEAT_MS: '100',
      ELECTION_MIN_MS: `${MIN_MS}`,
      ELECTION_MAX_MS: `${MAX_MS}`,
      RPC_TIMEOUT_MS: '8000',
    },
    async run(context: CheckContext) {
      const model = new ElectionModel(context, dialect, await dialect.meet(context));
      await model.begin();
      const rounds = context.virtual ? ROUNDS.virtual : ROUNDS.live;
      for (let round = 1; round <= rounds; round++) await model.play(`round ${round}`);
    },
  });
}

/** One of node1's requests that's waiting for its response. */
interface Held {
  message: Message;
  respond(response: FakePeerResponse): void;
}

/** What a message has done to the election timer. The contract leaves some cases open. */
interface Effect {
  restarts: 'must' | 'may' | 'never';
  /** For a report: `a vote that it granted`. */
  what: string;
}

/** What a peer sends. Its term is node1's plus `ahead`. */
type Move =
  | { as: 'leader'; ahead: number; log: 'fits' | 'differs' | 'longer' }
  | { as: 'candidate'; ahead: number; from: string; log: 'empty' | 'longer' };

class ElectionModel {
  readonly #context: CheckContext;
  readonly #dialect: Dialect;
  readonly #peer: Peer<Position>;
  /** The latest term that node1 has shown. */
  #term = 0;
  /** By term: the node that got node1's vote. */
  readonly #votes = new Map<number, string>();
  /** By term: whether a peer has voted for node1, or has run itself. Real peers never do both. */
  readonly #winners = new Map<number, 'node1' | 'peers'>();
  /** By term: when node1 first asked for votes, epoch ms. */
  readonly #elections = new Map<number, number>();
  /** Undefined while the peers refuse at once. */
  #held: Held[] | undefined;

  constructor(context: CheckContext, dialect: Dialect, peer: Peer<Position>) {
    this.#context = context;
    this.#dialect = dialect;
    this.#peer = peer;
  }

  /** Takes the peers' places, and gives node1 an entry, so that other logs can be behind its own. */
  async begin(): Promise<void> {
    for (const to of PEERS)
      await playPeer(this.#context, to, this.#dialect.path, (message, sentAt) =>
        this.#receive(message, sentAt),
      );
    const term = this.#peer.term + 10;
    this.#winners.set(term, 'peers');
    await this.#peer.append(EMPTY_LOG, this.#peer.entries(0, [term], 'first'), {
      term,
      from: leaderIn(term),
    });
  }

  /** @param name names the round, which has its own random numbers */
  async play(name: string): Promise<void> {
    if (this.#context.leavesOut(name)) return;
    const rng = streamOf(this.#context, name);
    if (below(rng, 3) === 0) return this.#respondLate(rng);
    const first = randomMove(rng, [1]);
    const repeated = randomMove(rng, [-1, 0, 0]);
    for (let tries = this.#context.virtual ? 1 : LIVE_TRIES; ; tries--) {
      const wrong = await this.#watchTimer(first, repeated);
      if (!wrong) return;
      if (tries === 1) this.#context.broken({ ...wrong, about: { nodes: [NODE_UNDER_TEST] }, hints: TIMER });
    }
  }

  /** Holds all responses while terms go by, and lets them arrive in any order. */
  async #respondLate(rng: RandomSource): Promise<void> {
    const held: Held[] = [];
    this.#held = held;
    const wait = () => this.#context.elapse(MAX_MS);
    const send = () => this.#send(randomMove(rng, [0, 1, 2]));
    const release = async () => {
      const [late] = held.splice(below(rng, held.length), 1);
      if (!late) return wait();
      const { message, respond } = late;
      const later = message.term + 1 + below(rng, Math.max(1, this.#term - message.term));
      respond(
        this.#responseTo(message, oneOf(rng, [message.term, later, Math.max(later, this.#term)]), true),
      );
      await this.#context.elapse(MOMENT_MS);
      // If node1 has forgotten its vote, one of these gets a second one.
      for (const from of shuffled(rng, PEERS))
        await this.#send({ as: 'candidate', ahead: 0, from, log: 'longer' });
    };
    for (let n = 0; n < STEPS_WHILE_LATE; n++)
      await oneOf<() => Promise<unknown>>(rng, [wait, send, send, release, release])();
    this.#held = undefined;
    for (const { message, respond } of held) respond(this.#responseTo(message, message.term, false));
    await this.#context.elapse(MOMENT_MS);
    // This ends node1's time as a leader, if it has won.
    await this.#send({ as: 'leader', ahead: 2, log: 'fits' });
  }

  /**
   * Sends one message, and then repeats another until node1 starts an election, or should have.
   * @returns what was wrong with the time of that election, if anything
   */
  async #watchTimer(first: Move, repeated: Move): Promise<{ expected: string; seen: string } | undefined> {
    const context = this.#context;
    const limitMs = MAX_MS + context.slackMs;
    const { toleranceMs } = context.proxy.clock;
    const restarts: { what: string; term: number; sentAt: number; doneAt: number }[] = [];
    let mayHaveRestartedAt = Date.now();
    let endsAt = Infinity;
    let term = Infinity;
    for (let move = first; ; move = repeated) {
      const sentAt = Date.now();
      const { what, ...effect } = await this.#send(move);
      const doneAt = Date.now();
      if (move === first) {
        term = this.#term;
        endsAt = doneAt + limitMs;
      }
      if (move === first || effect.restarts !== 'never') mayHaveRestartedAt = doneAt;
      if (effect.restarts === 'must') restarts.push({ what, term: this.#term, sentAt, doneAt });
      const electedAt = this.#elections.get(term + 1);
      if (electedAt !== undefined) {
        const last = restarts.findLast(
          (each) => each.term === term && electedAt > each.doneAt + UNDER_WAY_MS + toleranceMs,
        );
        if (!last || electedAt >= last.sentAt + MIN_MS - EARLY_MS - toleranceMs) return undefined;
        return {
          expected: `after ${last.what}, ${NODE_UNDER_TEST} waits at least ${MIN_MS} ms before it starts an election`,
          seen: `it asked for votes in term ${term + 1} after ${Math.round(electedAt - last.sentAt)} ms`,
        };
      }
      if (this.#term === term && sentAt > mayHaveRestartedAt + limitMs) {
        return {
          expected: `${NODE_UNDER_TEST} starts an election within ${MAX_MS} ms, because ${what} doesn't restart its timer`,
          seen: `after ${Math.round(sentAt - mayHaveRestartedAt)} ms of those, it was still in term ${term}`,
        };
      }
      if (sentAt > endsAt) return undefined;
      await context.elapse(MIN_MS / 2);
    }
  }

  /** Sends a peer's message, and judges the term and the vote in the response. */
  async #send(move: Move): Promise<Effect> {
    await this.#expectRightRole();
    const before = this.#term;
    const term = before + move.ahead;
    if (this.#winners.get(term) === 'node1') return { restarts: 'may', what: 'nothing' };
    this.#winners.set(term, 'peers');
    const longer = { index: 1_000, term: term - 1 };
    if (move.as === 'leader') {
      const previous = { fits: EMPTY_LOG, differs: { index: 1, term }, longer }[move.log];
      const response = await this.#peer.append(previous, [], { term, from: leaderIn(term) });
      this.#noteTerm(response.term);
      if (response.term > term)
        return { restarts: 'never', what: 'a message from the leader of an earlier term' };
      return {
        restarts: 'must',
        what: `a message from its leader${response.success ? '' : " that doesn't fit its log"}`,
      };
    }
    const response = await this.#peer.askForVote(term, move.log === 'empty' ? EMPTY_LOG : longer, move.from);
    this.#noteTerm(response.term);
    if (!response.granted)
      return {
        restarts: response.term > before ? 'may' : 'never',
        what: 'a request for a vote that it refuses',
      };
    const isRepeated = this.#votes.has(term);
    this.#noteVote(term, move.from);
    return { restarts: isRepeated ? 'may' : 'must', what: 'granting its vote' };
  }

  async #expectRightRole(): Promise<void> {
    const health = await new Cluster(this.#context, [NODE_UNDER_TEST]).health(NODE_UNDER_TEST);
    if (!health) return;
    const { role, term } = health;
    this.#noteTerm(term);
    for (const election of this.#elections.keys()) this.#noteVote(election, NODE_UNDER_TEST);
    this.#context.expect(role !== 'leader' || this.#winners.get(term) === 'node1', {
      expected: `${NODE_UNDER_TEST} doesn't lead in term ${term}, because no peer has voted for it in that term`,
      seen: 'it says that it leads',
      about: { nodes: [NODE_UNDER_TEST], fields: { type: 'RequestVote' } },
      conclusive: true,
    });
  }

  #noteTerm(term: number): void {
    this.#context.expect(term >= this.#term, {
      expected: `${NODE_UNDER_TEST}'s term never goes down, and it was ${this.#term}`,
      seen: `it's back in term ${term}, so it could vote a second time`,
      about: { nodes: [NODE_UNDER_TEST], fields: { term } },
      conclusive: true,
    });
    this.#term = term;
  }

  #noteVote(term: number, candidate: string): void {
    const earlier = this.#votes.get(term) ?? candidate;
    this.#context.expect(earlier === candidate, {
      expected: `${NODE_UNDER_TEST} votes only once in term ${term}`,
      seen: `it voted for both ${earlier} and ${candidate}`,
      about: { nodes: [NODE_UNDER_TEST], fields: { term } },
      conclusive: true,
    });
    this.#votes.set(term, candidate);
  }

  async #receive(message: Message | undefined, sentAt: number): Promise<FakePeerResponse> {
    if (!message) return NO_LEADER;
    const { type, term, to } = message;
    if (isPreVote(message)) {
      // As the contract says, one yes is from the term before the request's.
      if (to === 'node3') await this.#context.elapse(MOMENT_MS);
      return reply(message, to === 'node3' ? term : Math.max(0, term - 1), {
        ...message.data,
        ...this.#dialect.vote(true),
      });
    }
    if (type === 'RequestVote' && !this.#elections.has(term)) this.#elections.set(term, sentAt);
    const held = this.#held;
    if (!held) return this.#responseTo(message, term, false);
    return new Promise((respond) => held.push({ message, respond }));
  }

  /** What a peer in this term could say. @param isWilling whether it grants its vote if it can */
  #responseTo(message: Message, term: number, isWilling: boolean): FakePeerResponse {
    const isLater = term > message.term;
    if (message.type !== 'RequestVote')
      return isLater ? reply(message, term, this.#dialect.refusal) : NO_LEADER;
    const isGranted = isWilling && !isLater && this.#winners.get(term) !== 'peers';
    if (isGranted) this.#winners.set(term, 'node1');
    return reply(message, term, this.#dialect.vote(isGranted));
  }
}

function reply(message: Message, term: number, data: object): FakePeerResponse {
  const { type, from, to } = message;
  return { status: 200, body: { ...message, type: `${type}Response`, term, from: to, to: from, data } };
}

function leaderIn(term: number): string {
  return term % 2 === 0 ? 'node2' : 'node3';
}

/** @param aheads how far its term can be from node1's */
function randomMove(rng: RandomSource, aheads: readonly number[]): Move {
  const ahead = oneOf(rng, aheads);
  if (below(rng, 3) === 0)
    return { as: 'leader', ahead, log: oneOf(rng, ['fits', 'differs', 'longer'] as const) };
  return { as: 'candidate', ahead, from: oneOf(rng, PEERS), log: oneOf(rng, ['empty', 'longer'] as const) };
}
