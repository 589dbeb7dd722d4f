import type { FunctionDescription, TestCase } from '../../../src/verify/authoring.ts';
import { sendOf } from '../../chat/connections.ts';
import { onPing as before } from '../../session-06/functions/on-ping.ts';

const HOLD = { of: 'bob1', name: 'hold', args: [], at: 0, description: 'bob1 begins to catch up' };

/** While a client catches up, broadcasts to it are held back, but not its `pong`. */
const duringCatchUp = (ping: TestCase): TestCase => ({
  ...ping,
  calls: [...ping.calls, HOLD].sort((a, b) => a.at! - b.at!),
});

export const onPing: FunctionDescription = {
  ...before,
  testCases: before.testCases.map(duringCatchUp),
  hintFor: (seen, ...rest) =>
    seen.fakes.some(({ name }) => name === sendOf('bob1'))
      ? before.hintFor!(seen, ...rest)
      : '#pong-held-back',
};
