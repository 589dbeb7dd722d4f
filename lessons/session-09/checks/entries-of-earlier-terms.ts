import {
  type Check,
  type CheckContext,
  type Hints,
  NO_HINTS,
  requestOf,
  responseOf,
} from '../../../src/verify/authoring.ts';
import { MAJORITY } from '../../consensus/nodes.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { campaigning } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { parseJson } from '../../shared/parse-json.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { EMPTY_LOG } from '../../shared/position.ts';

const HOLDS_MS = 500;

const NOT_CONFIRMED: Hints = [
  "No follower has confirmed the leader's own entry. Why does the leader count it as committed?",
  'A success confirms only the entries of its request, and an entry needs a majority of all nodes.',
];

/** Figure 8 of the Raft paper, with three nodes: a majority has the entry, and it can still be replaced. */
export const check: Check = {
  id: 'entries-of-earlier-terms',
  property: "An entry from an earlier term is committed only along with one from the leader's own term",
  hints: [
    'A majority has the entry, yet a node without it can still be elected if its last entry is from a later term. So what makes the old entry safe?',
    "advanceCommitIndex counts only entries whose term is the leader's currentTerm. Everything before such an entry is committed with it.",
    "Before you raise `node.commitIndex` to an index, compare that entry's term with `node.currentTerm`.",
  ],
  chapter: 'consensus/14-log-replication.md#entries-of-earlier-terms',
  services: [NODE_UNDER_TEST],
  settings: { ...campaigning, MAX_ENTRIES_PER_APPEND: '1' },
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const [old] = peer.entries(0, [2], context.unique('old'));
    await peer.overrule('its first entry', EMPTY_LOG, () => [old]);
    const voters = await Voters.play(context);
    // All followers accept the old entry, but nothing after it yet.
    const holders = new Set<string>();
    voters.onAppend = ({ message }) => {
      const { prevLogIndex, entries } = message.data;
      const tooFar = prevLogIndex + entries.length > old.index;
      const known = voters.logs.get(message.to)!;
      if (tooFar && known.termAt(prevLogIndex) !== undefined) return undefined;
      const data = voters.handle(message);
      if (data.success && data.matchIndex >= old.index) holders.add(message.to);
      return { data };
    };
    const { currentTerm } = await voters.leads();
    const alone = () =>
      voters.appends.some(
        ({ message: { data } }) => data.entries.length === 1 && data.entries[0]?.index === old.index,
      );
    const began = performance.now();
    await context.eventually(
      `${NODE_UNDER_TEST} sends the old entry, alone or with others`,
      () => {
        const sentTogether = voters.appends.some(({ message: { data } }) => data.entries.length > 1);
        return (
          holders.size >= MAJORITY - 1 ||
          sentTogether ||
          performance.now() - began > context.scaleTimeout(3_000)
        );
      },
      { about: { nodes: [NODE_UNDER_TEST], fields: { index: old.index } } },
    );
    if (!alone()) {
      context.fact(
        `${NODE_UNDER_TEST} sends an old entry together with its own, so there is no moment when it could be wrong`,
      );
      return;
    }
    await context.holds(
      "the old entry isn't committed",
      async () => {
        const { commitIndex } = await voters.status();
        const highestCommit = Math.max(0, ...voters.appends.map(({ message }) => message.data.leaderCommit));
        if (commitIndex === 0 && highestCommit === 0) return undefined;
        const sent = await context.proxy.messages({ from: NODE_UNDER_TEST });
        const announcement = sent.find(({ body }) => parseJson(body)?.data?.leaderCommit > 0);
        const status = responseOf(
          context.lastRequest(NODE_UNDER_TEST, 'GET /status'),
          `commitIndex=${commitIndex}`,
        );
        return {
          expected: `${NODE_UNDER_TEST}, which leads in term ${currentTerm} or later, doesn't commit entry ${old.index} from term ${old.term}, even though it's also on ${[...holders].join(' and ')}: no other node has an entry from the leader's own term`,
          seen: `its commitIndex is ${commitIndex}, and it has sent leaderCommit ${highestCommit}`,
          impact: `${NODE_UNDER_TEST} commits entry ${old.index} from term ${old.term} before a majority has an entry from its own term, so another leader could still replace it`,
          shownBy: [announcement ? requestOf(announcement) : status],
          about: { nodes: [NODE_UNDER_TEST], fields: { index: old.index } },
          ...(Math.max(commitIndex, highestCommit) > old.index && { hints: NOT_CONFIRMED }),
        };
      },
      { forMs: HOLDS_MS },
    );
    voters.onAppend = ({ message }) => ({ data: voters.handle(message) });
    const { commitIndex } = await context.eventually(
      `${NODE_UNDER_TEST} commits the old entry together with one from its own term`,
      async () => {
        const status = await voters.status();
        return status.commitIndex > old.index && status;
      },
      { about: { nodes: [NODE_UNDER_TEST], fields: { index: old.index } }, hints: NO_HINTS },
    );
    context.fact(
      `entry ${old.index} from term ${old.term} was on a majority, but was committed only with entry ${commitIndex}`,
    );
  },
};
