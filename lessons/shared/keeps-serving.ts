/** The long run of the store and of Raft. */
import {
  type CheckContext,
  type Invariant,
  type NodeResponse,
  withInvariant,
} from '../../src/verify/authoring.ts';
import { brief } from './brief.ts';
import type { LogCluster } from './cluster.ts';
import { expectStillSending, passMinutes } from './long-runs.ts';
import type { Position } from './position.ts';
import { oneOf } from './rng.ts';

/** Few heartbeats, because they're most of the simulation's work. */
export const LONG_RUN_SETTINGS = {
  HEARTBEAT_MS: '200',
  ELECTION_MIN_MS: '700',
  ELECTION_MAX_MS: '1400',
  RPC_TIMEOUT_MS: '300',
  REQUEST_TIMEOUT_MS: '1000',
} as const;

/** How many requests of one kind a node gets at once. */
const AT_ONCE = 10;
/** Requests that overlap begin within this many ms. */
const OVERLAP_MS = 20;
/** Enough for a leader that goes back one entry with each heartbeat. */
const CATCH_UP_MS = 30_000;

const SERVES_ALL: Invariant = {
  property: 'A healthy cluster serves every request, even if many arrive at once',
  hint: 'Several requests were waiting at the same time. When one response or one sync is enough for all of them, does each get its result? And what about one that arrives while the others are under way?',
};
const OUTLASTS_A_FOLLOWER: Invariant = {
  property: 'A leader keeps doing its job, however long a follower is down',
  hint: 'This worked at first. What counts up, doubles, or fills up with each request or each message that gets no response, and what runs out as time passes?',
};
const CATCHES_UP: Invariant = {
  property: 'A follower catches up, however long it was down',
  hint: 'For two minutes, no message to this follower got a response. What did each one leave behind at the leader, such as a count, a longer pause, or a place in a window? What resets that now?',
};
const OUTLASTS_A_PARTITION: Invariant = {
  property: 'The nodes elect a leader and serve their clients, however long they were cut off',
  hint: 'For two minutes, every election and many requests failed. What did each failure leave behind, such as a count, a longer timeout, or a request that still waits?',
};

/** A kind of request that any node has to serve. */
export interface RequestKind {
  /** In the plural: `strong reads`. */
  name: string;
  /** How many nodes have to be up. Default: a majority. */
  needs?: 'all';
  /** Tries once. */
  send(node: string): Promise<NodeResponse>;
}

/** Expects each request to get a 200 on the first try, before and after faults that last for minutes. */
export async function expectKeepsServing(
  context: CheckContext,
  cluster: LogCluster<Position>,
  kinds: readonly RequestKind[],
): Promise<void> {
  const { nodes } = cluster;
  const electionMs = Number(context.settings.ELECTION_MAX_MS);
  const majorityKinds = kinds.filter(({ needs }) => needs !== 'all');

  const expectServed = async (node: string, { name, send }: RequestKind, when: string) => {
    const response = await send(node);
    context.expect(response.status === 200, () => ({
      expected: `${when}, all ${name} at ${node} succeed`,
      seen: `one got ${response.status} ${brief(response.body)} after ${Math.round(response.ms)} ms`,
      shownBy: [response],
    }));
  };

  /** Sends each node several requests of every kind, which overlap. */
  const expectAllServed = async (when: string, among = nodes, wanted = kinds) => {
    // Messages that were lost in a fault have to time out first.
    await context.elapse(electionMs);
    await cluster.leader({ among });
    for (const node of among) {
      const requests = [...wanted, ...wanted, ...wanted].map(async (kind) => {
        await context.elapse(OVERLAP_MS * context.random());
        await expectServed(node, kind, when);
      });
      await Promise.all(requests);
    }
  };

  const { node: leader } = await cluster.leader();
  const [away, ...followers] = nodes.filter((node) => node !== leader) as [string, ...string[]];
  await cluster.logsAgree();
  await withInvariant(SERVES_ALL, async () => {
    const when = `with no faults and ${AT_ONCE} at once`;
    // The leader comes first, because a follower would only pass on its failure.
    for (const node of [leader, away, ...followers])
      for (const kind of kinds)
        await Promise.all(Array.from({ length: AT_ONCE }, () => expectServed(node, kind, when)));
    await expectAllServed('with no faults and overlapping requests');
  });

  await context.faults.kill(away);
  await withInvariant(OUTLASTS_A_FOLLOWER, async () => {
    const survivors = [leader, ...followers];
    const when = `while only ${away} is down`;
    await passMinutes(context, 1, async () => {
      for (const kind of majorityKinds) await expectServed(oneOf(context, survivors), kind, when);
    });
    await passMinutes(context, 1);
    await expectAllServed(`${when}, after a minute without requests`, survivors, majorityKinds);
    const expected = `${leader} still leads, and sends heartbeats to ${away}, which has been down for 2 min`;
    await expectStillSending(context, expected, { from: leader, to: away }, 2 * electionMs);
  });

  await context.faults.restart(away);
  await withInvariant(CATCHES_UP, async () => {
    await expectCaughtUp(context, cluster, leader, away);
    await expectAllServed(`once ${away} is back`);
  });

  await context.faults.partition(nodes.map((node) => [node]));
  await withInvariant(OUTLASTS_A_PARTITION, async () => {
    const sendInVain = (node: string) => kinds.map(({ send }) => send(node));
    await Promise.all(Array<string>(AT_ONCE).fill(leader).flatMap(sendInVain));
    await passMinutes(context, 2, () => Promise.all(sendInVain(away)));
    for (const from of nodes)
      await expectStillSending(
        context,
        `${from} still asks for votes after 2 min alone`,
        { from },
        3 * electionMs,
      );
    await context.faults.heal();
    await cluster.leader({ withinMs: 20 * electionMs });
    await cluster.logsAgree();
    await expectAllServed('once the partition has healed');
  });
}

/** No new write helps the follower. A failure shows what the leader sends it instead. */
async function expectCaughtUp(
  context: CheckContext,
  cluster: LogCluster<Position>,
  from: string,
  to: string,
): Promise<void> {
  const { length } = await cluster.log(from);
  let has = 0;
  for (let waitedMs = 0; waitedMs < CATCH_UP_MS; waitedMs += 1_000) {
    await context.elapse(1_000);
    has = (await cluster.log(to)).length;
    if (has >= length) return;
  }
  context.broken({
    expected: `${to}, which was down for 2 min, gets the entries that it missed from ${from}`,
    seen: `after ${CATCH_UP_MS / 1_000} s, its log ends at ${has}, not at ${length}`,
    about: { nodes: [from, to] },
    shownBy: [cluster.lastRead(to, `ends at entry ${has}`)],
  });
}
