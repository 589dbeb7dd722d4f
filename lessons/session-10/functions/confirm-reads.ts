import type { FunctionDescription, HintFor } from '../../../src/verify/functions/function-check.ts';
import type { Scenario } from '../../../src/verify/functions/scenario.ts';
import { noEffects, type RaftNode, raftView } from '../../consensus/raft-nodes.ts';
import { busy, busyReader, READS, reading } from './readers.ts';

const confirm = (node: RaftNode): Scenario => {
  // confirmReads is called after every step, so a node that doesn't lead may have just refused a read.
  const hasRefused = node.state !== 'leader' && node.reads.length === 0;
  const reads = hasRefused ? [{ id: 7, confirmed: false }] : [];
  return { calls: [{ of: READS, name: 'confirmReads', args: [node, { ...noEffects, reads }] }] };
};

interface Answered {
  id: number;
  confirmed: boolean;
}

const byId = (a: Answered, b: Answered) => a.id - b.id;

const hintFor: HintFor = ({ calls: [ended] }, _expected, { calls: [call] }) => {
  const [before, { reads: answered }] = call!.args as [RaftNode, { reads: unknown[] }];
  const [node, effects] = ended!.args;
  if (effects.reads.length < answered.length) return '#effects-replaced';
  if (before.state !== 'leader') return '#no-longer-leads';
  const isKnown = ({ id }: { id: number }) =>
    [...node.reads, ...effects.reads].some((read) => read.id === id);
  if (!before.reads.every(isKnown)) return '#read-forgotten';
  const isEarly = ({ id, readIndex }: { id: number; readIndex: number }) =>
    readIndex > before.lastApplied && effects.reads.some((read: any) => read.id === id);
  if (before.reads.some(isEarly)) return '#not-applied';
  return undefined;
};

export const confirmReads: FunctionDescription = {
  id: 'confirmReads',
  exercise: 'confirm-reads',
  file: READS,
  promise: '`confirmReads` serves the reads that are certain, and only those',
  chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
  scenarios: reading.map(confirm),
  largest: confirm({
    ...busyReader,
    commitIndex: 1,
    lastApplied: 1,
    answeredRound: new Map(busy.peers.map((peer) => [peer, 1])),
  }),
  view: (outcome, scenario) => {
    const { node, effects } = raftView(outcome, scenario);
    const ids = node.reads.map(({ id }: { id: number }) => id);
    const answered = effects.reads.map(({ id, confirmed }: Answered) => ({ id, confirmed }));
    return { 'ids in node.reads': ids.sort(), 'effects.reads': answered.sort(byId) };
  },
  hintFor,
};
