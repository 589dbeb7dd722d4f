import * as fc from 'fast-check';
import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import { given } from '../../../src/verify/functions/scenario.ts';
import { CAST, connections } from '../../chat/connections.ts';
import { int } from '../../shared/inputs.ts';
import { always, amounts } from './clients.ts';

export const onPing: FunctionDescription = {
  id: 'onPing',
  exercise: 'heartbeat',
  file: 'chat/heartbeat',
  promise: '`onPing` notes a sign of life, and responds with one',
  chapter: 'real-time/08-websockets.md#the-heartbeat',
  scenarios: fc.tuple(fc.oneof(int(1, 90), fc.constant(90_000_000)), amounts).map(([at, waiting]) => ({
    given: connections(CAST, always(waiting)),
    calls: [
      { of: 'chat/heartbeat', name: 'onPing', args: [given('bob1')], at },
      { of: 'bob1', name: 'silentMs', args: [], at: at + 5 },
    ],
  })),
  view: (outcome) => ({
    silentMs: Math.round(outcome.calls.at(-1)!.returned),
    sent: outcome.fakes
      .filter(({ name }) => name !== 'bufferedBytes')
      .map(({ name, args }) => [name, JSON.parse(args[0])]),
  }),
};
