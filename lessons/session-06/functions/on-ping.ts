import * as fc from 'fast-check';
import { connections, PARTICIPANTS, sendOf } from '../../chat/connections.ts';
import { type FunctionDescription, given, type TestCase } from '../../shared/functions.ts';
import { int, mostly } from '../../shared/inputs.ts';
import type { Silence } from './clients.ts';
import { always, amounts, byWindow, silenceOf } from './clients.ts';

export interface Ping extends TestCase {
  /** How many bytes are waiting for the client. */
  waiting: number;
}

const notesThePing: Silence['rule'] = ({ returned }) => {
  const silentMs = Math.round(returned!);
  const expected = '5 ms after onPing(bob1), bob1.silentMs() should be 5';
  return silentMs !== 5 && { expected, seen: `is ${silentMs}`, hint: '#ping-not-noted' };
};

export type PingView = { 'the frames that it sends': unknown[] };

export const onPing: FunctionDescription<Ping, PingView> = {
  id: 'onPing',
  exercise: 'heartbeat',
  file: 'chat/heartbeat',
  property: '`onPing` notes a sign of life, and responds with one',
  chapter: 'real-time/08-websockets.md#the-heartbeat',
  testCases: fc.tuple(mostly(int(10, 90), fc.constant(90_000_000)), amounts).map(
    ([at, waiting]): Ping => ({
      given: connections(PARTICIPANTS, always(waiting)),
      waiting: byWindow(waiting).bob1!,
      calls: [
        { of: 'chat/heartbeat', name: 'onPing', args: [given('bob1')], at },
        { ...silenceOf('bob1'), at: at + 5, rule: notesThePing },
      ],
    }),
  ),
  view: ({ fakes }) => ({
    'the frames that it sends': fakes
      .filter(({ name }) => name !== 'bufferedBytes')
      .map(({ name, args: [text] }) =>
        name === sendOf('bob1') ? JSON.parse(String(text)) : { type: 'close' },
      ),
  }),
  hintFor: () => '#wrong-pong',
  facts: ({ waiting }) => ({ 'bytes waiting': waiting || undefined }),
  untold: ['bufferedBytes'],
};
