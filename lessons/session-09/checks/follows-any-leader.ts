import { expectCommitIndex } from '../../consensus/commit-index.ts';
import { FollowerLog } from '../../consensus/follower-log.ts';
import type { LogEntry } from '../../consensus/messages.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { below } from '../../shared/rng.ts';
import { stageCheck } from '../../shared/stages.ts';

const MESSAGES = 120;
/** The last message is that of a leader whose clients have sent this many values of almost 1 MiB. */
const LARGE_VALUES = 18;

/** Random leaders send random parts of their logs, and the node must do what a model of a follower does. */
export const check = stageCheck({
  id: 'follows-any-leader',
  property: 'A follower takes and commits the right entries, whichever part of its log a leader sends',
  hints: [
    'A message can repeat old entries, end before the committed ones, or be huge. Was this one any of those?',
    '',
  ],
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const peer = await RaftPeer.meet(context);
    const model = new FollowerLog();
    const log: LogEntry[] = [];
    let { term, commitIndex } = peer;
    let leaderCommit = 0;
    const endAt = (index: number) => ({ index, term: log[index - 1]?.term ?? 0 });
    const write = (value: string) =>
      log.push({ index: log.length + 1, term, command: { op: 'put', key: context.unique('e'), value } });
    for (let n = 0; n < MESSAGES; n++) {
      if (below(context, 6) === 0) {
        term += 1;
        log.length = Math.max(leaderCommit, log.length - below(context, 4));
      }
      if (below(context, 2) === 0) write('small');
      if (below(context, 4) === 0 && log.at(-1)?.term === term) leaderCommit = log.length;
      const prev = endAt(Math.max(0, Math.min(log.length, model.entries.length + 1) - below(context, 4)));
      const entries = log.slice(prev.index, prev.index + below(context, 5));
      const taken = model.handle({ prevLogIndex: prev.index, prevLogTerm: prev.term, entries, leaderCommit });
      const what = `a message with prevLogIndex ${prev.index}, ${entries.length} entries, and leaderCommit ${leaderCommit}`;
      const options = { term, leaderCommit, from: `node${2 + (term % 2)}` };
      await peer[taken.success ? 'expectAccepted' : 'expectRefused'](what, prev, entries, options);
      const before = commitIndex;
      commitIndex = Math.max(before, Math.min(leaderCommit, taken.matchIndex));
      const after = `after ${what} (it was ${before})`;
      await expectCommitIndex(context, peer, { before, expected: commitIndex }, after);
      await peer.expectLog(model.entries, `after ${what}`);
    }
    for (let n = 0; n < LARGE_VALUES; n++) write('x'.repeat(1_000_000));
    // Only what the follower itself has committed is sure to be in its log.
    const options = { term: term + 1, leaderCommit };
    await peer.expectAccepted(
      `${LARGE_VALUES} MB of entries`,
      endAt(commitIndex),
      log.slice(commitIndex),
      options,
    );
  },
});
