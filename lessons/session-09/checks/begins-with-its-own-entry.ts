import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import type { AppendEntries, LogEntry } from '../../consensus/messages.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { brief } from '../../shared/brief.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { EMPTY_LOG } from '../../shared/position.ts';

export const check: Check = {
  id: 'begins-with-its-own-entry',
  property: 'A new leader writes an entry of its own, which also commits what earlier leaders left behind',
  hints: [
    'A leader has found entries that earlier leaders left behind. When can it be sure that they stay?',
    'The provided becomeLeader writes the entry. onAppendEntriesResponse notes in matchIndex that a peer has it; then advanceCommitIndex commits it and everything before it.',
    "Remember how far each follower's log matches, and update that after each success. Then see whether a majority has the leader's own entry.",
  ],
  chapter: 'consensus/14-log-replication.md#entries-of-earlier-terms',
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  timeLimits: TIME_LIMITS,
  worthKeeping: 'The entry is provided; if a learner changes what a leader sends, the check says what broke.',
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const left = peer.entries(0, [1, 1, 2], context.unique('left'));
    const before = await peer.overrule('the first three entries', EMPTY_LOG, () => left);
    const voters = await Voters.play(context, { log: left });
    const { currentTerm: term } = await voters.leads();
    const { data } = (
      await context.eventually(`${NODE_UNDER_TEST} sends AppendEntries`, () => voters.appends[0], {
        about: { nodes: [NODE_UNDER_TEST] },
      })
    ).message;
    const shape = ['prevLogIndex', 'prevLogTerm', 'leaderCommit'] as const;
    context.expect(shape.every((name) => Number.isInteger(data?.[name])) && Array.isArray(data?.entries), {
      expected: 'AppendEntries carries prevLogIndex, prevLogTerm, entries, and leaderCommit',
      seen: brief(data),
      about: { nodes: [NODE_UNDER_TEST], fields: { type: 'AppendEntries' } },
    });
    const status = await context.eventually(
      `${NODE_UNDER_TEST}, which all others follow, commits an entry from its own term`,
      async () => {
        const now = await voters.status();
        return now.state === 'leader' && now.commitIndex > left.length && now;
      },
      {
        seen: () => `nothing after entry ${left.length} was committed`,
        about: { nodes: [NODE_UNDER_TEST], fields: { index: left.length + 1 } },
      },
    );
    const log = await voters.log();
    const own = log.slice(left.length);
    context.expect(own.length > 0 && own.every((entry) => entry.command === null && entry.term > before), {
      expected: `after entry ${left.length} come entries without a command, from the terms in which ${NODE_UNDER_TEST} led`,
      seen: brief(own),
    });
    context.expectEqual(
      log.slice(0, left.length),
      left,
      `the part of the log that ${NODE_UNDER_TEST} had before it was elected`,
    );
    for (const { message } of voters.appends) {
      context.expect(isPartOf(log, message.data), () => ({
        expected: `what ${NODE_UNDER_TEST} sends is one piece of its log, whose terms are ${brief(log.map((entry) => entry.term))}`,
        seen: brief(message.data),
        about: { nodes: [NODE_UNDER_TEST], fields: { prevLogIndex: message.data.prevLogIndex } },
        hints: [
          'Which entry do prevLogIndex and prevLogTerm describe, and which one comes right after it?',
          "They describe the entry just before the first one that's sent. termAt returns its term.",
        ],
      }));
    }
    await context.eventually(
      `${NODE_UNDER_TEST} sends a leaderCommit of ${status.commitIndex} or more`,
      () => voters.appends.some(({ message }) => message.data.leaderCommit >= status.commitIndex),
      {
        about: { nodes: [NODE_UNDER_TEST], fields: { type: 'AppendEntries' } },
        hints: [
          'The leader has committed its entry. How do the followers find out?',
          "Every AppendEntries has the leader's commitIndex as its leaderCommit, even a heartbeat.",
        ],
      },
    );
    context.fact(
      `in term ${term} it wrote entry ${own[0]!.index}, and committed ${status.commitIndex} entries with it`,
    );
  },
};

/**
 * Whether the entries of a message are a contiguous part of this log, and follow the entry that the message
 * says.
 */
function isPartOf(log: readonly LogEntry[], { prevLogIndex, prevLogTerm, entries }: AppendEntries): boolean {
  const termAt = (index: number) => (index === 0 ? 0 : log[index - 1]?.term);
  return (
    termAt(prevLogIndex) === prevLogTerm &&
    entries.every(({ index, term }, n) => index === prevLogIndex + 1 + n && termAt(index) === term)
  );
}
