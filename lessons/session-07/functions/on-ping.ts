import { sendOf } from '../../chat/connections.ts';
import type { Ping, PingView } from '../../session-06/functions/on-ping.ts';
import { onPing as before } from '../../session-06/functions/on-ping.ts';
import type { Call, FunctionDescription } from '../../shared/functions.ts';

const HOLD: Call = { of: 'bob1', name: 'hold', args: [], at: 0, description: 'bob1 begins to catch up' };

/** While a client catches up, broadcasts to it are held back, but not its `pong`. */
const duringCatchUp = (ping: Ping): Ping => ({
  ...ping,
  calls: [...ping.calls, HOLD].sort((a, b) => a.at! - b.at!),
});

export const onPing: FunctionDescription<Ping, PingView> = {
  ...before,
  testCases: before.testCases.map(duringCatchUp),
  hintFor: (yours, ...rest) =>
    yours.callsOf(sendOf('bob1')).length > 0 ? before.hintFor!(yours, ...rest) : '#pong-held-back',
};
