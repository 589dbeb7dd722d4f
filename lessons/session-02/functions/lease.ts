import { type BrokerFunction, broker } from './broker.ts';
import { amongMany } from './broker-test-cases.ts';
import { requests } from './random-requests.ts';

/** Even with a long backlog, a worker gets the task that has been available the longest. */
const WAITING = 1_000;

export const lease: BrokerFunction = {
  ...broker,
  id: 'lease',
  exercise: 'lease',
  property: '`lease` gives the oldest ready task to one worker',
  chapter: 'fundamentals/03-queue-system.md#leases',
  testCases: requests(['enqueue', 'lease']),
  largest: amongMany(['enqueue', 'lease'], { waiting: WAITING }),
};
