import { functions as replication } from '../../session-09/functions/order.ts';
import { apply } from './apply.ts';
import { becomeFollower } from './become-follower.ts';
import { confirmReads } from './confirm-reads.ts';
import { execute } from './execute.ts';
import { linearizableRead } from './linearizable-read.ts';

/** This session's functions, and then those of sessions 9 and 8 again. `becomeFollower` has more to deal with now. */
export const functions = [
  execute,
  apply,
  linearizableRead,
  confirmReads,
  ...replication.map((each) => (each.id === becomeFollower.id ? becomeFollower : each)),
];
