import type { ReadAnswer } from '../../../solutions/consensus/effects.ts';
import type { PendingRead } from '../../../solutions/consensus/state.ts';
import type { FunctionDescription, Hint, Rules, TestCase } from '../../../src/verify/authoring.ts';
import { data } from '../../../src/verify/authoring.ts';
import { noEffects, type RaftNode } from '../../consensus/raft-nodes.ts';
import { busy, busyReader, READS, reading, withOwnReads } from './readers.ts';

const confirm = (node: RaftNode): TestCase => {
  // confirmReads is called after every step, so a node that doesn't lead may have just refused a read.
  const hasRefused = node.state !== 'leader' && node.reads.length === 0;
  const reads = hasRefused ? [data('consensus/effects#ReadAnswer', { id: 7, confirmed: false })] : [];
  return withOwnReads({
    calls: [{ of: READS, name: 'confirmReads', args: [node, { ...noEffects, reads }] }],
  });
};

type Fate = 'confirm' | 'refuse' | 'keep';

/** What has to happen to a read, why, and the hint for code that does something else. */
function verdictOn(node: RaftNode, { round, readIndex }: RaftNode['reads'][number]): [Fate, string, Hint] {
  if (node.state !== 'leader') return ['refuse', 'this node no longer leads', '#no-longer-leads'];
  const nodes = 1 + [...node.answeredRound.values()].filter((answered) => answered >= round).length;
  const heard = `${nodes} of ${node.clusterSize} nodes (with this one) ${nodes === 1 ? 'has' : 'have'} responded to its round`;
  if (nodes <= node.clusterSize / 2) return ['keep', `only ${heard}`, '#no-majority'];
  if (node.lastApplied < readIndex) return ['keep', `entry ${readIndex} isn't applied yet`, '#not-applied'];
  return ['confirm', heard, '#read-is-certain'];
}

const rules: Rules = {
  'keeps the answers from earlier in the step': ({ calls: [ended] }, { calls: [call] }) => {
    const [earlier] = (call!.args[1] as { reads: { id: number }[] }).reads;
    if (
      !earlier ||
      ended!.args[1].reads.some((read: ReadAnswer) => read.id === earlier.id && !read.confirmed)
    )
      return undefined;
    return {
      expected: `the refusal of read ${earlier.id} should stay in effects.reads`,
      seen: 'removes it',
      hint: '#effects-replaced',
    };
  },
  'confirms, refuses, or keeps each read': ({ calls: [ended] }, { calls: [call] }) => {
    const [before, [node, effects]] = [call!.args[0] as RaftNode, ended!.args];
    const fates = Map.groupBy<number, { id: number; fate: Fate }>(
      [
        ...effects.reads.map(({ id, confirmed }: ReadAnswer) => ({
          id,
          fate: confirmed ? 'confirm' : 'refuse',
        })),
        ...node.reads.map(({ id }: PendingRead) => ({ id, fate: 'keep' })),
      ],
      ({ id }) => id,
    );
    for (const read of before.reads) {
      const [should, why, hint] = verdictOn(before, read);
      const did = fates.get(read.id)?.map(({ fate }) => fate) ?? [];
      if (did.join() === should) continue;
      const isLost = should === 'keep' && !did.includes('confirm');
      return {
        expected: `confirmReads should ${should} read ${read.id}, because ${why}`,
        seen: `${did.map((fate) => `${fate}s it`).join(' and ') || 'drops it'}`,
        hint: did.length > 1 ? '#read-stays' : isLost ? '#read-forgotten' : hint,
      };
    }
    return undefined;
  },
};

export const confirmReads: FunctionDescription = {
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
