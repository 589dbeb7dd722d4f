import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { tryCommand } from '../../consensus/commands.ts';
import type { Status } from '../../consensus/messages.ts';
import { divided } from '../../consensus/nodes.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { campaigning } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { EMPTY_LOG, position } from '../../shared/position.ts';
import { tooBusy } from '../../shared/too-busy.ts';

const COMMANDS = 3;

export const check: Check = {
  id: 'old-responses-count-for-nothing',
  property: 'A response from an earlier term says nothing about the logs in this one',
  hints: [
    'A follower accepted entries, another leader replaced them, and now the first leader leads again. The old response arrives. Is it still true?',
    "onAppendEntriesResponse: before anything else, drop a response that isn't from currentTerm.",
    'A response comes with its request, `input.sent`. Count it only if that request is from `node.currentTerm`.',
  ],
  chapter: 'consensus/14-log-replication.md#old-responses',
  services: [NODE_UNDER_TEST],
  // Leaves enough time for a message between two elections.
  settings: { ...campaigning, ELECTION_MIN_MS: '800', ELECTION_MAX_MS: '900' },
  async run(context: CheckContext) {
    const voters = await Voters.play(context);
    const peer = await RaftPeer.meet(context);
    const first = await voters.leadsAndCommits();
    const base = (await voters.log()).at(-1) ?? EMPTY_LOG;
    // With these nodes, node1 would have a majority. The others are silent.
    const { needed } = divided(NODE_UNDER_TEST);
    const held = await holdResponses(context, voters, needed, first);

    const other = `entry ${base.index + 1} from the leader of a later term`;
    const entries = (term: number) => peer.entries(base.index, [term], context.unique('other'));
    const leader = { from: 'node3', leaderCommit: base.index };
    const elsewhere = await peer.overrule(other, position(base), entries, leader);

    // Then node1 leads again. No other node has an entry of its new term.
    voters.onVote = ({ message }) => ({ data: { voteGranted: message.term > elsewhere } });
    voters.onAppend = () => undefined;
    const { currentTerm } = await voters.leads(elsewhere);
    held.release();
    await context.holds(
      'old responses commit nothing',
      async () => {
        const { commitIndex } = await voters.status();
        const sent = voters.appends.filter(({ message }) => message.term > elsewhere);
        const commits = sent.map(({ message }) => message.data.leaderCommit);
        if (Math.max(commitIndex, ...commits) <= base.index) return undefined;
        return {
          expected: `${NODE_UNDER_TEST}, which has had no response in term ${currentTerm}, commits nothing after entry ${base.index}`,
          seen: `its commitIndex is ${commitIndex}: a late response from term ${first.currentTerm} said that entry ${held.index} is on ${needed.join(' and ')}`,
          about: { nodes: [NODE_UNDER_TEST], fields: { index: held.index } },
        };
      },
      { forMs: 400 },
    );
    context.fact(
      `a response from term ${first.currentTerm} arrived in term ${currentTerm} and committed nothing`,
    );
  },
};

/**
 * Sends node1 a few commands. These nodes accept them, but their responses are held back.
 *
 * @returns the index that the responses confirm, and a function that releases them
 */
async function holdResponses(
  context: CheckContext,
  voters: Voters,
  needed: readonly string[],
  { currentTerm, lastLogIndex }: Status,
): Promise<{ index: number; release: () => void }> {
  const index = lastLogIndex + COMMANDS;
  const released = Promise.withResolvers<void>();
  const held = new Set<string>();
  // Some leaders wait for the response to a heartbeat before they send more, so it's held back until there
  // are commands to send.
  const written = Promise.withResolvers<void>();
  const beaten = new Set<string>();
  voters.onVote = () => undefined;
  voters.onAppend = async ({ message }) => {
    if (!needed.includes(message.to) || message.term > currentTerm) return undefined;
    const data = voters.handle(message);
    if (data.matchIndex <= lastLogIndex) {
      beaten.add(message.to);
      await written.promise;
      return { data };
    }
    if (data.success && data.matchIndex >= index) held.add(message.to);
    await released.promise;
    return { data };
  };

  const unlessDeposed = (what: string, isDone: (status: Status) => boolean) =>
    context.eventually(`${what}, or ${NODE_UNDER_TEST} no longer leads`, async () => {
      const status = await voters.status();
      return isDone(status) || status.state !== 'leader' || status.currentTerm !== currentTerm;
    });
  const who = needed.join(' and ');
  await unlessDeposed(`${who} get a heartbeat`, () => beaten.size === needed.length);
  for (let n = 0; n < COMMANDS; n++)
    void tryCommand(context, NODE_UNDER_TEST, context.unique('c'), n).catch(() => {});
  await unlessDeposed(
    `${NODE_UNDER_TEST} writes the commands to its log`,
    (status) => status.lastLogIndex >= index,
  );
  written.resolve();
  await unlessDeposed(`${who} accept the commands`, () => held.size === needed.length);
  if (held.size < needed.length)
    tooBusy(context, `${NODE_UNDER_TEST} stepped down before it could send the commands.`);
  return { index, release: released.resolve };
}
