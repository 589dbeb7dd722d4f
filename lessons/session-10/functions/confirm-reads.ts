import type { RaftNode } from '../../../solutions/consensus/state.ts';
import type { Hint, Rules } from '../../../src/verify/authoring.ts';
import type { RaftCase } from '../../consensus/raft-nodes.ts';
import { noEffects, raftCall, startingWith, stepOf } from '../../consensus/raft-nodes.ts';
import { type CaseResults, data, type FunctionDescription } from '../../shared/functions.ts';
import { busy, busyReader, READS, reading, withOwnReads } from './readers.ts';

type Confirming = RaftCase<'confirmReads'>;

const confirm = (node: RaftNode): Confirming => {
  // confirmReads is called after every step, so a node that doesn't lead may have just refused a read.
  const hasRefused = node.state !== 'leader' && node.reads.length === 0;
  const reads = hasRefused ? [data('consensus/effects#ReadAnswer', { id: 7, confirmed: false })] : [];
  const testCase = raftCall('reads', 'confirmReads', node);
  return withOwnReads(startingWith(testCase, { effects: { ...noEffects, reads } }));
};

type Fate = 'confirm' | 'refuse' | 'keep';

interface Handled {
  id: number;
  fate: Fate;
}

/** What has to happen to a read, why, and the hint for code that does something else. */
function verdictOn(node: RaftNode, { round, readIndex }: RaftNode['reads'][number]): [Fate, string, Hint] {
  if (node.state !== 'leader') return ['refuse', 'this node no longer leads', '#no-longer-leads'];
  const nodes = 1 + [...node.answeredRound.values()].filter((answered) => answered >= round).length;
  const heard = `${nodes} of ${node.clusterSize} nodes (with this one) ${nodes === 1 ? 'has' : 'have'} responded to its round`;
  if (nodes <= node.clusterSize / 2) return ['keep', `only ${heard}`, '#no-majority'];
  if (node.lastApplied < readIndex) return ['keep', `entry ${readIndex} isn't applied yet`, '#not-applied'];
  return ['confirm', heard, '#read-is-certain'];
}

/**
 * For a read that's lost, doubled, or passed over, rather than judged wrongly.
 * @param previous what happened to the read before it
 */
function hintForHandling(did: readonly Fate[], should: Fate, previous: Fate | undefined): Hint | undefined {
  if (did.length > 1) return '#read-stays';
  if (should === 'keep') return did.includes('confirm') ? undefined : '#read-forgotten';
  return previous === should && did.every((fate) => fate === 'keep') ? '#read-skipped' : undefined;
}

const rules: Rules<[CaseResults, Confirming]> = {
  'keeps the answers from earlier in the step': (yours, { call, effects: before }) => {
    const [earlier] = before.reads;
    const { effects } = stepOf(yours.of(call));
    if (!earlier || effects.reads.some(({ id, confirmed }) => id === earlier.id && !confirmed))
      return undefined;
    return {
      expected: `the refusal of read ${earlier.id} should stay in effects.reads`,
      seen: 'removes it',
      hint: '#effects-replaced',
    };
  },
  'confirms, refuses, or keeps each read': (yours, { call, node: before }) => {
    const { node, effects } = stepOf(yours.of(call));
    const answered = effects.reads.map(
      ({ id, confirmed }): Handled => ({
        id,
        fate: confirmed ? 'confirm' : 'refuse',
      }),
    );
    const kept = node.reads.map(({ id }): Handled => ({ id, fate: 'keep' }));
    const fates = Map.groupBy([...answered, ...kept], ({ id }) => id);
    for (const [position, read] of before.reads.entries()) {
      const [should, why, hint] = verdictOn(before, read);
      const did = fates.get(read.id)?.map(({ fate }) => fate) ?? [];
      if (did.join() === should) continue;
      const previous = before.reads[position - 1];
      return {
        expected: `confirmReads should ${should} read ${read.id}, because ${why}`,
        seen: `${did.map((fate) => `${fate}s it`).join(' and ') || 'drops it'}`,
        hint: hintForHandling(did, should, previous && verdictOn(before, previous)[0]) ?? hint,
      };
    }
    return undefined;
  },
  'adds no read': (yours, { call, node: before }) => {
    const { node } = stepOf(yours.of(call));
    const known = before.reads.map(({ id }) => id);
    if (node.reads.every(({ id }) => known.includes(id))) return undefined;
    return { expected: 'node.reads should hold only reads that were waiting', seen: 'adds something else' };
  },
};

export const confirmReads: FunctionDescription<Confirming> = {
  id: 'confirmReads',
  exercise: 'confirm-reads',
  file: READS,
  property: '`confirmReads` serves the reads that are certain, and only those',
  chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
  testCases: reading.map(confirm),
  largest: confirm({
    ...busyReader,
    commitIndex: 1,
    lastApplied: 1,
    answeredRound: new Map(busy.peers.map((peer) => [peer, 1])),
  }),
  rules,
};
