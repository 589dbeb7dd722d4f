import * as fc from 'fast-check';
import { type FunctionDescription, given } from '../../../src/verify/authoring.ts';
import { connections, PARTICIPANTS, sendOf } from '../../chat/connections.ts';
import { int, mostly } from '../../shared/inputs.ts';
import { always, amounts, silenceOf, waitingFor } from './clients.ts';

export const onPing: FunctionDescription = {
  id: 'onPing',
  exercise: 'heartbeat',
  file: 'chat/heartbeat',
  property: '`onPing` notes a sign of life, and responds with one',
  chapter: 'real-time/08-websockets.md#the-heartbeat',
  testCases: fc.tuple(mostly(int(10, 90), fc.constant(90_000_000)), amounts).map(([at, waiting]) => ({
    given: connections(PARTICIPANTS, always(waiting)),
    calls: [
      { of: 'chat/heartbeat', name: 'onPing', args: [given('bob1')], at },
      { ...silenceOf('bob1'), at: at + 5 },
    ],
  })),
  rules: {
    'notes the ping': ({ calls }) => {
      const silentMs = Math.round(calls.at(-1)!.returned);
      const expected = '5 ms after onPing(bob1), bob1.silentMs() should be 5';
      return silentMs !== 5 && { expected, seen: `is ${silentMs}`, hint: '#ping-not-noted' };
    },
  },
  view: ({ fakes }) => ({
    'the frames that it sends': fakes
      .filter(({ name }) => name !== 'bufferedBytes')
      .map(({ name, args }) => (name === sendOf('bob1') ? JSON.parse(args[0]) : { type: 'close' })),
  }),
  hintFor: () => '#wrong-pong',
  facts: (testCase) => ({ 'bytes waiting': waitingFor(testCase, 'bob1') || undefined }),
  untold: ['bufferedBytes'],
};
