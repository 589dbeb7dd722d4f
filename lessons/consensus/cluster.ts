import { isDeepStrictEqual } from 'node:util';
import {
  type CheckContext,
  type Invariant,
  requestOf,
  responseOf,
  type Step,
} from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { LogCluster } from '../shared/cluster.ts';
import { expectFigure3, type Statement } from '../shared/figure-3.ts';
import { APPLIES_COMMITTED, COMMITTED_IS_FINAL } from '../shared/invariants.ts';
import { parseJson } from '../shared/parse-json.ts';
import { entryWords } from '../shared/position.ts';
import type { LogEntry, Status } from './messages.ts';
import { NODES } from './nodes.ts';

const COMMITTED_WITHIN_MS = 10_000;

const STAYS_COMMITTED: Invariant = {
  property: "A node's commitIndex never goes below what it has applied",
  hint: 'The node had already committed these entries. What lowered its commitIndex, and did that code compare the new value with the old one?',
};

/** Nodes that speak Raft to each other. Whatever they say is checked against Raft's safety properties. */
export class RaftCluster extends LogCluster<LogEntry> {
  /** By index: the committed entry, and the node that first reported it. */
  readonly #committed = new Map<number, { entry: LogEntry; node: string; step: Step }>();
  readonly #statements: Statement[] = [];
  /** By node: the commitIndex that it last reported. */
  readonly #commitIndexes = new Map<string, number>();

  constructor(context: CheckContext, nodes: readonly string[] = NODES) {
    super(context, nodes, { log: '/log', message: '/raft' });
  }

  /** Asks a running node for its state. Fails the check if a term has two leaders. */
  async status(node: string): Promise<Status> {
    // At the earliest, because it's compared with the times of the proxy's messages.
    const askedAt = Date.now() - this.context.proxy.clock.toleranceMs;
    const response = await this.context.node(node).call('GET', '/status');
    this.context.expectStatus(response, 200, `GET /status at ${node}`);
    const status: Status = response.body;
    const numbers = ['currentTerm', 'commitIndex', 'lastApplied', 'lastLogIndex', 'lastLogTerm'] as const;
    const complete =
      status?.id === node &&
      ['leader', 'follower', 'candidate'].includes(status.state) &&
      numbers.every((name) => Number.isInteger(status[name]) && status[name] >= 0) &&
      [status.votedFor, status.leader].every((name) => name === null || typeof name === 'string');
    this.context.expect(complete, {
      expected: `GET /status at ${node} returns id, state, votedFor, leader, and the whole numbers ${numbers.join(', ')}`,
      seen: brief(response.body),
      shownBy: [response],
    });
    const indexes = responseOf(
      response,
      `commitIndex=${status.commitIndex} lastApplied=${status.lastApplied} lastLogIndex=${status.lastLogIndex}`,
    );
    this.#expectStillCommitted(status, indexes);
    this.context.expect(
      status.lastApplied <= status.commitIndex && status.commitIndex <= status.lastLogIndex,
      {
        expected: `${node} applies only what is committed, and commits only what is in its log`,
        seen: `lastApplied ${status.lastApplied}, commitIndex ${status.commitIndex}, lastLogIndex ${status.lastLogIndex}`,
        shownBy: [indexes],
        invariant: APPLIES_COMMITTED,
        conclusive: true,
      },
    );
    if (status.state === 'leader') this.sawLeader(node, status.currentTerm, response);
    this.#statements.push({ ...status, at: askedAt, response });
    return status;
  }

  /** See `expectFigure3`. What the nodes have said about themselves must match their messages, too. */
  expectFigure3(): Promise<void> {
    return expectFigure3(this.context, '/raft', this.#statements);
  }

  /**
   * Expects that only one node has sent AppendEntries in each term since the check started, as seen on the
   * proxy.
   */
  async expectOneLeaderATerm(): Promise<void> {
    for (const sent of await this.context.proxy.messages({ path: '/raft' })) {
      const message = parseJson(sent.body);
      if (message?.type === 'AppendEntries') this.sawLeader(message.from, message.term, requestOf(sent));
    }
  }

  /**
   * Compares what these nodes have committed with all earlier reports. Once a node has committed an entry, no
   * node may ever commit a different one at that index.
   */
  async expectCommittedIsFinal(nodes: readonly string[] = this.nodes): Promise<void> {
    for (const node of nodes) {
      // Reads the log after commitIndex, because committed entries can't change in between.
      const { commitIndex } = await this.status(node);
      const log = await this.log(node);
      for (const entry of log.slice(0, commitIndex)) {
        const known = this.#committed.get(entry.index);
        const read = () => this.lastRead(node, `has committed ${entryWords(entry.index, entry)}`);
        this.context.expect(known === undefined || isDeepStrictEqual(known.entry, entry), () => ({
          expected: `entry ${entry.index}, which is committed, stays the same on every node`,
          seen: `${known!.node} had ${brief(known!.entry)}, ${node} has ${brief(entry)}`,
          impact: `entry ${entry.index} was committed at ${known!.node}, but ${node} has committed a different one`,
          shownBy: [known!.step, read()],
          about: { nodes: [node], fields: { index: entry.index } },
          invariant: COMMITTED_IS_FINAL,
          conclusive: true,
        }));
        this.#committed.set(entry.index, known ?? { entry, node, step: read() });
      }
    }
  }

  /** Waits until all these nodes have committed and applied everything up to an index. */
  async applied(index: number, nodes: readonly string[] = this.nodes): Promise<void> {
    let seen = '';
    let behind = nodes;
    let all: Status[] = [];
    await this.context.eventually(
      `${nodes.join(', ')} have applied entry ${index}`,
      async () => {
        all = await Promise.all(nodes.map((node) => this.status(node)));
        seen = all
          .map(
            ({ id, commitIndex, lastApplied }) =>
              `${id}: commitIndex ${commitIndex}, lastApplied ${lastApplied}`,
          )
          .join('; ');
        behind = nodes.filter((_, n) => all[n]!.lastApplied < index);
        return behind.length === 0;
      },
      {
        withinMs: COMMITTED_WITHIN_MS,
        seen: () => seen,
        impact: () => `${behind[0]} still hasn't applied entry ${index}`,
        shownBy: () => {
          const { id, commitIndex, lastApplied } = all.find(({ id }) => id === behind[0])!;
          return [
            responseOf(
              this.context.lastRequest(id, 'GET /status'),
              `commitIndex=${commitIndex} lastApplied=${lastApplied}`,
            ),
          ];
        },
        about: () => ({ nodes: behind, fields: { index } }),
      },
    );
  }

  /** If a node has applied more than it has committed, the cause can be that its commitIndex went down. */
  #expectStillCommitted({ id, commitIndex, lastApplied }: Status, step: Step): void {
    const before = this.#commitIndexes.get(id) ?? 0;
    this.context.expect(lastApplied <= commitIndex || lastApplied > before, {
      expected: `the commitIndex of ${id}, which has applied entry ${lastApplied}, stays at ${before} or higher`,
      seen: `it went down to ${commitIndex}`,
      shownBy: [step],
      invariant: STAYS_COMMITTED,
      conclusive: true,
    });
    this.#commitIndexes.set(id, commitIndex);
  }
}
