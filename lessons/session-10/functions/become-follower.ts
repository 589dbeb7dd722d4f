import type { FunctionDescription, TestCase } from '../../../src/verify/authoring.ts';
import type { RaftNode, RaftView } from '../../consensus/raft-nodes.ts';
import { pendingRead } from '../../consensus/raft-nodes.ts';
import { becomeFollower as before } from '../../session-08/functions/become-follower.ts';
import { withOwnReads } from './readers.ts';

/** A read that waits while its leader steps down. Either `becomeFollower` or `confirmReads` refuses it. */
const waitingRead = pendingRead(5, 0, 1);

function whileReading({ calls: [call] }: TestCase): TestCase {
  const [node, ...others] = call!.args as [RaftNode];
  const reads = node.state === 'leader' ? [waitingRead] : [];
  return { calls: [{ ...call!, args: [{ ...node, reads }, ...others] }] };
}

export const becomeFollower: FunctionDescription = {
  ...before,
  testCases: before.testCases.map(whileReading).map(withOwnReads),
  rules: {
    'keeps the waiting reads': ({ calls: [ended] }, { calls: [call] }) => {
      const [node, effects] = [ended!.args[0], ended!.args.at(-1)];
      const known = [...node.reads, ...effects.reads];
      if (known.length >= (call!.args[0] as RaftNode).reads.length) return undefined;
      return {
        expected: 'becomeFollower should keep the reads in node.reads, so that confirmReads can refuse them',
        seen: 'drops them, so nobody tells the clients',
        hint: '#reads-dropped',
      };
    },
  },
  view: (outcome, testCase) => {
    const view = before.view!(outcome, testCase) as RaftView;
    delete view.node.reads;
    delete view.effects.reads;
    return view;
  },
};
