import { type Check, type CheckContext, withHints } from '../../../src/verify/authoring.ts';
import { SERVES_READS } from '../../consensus/hints.ts';
import { KeyValues, pathOf } from '../../consensus/key-values.ts';
import { withElections } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';

/** Long enough for a read to arrive, ms. */
const WAITS_MS = 100;

export const check: Check = {
  id: 'read-asks-a-majority',
  property:
    'A leader responds to a read only after a majority confirms, once the read has arrived, that it still leads',
  hints: [
    'A follower responded to a heartbeat, and then voted for another node. What is its response worth for a read that arrives now?',
    'linearizableRead starts a new round and remembers it with the read. confirmReads counts only the peers that responded to this round or a later one.',
    'Give each read a higher `round`, and send that in every AppendEntries. A response counts for the read only if `input.sent` has that round or a later one.',
  ],
  chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
  services: [NODE_UNDER_TEST],
  // In a cluster of three, any one follower makes a majority.
  sizes: [5],
  settings: {
    ...withElections.settings,
    ELECTION_MIN_MS: '500',
    ELECTION_MAX_MS: '600',
    RPC_TIMEOUT_MS: '8000',
    REQUEST_TIMEOUT_MS: '400',
  },
  async run(context: CheckContext) {
    const store = new KeyValues(context);
    const voters = await playOthers(context);
    const key = context.unique('old');
    await voters.leads();
    await store.write(NODE_UNDER_TEST, key, 'old');
    const expectServed = (why: string) =>
      withHints(SERVES_READS, () => store.expectValue(NODE_UNDER_TEST, key, 'old', why));
    await expectServed('all others follow it');

    const situations: Situation[] = [
      { key, what: 'a read' },
      { key: context.unique('missing'), what: "a read of a key that it doesn't have" },
      { key, what: 'a read that arrives while another one is waiting', earlierKey: key },
    ];
    const statuses: number[] = [];
    for (const situation of situations) {
      statuses.push(await expectUnconfirmed(context, voters, situation));
      voters.onAppend = ({ message }) => ({ data: voters.handle(message) });
      await expectServed('all others follow it again');
    }
    context.fact(
      `responses to heartbeats from before the read proved nothing, and the read got a ${statuses[0]}`,
    );
  },
};

/** In a cluster with a size, all nodes are running, and have to make way for the checker. */
async function playOthers(context: CheckContext): Promise<Voters> {
  const names = context.services.filter((node) => node !== NODE_UNDER_TEST);
  if (names.length === 0) return Voters.play(context);
  await Promise.all(context.services.map((node) => context.faults.kill(node)));
  const voters = await Voters.play(context, { names });
  await context.faults.restart(NODE_UNDER_TEST, { wipe: true });
  return voters;
}

interface Situation {
  key: string;
  what: string;
  /** The key of another read that arrives first, and that the responses do confirm. */
  earlierKey?: string;
}

/**
 * Sends a read while the responses to earlier heartbeats are on their way. Later messages get theirs only
 * once the read is over, except from followers that are too few for a majority.
 * @returns the status of the read's response
 */
async function expectUnconfirmed(
  context: CheckContext,
  voters: Voters,
  { key, what, earlierKey }: Situation,
): Promise<number> {
  const read = (key: string) =>
    context
      .node(NODE_UNDER_TEST)
      .try('GET', pathOf(key), undefined, { timeoutMs: context.scaleTimeout(3_000) });
  const later = Promise.withResolvers<void>();
  const over = Promise.withResolvers<void>();
  const held = new Set<string>();
  const tooFew = voters.names.slice(0, voters.names.length / 2 - 1);
  let wasRequested = false;
  voters.onAppend = async ({ message }) => {
    if (wasRequested && tooFew.includes(message.to)) return { data: voters.handle(message) };
    if (wasRequested) return over.promise.then(() => ({ data: voters.handle(message) }));
    held.add(message.to);
    const data = voters.handle(message);
    await later.promise;
    return { data };
  };
  if (earlierKey) {
    // If the check is aborted, the other read finds out, too.
    read(earlierKey).catch(() => {});
    await context.elapse(WAITS_MS);
  }
  await context.eventually('all others get a heartbeat', () => held.size === voters.names.length);
  const { currentTerm } = await voters.status();
  wasRequested = true;
  const [{ response, silence }] = await Promise.all([
    read(key),
    context.elapse(WAITS_MS).then(later.resolve),
  ]);
  over.resolve();
  context.expect(response?.status !== 200 && response?.status !== 404, {
    expected: `${NODE_UNDER_TEST}, which leads in term ${currentTerm} as far as it knows, doesn't serve ${what}, because no majority of the ${voters.names.length + 1} nodes has responded to a message that it has sent since then, and another node may have been elected`,
    seen: `${response?.status} ${JSON.stringify(response?.body)}`,
    shownBy: [response],
  });
  context.expect(response !== undefined, {
    expected: "a read that can't be confirmed gets a 503 or 504 before long",
    seen: `no response (${silence?.kind})`,
  });
  return response.status;
}
