/** Nodes, logs, and settings of the replicated store. Session 5 uses them, too. */

import * as fc from 'fast-check';
import { create, data, overlay } from '../../shared/functions.ts';
import { int } from '../../shared/inputs.ts';

export const WRITE = 'store/replicated/write';

export const ENTRY = 'store/replicated/entry#ReplicationLogEntry';

export const node = fc.constantFrom('node1', 'node2', 'node10');

/**
 * A log whose terms never go down. Some entries change nothing. Python has one object per number only up to 1,024, so
 * some terms are higher.
 */
export const log = (maxLength: number) =>
  fc
    .tuple(
      fc.array(fc.tuple(int(1, 4), fc.constantFrom('x', 'y', null), int(0, 9)), { maxLength }),
      fc.constantFrom(0, 0, 1_100),
    )
    .map(([all, earlier]) =>
      all
        .sort(([a], [b]) => a - b)
        .map(([term, key, number], at) =>
          data(ENTRY, {
            index: at + 1,
            term: earlier + term,
            key,
            value: key && number,
            deleted: false,
          }),
        ),
    );

export const settings = overlay(create('store/replicated/settings#readSettings', {}), {
  heartbeatMs: 100,
  electionMinMs: 500,
  electionMaxMs: 1_000,
  rpcTimeoutMs: 500,
  requestTimeoutMs: 2_000,
  sessionWaitMs: 300,
});

/** How much longer than necessary a function can take, ms. */
export const GRACE_MS = 100;

/** How many clients write at once, and how many entries a follower is missing. */
export const MANY = 500;
