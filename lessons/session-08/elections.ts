/** A model of session 8's contract, for what figure 3 of the paper doesn't cover. */
import {
  type CheckContext,
  CLIENT,
  isPreVote,
  lookAt,
  type NodeResponse,
} from '../../src/verify/authoring.ts';
import type { RaftCluster } from '../consensus/cluster.ts';
import { ELECTION_MAX_MS, electionMaxOf } from '../consensus/settings.ts';
import type { Health } from '../shared/cluster.ts';
import { count } from '../shared/count.ts';
import { parseJson } from '../shared/parse-json.ts';
import type { Position } from '../shared/position.ts';
import { oneOf, streamOf } from '../shared/rng.ts';

/** How often each node is asked which leader it follows, ms. */
const ASK_EVERY_MS = 150;
/** How long all nodes are alone, ms. */
const ALONE_MS = 10 * ELECTION_MAX_MS;
/** For how many election timeouts a leader has to last. */
const LASTS = 3;
const LASTING_WITHIN_MS = 20_000;
/** How many terms to skip: enough for elections that are under way, or more than fit into 32 bits. */
const SKIPS = [20, 90, 3_000_000_000];
/**
 * Logs that earlier leaders may have left behind. For each entry, how many terms ago it was written. They're short
 * enough for a leader that goes back one entry at a time.
 */
const LOGS = [[], [2], [2, 1], [2, 1, 1], Array<number>(70).fill(2)];

/** Watches the elections of a cluster, and judges them. */
export class Elections {
  readonly #context: CheckContext;
  readonly #cluster: RaftCluster;
  /** Where each node's log ended before the faults began. */
  readonly #ends = new Map<string, Position>();
  /** What the nodes said about themselves. */
  readonly #said: (Health & { response: NodeResponse })[] = [];
  /** The proxy may not show who led in this term, or in earlier ones. */
  #unseenTerm = 0;

  constructor(context: CheckContext, cluster: RaftCluster) {
    this.#context = context;
    this.#cluster = cluster;
  }

  /** Cuts every link for a long time. Each node must still be trying to reach the others at the end of it. */
  async expectAllKeepTrying(): Promise<void> {
    const context: CheckContext = this.#context;
    await this.#isolateAll();
    await context.elapse(ALONE_MS);
    const before = (await context.proxy.messages()).at(-1)?.seq ?? 0;
    let silent: readonly string[] = [];
    await context.eventually(
      `each node asks for votes again within ${electionMaxOf(context)} ms, no matter how long it has been alone`,
      async () => {
        const later = (await context.proxy.messages()).filter(({ seq }) => seq > before);
        silent = this.#cluster.nodes.filter((node) => !later.some(({ from }) => from === node));
        return silent.length === 0;
      },
      {
        withinMs: 2 * ELECTION_MAX_MS,
        seen: () => `${silent.join(' and ')} sent nothing for twice that long`,
        impact: () => `${silent[0]} still hasn't asked for votes again, although it has no leader`,
        shownBy: () => [lookAt(silent[0]!, 'is alone, and has sent nothing more')],
        about: () => ({ nodes: silent }),
      },
    );
    await context.faults.heal();
  }

  /** Plays a leader of the past, who left each node with another log. Session 8's own leaders write nothing. */
  async leaveLogsBehind(): Promise<void> {
    const context: CheckContext = this.#context;
    const cluster = this.#cluster;
    const rng = streamOf(context, 'logs');
    await this.#isolateAll();
    const before = await this.#statuses();
    const term = Math.max(...before.map(({ currentTerm }) => currentTerm)) + oneOf(rng, SKIPS);
    // A program that has come as far as session 9 may have written entries of its own by now.
    for (const to of before.some(({ lastLogIndex }) => lastLogIndex > 0) ? [] : cluster.nodes) {
      const entries = oneOf(rng, LOGS).map((ago, n) => ({ index: n + 1, term: term - ago, command: null }));
      const data = { prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 0 };
      const from = cluster.nodes.find((node) => node !== to)!;
      const response = await cluster.send({ type: 'AppendEntries', term, from, to, data });
      context.expect(response.term >= term, {
        expected: `${to} enters term ${term} when it hears from that term's leader`,
        seen: `it responds in term ${response.term}`,
        impact: `${to} hears from the leader of term ${term}, but stays in term ${response.term}`,
        shownBy: [cluster.lastSent(to)],
      });
    }
    await context.faults.heal();
  }

  /** Does the work, and meanwhile keeps asking all nodes which leader they follow. */
  async watch(work: () => Promise<void>): Promise<void> {
    const context: CheckContext = this.#context;
    if (!context.isDeep) return work();
    for (const { id, currentTerm, lastLogIndex: index, lastLogTerm: term } of await this.#statuses()) {
      this.#ends.set(id, { index, term });
      this.#unseenTerm = Math.max(this.#unseenTerm, currentTerm);
    }
    let isOver = false;
    const ask = async (node: string) => {
      for (; !isOver; await context.elapse(context.scaleTimeout(ASK_EVERY_MS))) {
        const { response } = await context.node(node).try('GET', '/health');
        if (response?.body?.leader) this.#said.push({ ...response.body, response });
      }
    };
    // If the check is aborted, the work finds out, too.
    for (const node of this.#cluster.nodes) ask(node).catch(() => {});
    await work().finally(() => {
      isOver = true;
    });
  }

  /** Expects these nodes, which are a majority, to elect a leader and keep it. A few can come and go before that. */
  async expectLastingLeader(among: readonly string[]): Promise<void> {
    const names = new Intl.ListFormat('en').format(among);
    const ended: number[] = [];
    const lastsMs = LASTS * electionMaxOf(this.#context);
    await this.#context.eventually(
      `${names}, a majority whose links all work, keep their leader for ${lastsMs} ms`,
      async () => {
        const { node, term } = await this.#cluster.leader({ among });
        await this.#context.elapse(lastsMs);
        const health = await this.#cluster.health(node);
        ended.push(term);
        return health?.role === 'leader' && health.term === term;
      },
      {
        withinMs: LASTING_WITHIN_MS,
        seen: () => `the leaders of terms ${ended.join(', ')} were all gone sooner`,
        impact: `${names} still have no leader that lasts for ${lastsMs} ms`,
        shownBy: () => [lookAt(CLIENT, `has seen ${count(ended.length, 'leader')} come and go`)],
        about: { nodes: among },
      },
    );
  }

  /** Judges what was watched: the votes that were granted, and the leaders that were named. */
  async expectFair(): Promise<void> {
    const context: CheckContext = this.#context;
    const all = (await context.proxy.messages({ path: '/raft' })).map((message) => {
      return { message, request: parseJson(message.body), response: parseJson(message.response) };
    });
    // A message that's too long for the proxy to record can only be a leader's entries.
    const appends = all.filter(({ request }) => !request || request.type === 'AppendEntries');
    const isComplete = !context.proxy.isIncomplete;
    const areLogsKnown = isComplete && appends.every(({ request }) => request?.data?.entries?.length === 0);
    for (const { message, request, response } of all) {
      if (request?.type !== 'RequestVote' || isPreVote(request) || !response?.data?.voteGranted) continue;
      const { from, to, term, data } = request;
      const evidence = { shownBy: [message], conclusive: true } as const;
      context.expect(response.term <= term, {
        expected: `${to}, which is in term ${response.term}, refuses ${from}'s request from term ${term}`,
        seen: 'it granted its vote',
        ...evidence,
      });
      const own = areLogsKnown && term > this.#unseenTerm && this.#ends.get(to);
      if (!own) continue;
      context.expect((data.lastLogTerm - own.term || data.lastLogIndex - own.index) >= 0, {
        expected: `${to}, whose log ends with entry ${own.index} from term ${own.term}, votes for no log that's behind`,
        seen: `it voted for ${from}, whose log ends with entry ${data.lastLogIndex} from term ${data.lastLogTerm}`,
        impact: `${to} votes for ${from}, whose log is behind its own`,
        ...evidence,
      });
    }
    const led = new Set(appends.map(({ message, request }) => `${message.from} ${request?.term}`));
    for (const { id, term, leader, response } of isComplete ? this.#said : []) {
      const hasLed = leader === id || led.has(`${leader} ${term}`) || led.has(`${leader} undefined`);
      context.expect(hasLed || term <= this.#unseenTerm, {
        expected: `in term ${term}, ${id} names the leader of that term, or none`,
        seen: `it named ${leader}, which never led in term ${term}`,
        impact: `${id} says that ${leader} leads in term ${term}, but it doesn't`,
        about: { nodes: [id, leader!], fields: { term } },
        shownBy: [response],
        conclusive: true,
      });
    }
  }

  #statuses() {
    return Promise.all(this.#cluster.nodes.map((node) => this.#cluster.status(node)));
  }

  #isolateAll(): Promise<void> {
    return this.#context.faults.partition(this.#cluster.nodes.map((node) => [node]));
  }
}
