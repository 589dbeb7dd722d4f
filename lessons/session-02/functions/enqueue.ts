import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import { broker } from './broker.ts';
import { requests } from './random-requests.ts';

export const enqueue: FunctionDescription = {
  ...broker,
  id: 'enqueue',
  exercise: 'enqueue',
  promise: '`enqueue` adds each task once, and returns when it is on disk',
  chapter: 'fundamentals/03-queue-system.md#one-task-for-one-id',
  scenarios: requests(['enqueue']),
};
