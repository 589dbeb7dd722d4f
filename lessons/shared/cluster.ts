import { isDeepStrictEqual } from 'node:util';
import {
  type CheckContext,
  CLIENT,
  type Hints,
  lookAt,
  type MessageStep,
  responseOf,
  type Step,
  type UncheckedJson,
} from '../../src/verify/authoring.ts';
import { brief } from './brief.ts';
import { LOGS_MATCH, ONE_LEADER } from './invariants.ts';
import { outliers } from './outliers.ts';
import { entryWords, type Position } from './position.ts';

/** How soon a running node responds to GET /health, ms. */
const HEALTH_WITHIN_MS = 1_000;
const LEADER_WITHIN_MS = 10_000;
/** How soon another node must replace a leader that's gone, ms. */
const SUCCESSOR_WITHIN_MS = 4_800;
const EQUAL_WITHIN_MS = 10_000;

const NO_COMMON_LEADER: Hints = [
  'A candidate needs the votes of a majority, and then its heartbeats have to keep the others following. Which step is missing in the timeline?',
  "If a node never asks for votes, its election timer isn't running. If it's refused, compare the terms and the logs. If it wins and is soon replaced, follow its heartbeats.",
];

const STILL_NAMES_A_LEADER: Hints = [
  "This node's election timeout has passed without a word from any other node. Which leader should it name now?",
  'A node forgets its leader when it runs for election, and when it steps down.',
];

const LOGS_STAY_DIFFERENT: Hints = [
  'Find the last entries that the leader sent to the node whose log differs. What was the response, and what did the leader do next?',
  'Without a response, the leader has to send them again. After a refusal, it has to begin earlier in its log. A follower that accepts them replaces its own entries where the terms differ.',
];

/** What a node says about itself. */
export interface Health {
  id: string;
  role: 'leader' | 'follower' | 'candidate';
  term: number;
  leader: string | null;
}

export interface Leader {
  node: string;
  term: number;
}

/** A message between two nodes, and the response to it. */
export interface Message<Data = UncheckedJson> {
  type: string;
  term: number;
  from: string;
  to: string;
  data: Data;
}

/** Nodes that elect a leader. Whatever they say is checked against the rule of one leader per term. */
export class Cluster {
  protected readonly context: CheckContext;
  readonly nodes: readonly string[];
  /** The node seen leading in each term, and the step in which it took over. */
  readonly #leaders = new Map<number, { node: string; step: Step }>();

  /** @param nodes all nodes that replicate one log */
  constructor(context: CheckContext, nodes: readonly string[]) {
    this.context = context;
    this.nodes = nodes;
  }

  /**
   * Asks a node about itself. Returns undefined if it's silent. Fails the check if a term has two leaders.
   */
  async health(node: string): Promise<Health | undefined> {
    const timeoutMs = this.context.scaleTimeout(HEALTH_WITHIN_MS);
    const { response } = await this.context.node(node).try('GET', '/health', undefined, { timeoutMs });
    if (!response) return undefined;
    this.context.expectStatus(response, 200, `GET /health at ${node}`);
    const { id, role, term, leader } = response.body ?? {};
    const isRole = ['leader', 'follower', 'candidate'].includes(role);
    const isLeader = leader === null || typeof leader === 'string';
    this.context.expect(id === node && isRole && Number.isInteger(term) && isLeader, {
      expected: `GET /health at ${node} returns its id, role, term, and the leader (or null)`,
      seen: brief(response.body),
      shownBy: [response],
    });
    if (role === 'leader') this.sawLeader(node, term, response);
    return response.body;
  }

  /**
   * Waits until these nodes agree on one leader.
   *
   * @param among nodes that can reach each other
   * @param after the leader's term must be later than this one
   * @param withinMs the time limit on an idle machine
   * @param hints for a check that knows more about why they might not agree
   */
  leader({
    among = this.nodes,
    after = 0,
    withinMs = LEADER_WITHIN_MS,
    hints = NO_COMMON_LEADER,
  } = {}): Promise<Leader> {
    let seen: (Health | undefined)[] = [];
    const commonLeader = (): Leader | undefined => {
      const first = seen.find((health) => health?.role === 'leader');
      if (first === undefined) return undefined;
      const { id: node, term } = first;
      return seen.every((health) => health?.term === term && health.leader === node)
        ? { node, term }
        : undefined;
    };
    const names = new Intl.ListFormat('en').format(among);
    return this.context.eventually(
      `${among.join(', ')} agree on one leader${after > 0 ? ` after term ${after}` : ''}`,
      async () => {
        seen = await Promise.all(among.map((node) => this.health(node)));
        const leader = commonLeader();
        return leader !== undefined && leader.term > after && leader;
      },
      {
        withinMs,
        seen: () => among.map((node, index) => `${node}: ${describe(seen[index])}`).join('; '),
        impact: () =>
          commonLeader()
            ? `${names} still have no leader in a term after ${after}`
            : `${names} still don't agree on a leader`,
        shownBy: () => [
          ...among.map((node, index) => lookAt(node, describe(seen[index]))),
          lookAt(CLIENT, 'stops waiting for a leader'),
        ],
        // If candidates ask a silent peer first, and the others only after that, nine elections in ten end in a split
        // vote. That's slow, but correct.
        isTrying: () =>
          among.length < this.nodes.length && seen.some((health) => health?.role === 'candidate'),
        about: { nodes: among },
        hints,
      },
    );
  }

  /** Waits until all others agree on another leader, in a later term. */
  successorOf({ node, term }: Leader, withinMs = SUCCESSOR_WITHIN_MS): Promise<Leader> {
    return this.leader({ among: this.nodes.filter((other) => other !== node), after: term, withinMs });
  }

  /** Waits until an isolated node no longer names a leader. */
  async forgetsLeader(node: string): Promise<void> {
    await this.context.eventually(
      `the isolated ${node} no longer names a leader`,
      async () => (await this.health(node))?.leader === null,
      {
        withinMs: SUCCESSOR_WITHIN_MS,
        about: { nodes: [node] },
        shownBy: () => [this.context.lastRequest(node, 'GET /health')],
        hints: STILL_NAMES_A_LEADER,
      },
    );
  }

  /** The step in which a leader that the check has seen took over. */
  takeoverOf({ term }: Leader): Step {
    return this.#leaders.get(term)?.step;
  }

  /** Notes that a message shows a node leading in a term. No other node may ever lead in it. */
  protected sawLeader(node: string, term: number, message: Step): void {
    const step = { node, state: { role: 'leader', term }, otherwise: message };
    const known = this.#leaders.get(term) ?? { node, step };
    this.context.expect(known.node === node, {
      expected: `only one node leads in term ${term}`,
      seen: `${known.node} and ${node} both did`,
      impact: `${known.node} and ${node} both lead in term ${term}`,
      shownBy: [known.step, step],
      about: { nodes: [known.node, node], fields: { term } },
      invariant: ONE_LEADER,
      conclusive: true,
    });
    this.#leaders.set(term, known);
  }
}

/** Nodes that elect a leader and replicate one log. */
export class LogCluster<Entry extends Position> extends Cluster {
  readonly #paths: { log: string; message: string };

  /** @param paths the paths at which a node returns its log and receives messages from other nodes */
  constructor(context: CheckContext, nodes: readonly string[], paths: { log: string; message: string }) {
    super(context, nodes);
    this.#paths = paths;
  }

  /** Sends a message as if another node had sent it. Returns the response, which has the same form. */
  async send<Data = UncheckedJson>(message: Message): Promise<Message<Data>> {
    const { type, term, from, to } = message;
    const what = `${type} of term ${term} from ${from} to ${to}`;
    const response = await this.context.node(to).call('POST', this.#paths.message, message);
    this.context.expectStatus(response, 200, what);
    const { type: responded, term: theirs, data } = response.body ?? {};
    const isResponse = responded === `${type}Response` && Number.isInteger(theirs);
    this.context.expect(isResponse && typeof data === 'object' && data !== null, {
      expected: `${what} gets the response {"type": "${type}Response", "term", "from", "to", "data"}`,
      seen: brief(response.body),
      shownBy: [response],
    });
    return response.body;
  }

  /** The last message that `send` has sent to this node, with its response. */
  lastSent(node: string): MessageStep | undefined {
    return this.context.lastRequest(node, `POST ${this.#paths.message}`);
  }

  /** The check's last read of a node's log, and what it found there. */
  lastRead(node: string, finding: string): Step {
    return responseOf(this.context.lastRequest(node, `GET ${this.#paths.log}`), finding);
  }

  /**
   * Reads a node's replication log, from an index on. Its indexes must have no gaps, and its terms must never
   * go down.
   */
  async log(node: string, from = 1): Promise<Entry[]> {
    const path = `${this.#paths.log}?from=${from}`;
    const what = `GET ${path} at ${node}`;
    const response = await this.context.node(node).call('GET', path);
    this.context.expectStatus(response, 200, what);
    this.context.expect(Array.isArray(response.body), {
      expected: `${what} returns a list of entries`,
      seen: brief(response.body),
      shownBy: [response],
    });
    const entries: Entry[] = response.body;
    let term = 0;
    for (const [position, entry] of entries.entries()) {
      this.context.expect(entry?.index === from + position && entry.term >= term, () => ({
        expected: `in ${what}, the next entry has index ${from + position} and a term no earlier than the one before`,
        seen: brief(entries.slice(Math.max(0, position - 1), position + 1)),
        shownBy: [
          responseOf(response, `item ${position + 1} is entry ${entry?.index} of term ${entry?.term}`),
        ],
        invariant: LOGS_MATCH,
        conclusive: true,
      }));
      term = entry.term;
    }
    return entries;
  }

  /**
   * Waits until all logs are the same, and returns that log. Entries with the same index and term must never differ.
   * @param hints for a check that knows more about why they might stay different
   */
  logsAgree(nodes: readonly string[] = this.nodes, hints = LOGS_STAY_DIFFERENT): Promise<Entry[]> {
    let logs: Entry[][] = [];
    return this.context.eventually(
      `the logs of ${nodes.join(', ')} are the same`,
      async () => {
        logs = await Promise.all(nodes.map((node) => this.log(node)));
        this.expectMatching(nodes, logs);
        const [first, ...others] = logs;
        return others.every((log) => isDeepStrictEqual(log, first)) && first;
      },
      {
        withinMs: EQUAL_WITHIN_MS,
        seen: () => describeDifference(nodes, logs),
        impact: () => `the nodes' logs still differ at entry ${firstDifference(logs)}`,
        shownBy: () => {
          const index = firstDifference(logs) ?? 0;
          const looks = nodes.map((node, n) => lookAt(node, `has ${entryWords(index, logs[n]![index - 1])}`));
          return [...looks, lookAt(CLIENT, `stops waiting: entry ${index} still differs`)];
        },
        about: () => {
          const index = firstDifference(logs) ?? 0;
          const entries = logs.map((log) => log[index - 1]);
          return { nodes: outliers(nodes, entries), fields: { index } };
        },
        hints,
      },
    );
  }

  /** Expects entries with the same index and term to be the same in these logs, which must be complete. */
  protected expectMatching(nodes: readonly string[], logs: readonly Entry[][]): void {
    for (const [n, log] of logs.entries()) {
      for (const entry of log) {
        const other = logs[0]![entry.index - 1];
        if (other === undefined || other.term !== entry.term) continue;
        this.context.expect(isDeepStrictEqual(other, entry), () => ({
          expected: 'two entries with the same index and term are the same on every node',
          seen: `${nodes[0]} has ${brief(other)}, ${nodes[n]} has ${brief(entry)}`,
          impact: `${nodes[0]} and ${nodes[n]} disagree about what entry ${entry.index} is`,
          shownBy: [
            this.lastRead(nodes[0]!, entryWords(entry.index, other)),
            this.lastRead(nodes[n]!, entryWords(entry.index, entry)),
          ],
          about: { nodes: [nodes[0]!, nodes[n]!], fields: { index: entry.index } },
          invariant: LOGS_MATCH,
          conclusive: true,
        }));
      }
    }
  }
}

function describe(health: Health | undefined): string {
  if (health === undefined) return 'silent';
  return `${health.role} in term ${health.term}, leader ${health.leader ?? 'unknown'}`;
}

/** The index of the first entry that isn't the same in all logs; undefined if they're equal. */
function firstDifference(logs: readonly (readonly Position[])[]): number | undefined {
  const longest = Math.max(...logs.map(({ length }) => length));
  const indexes = Array.from({ length: longest }, (_, place) => place + 1);
  return indexes.find((index) => logs.some((log) => !isDeepStrictEqual(log[index - 1], logs[0]![index - 1])));
}

function describeDifference(nodes: readonly string[], logs: readonly (readonly Position[])[]): string {
  const index = firstDifference(logs);
  if (index === undefined) return 'they were, but only for a moment';
  const owners = new Map<string, string[]>();
  for (const [n, node] of nodes.entries()) {
    const entry = logs[n]![index - 1];
    const had = entry ? brief(entry) : 'none';
    owners.set(had, [...(owners.get(had) ?? []), node]);
  }
  const words = [...owners].map(([had, names]) => `${names.join(', ')}: ${had}`);
  return `entry ${index} differs. ${words.join('; ')}`;
}
