import { type Check, type CheckContext, withHints } from '../../../src/verify/authoring.ts';
import { SERVES_READS } from '../../consensus/hints.ts';
import { KeyValues, pathOf } from '../../consensus/key-values.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { campaigning } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { EMPTY_LOG } from '../../shared/position.ts';
import { UNAVAILABLE } from '../../shared/repeat-until.ts';

const REFUSES_AFTER_MS = 30;
/** Long enough for a read to arrive. */
const ASKED_MS = 100;

export const check: Check = {
  id: 'new-leader-looks-first',
  property: 'A new leader responds to reads only once it knows everything that the previous one acknowledged',
  hints: [
    'The old leader acknowledged a write and died before it could tell the others that the write was committed. What does the new leader know?',
    "The entry is in the new leader's log, but not in its copy. A read must wait until the first entry of the leader's own term is committed and applied: firstIndexOfTerm.",
    "The write is in the new leader's log, but not in its copy. Confirm no read until the entry at `node.commitIndex` is from `node.currentTerm`.",
  ],
  chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
  services: [NODE_UNDER_TEST],
  settings: { ...campaigning, MAX_ENTRIES_PER_APPEND: '1' },
  async run(context: CheckContext) {
    const store = new KeyValues(context);
    const peer = await RaftPeer.meet(context);
    const key = context.unique('promised');
    // The previous leader committed both, but only told the others about the first.
    const old = [
      { index: 1, term: 1, command: { op: 'put', key, value: 'before' } },
      { index: 2, term: 1, command: { op: 'put', key, value: 'acknowledged' } },
    ];
    await peer.overrule('the first two entries', EMPTY_LOG, () => old, { leaderCommit: 1 });
    const voters = await Voters.play(context, { log: old });
    // The other nodes follow, but can't write anything new to disk for now.
    voters.onAppend = async ({ message }) => {
      const { prevLogIndex, entries } = message.data;
      if (prevLogIndex + entries.length <= old.length) return { data: voters.handle(message) };
      // This slows down leaders that try again at once.
      await context.elapse(REFUSES_AFTER_MS);
      return { data: { success: false, matchIndex: 0 } };
    };
    await voters.leads();
    const read = async (ms: number, when: string) => {
      const timeoutMs = context.scaleTimeout(ms);
      const { response } = await context
        .node(NODE_UNDER_TEST)
        .try('GET', pathOf(key), undefined, { timeoutMs });
      const { status, body } = response ?? {};
      const isStale = response && !UNAVAILABLE.includes(response.status) && body?.value !== 'acknowledged';
      context.expect(!isStale, {
        expected: `${NODE_UNDER_TEST}, which leads ${when}, returns "acknowledged" for a read, or no value`,
        seen: `${status} ${JSON.stringify(body)}`,
        impact: `the previous leader has committed ${key} = "acknowledged", but the new leader doesn't return that`,
        shownBy: [response],
      });
      return status;
    };
    const blind = await read(400, 'and has committed nothing of its own term');
    // This read is waiting when the first entry is committed. It must get a response only after that entry is applied.
    const waiting = read(3_000, 'and has just committed the first entry of its own term');
    waiting.catch(() => {});
    await context.elapse(ASKED_MS);
    voters.onAppend = ({ message }) => ({ data: voters.handle(message) });
    await waiting;
    const why = 'its first entry can now be committed';
    await withHints(SERVES_READS, () => store.expectValue(NODE_UNDER_TEST, key, 'acknowledged', why));
    context.fact(
      `${NODE_UNDER_TEST} returned ${blind ?? 'nothing'} until its own first entry was committed, and then the value`,
    );
  },
};
