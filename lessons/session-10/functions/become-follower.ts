import type { RaftView } from '../../consensus/raft-nodes.ts';
import { pendingRead, startingWith, stepOf } from '../../consensus/raft-nodes.ts';
import type { SteppingDown } from '../../session-08/functions/become-follower.ts';
import { becomeFollower as before } from '../../session-08/functions/become-follower.ts';
import type { FunctionDescription } from '../../shared/functions.ts';
import { withOwnReads } from './readers.ts';

/** A read that waits while its leader steps down. Either `becomeFollower` or `confirmReads` refuses it. */
const waitingRead = pendingRead(5, 0, 1);

function whileReading(testCase: SteppingDown): SteppingDown {
  const reads = testCase.node.state === 'leader' ? [waitingRead] : [];
  return startingWith(testCase, { node: { ...testCase.node, reads } });
}

export const becomeFollower: FunctionDescription<SteppingDown, RaftView> = {
  ...before,
  testCases: before.testCases.map(whileReading).map(withOwnReads),
  rules: {
    'keeps the waiting reads': (yours, { call, node: { reads } }) => {
      const { node, effects } = stepOf(yours.of(call));
      const known = [...node.reads, ...effects.reads];
      if (known.length >= reads.length) return undefined;
      return {
        expected: 'becomeFollower should keep the reads in node.reads, so that confirmReads can refuse them',
        seen: 'drops them, so nobody tells the clients',
        hint: '#reads-dropped',
      };
    },
  },
  view: (results, testCase) => {
    const view = before.view!(results, testCase);
    delete view.node.reads;
    delete view.effects.reads;
    return view;
  },
};
